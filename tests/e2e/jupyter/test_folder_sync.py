"""The folder's progress file, with the real script, widget and file but no JupyterLab.

Each test delivers the messages itself, so it decides how they interleave.
"""

import errno
import json
import os
from base64 import b64decode
from types import SimpleNamespace

import pytest
from building import ROOT
from playwright.sync_api import expect
from released_work import SITTINGS, sheets_of

from locks_and_quorums.browser import folder as folders
from locks_and_quorums.browser.modules import join
from locks_and_quorums.browser.widget import GLUE, StoreWidget
from locks_and_quorums.edition.folder_sync import FolderSync
from locks_and_quorums.website.serving import serve

pytestmark = pytest.mark.slow

SAVED = ROOT / "tests/compat/saved_work"
STORE = join(ROOT / "locks_and_quorums/quiz/scripts/store.js")
STORE += "export { dropAnswers, readRecord, recordIds, recordQuestion, removeRecord, "
STORE += "updateRecord, writeStored };"
LOAD = """async (code) => {
  const url = URL.createObjectURL(new Blob([code], { type: "text/javascript" }));
  return { ...await import(url) };
}"""
START = """(script, state) => {
  const [outbox, listeners] = [[], {}];
  const model = {
    get: (name) => state[name],
    set: (name, value) => { state[name] = value; },
    save_changes: () => {},
    on: (name, listener) => { listeners[name] = listener; },
    send: (message, _, parts = []) =>
      outbox.push([message, parts.map((part) => new Uint8Array(part).toBase64())]),
  };
  script.default.initialize({ model });
  return { outbox, listeners };
}"""
ROW = dict.fromkeys(["invariant", "level", "reason", "technology", "tradeoff"], "")
ROW |= {"at": 1, "order": 1, "operation": "bid", "sheet": "design-auction"}


class Notebook:
    """A tab and its kernel, just after the setup cell."""

    def __init__(self, page, folder):
        self.page = page
        with pytest.MonkeyPatch.context() as kernel:
            kernel.setattr(folders, "_folder", folder)
            kernel.setattr(StoreWidget, "is_synced", False)
            self.widget = FolderSync(folder, "marker")
            self.widget.needs_migration = True
            self.prelude = self.widget._prelude()
        self.store = page.evaluate_handle(LOAD, self.prelude + STORE)
        self.note = page.locator(".folder-note[aria-live]")

    def start(self):
        script = self.page.evaluate_handle(LOAD, self.widget._esm)
        self.model = script.evaluate_handle(START, self.widget.get_state())
        return self

    def call(self, function, *arguments):
        call = "(store, [name, ...rest]) => store[name](...rest)"
        return self.store.evaluate(call, [function, *arguments])

    def save(self, kind, id, **fields):
        save = "(store, [kind, id, value]) => store.updateRecord(kind, id, () => value)"
        self.store.evaluate(save, [kind, id, fields])

    def answer(self, id, choice="a"):
        event = {"type": "answer", "answer": [choice], "right": True}
        self.call("recordQuestion", id, 1, event)

    def answers(self):
        ids = self.call("recordIds", "question")
        return {id: choices(self.call("readRecord", "question", id)) for id in ids}

    def run_kernel(self):
        """Let the kernel handle what was sent, and return its replies."""
        replies = []
        self.widget.send = replies.append
        for message in self.model.evaluate("({ outbox }) => outbox.splice(0)"):
            self.receive(*message)
        return replies

    def receive(self, request, parts):
        parts = [memoryview(b64decode(part)) for part in parts]
        assert len(json.dumps(request)) + sum(map(len, parts)) < 10 * 2**20
        self.widget._receive(None, request, parts)

    def deliver(self, replies):
        deliver = "(model, all) => all.forEach(model.listeners['msg:custom'])"
        self.model.evaluate(deliver, replies)

    def click_later(self):
        self.page.clock.run_for(11_000)
        self.page.dispatch_event("body", "pointerdown")

    def sync(self):
        self.click_later()
        for _ in range(5):
            if not (replies := self.run_kernel()):
                return self
            self.deliver(replies)
        pytest.fail("The notebook keeps sending messages.")


def choices(record):
    return "".join(event["answer"][0] for event in record["events"])


@pytest.fixture
def course(open_context, tmp_path):
    (tmp_path / "index.html").write_text('<body><span data-edition="marker"></span>')
    path = tmp_path / "progress.json"

    def computer(storage=None):
        context = open_context()
        context.clock.install()
        if storage:
            fill = "(all) => { Object.assign(localStorage, all); }"
            tab(context).evaluate(fill, storage)
        return context

    def tab(context):
        page = context.new_page()
        page.goto(address)
        return page

    def notebook(context=None, user="", start=True):
        made = Notebook(tab(context or computer()), folders.Folder(tmp_path, user))
        return made.start().sync() if start else made

    def records(kind):
        saved = json.loads(path.read_bytes())["records"]
        return {each["id"]: each["record"] for each in saved if each["kind"] == kind}

    def answers():
        return {id: choices(record) for id, record in records("question").items()}

    with serve(tmp_path) as address:
        yield SimpleNamespace(
            path=path,
            computer=computer,
            notebook=notebook,
            records=records,
            answers=answers,
        )


