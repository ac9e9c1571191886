"""A mock interview that is carried between two browsers, in Node."""

import pytest
from building import ROOT
from live_ports import join, run_script

DEVICE = ROOT / "tests/interviews/mock_device.js"
# Each use of a device is a new visit, with its own copy of the scripts.
PRELUDE = """
let [clock, seed] = [1000, 1];
Date.now = () => clock++;
Math.random = () => (seed = (seed * 48271) % 2147483647) / 2147483647;
const load = new Function("globalThis", `${input.source}; return mockDevice;`);
function device() {
  const localStorage = Object.create({
    getItem(key) { return this[key] ?? null; },
    setItem(key, text) { this[key] = text; },
    removeItem(key) { delete this[key]; },
  });
  return new Proxy({}, { get: (_, name) => load({ localStorage })[name] });
}
const say = (value) => console.log(JSON.stringify(value));
const assert = require("node:assert");
function take(target, file) {
  target.take(file);
  const once = target.file().records;
  target.take(file);
  assert.deepEqual(target.file().records, once, "a second import changed something");
}
const carry = (source, target) => take(target, source.file());
const sit = (each, text) => [each.write(text), each.add(text)];
const [L, P] = [device(), device()];
"""
BOTH_HAVE_TWO = "sit(L, 'A'); sit(P, 'B'); carry(P, L); carry(L, P);"
A, B = ["A", ["A"]], ["B", ["B"]]


def run(code):
    given = {"source": join(DEVICE)}
    entry = ROOT / "locks_and_quorums/quiz/scripts/study/canonical.js"
    return list(run_script(entry, PRELUDE + code, given))


def after_a_round_trip(steps):
    """Return each attempt's notes and rows, the open one first, and the conflicts."""
    laptop, phone = run(f"""{steps}; carry(P, L); carry(L, P);
      for (const each of [L, P]) say([
        each.attempts().map(({{ notes, rows }}) => [notes, rows]),
        each.conflicts().map(({{ notes }}) => notes),
      ]);""")
    assert laptop == phone
    return laptop


@pytest.mark.parametrize(
    "glance",
    ["P.ask('q')", "P.time()", "P.store({at: 9000, asked: ['q'], answers: {f: ''}})"],
)
def test_a_glance_displaces_no_sitting(glance):
    assert after_a_round_trip(f"sit(L, 'A'); L.score(); {glance}") == [[A], []]


@pytest.mark.parametrize(
    ("steps", "attempts"),
    [
        ("L.add('A'); P.ask('q')", [["", ["A"]]]),
        ("sit(L, 'A'); P.add('')", [A, ["", [""]]]),
        ("sit(P, 'B'); sit(L, 'A'); P.retake()", [A, B]),
        ("sit(L, 'A'); carry(L, P); P.retake()", [["", []], A]),
    ],
)
def test_a_blank_attempt_opens_only_as_a_retake_of_the_open_one(steps, attempts):
    assert after_a_round_trip(steps) == [attempts, []]


@pytest.mark.parametrize(
    ("start", "before"),
    [
        ("L.ask('q')", []),
        ("L.time()", []),
        ("L.store({at: 1, asked: ['q']})", []),
        ("L.write('first'); L.retake()", [["first", []]]),
    ],
)
def test_two_sittings_that_began_with_one_glance_stay_apart(start, before):
    steps = f"{start}; carry(L, P); sit(L, 'A'); L.score(); sit(P, 'B')"
    assert after_a_round_trip(steps) == [[B, *before, A], []]


