"""The model gives the answers known from theory, and the table matches the model."""

import random
import re

import pytest
from building import ROOT

from locks_and_quorums.simulator import search
from locks_and_quorums.workbench import (
    BRIEF_START,
    FAULTS,
    INVARIANTS,
    PRESETS,
    SERVICES,
    Choice,
    Invariant,
    broken,
    change,
    cheapest_safe,
    check,
    drawings,
    latency,
    options,
    play,
    scorecard,
    table,
)
from locks_and_quorums.workbench.costs import cost
from locks_and_quorums.workbench.design import designs, fault_mask
from locks_and_quorums.workbench.invariants import Run
from locks_and_quorums.workbench.playback import _scene
from locks_and_quorums.workbench.store import DUBLIN, TEXAS
from locks_and_quorums.workbench.tour import LESSONS
from locks_and_quorums.workbench.workloads import WORKLOADS, Workload

pytestmark = pytest.mark.slow

SAFE = cheapest_safe()
CHECKOUT = ("inventory", "payment", "order")


def with_choice(text, design=SAFE):
    service, *choice = text.split(".")
    return {**design, service: Choice(*choice)}


def test_the_stored_results_are_up_to_date():
    assert table.load()["fingerprint"] == table.fingerprint(), (
        "run python -m locks_and_quorums.workbench"
    )
    stored, rng = drawings.load(), random.Random(1)
    advice = "run python -m locks_and_quorums.workbench --drawings"
    assert stored["fingerprint"] == drawings.fingerprint(), advice
    for name, drawn in stored["invariants"].items():
        number = rng.randrange(len(drawn))
        assert drawn[number] == drawings.render(name, number), advice


@pytest.mark.parametrize("name", INVARIANTS)
def test_a_seeded_sample_matches_a_new_search(name, monkeypatch):
    # Without this shortcut, the sample also checks that merged designs are equivalent.
    monkeypatch.setattr(
        "locks_and_quorums.workbench.workloads._read_level",
        lambda design, service, _: design[service].read,
    )
    rng, invariant = random.Random(name), INVARIANTS[name]
    for _ in range(25):
        design = {
            each: Choice(*map(rng.choice, options(each).values())) for each in SERVICES
        }
        faults = [each for each in FAULTS if rng.random() < 0.5]
        result = check(design, invariant, faults)
        number = table.lookup(name, design, fault_mask(faults))
        assert result.holds == (number is None)
        if number is not None:
            _, trace = table.replay(name, number)
            assert len(trace) == len(result.trace)
            system = WORKLOADS[invariant.workload].system(design)
            state = system.start
            for event, _ in trace:  # it may have been found under another design
                state = dict(system.steps(state))[event]
            assert not invariant.holds(Run(system, state))
            assert not state.faults & ~fault_mask(faults)


def whole_checkout(design):
    programs = WORKLOADS["last-lamp"].programs(design)
    for service in CHECKOUT[1:]:
        (operation,) = WORKLOADS[service].programs(design)["Ann"]
        programs["Ann"].append(operation._replace(only_if="buy"))
    return programs


@pytest.mark.parametrize(
    "design",
    [
        SAFE,
        PRESETS["textbook"],
        with_choice("payment.eventual.any.key"),
        with_choice("inventory.session.leader.cas-key"),
        with_choice("order.leader.leader.check"),
    ],
)
def test_a_joint_search_agrees_with_the_factorized_one(design):
    system = Workload(CHECKOUT, whole_checkout).system(design)
    needed = {
        name: set() for name, each in INVARIANTS.items() if each.service in CHECKOUT
    }

    def record(state):
        run = Run(system, state)
        for name, masks in needed.items():
            if not INVARIANTS[name].holds(run):
                masks.add(state.faults)
        return True

    assert search(system.start, system.steps, record).complete
    for name, masks in needed.items():
        for faults in range(16):
            breaks = any(not mask & ~faults for mask in masks)
            assert breaks == (table.lookup(name, design, faults) is not None)