def test_two_writes_from_one_version_both_survive(course):
    home, school = course.notebook(), course.notebook()
    for notebook, choice in (home, "a"), (school, "b"):
        notebook.answer("A1", choice)
        version = {"at": ord(choice), "attempt": "one", "notes": choice}
        notebook.save("mock", "design-auction", **version)
        notebook.click_later()
        notebook.deliver(notebook.run_kernel())  # both have read, and will now write
    home.sync(), school.sync(), home.sync()

    assert sorted(course.answers()["A1"]) == ["a", "b"]
    assert home.answers() == school.answers() == course.answers()
    assert course.records("mock")["design-auction"]["notes"] == "b"
    (conflict,) = course.records("conflict").values()
    assert conflict["record"]["notes"] == "a"


def test_retakes_on_two_computers_both_survive(course):
    home, school = course.notebook(), course.notebook()
    first = {"at": 1, "notes": "first", "scored": True}
    home.save("mock", "design-auction", **first)
    home.sync(), school.sync()
    for notebook, name in (home, "a"), (school, "b"):
        retake = {"at": ord(name), "attempt": name, "notes": name, "scored": False}
        notebook.save("mock", "design-auction", **retake, earlier=[first])
    home.sync(), school.sync(), home.sync()

    record = course.records("mock")["design-auction"]
    attempts = [*record["earlier"], record]
    assert [each["notes"] for each in attempts] == ["first", "a", "b"]
    assert not course.records("conflict")


@pytest.mark.parametrize("first", ["laptop", "phone"])
def test_two_sittings_without_ids_stay_two_attempts(course, first):
    names = sorted(["laptop", "phone"], key=lambda name: name != first)
    notebooks = [course.notebook() for _ in names]
    for name, notebook in zip(names, notebooks, strict=True):
        for key, text in SITTINGS[name].items():
            notebook.call("writeStored", key.partition(":")[2], text)
    for notebook in notebooks * 2:
        notebook.sync()

    record = course.records("mock")["design-auction"]
    rows = course.records("checklist")
    assert sheets_of(record, rows) == {"laptop": ["laptop"], "phone": ["phone"]}
    assert not course.records("conflict")
    for notebook in notebooks:
        assert notebook.call("readRecord", "mock", "design-auction") == record
        assert {id: notebook.call("readRecord", "checklist", id) for id in rows} == rows


def test_a_sitting_without_an_id_that_both_continue_stays_one(course):
    home, school = course.notebook(), course.notebook()
    home.save("mock", "design-auction", at=1, notes="first")
    home.sync(), school.sync()
    for notebook, name in (home, "a"), (school, "b"):
        notebook.save("mock", "design-auction", at=ord(name), notes=name)
        notebook.save("checklist", name, **ROW | {"operation": name})
    home.sync(), school.sync(), home.sync()

    record = course.records("mock")["design-auction"]
    assert sheets_of(record, course.records("checklist")) == {"b": ["a", "b"]}


def test_edits_in_turn_are_no_conflict_even_with_a_wrong_clock(course):
    home, school = course.notebook(), course.notebook()
    for at, notebook in (9, home), (5, school), (1, home):
        notebook.sync().save("checklist", "row", **ROW | {"at": at, "reason": str(at)})
        notebook.sync()

    assert school.sync().call("readRecord", "checklist", "row") == ROW | {"reason": "1"}
    assert course.records("conflict") == {}


def test_a_stale_browser_brings_back_nothing_that_was_deleted(course):
    home = course.notebook()
    for id in "A1", "A2", "A3":
        home.answer(id, "a")
    home.save("checklist", "row", **ROW)
    home.save("plan", "quorums", at=1)
    home.call("writeStored", "damaged:v1:question:A4", "{")
    home.sync()
    school = course.notebook()
    assert school.answers() == {"A1": "a", "A2": "a", "A3": "a"}

    home.call("dropAnswers")
    home.call("removeRecord", "checklist", "row")
    home.answer("A3", "c")
    home.sync()
    school.answer("A2", "b")
    school.sync(), home.sync()

    assert course.answers() == home.answers() == school.answers()
    assert course.answers() == {"A2": "b", "A3": "c"}
    assert course.records("checklist") == course.records("plan") == {}
    assert json.loads(course.path.read_bytes())["raw"] == []


