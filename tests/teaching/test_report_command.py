"""`report` on a class whose numbers can be counted by eye."""

import json
import re
import shutil

import pytest
from bs4 import BeautifulSoup
from building import ROOT
from handing_in import progress, write, zipped

from locks_and_quorums.cli import main
from locks_and_quorums.edition.study import study_data
from locks_and_quorums.quiz.course import open_course
from locks_and_quorums.quiz.study.catalog import review_topic
from locks_and_quorums.teaching.folders import File, Student
from locks_and_quorums.teaching.progress import read_progress
from locks_and_quorums.teaching.summary import misconceptions_behind

pytestmark = [pytest.mark.slow, pytest.mark.portable]

COURSE = open_course()
SITE = "https://example.org/course"
MARKUP = "<img src=x> $roster & Zoë"


def question(id, *answers, at=1_772_452_800_000, **fields):
    asked = COURSE.questions[id]
    right = {option.key for option in asked.options if option.correct}
    events = [
        {"type": "answer", "answer": [key], "right": key in right, "at": at + n}
        | {"rev": asked.rev}
        | fields
        for n, key in enumerate(answers)
    ]
    return {"kind": "question", "id": id, "record": {"events": events}}


def save(path, *records, version=1):
    path.parent.mkdir(parents=True, exist_ok=True)
    content = {"format": "locks-and-quorums-progress", "version": version}
    path.write_text(json.dumps(content | {"records": records}))


def report(folder, *options):
    output = folder / "report.html"
    arguments = ["--output", str(output), "--site", f"{SITE}/book/index.html"]
    assert main(["report", str(folder), *arguments, *options]) == 0
    return BeautifulSoup(output.read_bytes(), "html.parser")


def rows(page, section):
    return [[cell.text for cell in row] for row in page.select(f"{section} tbody tr")]


@pytest.fixture(scope="module")
def page(tmp_path_factory):
    folder = tmp_path_factory.mktemp("class")
    revision = float(COURSE.questions["B2k"].rev)  # as another JSON tool may write it
    solved = {"attempts": [{"passed": True}, {"passed": False}]}
    save(
        folder / "ann/course/progress.json",
        question("B2k", "all", "overlap"),
        question("B2", "apart"),
        {"kind": "exercise", "id": "finish-the-read", "record": solved},
    )
    save(folder / "ann/backup.json", question("B2k", "all"))
    save(folder / "bob/progress.json", question("B2k", "overlap"), None)
    save(folder / "bob/old/progress (1).json", question("B2k", "all", at=1))
    save(folder / "cal/progress.json", question("B2k", "overlap", rev=revision))
    save(folder / "cal/.ipynb_checkpoints/progress.json", question("B2", "apart"))
    save(folder / "dee/progress.json", question("B2k", "all", rev=99))
    save(folder / "eve/progress.json", version=2)
    save(folder / MARKUP / "progress.json")
    (folder / MARKUP / "progress.json").write_text('{"format": ')
    (folder / "cal/settings.json").write_text("not ours")
    return report(folder)


def test_an_answer_to_an_earlier_revision_counts_but_names_no_misconception(tmp_path):
    save(tmp_path / "ann/progress.json", question("B2k", "overlap", rev=0))
    save(tmp_path / "bob/progress.json", question("B2k", "all", rev=0))
    page = report(tmp_path)

    assert [row[1] for row in rows(page, "#students")] == ["1 of 1", "0 of 1"]
    assert rows(page, "#misconceptions") == []


def test_a_topic_counts_each_students_first_try_once(page):
    ((_, missed, tried),) = rows(page, "#topics")

    assert (missed, tried) == ("2", "3")
    assert "2 of 3" in page.select_one("#topics svg").text


def test_misconceptions_are_ranked_and_linked_to_their_sections(page):
    beliefs = [
        COURSE.misconceptions[key]
        for key in ("quorum-needs-all", "overlapping-reads-agree")
    ]
    urls = [f"{SITE}/book/{each['see'].replace('#', '.html#')}" for each in beliefs]

    assert [count for _, count in rows(page, "#misconceptions")] == ["2", "1"]
    assert [a["href"] for a in page.select("#misconceptions table a")] == urls
    # Each line of a wrapped label is a link.
    assert {a["xlink:href"] for a in page.select("#misconceptions svg a")} == set(urls)


def test_who_has_done_what(page):
    assert rows(page, "#students") == [
        [MARKUP, "No data", "", ""],
        ["ann", "0 of 2", "1", "2026-03-02"],
        ["bob", "0 of 1", "0", "2026-03-02"],
        ["cal", "1 of 1", "0", "2026-03-02"],
        ["dee", "0 of 0", "0", "2026-03-02"],
        ["eve", "No data", "", ""],
    ]
    assert rows(page, "#chapters")[0][:3] == ["ann", "To do", "Solved"]
    assert page.select("img") == []