@pytest.mark.parametrize(
    ("choice", "faults", "expected"),
    [
        ("inventory.leader.majority.overwrite", [], "oversold wrong-stock"),
        ("inventory.leader.majority.atomic", FAULTS, "wrong-stock"),
        ("inventory.leader.leader.atomic-key", ["failover"], "oversold wrong-stock"),
        ("inventory.eventual.majority.cas-key", FAULTS, ""),
        ("inventory.session.any.merge-key", ["partition"], "oversold"),
        ("payment.leader.majority.check", ["retries"], "charged-twice"),
        ("inventory.leader.any.atomic-key", [], "oversold wrong-stock"),
        ("order.leader.majority.key", FAULTS, ""),
        ("order.leader.majority-standby.key", ["failover"], "lost-order"),
        ("order.leader.majority-standby.key", ["lag", "retries", "partition"], ""),
        ("profile.session.majority.copy", ["retries"], "lost-edit"),
        ("profile.session.any.copy-key", ["retries"], "lost-edit"),
        ("payment.eventual.leader.key", ["retries"], ""),
        ("payment.eventual.any.key", ["partition"], ""),
        ("payment.eventual.any.key", ["retries"], "charged-twice"),
        ("profile.session.majority.lookup", ["lag"], "old-address"),
        ("profile.leader.majority.lookup-key", FAULTS, ""),
        ("cart.read-your-writes.majority.atomic-key", FAULTS, "cart-backward"),
        ("cart.monotonic.majority.atomic-key", FAULTS, "missing-item"),
        ("cart.session.any.atomic-key", ["partition"], "lost-item"),
        ("cart.session.any.merge-key", ["lag", "retries", "partition"], ""),
        ("search.leader.majority.link", ["lag"], "dead-link"),
    ],
)
def test_known_anomalies(choice, faults, expected):
    assert broken(with_choice(choice), faults) == expected.split()


def checkout_after_the_raise(design):
    programs = WORKLOADS["price"].programs(design)
    page, checkout = programs["Ann"]
    return programs | {"Ann": [page, checkout._replace(name="last", after="raise")]}


def test_no_safe_design_sells_at_a_price_that_was_replaced(monkeypatch):
    late = Workload(("catalog",), checkout_after_the_raise)
    monkeypatch.setitem(WORKLOADS, "late", late)
    current = Invariant("Current", "late", lambda run: run.result("last") != ())
    assert not check(with_choice("catalog.eventual.majority.reprice"), current).holds

    for faults in (["lag"], ["failover"], FAULTS):
        parts = designs(("search", "catalog"))
        safe = {part["catalog"] for part in parts if not broken(SAFE | part, faults)}
        assert SAFE["catalog"] in safe
        for choice in safe:
            assert check(SAFE | {"catalog": choice}, current, faults).holds, choice


def test_a_safe_failover_waits_until_texas_can_catch_up():
    system = WORKLOADS["address"].system(PRESETS["strong"])

    def after(state, kind, follower=None):
        steps = system.steps(state)
        return next(s for e, s in steps if (e.kind, e.follower) == (kind, follower))

    written = after(system.start, "write", follower=DUBLIN)
    assert after(written, "failover").stores[0].value(TEXAS) == ("new",)
    cut_off = after(after(after(written, "read"), "partition"), "failover")
    assert [event.kind for event, _ in system.steps(cut_off)] == ["heal"]
    assert after(cut_off, "heal").stores[0].value(TEXAS) == ("new",)


def test_the_legend_names_only_replicas_that_lack_a_write():
    system, trace = table.replay("stale-profile", 0)
    legends = [_scene(system, s, [], []).legend for s in (system.start, trace[0][1])]
    assert legends[0] == ""
    assert "Texas" in legends[1]


@pytest.mark.parametrize("name", WORKLOADS)
def test_the_safe_design_is_not_safe_by_doing_nothing(name):
    system = WORKLOADS[name].system(SAFE)
    total = sum(map(len, system.programs))

    def unfinished(state):
        return len(system.results(state)) < total or state.faults < 0b1110

    assert search(system.start, system.steps, unfinished).ok is False


def test_the_cheapest_safe_design_pays_for_majority_writes_and_the_price_check():
    assert broken(SAFE) == []
    assert latency(SAFE) == 4 * 2 + 80 + 5 * 120
    # Even without faults, the stock and the price check need the leader.
    assert latency(cheapest_safe(faults=[])) == 8 * 2 + 2 * 80
    fixed = cheapest_safe(PRESETS["textbook"])
    assert all(fixed[each].read == PRESETS["textbook"][each].read for each in SERVICES)


