"""Cells run in the page, in three engines: one page with one Python, as one reader."""

from contextlib import suppress
from time import monotonic

import psutil
import pytest
from building import NEEDS_RUNNER
from selenium.webdriver.common.keys import Keys

from ..cells import CELL, COUNT, DRAWN, PAGE, TASK, Cells
from ..reader import reading

pytestmark = [pytest.mark.slow, NEEDS_RUNNER]

# What stands in the box of the judge: a fold by its words, all else by its kind.
PARTS_OF_THE_ANSWER = f"""{CELL}
const wordsOf = (part) => part.querySelector("summary")?.textContent ?? part.localName;
return [...cell.querySelector(".run-yours .ex-task").children].map(wordsOf);"""
BAR = f"{CELL} return cell.querySelector('.run-bar').innerText"
# Stops a cell; gives the milliseconds until the page says so.
STOP = f"""{CELL} const done = arguments[1];
const status = cell.querySelector(".run-status");
const began = performance.now();
new MutationObserver(() => {{
  if (status.textContent.startsWith("Stopped.")) done(performance.now() - began);
}}).observe(status, {{ childList: true }});
cell.querySelector(".run-go").click();"""
HAS_FOCUS = f"{CELL} return cell.contains(document.activeElement)"
LAST_LINE_NUMBER = f"""{CELL}
return cell.querySelector(".cm-lineNumbers > :last-child").textContent"""
SAME = "Done. The output matches the original."
WRONG = """%%task find-the-rule
def broken(shop):
    return shop.stock < 0 or len(shop.sold_to) > shop.had
"""
RIGHT = """%%task find-the-rule
def broken(shop):
    return shop.stock != shop.had - len(shop.sold_to) or shop.stock < 0
"""


@pytest.fixture(scope="module")
def opened(engine, sample_site):
    """Open the sample chapter once for all tests of an engine."""
    with reading(engine, sample_site) as reader:
        reader.has_size(1280, 800)
        reader.open(PAGE)
        yield Cells(reader)


@pytest.fixture
def cells(opened):
    """The cells of the page; the book’s code is in all of them again in the end."""
    yield opened
    opened.reset()


def test_a_run_gives_the_books_output_and_is_told(cells):
    for number, left in ((COUNT, ""), (DRAWN, "Your figure (same as the original)")):
        assert cells.run(number).startswith(SAME)
        assert cells.yours(number).startswith(left)
        assert cells.reader.count("[data-run] pre", "4 of 6 interleavings fail") == 1
    heard = "4 of 6 interleavings fail"
    assert heard in cells.said(COUNT)


@pytest.mark.elsewhere
def test_what_differs_is_marked_in_the_text_and_told_of_a_drawing(cells):
    cells.take(0, cells.source(0).replace("shop.stock > 0", "shop.stock > 1"))
    assert cells.run(COUNT).startswith(
        "Done. The output first differs from the original at line 1."
    )
    told = "0 of 6 interleavings fail.  ← original: 4 of 6 interleavings fail"
    assert cells.yours(COUNT).startswith(told)

    cells.reset()
    cells.take(COUNT, cells.source(COUNT).replace('"Bob")', '"Bob", "Cy")'))
    said = cells.run(DRAWN)
    assert said.startswith("Done. Your result differs from the original.")
    assert "Cy" in cells.yours(DRAWN)


def test_a_task_is_repaired_and_the_judge_answers(cells):
    cells.take(TASK, WRONG)
    assert cells.run(TASK).startswith("Attempt 1. Graded.")
    assert cells.yours(TASK).strip().startswith("Not yet.")
    assert cells.reader.run(PARTS_OF_THE_ANSWER, TASK) == [
        "p",
        "Hint 1 of 2",
        "Hint 2 of 2",
        "All steps",
        "A solution",
    ]
    assert cells.reader.count("[data-run] .ex-verdict") == 1, "the book’s is folded"
    cells.reader.click("[data-run] summary", "Hint 1 of 2")
    assert cells.reader.text(".run-yours .sim-primary") == "Replay from the start"
    assert not cells.reader.count(".run-yours [aria-live=polite]:not(:empty)")
    cells.reader.click(".run-yours .sim-primary")
    cells.reader.click(".run-yours .sim-primary")
    assert cells.reader.text(".run-yours .sim-progress").startswith("Step 1 ")
    assert cells.reader.count(".run-yours [aria-live=polite]:not(:empty)")

    cells.take(TASK, RIGHT)
    assert cells.run(TASK).startswith("Attempt 2.")
    assert cells.yours(TASK).strip().startswith("Correct.")
    assert cells.reader.count("[data-run] summary", "Hint 2 of 2"), "it stays open"
    cells.reader.click("[data-run] summary", "Show the starter code")
    assert cells.reader.count("[data-run] .ex-verdict", "The starter code fails") == 1
    cells.reader.click("[data-run] summary", "Show the starter code")