def test_unreadable_files_are_listed(page):
    assert [item.text for item in page.select("#problems li")] == [
        f"{MARKUP}: progress.json is damaged (it isn't valid JSON).",
        "bob: progress.json was read, except for damaged records (1).",
        "eve: progress.json is from a newer version of the course.",
    ]


def test_topics_are_ranked_by_misses_and_then_by_their_share(tmp_path):
    asked = {}  # one question of each topic
    for each in COURSE.questions.values():
        if not each.is_bet and not each.retired and hasattr(each, "options"):
            asked.setdefault(review_topic(each, COURSE), each.id)
    titles = {topic["id"]: topic["title"] for topic in study_data()["topics"]}
    # In the titles' order, so that sorting by title alone would be wrong.
    topics = sorted(asked.keys() & titles.keys(), key=titles.get)[:4]
    counts = dict(zip(topics, [(1, 4), (2, 4), (3, 4), (2, 2)], strict=True))
    for student in range(4):
        records = [
            question(asked[topic], "any", right=student >= missed)
            for topic, (missed, tried) in counts.items()
            if student < tried
        ]
        save(tmp_path / f"s{student}/progress.json", *records)

    page = report(tmp_path)

    ranked = [topics[n] for n in (2, 3, 1, 0)]
    assert rows(page, "#topics") == [[titles[t], *map(str, counts[t])] for t in ranked]
    assert re.findall(r"\d of \d", page.select_one("#topics svg").text) == [
        "{} of {}".format(*counts[topic]) for topic in ranked
    ]


@pytest.fixture
def simulating_class(tmp_path):
    """Three students in a Canvas download, and one whose file is damaged."""
    chapter = next(c for c in study_data()["chapters"] if len(c.get("stages", ())) > 1)
    stages = chapter["stages"]

    def work(completed, passed):
        runs = [{"stage": each, "completed": each in completed} for each in stages]
        return progress(
            ("simulation", chapter["simulation"], {"runs": runs}),
            ("exercise", chapter["exercise"], {"attempts": [{"passed": passed}]}),
        )

    files = {
        "quann_11_21_course.zip": zipped({"course/progress.json": work(stages, True)}),
        "qubob_12_22_progress.json": work(stages[:1], True),
        "qucal_13_23_progress.json": work([], False),
        "qudee_14_24_progress.json": b"{",
    }
    write(tmp_path, {"submissions.zip": zipped(files)})
    return tmp_path


def test_a_simulation_is_done_once_every_stage_is(simulating_class):
    assert [row[:2] for row in rows(report(simulating_class), "#chapters")] == [
        ["quann", "Done"],
        ["qubob", "Started"],
        ["qucal", "To do"],
    ]


def test_without_names_only_totals_are_left(simulating_class):
    page = report(simulating_class, "--no-names")

    assert not re.search("quann|qubob|qucal|qudee", str(page))
    assert page.select("#students") == []
    assert [row[1:] for row in rows(page, "#chapters")] == [["3", "1", "2"]]
    assert re.findall(r"\d+", page.select_one("#problems").text) == ["1"]


def test_a_class_that_has_not_started(tmp_path):
    (tmp_path / "ann").mkdir()

    assert report(tmp_path).text.count("Nothing to show yet.") == 3


def test_every_releases_progress_file_is_read(tmp_path):
    passed = {}
    for path in ROOT.glob("tests/compat/saved_work/progress-*.json"):
        (tmp_path / path.stem).mkdir()
        shutil.copy(path, tmp_path / path.stem)
        passed[path.stem] = sum(
            any(attempt["passed"] for attempt in each["record"]["attempts"])
            for each in json.loads(path.read_bytes())["records"]
            if each["kind"] == "exercise"
        )

    page = report(tmp_path)

    assert page.select("#problems li") == []
    assert {name: int(n) for name, _, n, _ in rows(page, "#students")} == passed
    assert {0, 1, 2} <= set(passed.values())


@pytest.mark.parametrize(
    "fields", [{"guessed": True}, {"type": "dont-know"}, {"type": "show"}]
)
def test_other_ways_to_miss(tmp_path, fields):
    save(tmp_path / "progress.json", question("B2k", "overlap", **fields))

    student = Student("ann", json_files=[File("a", tmp_path / "progress.json", 0)])

    (attempt,) = read_progress(student).attempts.values()

    assert (attempt.missed, attempt.wrong_answer) == (True, ())


def test_a_known_wrong_number_names_its_misconception():
    numeric = next(each for each in COURSE.questions.values() if each.type == "numeric")
    guess = numeric.guesses[0]
    typed = str(float(guess.value)).replace(".", ",")

    assert misconceptions_behind(numeric, [typed]) == [guess.misconception]
    assert misconceptions_behind(numeric, ["many"]) == []
