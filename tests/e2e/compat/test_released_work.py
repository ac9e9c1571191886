"""What readers saved and shared in both releases opens on today's site.

Expectations come from today's sources, so these tests hold as pages are rewritten. Most
also run on an edition in which every question, cell and simulation has been replaced.
"""

import json
import re

import pytest
from building import NEEDS_RUNNER
from playwright.sync_api import expect

from locks_and_quorums.browser.migration import released_maps
from locks_and_quorums.quiz import show

from ..accessibility import violations_in_both_modes
from ..storage import EVERYTHING, FILL, FIRST, RESTORE, SECOND, record, rewrite_pages

pytestmark = [pytest.mark.slow, NEEDS_RUNNER]

MAPS = released_maps()
EDITS = [each for each in SECOND["done"] if "code" in each]
CODE_LINKS = [each for each in SECOND["links"] if "code" in each]
MOVE_LINKS = [each for each in SECOND["links"] if "pressed" in each]
OLD_HISTORIES, HISTORIES = "book/is-it-linearizable", "book/linearizability"
IDENTITIES = [  # of the cells of EDITS and CODE_LINKS
    f"{HISTORIES}#47bb7ecb",
    f"{HISTORIES}#014c845f",
    "exercise:find-the-rule",
    "exercise:know-that-you-lead",
]
PROGRESS = "book/progress.html"


def names_of(labels):
    return [re.sub(r"\W+", "-", each.lower().replace("’", "")) for each in labels]


@pytest.fixture(params=[False, True], ids=["today", "rewritten"])
def rewritten(request, page):
    if request.param:
        identity = re.compile(r"""data-(?:rev|cell|play)=["']?""")
        rewrite_pages(page, lambda html: identity.sub(r"\g<0>9", html))
    return request.param


@pytest.fixture
def visit(page, server):
    def open_page(path, *dumps):
        if dumps:
            page.goto(f"{server}/search.html")
        for dump in dumps:
            page.evaluate(RESTORE, dump["localStorage"])
        page.goto(f"{server}/{path}", wait_until="commit")
        page.wait_for_function("window.savedWork")  # an old address redirects first
        page.wait_for_load_state()
        page.evaluate("savedWork.ready")
        folds = page.locator(".st-questions")
        folds.evaluate_all("(all) => all.forEach((fold) => { fold.open = true; })")

    return open_page


@pytest.mark.parametrize(("dump", "count"), [(FIRST, 18), (SECOND, 14)])
def test_every_answer_is_kept_and_listed(page, visit, rewritten, dump, count):
    visit(PROGRESS, dump)
    answers = {
        key.split(":", 2)[2]: json.loads(text)
        for key, text in dump["localStorage"].items()
        if ":question:" in key
    }

    assert len(answers) == count
    score = 0
    for key, saved in answers.items():
        question, rev = show(key.split(":")[0]).question, MAPS["questions"][key]
        (event,) = record(page, f"question:{question.id}")["events"]
        assert event.items() >= (saved | {"rev": rev}).items()
        changed = rewritten or question.retired or question.rev != rev
        score += saved["right"] and not question.retired and not question.is_bet
        if saved["tries"]:
            mark = "retired-question" if question.retired else "question"
            state = page.locator(f'[data-{mark}="{question.id}"] .sc-state')
            assert state.is_visible()
            assert ("earlier edition" in state.inner_text()) == changed
    assert page.locator(".sc-count").last.inner_text().startswith(f"{score} of ")


def test_an_answer_is_back_in_its_form(page, visit, rewritten):
    visit(PROGRESS, FIRST, SECOND)
    for id in (each["question"] for each in SECOND["done"] if "type" in each):
        saved = record(page, f"question:{id}")["events"][-1]
        question = show(id).question
        if question.retired or question.type not in ("single", "multiple", "picture"):
            continue
        visit(PROGRESS)
        page.locator(f'tr[data-question="{id}"] a').click()
        form = page.locator(f'form[data-question="{id}"][data-ready]').first
        status = form.locator(".sc-verdict").text_content()
        chosen = {each.input_value() for each in form.locator(":checked").all()}
        if rewritten or question.rev != saved["rev"]:
            assert not chosen
            assert ("earlier edition" in status) == bool(saved["tries"])
        else:
            assert chosen == set(saved["answer"])


def test_saved_code_is_on_its_page_and_the_progress_page(page, visit, rewritten):
    visit(PROGRESS, SECOND)
    listed = page.locator("[data-saved-code] pre").all_text_contents()
    assert sorted(listed) == sorted(each["code"] for each in EDITS)

    for edit, identity in zip(EDITS, IDENTITIES, strict=True):
        assert record(page, f"code:{identity}")["mine"] == edit["code"]
        visit(edit["page"])
        cell = page.locator(f'[data-cell="{identity}"]')
        if not cell.count():
            shown = page.locator("[data-notice=code] pre")
        elif cell.locator(".run-own").count():
            shown = cell.locator(".run-own pre")
            assert not cell.locator(".ex-verdict").is_visible()
        else:  # the cell's code has changed
            cell.locator(".run-edit").dispatch_event("click")
            shown = cell.locator(".run-notice pre")
            shown.wait_for(state="attached")
        assert edit["code"] in shown.all_text_contents()


