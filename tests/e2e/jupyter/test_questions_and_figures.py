"""Questions and figures in JupyterLab, as Binder serves it: live, and not trusted."""

import os
import shutil
import sys
from pathlib import Path

import nbformat
import pytest

from locks_and_quorums.figures import knobs
from locks_and_quorums.quiz import show

from ..binder import running_jupyterlab
from ..small_book import DATA, notebook_of

pytestmark = pytest.mark.weekly

ROOT = Path(__file__).resolve().parents[3]
CELLS = [
    "from locks_and_quorums.figures import knobs\n"
    "from locks_and_quorums.quiz import progress, show",
    'show("A1")',
    "knobs(lambda n: n // 2 + 1, n=range(3, 8))",
    'print(*progress().set_index("question").loc["A1", ["tries", "right"]])',
]


@pytest.fixture(scope="module")
def folder(tmp_path_factory):
    """A book to open: the packages, the questions, a live and a stored notebook."""
    folder = tmp_path_factory.mktemp("lab") / "book"
    shutil.copytree(DATA, folder)
    shutil.copytree(
        ROOT / "locks_and_quorums",
        folder.parent / "locks_and_quorums",
        ignore=shutil.ignore_patterns("questions.yml"),  # this book has its own
    )
    shutil.copy(ROOT / "book/locks_and_quorums.py", folder)
    kernel = {"name": "python3", "display_name": "Python 3", "language": "python"}
    live = nbformat.v4.new_notebook(metadata={"kernelspec": kernel})
    live.cells = [nbformat.v4.new_code_cell(source) for source in CELLS]
    nbformat.write(live, folder / "live.ipynb")
    quizzes = folder / "quizzes"
    stored = notebook_of(
        *(show(id, quizzes) for id in ("A1", "A2", "A3", "A4")),
        knobs(lambda n: n // 2 + 1, n=range(3, 5)),
    )
    nbformat.write(stored, folder / "stored.ipynb")
    return folder


@pytest.fixture(scope="module")
def lab(folder, tmp_path_factory):
    """Run JupyterLab on the folder; return its address."""
    home = tmp_path_factory.mktemp("home")
    own = {"HOME": str(home), "JUPYTER_PREFER_ENV_PATH": "1"}
    own["JUPYTER_RUNTIME_DIR"] = str(home / "runtime")
    own["PYTHONPATH"] = str(folder.parent)  # the copy, whatever make has set
    own["PATH"] = f"{Path(sys.executable).parent}{os.pathsep}{os.defpath}"
    with running_jupyterlab({"cwd": folder, "env": os.environ | own}) as server:
        yield server.url


@pytest.fixture
def tab(browser):
    """A tab of its own: Lab writes to its console what is none of our business."""
    context = browser.new_context(viewport={"width": 1280, "height": 1600})
    page = context.new_page()
    page.set_default_timeout(60_000)
    yield page
    context.close()


def open_notebook(page, lab, name):
    page.goto(f"{lab}/lab/tree/{name}?reset")
    page.locator(".jp-Notebook").wait_for()


def run(page, count):
    """Run the cell with this number and wait until it has run."""
    page.locator(".jp-CodeCell .cm-content").nth(count - 1).click()
    page.keyboard.press("Shift+Enter")
    page.locator(".jp-InputPrompt").get_by_text(f"[{count}]:").wait_for()


def start(page):
    """Run the first three cells as soon as there is a kernel."""
    page.get_by_text("Python 3 (ipykernel) | Idle").wait_for()
    for count in (1, 2, 3):
        run(page, count)


def run_again(page, place, count):
    """Run a cell at a place once more, as the kernel's run with this number."""
    page.locator(".jp-CodeCell .cm-content").nth(place - 1).click()
    page.keyboard.press("Shift+Enter")
    page.locator(".jp-InputPrompt").get_by_text(f"[{count}]:").wait_for()


def assert_python_knows(page, words):
    page.locator(".jp-OutputArea-output").get_by_text(words).wait_for()


def test_answers_reach_python_and_a_saved_notebook_comes_alive_again(tab, lab):
    open_notebook(tab, lab, "live.ipynb")
    start(tab)
    answer_and_turn(tab)
    run(tab, 4)
    assert_python_knows(tab, "2 True")

    run_again(tab, 3, count=5)
    turn(tab)

    save(tab)
    stop_kernels(tab, lab)
    tab.evaluate("localStorage.clear()")  # another reader's browser
    open_notebook(tab, lab, "live.ipynb")
    assert_at_rest(tab)
    start(tab)
    question = tab.locator("form[data-question=A1]")
    question.get_by_label("The second write rests").check()
    question.get_by_role("button", name="Check").click()
    question.get_by_text("Correct on the first try.").wait_for()
    run(tab, 4)
    assert_python_knows(tab, "1 True")


def answer_and_turn(tab):
    """Answer the question wrongly and rightly, and turn the knob."""
    form = tab.locator("form[data-question=A1]")
    form.get_by_label("Both cooks act").check()
    form.get_by_role("button", name="Check").click()
    form.get_by_text("Not quite.").wait_for()
    form.get_by_label("Both cooks act").focus()
    for _ in range(2):  # at most two steps away, whatever the order
        if not form.get_by_label("The second write rests").is_checked():
            tab.keyboard.press("ArrowDown")
    tab.keyboard.press("Enter")
    form.get_by_text("Correct after 2 tries.").wait_for()
    assert form.get_by_role("link", name="The six orders").count() == 1
    turn(tab)


def turn(tab):
    figure = tab.locator("[data-knobs]")
    figure.get_by_label("n").fill("100")
    figure.locator(".xp-blocks").get_by_text("51").wait_for()
    figure.get_by_label("n").fill("7")
    figure.locator(".xp-blocks").get_by_text("n = 7").wait_for()


def assert_at_rest(tab):
    """See that a notebook without a kernel can be read, and promises nothing."""
    tab.locator("form[data-question=A1]").get_by_text("What makes the").wait_for()
    tab.get_by_text("n = 7").wait_for()
    assert tab.get_by_text("Error displaying widget").count() == 0
    assert tab.locator("form button, figure button").count() == 0


def save(page):
    """Save the notebook and wait until the server has it."""
    with page.expect_response(
        lambda answer: answer.request.method == "PUT" and "/contents/" in answer.url
    ) as saved:
        page.keyboard.press("Control+s")
    assert saved.value.ok


def stop_kernels(page, lab):
    cookies = {each["name"]: each["value"] for each in page.context.cookies()}
    mark = {"X-XSRFToken": cookies["_xsrf"]}
    for session in page.request.get(f"{lab}/api/sessions").json():
        address = f"{lab}/api/sessions/{session['id']}"
        assert page.request.delete(address, headers=mark).ok


def test_what_is_not_trusted_can_be_read_and_leads_nowhere(tab, lab):
    open_notebook(tab, lab, "stored.ipynb")
    forms = tab.locator("form.sc-question")
    # JupyterLab draws one cell after another: the last line of the last one is awaited,
    # or on a busy machine what is counted below would not be there yet.
    tab.locator(".xp-block").nth(1).wait_for()
    forms.nth(3).wait_for()
    text = " ".join(forms.nth(0).text_content().split())
    for part in (
        "What makes the result wrong?",
        "The tin keeps no log of its writes",
        "Write down the six orders.",
        "It is natural to think so",
        "Its value was computed before the first write",
    ):
        assert part in text
    forms.nth(0).get_by_text("Answer and explanation").click()
    assert forms.nth(0).get_by_text("Its value was computed").is_visible()
    assert tab.locator("[data-knobs], .xp-block").count() >= 2

    url = tab.url
    inside = tab.locator("form.sc-question, figure.xp-figure").locator(
        "label, input, select, summary, a:not([href^=http]), button, legend, li"
    )
    for one in inside.all():
        if one.is_visible():
            one.dispatch_event("click")
        if one.is_enabled() and one.evaluate("(e) => e.matches('input, select')"):
            one.press("Enter")
    assert tab.url == url
    assert forms.nth(3).is_visible()