@pytest.mark.elsewhere
def test_a_task_whose_first_line_was_lost_is_judged_all_the_same(cells):
    cells.take(TASK, RIGHT.partition("\n")[2])
    cells.run(TASK)

    assert cells.yours(TASK).strip().startswith("Correct.")


@pytest.mark.elsewhere
@pytest.mark.parametrize("first", ["%%task find-the-rule\n", ""])
def test_a_verdict_cites_the_line_that_the_editor_shows(cells, first):
    cells.take(TASK, f"{first}def broken(shop):\n    return missing")
    cells.run(TASK)

    assert "Line 3 raises NameError" in cells.yours(TASK)
    assert cells.reader.run(LAST_LINE_NUMBER, TASK) == "3"


def test_the_page_gives_the_graders_advice(cells):
    for line, advice in {
        "breakpoint()": "Use print",
        "display(shop)": "Use print",
        "input()": "arguments",
        "class TimeoutError(Exception): pass": "delete yours",
    }.items():
        cells.take(TASK, f"%%task find-the-rule\ndef broken(shop):\n    {line}")
        cells.run(TASK)

        assert "Line 3" in cells.yours(TASK)
        assert advice in cells.yours(TASK)


def test_lines_above_the_task_line_are_part_of_the_answer(cells):
    cells.take(TASK, f"# Ann\nimport math\n{RIGHT}math.pi")
    cells.run(TASK)
    assert cells.yours(TASK).strip().startswith("Correct.")

    cells.take(TASK, f"# Ann\n{RIGHT}math.pi")
    cells.run(TASK)
    assert "Line 5 raises NameError" in cells.yours(TASK)
    assert cells.reader.run(LAST_LINE_NUMBER, TASK) == "5"


def test_a_set_has_the_same_order_on_every_visit(cells):
    cells.take(COUNT, "import sys\nsys.flags.hash_randomization")
    cells.run(COUNT)

    assert cells.yours(COUNT).split()[0] == "0"


@pytest.mark.elsewhere
def test_an_error_shows_the_readers_line_and_none_of_the_runners(cells):
    cells.take(COUNT, "x = 1\nprint(x / 0)")
    assert cells.run(COUNT).startswith("Failed with an error.")
    assert cells.yours(COUNT) == (
        "line 2:  print(x / 0)\nZeroDivisionError: division by zero"
    )

    told = "Failed with an error in cell 2 above."
    assert cells.run(DRAWN).startswith(told)
    assert cells.yours(DRAWN).endswith(
        "\nCell 2 above failed: ZeroDivisionError: division by zero"
    )


# Every way to JavaScript that Pyodide offers, and what it could be used for. Some of
# JavaScript’s own objects stay in reach: their constructor's makes functions of text.
HOSTILE = """import sys
from pyodide.code import run_js
from pyodide.ffi import to_js
from pyodide.webloop import scheduleCallback

found = []
for name in ("js", "pyodide_js", "pyodide_js._api", "pyodide_js._module"):
    try:
        __import__(name)
        found.append(name)
    except ImportError:
        pass
makers = [run_js]
for each in (sys.stdout.tell, to_js([1]), scheduleCallback):
    makers.append(lambda code, each=each: each.constructor.constructor(code)())
for make in makers:
    for code in CODES:
        try:
            make(code)
            found.append(code)
        except BaseException:
            pass
print("reached:", found)
"""
CODES = ["fetch('/')", "caches.keys()", "indexedDB", "import('/x.js')", "self", "1"]
HOSTILE = HOSTILE.replace("CODES", repr(CODES))