@pytest.mark.parametrize(
    ("name", "old", "new"),
    [
        (
            "leave-nobody-in-doubt",
            "do-ten-shards-take-ten-times-the-writes",
            "two-phase-commit",
        ),
        ("route-the-writes", "who-waits-for-the-other-continent", "multi-leader"),
        ("which-lock", "does-redlock-survive-two-failures", "redlock"),
    ],
)
def test_a_solution_outlives_a_moved_or_replaced_exercise(page, visit, name, old, new):
    position = [cell[-1] for cell in MAPS["cells"][f"book/{old}"]].index(name)
    mine = f"%%task {name}\n# my solution"
    edits = json.dumps({position: {"book": f"%%task {name}", "mine": mine}})
    saved = {f"locks-and-quorums:edits:book/{old}.html": edits}

    visit(f"book/{new}.html", {"localStorage": saved})

    shown = f'[data-cell="exercise:{name}"] .run-own pre, [data-notice=code] pre'
    expect(page.locator(shown)).to_have_text(mine)


def test_runs_and_guesses_are_saved_by_name(page, visit):
    visit(PROGRESS, SECOND)

    assert record(page, "simulation:ten-shards")["guess"] == "5"
    for link in MOVE_LINKS:
        name = re.search("#(.*)=", link["link"])[1]
        _, run = record(page, f"simulation:{name}")["runs"]
        assert run["moves"] == names_of(link["pressed"])
        assert run["completed"] == link["shows"].startswith("Goal reached")


@pytest.mark.parametrize("link", MOVE_LINKS, ids=lambda link: link["link"])
def test_an_old_link_says_why_it_has_no_run(page, server, link):
    page.goto(f"{server}/{link['link']}")

    notice = page.locator("[data-notice=link]", has_text="can’t be replayed")
    expect(notice).to_be_in_viewport()


@pytest.mark.parametrize("index", range(4))
def test_an_old_link_shows_its_code(page, visit, rewritten, index):
    visit(CODE_LINKS[index]["link"])
    cell = page.locator(f'[data-cell="{IDENTITIES[index]}"]')
    notice = cell.locator(".run-notice") if cell.count() else page.locator(".sw-notice")

    assert notice.locator("pre").text_content() == CODE_LINKS[index]["code"]


def test_the_maps_load_only_while_there_is_old_data(page, visit):
    loaded = []
    for dumps in ([], [SECOND], []):
        visit(PROGRESS, *dumps)
        loaded.append(page.locator("script[src*='migrate.js']").count())

    assert loaded == [0, 1, 0]


def test_migrating_twice_changes_nothing(page, visit):
    visit(PROGRESS, FIRST, SECOND)
    once = page.evaluate(EVERYTHING)
    visit(PROGRESS, FIRST, SECOND)

    assert page.evaluate(EVERYTHING) == once
    assert not [key for key in once if "damaged" in key]


def test_with_full_storage_old_work_is_shown_and_left_in_place(page, visit):
    visit("search.html")
    page.evaluate(RESTORE, SECOND["localStorage"])
    page.evaluate(FILL.replace("localStorage.clear();", ""))
    visit(PROGRESS)

    assert page.locator("[data-saved-code] pre").count() == 4
    assert page.evaluate(EVERYTHING).items() >= SECOND["localStorage"].items()


def test_a_migration_that_fails_to_load_loses_nothing(page, visit):
    page.route("**/migrate.js*", lambda route: route.fulfill(body=""))
    visit(PROGRESS, SECOND)

    assert page.locator("[data-notice=migration]").is_visible()
    assert page.evaluate(EVERYTHING).items() >= SECOND["localStorage"].items()


def test_edits_under_both_spellings_of_an_address_are_kept(page, visit):
    def edit(mine, **more):
        return {"book": "0", "mine": mine, **more}

    key = f"locks-and-quorums:edits:{OLD_HISTORIES}"
    entries = {
        key: json.dumps({"0": edit("<b>1</b>")}),
        f"{key}.html": json.dumps({"0": edit("2", older=edit("3"))}),
    }
    visit(PROGRESS, {"localStorage": entries})
    page.locator(".sw-code summary").click()

    assert page.locator(".sw-code pre").all_inner_texts() == ["<b>1</b>", "2", "3"]
    assert violations_in_both_modes(page, "[data-saved-code]") == []


def test_saved_code_is_deleted_only_after_confirmation(context, page, visit):
    visit(PROGRESS, SECOND)
    page.locator(".sw-code summary").first.click()
    page.locator(".sw-code > button").first.click()  # Playwright dismisses the dialog
    assert page.locator(".sw-code").count() == 4
    page.once("dialog", lambda dialog: dialog.accept())
    page.locator(".sw-code > button").first.click()
    page.reload()

    assert page.locator(".sw-code").count() == 3


def test_every_engine_migrates(reader):
    reader.open("search.html")
    entries = FIRST["localStorage"] | SECOND["localStorage"]
    reader.run(f"({RESTORE})(arguments[0])", entries)
    reader.open(PROGRESS)
    reader.wait("the saved code", lambda: reader.count(".sw-code") == 4)
    for fold in reader.all(".st-questions summary"):
        reader.click_on(fold)

    assert reader.count("[data-retired-question]") >= 8
