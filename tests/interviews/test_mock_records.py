"""A mock interview's saved attempts, scored and merged in Node."""

import json

import pytest
from building import ROOT
from live_ports import run_script
from released_work import DUMPS, sheets_of

from locks_and_quorums.interviews.source import read_interview

pytestmark = [pytest.mark.slow, pytest.mark.portable]

STUDY = ROOT / "locks_and_quorums/quiz/scripts/study"
STORAGE = "globalThis.addEventListener = () => {};"
POINTS = [{"id": "a"}, {"id": "b"}, {"id": "new", "since": "fa9621c1"}]
FIRST = {"at": 10, "notes": "first", "scored": True, "scoredAt": 10, "points": ["a"]}
DRAFT = {"at": 5, "notes": "fir"}


def retake(name, at, *earlier, **fields):
    return {"at": at, "attempt": name, "notes": name, "earlier": [*earlier], **fields}


def test_the_latest_score_is_out_of_the_points_that_existed_then():
    scored = {"scored": True, "scoredAt": 20, "points": ["b"]}
    records = [
        None,
        DRAFT | {"points": ["a"]},
        FIRST,
        retake("x", 20, FIRST, points=["new"]),
        retake("x", 20, FIRST, **scored, outOf=["a", "b", "new", "removed"]),
    ]
    driver = """for (const record of input.records)
      console.log(JSON.stringify(latestScore(record, input.points)));"""
    given = {"records": records, "points": POINTS}
    released = {"scoredAt": 10, "got": ["a"], "missed": ["b"]}
    assert list(run_script(STUDY / "mock-score.js", driver, given)) == [
        *(None, None, released, released),
        {"scoredAt": 20, "got": ["b"], "missed": ["a", "new"]},
    ]


def released_scores():
    return [
        pytest.param(dump, step, id=f"{release}-{step['mock']}")
        for release, dump in DUMPS.items()
        for step in dump.get("done", [])
        if "mock" in step and "told" in step
    ]


@pytest.mark.parametrize(("dump", "told"), released_scores())
def test_a_released_score_keeps_its_total_under_todays_key_points(dump, told):
    record = dump["localStorage"][f"locks-and-quorums:v1:mock:{told['mock']}"]
    points = read_interview(told["mock"]).key_points
    driver = "console.log(JSON.stringify(latestScore(...input)));"
    (score,) = run_script(STUDY / "mock-score.js", driver, [json.loads(record), points])

    for level in ("mid", "senior"):
        ids = {point["id"] for point in points if point["level"] == level}
        got, missed = (len(ids & {*score[part]}) for part in ("got", "missed"))
        assert f"{got} of {got + missed} {level}" in told["told"]


@pytest.mark.parametrize(
    ("one", "other", "current", "earlier", "displaced"),
    [
        (FIRST, retake("x", 20, FIRST), "x", ["first"], None),
        (DRAFT, retake("x", 20, FIRST), "x", ["first"], "fir"),
        (FIRST, retake("x", 20, DRAFT), "x", ["first"], "fir"),
        (FIRST | {"at": 30}, retake("x", 20, DRAFT), "first", ["x"], "fir"),
        (retake("x", 20, FIRST), retake("y", 30, FIRST), "y", ["first", "x"], None),
        (FIRST, DRAFT, "first", [], "fir"),
        (FIRST, DRAFT | {"at": 30}, "first", [], "fir"),
        (retake("x", 20, FIRST), DRAFT | {"at": 30}, "x", ["first"], "fir"),
    ],
)
def test_two_devices_agree_and_lose_no_attempt(one, other, current, earlier, displaced):
    driver = """const [one, other] = input;
      const { record } = mergeRecords("mock", one, other);
      for (const pair of [[one, other], [other, one], [record, one], [record, other]])
        console.log(JSON.stringify(mergeRecords("mock", ...pair)));"""
    merged, reverse, *again = run_script(STUDY / "merge.js", driver, [one, other])
    record = merged["record"]
    assert record["notes"] == current
    assert [each["notes"] for each in record.get("earlier", [])] == earlier
    assert [each["notes"] for each in merged["rivals"]] == [displaced] * bool(displaced)
    assert reverse == merged
    assert [each["record"] for each in again] == [record] * 2


@pytest.mark.parametrize(
    ("mid", "senior", "verdict"),
    [
        (9, 3, "That’s a senior answer"),
        (9, 2, "That’s a solid mid-level answer"),
        (8, 0, "That’s one point short"),
        (8, 2, "That’s one point short"),
        (8, 5, "That’s close"),
        (7, 5, "That’s close"),
        (7, 4, "That’s close"),
        (6, 5, "That’s close"),
        (7, 2, "That isn’t a mid-level answer yet"),
        (0, 0, "That isn’t a mid-level answer yet"),
    ],
)
def test_the_verdict_on_nine_mid_level_points_and_five_senior(mid, senior, verdict):
    points = [{"level": "mid", "covered": n < mid} for n in range(9)]
    points += [{"level": "senior", "covered": n < senior} for n in range(5)]
    script = ROOT / "locks_and_quorums/interviews/scripts/scoring.js"
    driver = "console.log(JSON.stringify(verdictText(input)));"
    (text,) = run_script(script, driver, points, STORAGE)
    assert text.startswith(verdict)


