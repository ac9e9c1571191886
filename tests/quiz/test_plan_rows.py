"""What today's rows and the advice say, for the real course."""

import pytest
from plan_readers import follow_plan, script

pytestmark = pytest.mark.slow

MISSED = ["A4", "A5", "A7", "A8", "B2", "B4", "C2", "C6", "D1", "D3", "D7"]


def after_the_quiz(code):
    start = (
        script("imperfect_readers.js") + "startStudying(input.ann); setClock(0, 10);"
    )
    ann = {"first": 9, "minutes": 45, "missed": MISSED}
    return follow_plan(then=start + code, imperfect=[], ann=ann)


def test_only_the_first_design_task_offers_the_checklist_and_the_tour():
    [days] = follow_plan([{"days": 10, "minutes": 45, "missed": ["A4", "B2"]}])

    rows = [row for day in days for row in day["morning"]]
    first, *others = [row for row in rows if row["kind"] in ("design", "mock")]
    assert others
    assert [row for row in rows if "guides" in row] == [first]
    assert first["guides"] == {
        "checklist": "design-checklist.ipynb",
        "workbench": "design-workbench.ipynb",
    }
    assert not any("guides" in row for day in days for row in day["evening"])


def test_each_quiz_has_a_row_with_its_name_and_score():
    [(first, second, *_)] = after_the_quiz("""
        createQuiz(catalog, { scope: "P", mode: "practice" });
        const [{ id, questions }] = savedQuizzes();
        for (const each of questions) saveAnswer(id, each, { answer: [], right: true });
        finishQuiz(catalog, id);
        const plan = currentPlan(catalog);
        console.log(JSON.stringify(rowsOf(plan, plan.today)));""")

    assert "19 of 30" in first["detail"]
    assert "10 of 10" in second["detail"]
    assert "Part 2" in second["title"]


def test_the_advice_says_what_one_more_mock_interview_would_take():
    [(line, counts)] = after_the_quiz("""
        STEPS.score("design-auction", 0.3);
        const lines = linesLeftOut(currentPlan(catalog));
        const counts = [45, 60].map((each) =>
          currentPlan(catalog, each).leftOut.filter(isMock).length);
        console.log(JSON.stringify([lines.at(-1), counts]));""")

    assert counts == [2, 1]
    assert "One more would fit at 1 hr a day" in " ".join(line.split())


def test_what_wont_fit_names_topics_and_lists_a_mocks_points_apart():
    [lines] = after_the_quiz("""
        STEPS.score("design-ride-matching", 0);
        save("setting", "minutes-per-day", { at: 1, value: "10" });
        setDate(2);
        console.log(JSON.stringify(linesLeftOut(currentPlan(catalog))));
    """)

    (topics,) = [line for line in lines if "topics you missed" in line]
    assert "“Last write wins”" in topics
    assert "Idempotency" not in topics
    assert any("mock interview: ride matching" in line for line in lines)


def test_a_lessons_questions_add_no_row_until_a_setting_could_have_replaced_one():
    before, after = after_the_quiz("""
        setDate(30);
        setClock(1, 10);
        const { task } = currentPlan(catalog).today.find(({ task }) => task);
        const kinds = () => currentPlan(catalog).today.flatMap((item) =>
          (item.task?.page === task.page ? item.task.kind : []));
        STEPS.questions(task.page);
        console.log(JSON.stringify(kinds()));
        setClock(1, 11);
        setDate(29);
        console.log(JSON.stringify(kinds()));""")

    assert before == ["lesson"]
    assert after == ["lesson", "section"]


@pytest.mark.parametrize("day", [1, 3, 5])
def test_the_days_ahead_show_when_a_topic_that_was_failed_aloud_comes_back(day):
    [(foreseen, real)] = after_the_quiz(f"""
        Object.assign(input.ann, {{ name: "Ann", effort: Array(9).fill(1) }});
        Object.assign(input.ann, {{ wrong: 0, wrongAloud: 0, covered: 1 }});
        for (let day = 0; day <= {day}; day++) studyFor(input.ann, day);
        setClock({day}, 12);
        const failed = {{ covered: 1, total: 4, passed: false, text: "" }};
        append("interview", "A4", "attempts", failed);
        const names = (items) => items.map(({{ task, topics }}) => task?.id ?? topics);
        const foreseen = names(currentPlan(catalog).later[0].items);
        setClock({day + 1}, 10);
        console.log(JSON.stringify([foreseen, names(currentPlan(catalog).today)]));""")

    assert foreseen == real


@pytest.mark.parametrize("minutes", [30, 45])
def test_without_a_date_the_days_ahead_name_the_next_days_misses(minutes):
    days = after_the_quiz(f"""
        Object.assign(input.ann, {{ name: "Ann", effort: Array(9).fill(1) }});
        Object.assign(input.ann, {{ wrong: 0, wrongAloud: 0, covered: 1 }});
        save("setting", "interview-date", {{ at: 2, value: "" }});
        save("setting", "minutes-per-day", {{ at: 2, value: "{minutes}" }});
        const ids = (items) => items.flatMap(({{ task }}) => task?.id ?? []);
        for (let day = 0; day < 3; day++) {{
          studyFor(input.ann, day);
          const foreseen = ids(currentPlan(catalog).later[0].items);
          setClock(day + 1, 10);
          console.log(JSON.stringify([foreseen, ids(currentPlan(catalog).today)]));
        }}""")

    assert all(real for _, real in days)
    assert [foreseen for foreseen, _ in days] == [real for _, real in days]


def test_what_wont_fit_links_each_missed_topic_and_mock_interview():
    [(lines, misses)] = after_the_quiz("""
        save("setting", "minutes-per-day", { at: 1, value: "20" });
        setDate(3);
        const plan = currentPlan(catalog);
        const misses = plan.leftOut.flatMap(({ misses = [] }) => misses)
          .map(({ page, anchor }) => `${catalog.pages[page].href}#${anchor}`);
        console.log(JSON.stringify([whatWontFit(catalog, plan).lines, misses]));""")

    topics, mocks = ([each["href"] for each in lines[n]["links"]] for n in (0, -1))
    assert misses
    assert topics == misses
    assert "design-ride-matching.ipynb" in mocks


@pytest.mark.parametrize(("days", "cut"), [(7, 12), (30, 0), ("null", 0)])
def test_what_wont_fit_lists_the_core_lessons_that_were_cut(days, cut):
    [folds] = after_the_quiz(f"""
        startStudying({{ first: {days}, minutes: 45 }});
        const {{ folds }} = whatWontFit(catalog, currentPlan(catalog));
        console.log(JSON.stringify(folds));""")

    lessons = [each for each in folds if "core lesson" in each["label"]]
    assert sum(len(each["links"]) for each in lessons) == cut


def test_a_miss_in_review_does_not_count_todays_reading_twice():
    before, after = after_the_quiz("""
        setDate(3);
        const hasMock = (minutes) => currentPlan(catalog, minutes).later
          .some(({ items }) => items.some(({ task }) => task?.kind === "mock"));
        const print = () => console.log(JSON.stringify([60, 70, 80, 90].map(hasMock)));
        print();
        answer(cardOf("A1"), false, { source: "review" });
        print();""")

    assert any(before)
    assert after == before