def test_a_deletion_holds_when_the_reply_to_a_write_was_lost(course):
    computer = course.computer()
    first = course.notebook(computer)
    first.answer("A1")
    first.click_later()
    first.deliver(first.run_kernel())
    first.click_later()  # gives up waiting, and sends a second write
    write = first.model.evaluate("({ outbox }) => outbox.splice(0, 2)")
    first.deliver(first.run_kernel())
    first.widget.send = (replies := []).append
    for message in write:
        first.receive(*message)
    assert replies[0]["isSaved"]
    first.call("dropAnswers")
    first.page.close()

    assert course.notebook(computer).answers() == course.answers() == {}


def test_a_file_that_was_read_too_early_undoes_nothing(course):
    computer = course.computer()
    first = course.notebook(computer)
    first.answer("A1")
    first.sync()
    late = course.notebook(computer, start=False)
    first.call("dropAnswers")
    first.answer("A2")
    first.sync()

    assert late.start().answers() == {"A2": "a"}
    assert late.sync().answers() == course.answers() == {"A2": "a"}


@pytest.mark.parametrize("replacement", ["backup", "export", "nothing"])
def test_a_replaced_file_deletes_nothing(course, replacement):
    notebook = course.notebook()
    notebook.answer("A1")
    notebook.sync()
    backup = json.loads(course.path.read_bytes())
    notebook.answer("A2")
    notebook.sync()
    course.path.unlink()
    if replacement == "export":
        del backup["revisions"]
    if replacement != "nothing":
        course.path.write_text(json.dumps(backup))

    assert notebook.sync().answers() == course.answers() == {"A1": "a", "A2": "a"}


def test_a_damaged_record_in_the_browser_is_repaired_from_the_file(course):
    notebook = course.notebook()
    notebook.answer("A1")
    notebook.sync().call("writeStored", "v1:question:A1", "{")

    assert notebook.sync().answers() == course.answers() == {"A1": "a"}


def test_what_a_full_browser_could_not_store_is_not_taken_for_deleted(course):
    computer = course.computer()
    full = course.notebook(computer)
    full.page.evaluate(
        """() => {
          const { setItem } = Storage.prototype;
          Storage.prototype.setItem = function (key, text) {
            if (key.endsWith("A1")) throw new DOMException("", "QuotaExceededError");
            setItem.call(this, key, text);
          };
        }"""
    )
    full.answer("A1")
    full.sync().page.close()

    assert course.notebook(computer).answers() == course.answers() == {"A1": "a"}


def test_a_released_file_keeps_everything_including_unknown_fields(course):
    released = json.loads((SAVED / "progress-86741edd.json").read_bytes())
    released["records"].append({"kind": "later", "id": "x", "record": [1]})
    course.path.write_text(json.dumps(released | {"student": "Zoë"}), "utf-16")
    notebook = course.notebook()
    notebook.answer("Z9")
    notebook.sync()

    saved = json.loads(course.path.read_bytes())
    assert saved["student"] == "Zoë"
    assert len(saved["records"]) == len(released["records"]) + 1
    assert [each for each in released["records"] if each not in saved["records"]] == []


@pytest.mark.parametrize(
    ("content", "message"),
    [
        (b"", "damaged"),
        (b'{"mine": 1}', "a progress file"),
        (b"\xe9", "UTF-8"),
        (b'{"format": "locks-and-quorums-progress", "version": 2}', "newer edition"),
    ],
)
def test_an_unusable_file_is_kept_and_reported(course, content, message):
    course.path.write_bytes(content)
    notebook = course.notebook()
    notebook.answer("A1")
    notebook.sync()
    assert message in notebook.note.inner_text()
    assert course.path.read_bytes() == content

    course.path.unlink()
    notebook.note.get_by_role("button", name="Try again").click()
    notebook.deliver(notebook.run_kernel())
    notebook.deliver(notebook.run_kernel())
    assert course.answers() == {"A1": "a"}
    expect(notebook.note).to_be_hidden()


@pytest.mark.parametrize("problem", ["read-only", "No space left"])
def test_a_failed_write_is_reported_and_made_up_for(course, problem):
    def full_disk(_):
        raise OSError(errno.ENOSPC, os.strerror(errno.ENOSPC))

    computer = course.computer()
    notebook = course.notebook(computer)
    notebook.answer("A1")
    notebook.sync().answer("A2")
    with pytest.MonkeyPatch.context() as disk:
        if problem == "read-only":
            course.path.chmod(0o444)
        else:
            disk.setattr(os, "fsync", full_disk)
        expect(notebook.sync().note).to_contain_text(problem)
    assert course.answers() == {"A1": "a"}
    notebook.page.close()
    course.path.chmod(0o644)

    course.notebook(computer)
    assert course.answers() == {"A1": "a", "A2": "a"}