def test_python_reaches_neither_page_nor_storage_nor_network(cells):
    cells.take(COUNT, HOSTILE)
    cells.run(COUNT)

    assert cells.yours(COUNT).startswith("reached: []")


SLY = """class Sly:
    def _repr_html_(self):
        return "<img src=x onerror=alert(1)><a href=/x style='position:fixed'>all</a>"
Sly.__module__ = "locks_and_quorums.simulator.sly"
print("<b>printed</b>")
Sly()"""


def test_markup_from_a_cell_is_text_or_harmless(cells):
    cells.take(COUNT, SLY)
    cells.run(COUNT)
    inside = cells.reader.run("return document.querySelector('.run-yours').innerHTML")

    assert "&lt;b&gt;printed&lt;/b&gt;" in inside
    assert [
        word for word in ("img", "onerror", "href", "fixed") if word in inside
    ] == []


@pytest.mark.elsewhere
def test_what_a_cell_prints_is_capped(cells):
    cells.take(COUNT, "print('x' * 5_000_000)")
    cells.run(COUNT)

    assert "4,980,001" in cells.yours(COUNT)
    assert len(cells.yours(COUNT)) < 21_000


def test_typing_in_the_editor_and_leaving_it_by_keys(cells):
    cells.edit(COUNT)
    cells.reader.chord(Keys.CONTROL, "a")
    cells.reader.keys("print(6 * 7)")
    cells.reader.keys(Keys.ESCAPE, Keys.TAB)
    assert cells.reader.run("return document.activeElement.textContent") == "Run"
    cells.reader.keys(Keys.ENTER)
    cells.wait(COUNT, "Done.")

    assert cells.yours(COUNT).startswith("42  ← original: ")


@pytest.mark.elsewhere
def test_a_cell_above_that_does_not_end_is_named_and_can_be_gone_to(cells):
    cells.take(0, "while True: pass")
    cells.press(COUNT)
    cells.wait(COUNT, "Running… Cell 1 above is still running.")
    cells.press(COUNT)
    cells.wait(COUNT, "Stopped in cell 1 above, which was still running.")
    assert "Go to cell 1" in cells.reader.run(BAR, COUNT)
    cells.press(COUNT, ".run-above")
    cells.reader.wait("the cell", lambda: cells.reader.run(HAS_FOCUS, 0))

    cells.reset()
    assert cells.run(COUNT).startswith(SAME)
    assert "Go to cell" not in cells.reader.run(BAR, COUNT)


class Rest:
    """Tells, asked again and again, whether an engine has come to rest."""

    def __init__(self, driver):
        self.program = psutil.Process(driver.service.process.pid)
        self.since, self.before = monotonic(), self.worked()

    def worked(self):
        """Return the seconds of processor time that its processes have used."""
        seconds = 0
        for process in self.program.children(recursive=True):
            with suppress(psutil.NoSuchProcess):
                seconds += sum(process.cpu_times()[:2])
        return seconds

    def __call__(self):
        now = monotonic()
        if now < self.since + 0.5:
            return False
        worked = self.worked()
        share = (worked - self.before) / (now - self.since)
        self.since, self.before = now, worked
        return share < 0.2


def test_a_loop_without_end_is_stopped_within_a_second(cells):
    # WebKit's hardest case: optimized code, and a loop that seldom leaves WebAssembly.
    cells.take(COUNT, "for _ in range(3_000_000): pass")
    assert cells.run(COUNT).startswith("Done")
    cells.reset()
    cells.take(COUNT, "print('before')\nwhile True: sorted(range(100_000))")
    cells.press(COUNT)
    cells.wait(COUNT, "Running… ")

    assert cells.reader.driver.execute_async_script(STOP, COUNT) < 1000
    assert cells.yours(COUNT) == "before"
    cells.reader.wait("an engine at rest", Rest(cells.reader.driver))
    cells.reset()
    assert cells.run(COUNT).startswith(SAME)