@pytest.mark.parametrize(
    ("choice", "milliseconds", "availability"),
    [
        ("catalog.eventual.majority.reprice", 4, "Available"),
        ("catalog.eventual.majority.confirm", 82, "No price check"),
        ("catalog.session.majority.confirm", 82, "No price check; reads may wait"),
        ("catalog.leader.any.confirm", 160, "Unavailable"),
        ("cart.session.majority.cas", 124, "No writes; reads may wait"),
        ("cart.leader.any.merge", 82, "No reads"),
        ("cart.leader.any.cas", 162, "Unavailable"),
        ("payment.leader.any.key", 2, "Available"),
        ("payment.eventual.leader.check", 82, "Unavailable"),
    ],
)
def test_costs(choice, milliseconds, availability):
    service, *fields = choice.split(".")
    assert cost(service, Choice(*fields))[:2] == (milliseconds, availability)


@pytest.mark.parametrize("lesson", LESSONS, ids=lambda each: each.invariants[0])
def test_a_lesson_starts_broken_and_its_controls_can_fix_it(lesson):
    start = change(PRESETS["eventual"], "profile", ack="leader")
    if lesson.read:
        start = change(start, lesson.service, read=lesson.read)

    def solved(part):
        fields = {each: getattr(part[lesson.service], each) for each in lesson.fields}
        design = change(start, lesson.service, **fields)
        return not set(lesson.invariants) & set(broken(design, lesson.faults))

    assert not solved(start)
    assert any(map(solved, designs((lesson.service,))))


def test_the_checklist_quotes_the_numbers_of_the_designs_it_links_to():
    text = (ROOT / "book/design-checklist.md").read_text("utf-8")
    quoted = re.findall(r'#design=([^"]+)".*? ([\d,]+) ms.*? (\d+) of 15', text)
    assert len(quoted) == 4
    assert f"safe design takes {latency(SAFE)} ms" in text
    for link, milliseconds, count in quoted:
        design = PRESETS.get(link, {})
        for choice in link.split("/")[1:]:
            design = with_choice(choice, design)
        assert (f"{latency(design):,}", len(broken(design))) == (
            milliseconds,
            int(count),
        )


@pytest.mark.parametrize(
    ("mistake", "advice"),
    [
        (lambda: change(SAFE, "basket", read="leader"), "cart"),
        (lambda: change(SAFE, "cart", read="strong"), "session"),
        (lambda: broken(SAFE, ["retry"]), "retries"),
        (lambda: latency({}), "catalog"),
        (lambda: Invariant("Mine", "lamp", bool), "last-lamp"),
        (
            lambda: check(
                SAFE, Invariant("Mine", "order", lambda run: run.result("x"))
            ),
            "place",
        ),
        (
            lambda: check(SAFE, Invariant("Mine", "order", lambda run: None)),
            "True or False",
        ),
    ],
)
def test_a_mistake_says_what_is_allowed(mistake, advice):
    with pytest.raises((ValueError, TypeError), match=advice):
        mistake()


def test_a_search_that_hits_its_limit_is_not_a_pass(monkeypatch):
    monkeypatch.setattr("locks_and_quorums.workbench.checker.STATE_LIMIT", 5)
    with pytest.raises(RuntimeError, match="inconclusive"):
        check(SAFE, INVARIANTS["oversold"])


def test_a_readers_invariant_is_drawn_as_text_even_if_it_fails_at_once():
    html = play(SAFE, Invariant("<img>", "order", lambda run: False))._repr_html_()
    assert "&lt;img&gt;" in html
    assert "<img>" not in html


def test_the_scorecard_searches_under_the_given_faults():
    design = change(PRESETS["textbook"], "inventory", write="atomic-key")
    for faults in ([], ["lag", "retries"]):
        rows = scorecard(design, faults)
        found = [row["Invariant"] for row in rows if row["Result"] != "holds"]
        assert found == [INVARIANTS[name].title for name in broken(design, faults)]
        assert found


def test_the_numbers_that_the_page_quotes():
    text = (ROOT / "book/design-workbench.ipynb").read_text("utf-8")
    assert f"protect {len(INVARIANTS)} " in text
    assert len(broken(PRESETS["strong"])) > len(INVARIANTS) / 2
    assert f"takes {latency(BRIEF_START):,} ms" in text