def test_a_chosen_draft_goes_on_as_a_retake_so_both_scores_outlast_imports():
    driver = """const [draft, first] = input;
      const restored = asChosenAttempt(draft, first, { id: "visit", at: 40 });
      const chosen = combine("mock", restored, first);
      const { record } = chosen;
      const scored = { ...record, scored: true, notes: "second" };
      console.log(JSON.stringify(chosen));
      for (const pair of [[record, first], [record, draft], [scored, first]])
        console.log(JSON.stringify(mergeRecords("mock", ...pair)));"""

    results = list(run_script(STUDY / "merge.js", driver, [DRAFT, FIRST]))

    assert [each["record"]["notes"] for each in results] == [*["fir"] * 3, "second"]
    assert [each["record"]["earlier"] for each in results] == [[FIRST]] * 4
    assert not any(each.get("rivals") for each in results)


def test_an_import_keeps_every_attempt_of_a_browser_that_started_from_this_one():
    second = FIRST | {"at": 30, "notes": "second", "earlier": [FIRST]}
    driver = """const [local, record] = input;
      const key = recordKey("mock", "design-auction");
      writeStored(key, JSON.stringify(local));
      const records = [{ kind: "mock", id: "design-auction", record }];
      const basedOn = [fingerprint(key, parseAnyKind("mock", readStored(key)).record)];
      mergeProgress({ records, raw: [], basedOn });
      console.log(JSON.stringify(savedConflicts().map((each) => each.record)));"""

    (kept,) = run_script(STUDY / "progress-file.js", driver, [DRAFT, second], STORAGE)

    assert [each["notes"] for each in kept] == ["first"]


def unnamed(notes, at, *rows, **fields):
    """Return what an earlier release stored of a first attempt."""
    row = dict.fromkeys(["invariant", "level", "reason", "technology", "tradeoff"], "")
    row |= {"at": 1, "order": 1, "sheet": "design-auction"}
    stored = {f"checklist:{name}": row | {"operation": name} for name in rows}
    if notes is not None:
        stored["mock:design-auction"] = {"at": at, "notes": notes, **fields}
    return stored


SCORED = {"scored": True, "scoredAt": 1}
UNNAMED = [
    # Two sittings.
    (unnamed("a", 1, "x"), unnamed("b", 2, "y"), {"a": ["x"], "b": ["y"]}),
    (unnamed("a", 1, "x"), unnamed("ab", 1, "y"), {"a": ["x"], "ab": ["y"]}),
    (unnamed("a", 1), unnamed("b", 2), {"a": [], "b": []}),
    (unnamed("a", 1, **SCORED), unnamed("ab", 2, "y"), {"a": [], "ab": ["y"]}),
    (unnamed(None, 1, "x"), unnamed("b", 2, "y"), {"": ["x"], "b": ["y"]}),
    (unnamed(None, 1, "x"), unnamed("b", 2, attempt="id"), {"": ["x"], "b": []}),
    (unnamed("a", 1, "x"), unnamed("b", 2, attempt="id"), {"a": ["x"], "b": []}),
    # One sitting, and a backup or another browser's version of it.
    (unnamed("a", 1, "x"), unnamed("b", 2, "x", "y"), {"b": ["x", "y"]}),
    (unnamed("a", 1), unnamed("ab", 2, "y"), {"ab": ["y"]}),
    (unnamed("a", 1, **SCORED), unnamed("b", 2, **SCORED), {"b": []}),
    (unnamed(None, 1, "x"), unnamed("b", 2, "x"), {"b": ["x"]}),
]
# Each browser imports the other's first file twice, and then its latest.
EXCHANGE = """const load = (entries) => {
    storedKeys().forEach((key) => writeStored(key, null));
    for (const [key, record] of entries) writeStored(key, JSON.stringify(record));
    return collectProgress();
  };
  const entries = (file) => file.records.map((each) =>
    [recordKey(each.kind, each.id), each.record]);
  function merged(own, other) {
    load(entries(own));
    mergeProgress(other);
    return collectProgress();
  }
  for (const pair of input) {
    const [a, b] = pair.map((each) =>
      load(Object.entries(each).map(([key, record]) => [`v1:${key}`, record])));
    const [ab, ba] = [merged(a, b), merged(b, a)];
    const files = [ab, ba, merged(ab, b), merged(ba, a), merged(b, ab), merged(ab, ba)];
    console.log(JSON.stringify(files.map(({ records }) => records)));
  }"""


def test_first_attempts_without_ids_are_joined_only_if_they_are_one_sitting():
    pairs = [case[:2] for case in UNNAMED]
    results = run_script(STUDY / "progress-file.js", EXCHANGE, pairs, STORAGE)

    for (*_, expected), files in zip(UNNAMED, results, strict=True):
        for records in files:
            (record,) = (each["record"] for each in records if each["kind"] == "mock")
            rows = {e["id"]: e["record"] for e in records if e["kind"] == "checklist"}
            assert sheets_of(record, rows) == expected


def test_two_sheets_stay_apart_although_both_began_from_one_timer():
    driver = """const entries = input.map((stored) =>
        Object.entries(stored).map(([key, record]) =>
          ({ kind: key.split(":")[0], id: key.split(":")[1], record })));
      const named = nameSittings(...entries, ["design-auction"], () => true).flat();
      console.log(JSON.stringify(named.map(({ record }) => record.sheet ?? "")));"""
    pair = [unnamed("", 1, "x", deadline=9), unnamed("b", 2, "y", deadline=9)]

    (sheets,) = run_script(STUDY / "mock-sittings.js", driver, pair, STORAGE)

    assert set(sheets) == {"design-auction/x", "design-auction/y", ""}