def test_a_notebook_that_is_not_in_use_saves_only_what_is_left_unsaved(course):
    idle = course.notebook()
    used = Notebook(idle.page, folders.Folder(course.path.parent, "")).start()
    used.deliver(used.run_kernel())
    used.answer("A1")
    idle.page.clock.run_for(1000)
    for _ in range(2):
        used.deliver(used.run_kernel())
    idle.page.clock.run_for(60_000)
    assert course.answers() == {"A1": "a"}
    assert idle.run_kernel() == []

    used.answer("A2")  # and its kernel never replies
    idle.page.clock.run_for(5000)
    for _ in range(2):
        idle.deliver(idle.run_kernel())
    assert course.answers() == {"A1": "a", "A2": "a"}


def test_work_that_the_kernel_does_not_take_is_reported_until_it_does(course):
    def asks_before_closing():
        close = "() => !dispatchEvent(new Event('beforeunload', { cancelable: true }))"
        return notebook.page.evaluate(close)

    notebook = course.notebook()
    notebook.page.clock.run_for(20_000)
    expect(notebook.note).to_be_hidden()
    assert not asks_before_closing()

    notebook.answer("A1")
    notebook.page.clock.run_for(11_000)
    expect(notebook.page.locator("[data-waiting]")).to_be_visible()
    assert asks_before_closing()

    notebook.sync()
    expect(notebook.note).to_be_hidden()
    assert not asks_before_closing()


def test_another_browser_tab_saves_what_a_stuck_one_cannot(course):
    computer = course.computer()
    stuck, other = course.notebook(computer), course.notebook(computer)
    other.page.evaluate("addEventListener('storage', () => { window.heard = true; })")
    stuck.answer("A1")
    other.page.wait_for_function("window.heard")
    other.page.clock.run_for(11_000)
    expect(stuck.page.locator("[data-waiting]")).to_be_visible()
    for _ in range(2):
        other.deliver(other.run_kernel())

    assert course.answers() == {"A1": "a"}
    expect(stuck.note).to_be_hidden()


def test_an_output_waits_for_the_folders_progress(course):
    home = course.notebook()
    home.answer("A1")
    home.sync()
    school = course.notebook(start=False)
    rest = '<p class="output">Run this cell</p>'
    awaken = "function awaken(place) { place.textContent = recordIds('question'); }"
    output = school.page.evaluate_handle(LOAD, school.prelude + awaken + STORE + GLUE)
    school.page.evaluate(
        "(html) => document.body.insertAdjacentHTML('beforeend', html)", rest
    )
    output.evaluate_handle(START, {"rest": rest})
    expect(school.page.locator("[data-live]")).to_have_count(0)

    school.start()  # the kernel is busy, so it hasn't answered any request
    expect(school.page.locator("[data-live]")).to_have_text("A1")


def test_hub_users_with_the_same_path_share_nothing_in_one_browser(course):
    computer = course.computer()
    ann = course.notebook(computer, "ann")
    ann.answer("A1")
    ann.sync()
    course.path.unlink()  # Bob's container has another volume at this path
    bob = course.notebook(computer, "bob")
    ann.answer("A2")
    bob.answer("A3")

    assert bob.sync().answers() == course.answers() == {"A3": "a"}
    assert ann.answers() == {"A1": "a", "A2": "a"}


def released_storage(release):
    return json.loads((SAVED / f"storage-{release}.json").read_bytes())["localStorage"]


@pytest.mark.parametrize("release", ["f022be3", "86741edd"])
def test_earlier_work_on_ones_own_computer_is_adopted_once(course, release):
    storage = released_storage(release)
    computer = course.computer(storage)
    notebook = course.notebook(computer)
    notebook.page.wait_for_function(
        "(store) => store.recordIds('question').length", arg=notebook.store
    )
    notebook.sync()
    assert set(course.records("question")) == {
        key.split("question:")[1].split(":")[0] for key in storage if "question:" in key
    }
    notebook.call("dropAnswers")
    notebook.sync().page.close()

    later = course.notebook(computer)
    assert later.answers() == course.answers() == {}
    assert storage.items() <= later.page.evaluate("({ ...localStorage })").items()


def test_earlier_work_on_a_hub_is_offered_to_each_student(course):
    computer = course.computer(released_storage("86741edd"))
    bob = course.notebook(computer, "bob")
    assert bob.answers() == {}
    assert not course.path.exists()
    bob.note.get_by_role("button", name="mine").last.click()
    bob.sync()
    assert course.answers() == {}
    expect(course.notebook(computer, "bob").note).to_be_hidden()

    course.path.unlink()
    ann = course.notebook(computer, "ann")
    ann.note.get_by_role("button", name="Import").click()
    ann.sync()
    assert course.records("question")
    assert course.records("exercise")
    expect(ann.note).to_be_hidden()
