"""In real JupyterLab, work reaches progress.json whatever happens to the kernel."""

import json
import os
import sys
from contextlib import ExitStack
from pathlib import Path
from urllib.parse import urlsplit

import pytest
from building import ROOT

from locks_and_quorums.edition import write_edition
from locks_and_quorums.grading import open_task
from locks_and_quorums.servers import wait_until

from ..binder import running_jupyterlab
from ..jupyterlab import KERNEL, QUORUMS, Reader, expect

pytestmark = pytest.mark.slow

QUESTIONS = ["B2k", "B3k", "B1b"]
# The chapter has these in its simulation's cell, which is slow to run.
IMPORTS = "from locks_and_quorums.quiz import show\n%load_ext locks_and_quorums.grading"


class Student(Reader):
    """Works in a folder of their own, on a server that can be stopped and started."""

    def __init__(self, context, server):
        super().__init__(context.new_page(), server.url, server.home)
        self.page.on("dialog", lambda dialog: dialog.accept())
        self.waiting = self.page.locator(".folder-note[data-waiting]")
        self.open(QUORUMS)
        self.run_setup()

    def run_setup(self):
        self.run("set_up(")
        self.in_kernel(IMPORTS)
        self.run(*(f'show("{id}")' for id in QUESTIONS))
        expect(self.form(QUESTIONS[-1])).to_be_visible()

    def form(self, id):
        return self.cell(f'show("{id}")').locator("form[data-ready]")

    def answer(self, id):
        form = self.form(id)
        # Without the pointer, because a dialog about the lost server may be in the way.
        form.locator("input").first.evaluate("(input) => input.click()")
        form.locator("button", has_text="Check").dispatch_event("click")

    def in_kernel(self, code):
        self.page.evaluate(f"(code) => {{ {KERNEL}.requestExecute({{ code }}) }}", code)


class Server(ExitStack):
    def __init__(self, home):
        super().__init__()
        self.home, self.url = home, "http://127.0.0.1:0"
        self.progress = home / "book/progress.json"

    def start(self):
        env = {
            "HOME": self.home,
            "PATH": f"{Path(sys.executable).parent}:{os.defpath}",
            "JUPYTER_CONFIG_PATH": ROOT / "locks_and_quorums/jupyter_config",
        }
        options, port = {"cwd": self.home, "env": env}, urlsplit(self.url).port
        self.url = self.enter_context(running_jupyterlab(options, port)).url

    def saved(self):
        text = (
            self.progress.read_text() if self.progress.exists() else '{"records": []}'
        )
        kinds = ("question", "exercise")
        return {r["id"] for r in json.loads(text)["records"] if r["kind"] in kinds}

    def wait_until_saved(self, *ids):
        wait_until(lambda: self.saved() == set(ids), f"{ids} in progress.json", 90)


@pytest.fixture
def server(tmp_path):
    write_edition(ROOT, tmp_path / "book", only=[QUORUMS])
    with Server(tmp_path) as server:
        server.start()
        yield server


@pytest.fixture
def computer(browser, server):
    screen = {"viewport": {"width": 1280, "height": 1000}, "reduced_motion": "reduce"}
    with browser.new_context(**screen) as context:
        context.set_default_timeout(90_000)
        yield context


def test_a_busy_kernel_a_dead_one_and_a_culled_server(computer, server):
    ann, gate = Student(computer, server), server.home / "gate"
    os.mkfifo(gate)
    ann.in_kernel(f"open({str(gate)!r}).read()")
    with gate.open("w"):  # the kernel is busy until this is closed
        ann.answer("B2k")
        expect(ann.waiting).to_be_in_viewport()
        ann.screenshot("waiting")
        assert server.saved() == set()
    server.wait_until_saved("B2k")
    expect(ann.waiting).to_have_count(0)

    ann.in_kernel("import os; os._exit(1)")
    ann.page.locator(".jp-Dialog").get_by_role("button", name="Ok").click()
    ann.answer("B3k")
    expect(ann.waiting).to_be_in_viewport()
    assert server.saved() == {"B2k"}
    ann.wait_for(QUORUMS)
    ann.run_setup()
    server.wait_until_saved("B2k", "B3k")
    expect(ann.waiting).to_have_count(0)

    server.close()
    ann.answer("B1b")
    expect(ann.waiting).to_be_in_viewport()
    ann.page.close()
    assert server.saved() == {"B2k", "B3k"}
    server.start()
    ann = Student(computer, server)
    server.wait_until_saved(*QUESTIONS)
    expect(ann.waiting).to_have_count(0)


def test_two_tabs_an_unsaved_notebook_and_a_renamed_folder(computer, server):
    first, second = Student(computer, server), Student(computer, server)
    task = open_task("finish-the-read")
    first.answer("B2k")
    second.answer("B3k")
    first.submit(first.cell("%%task"), f"%%task {task.name}\n{task.solution}# <b>$1 $2")
    server.wait_until_saved("B2k", "B3k", task.name)
    first.page.close()

    second.run("%%task")  # this tab still has the starter
    offer = second.cell("%%task").locator("[data-passed-code]")
    offer.locator("summary").click()
    expect(offer.locator("pre")).to_contain_text("# <b>$1 $2")
    second.screenshot("passed-code")

    folder = server.progress.parent.rename(server.home / "week-1")
    server.progress = folder / "progress.json"
    second.answer("B1b")
    server.wait_until_saved(*QUESTIONS, task.name)
    assert not (server.home / "book").exists()


def test_a_file_that_is_larger_than_a_message_is_saved(computer, server):
    draft = {"at": 1, "draft": "é" * 6_000_000, "attempts": []}
    file = {"format": "locks-and-quorums-progress", "version": 1, "raw": []}
    file["records"] = [{"kind": "interview", "id": "A1", "record": draft}]
    server.progress.write_text(json.dumps(file, ensure_ascii=False), "utf-8")

    Student(computer, server).answer(QUESTIONS[0])

    wait_until(server.saved, "the answer to be saved", 120)
    saved = json.loads(server.progress.read_bytes())["records"]
    assert file["records"][0] in saved


def test_one_chapter_from_two_folders_keeps_their_answers_apart(computer, server):
    student = Student(computer, server)
    write_edition(ROOT, server.home / "second", only=["quorums"])
    second = Server(server.home)
    second.progress = server.home / "second/progress.json"

    def show(folder):
        opening = """async (path) => {
          const panel = await jupyterapp.commands.execute("docmanager:open", { path });
          await panel.sessionContext.ready;
        }"""
        student.page.evaluate(opening, f"{folder}/{QUORUMS}.ipynb")
        expect(student.cell("set_up(")).to_be_attached()

    show("second")
    student.run_setup()
    student.answer(QUESTIONS[0])
    wait_until(second.saved, "the second folder's answer", 60)
    show("book")
    expect(student.form(QUESTIONS[0]).locator(":checked")).to_have_count(0)
    student.answer(QUESTIONS[1])
    wait_until(server.saved, "the first folder's answer", 60)

    assert (server.saved(), second.saved()) == ({QUESTIONS[1]}, {QUESTIONS[0]})