@pytest.mark.parametrize(
    ("steps", "notes"),
    [
        ("L.open(0); L.remove(0); L.write('A2'); carry(L, P)", ["A2", "B"]),
        ("L.write('B2'); L.score(); L.open(0); L.write('A2'); L.score()", ["A2", "B2"]),
        ("L.open(0); L.write('A2'); P.write('B2')", ["B2", "A2"]),
        ("L.open(0); L.write('A2'); carry(L, P)", ["A2", "B"]),
        ("P.write('B2'); L.ask('q'); L.remove(0)", ["B2", "A"]),
        ("L.open(0); P.add('more')", ["B", "A"]),
        ("L.write(''); L.write('B2')", ["B2", "A"]),
    ],
)
def test_each_attempt_is_merged_by_itself_and_the_last_used_opens(steps, notes):
    attempts, conflicts = after_a_round_trip(BOTH_HAVE_TWO + steps)
    assert ([each[0] for each in attempts], conflicts) == (notes, [])


def test_one_sitting_that_goes_on_in_both_loses_nothing():
    steps = "sit(L, 'A'); carry(L, P); sit(L, 'l'); sit(P, 'p')"
    rows = ["A", "l", "p"]
    assert after_a_round_trip(steps) == [[["p", rows]], ["l"]]
    restored = run(f"""{steps}; carry(P, L); L.restore(); carry(P, L);
      say(L.attempts()[0].notes); say(L.conflicts().map(({{ notes }}) => notes));""")
    assert restored == ["l", ["p"]]


def test_an_attempt_that_is_put_aside_keeps_its_timer_paused():
    (attempt,) = run(f"""{BOTH_HAVE_TWO} L.time(); clock += 20_000; L.open(0);
      clock += 20_000; L.open(0); say(L.attempts()[0]);""")
    assert attempt["deadline"] is None
    assert attempt["paused"] == pytest.approx(40_000, abs=20)


def test_a_backup_from_an_earlier_release_is_the_sitting_that_was_corrected():
    steps = """L.store({at: 1, notes: 'tabel'}); carry(L, P);
      L.write('table'); L.score()"""
    assert after_a_round_trip(steps) == [[["table", []]], []]


RANDOM_WORK = """
const pick = (list) => list[Math.floor(Math.random() * list.length)];
// Each word that is written, as "ATTEMPT WORD".
const held = (each) => new Set([...each.attempts(), ...each.conflicts()].flatMap(
  ({ attempt, notes, rows }) => [...(notes ?? "").split(" "), ...rows]
    .filter(Boolean).map((word) => `${attempt} ${word}`)));
let imports = 0;
for (let round = 0; round < 40; round++) {
  const [devices, files, written] = [[device(), device()], [], new Set()];
  for (let step = 0; step < 30; step++) {
    const [one, other] = Math.random() < 0.5 ? devices : devices.toReversed();
    const [open, ...earlier] = one.attempts();
    const index = Math.floor(Math.random() * earlier.length);
    const wrote = () => written.add(`${one.attempts()[0].attempt} w${step}`);
    function importing([file, words]) {
      const expected = new Set([...held(one), ...words]);
      take(one, file);
      assert.deepEqual(held(one), expected, `round ${round}, step ${step}`);
      imports++;
    }
    const exported = () => files[files.push([other.file(), held(other)]) - 1];
    pick([
      () => [one.write(`${open.notes} w${step}`), wrote()],
      () => [one.write(`${open.notes} w${step}`), wrote()],
      () => [one.add(`w${step}`), wrote()],
      () => pick([one.score, one.time, () => one.ask(`q${step}`)])(),
      () => open.notes && one.retake(),
      () => earlier.length && pick([one.open, one.open, one.remove])(index),
      () => importing(exported()),
      () => importing(exported()),
      () => files.length && importing(pick(files)),
    ])();
    const ids = one.attempts().map(({ attempt }) => attempt);
    assert.equal(new Set(ids).size, ids.length, "an attempt is there twice");
    assert.ok(held(one).isSubsetOf(written), "a word moved to another attempt");
  }
}
say(imports);
"""


@pytest.mark.slow
def test_random_work_is_never_lost_or_moved_and_a_second_import_changes_nothing():
    (imports,) = run(RANDOM_WORK)
    assert imports > 300
