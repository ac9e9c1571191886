"""Merging the states of lasting faults hides nothing in generated retry handlers."""

import random
from collections import Counter
from textwrap import indent

import pytest

from locks_and_quorums.designs import Design, Postgres, Redis, checker, request
from locks_and_quorums.designs.lasting_faults import LastingFault
from locks_and_quorums.designs.lost_calls import LostCalls
from locks_and_quorums.designs.system import Mode, System, sharing_programs
from locks_and_quorums.designs.world import Observer

SCHEMA = "CREATE TABLE t (id int PRIMARY KEY, n int); INSERT INTO t VALUES (1, 0)"
READ = "await db.fetchval('SELECT n FROM t WHERE id = 1')"
SAVE = "await db.execute('UPDATE t SET n = 1 WHERE id = 1')"
HARM = "await db.execute('UPDATE t SET n = 2 WHERE id = 1')"
WAIT = f"while not {READ}: pass"  # for a write that may have been lost
OTHER_STORE = "await redis.get('k')"
BEFORE = ["pass", READ, f"{READ}; {READ}", OTHER_STORE]
WORK = [SAVE, f"{READ}; {READ}; {SAVE}", f"async with db.transaction(): {SAVE}"]
HARMLESS = ["pass", "pass", "raise", READ, OTHER_STORE, f"if {READ}: return"]
MISTAKES = ["return", HARM, WAIT]


def generated(seed):
    """Return a retry loop. Every other one has a mistake, perhaps on one try only."""
    pick = random.Random(seed).choice
    tries, on_error = pick([2, 3, 4]), pick(HARMLESS)
    parts = [on_error, pick([on_error, pick(HARMLESS)]), "raise OSError"]
    if seed % 2:
        at = pick(range(3))
        only_once = f"if tried == {pick(range(tries))}:\n    " * (at < 2)
        parts[at] = only_once + pick(MISTAKES)
    return f"""
async def serve(db, redis):
    for tried in range({tries}):
        {pick(BEFORE)}
        try:
            {pick(WORK)}
            return
        except TimeoutError:
{indent(parts[0], " " * 12)}
        except ConnectionError:
{indent(parts[1], " " * 12)}
    {parts[2]}"""


def design_of(source, clients=1, max_faults=1):
    exec(source, names := {"__name__": "sample"})
    return Design(
        {"db": Postgres(SCHEMA), "redis": Redis()},
        dict.fromkeys(["Ann", "Bob"][:clients], request(names["serve"])),
        faults=["timeout", "disconnect"],
        max_faults=max_faults,
        always={"it's unharmed": lambda w: w.db["t"][0]["n"] < 2},
        eventually={"it's saved": lambda w: w.db["t"][0]["n"] == 1},
    )


def remove_reductions(patch):
    grouped = LostCalls._new_losses

    def one_by_one(self, attempt, point, kinds, with_retries):
        return [
            loss
            for kind in kinds
            for loss in grouped(self, attempt, point, (kind,), with_retries)
        ]

    patch.setattr(LostCalls, "_new_losses", one_by_one)
    patch.setattr(checker._Search, "_number", lambda self, _: len(self.states))


def reached(system):
    """Return all the data and positions. One system numbers them alike each time."""
    system.mode = Mode(frozenset(system.design.faults), system.design.max_faults)
    system._lost_calls = LostCalls(system.tables)
    search = checker._Search(system, Observer(system))
    assert search.run(100_000) is None
    assert search.complete
    return {state._replace(lasting=None) for state in search.states}


@sharing_programs()
def compare(source, **options):
    design = design_of(source, **options)
    system, reduced = System(design), design.check()
    states = reached(system) if reduced else set()
    with pytest.MonkeyPatch.context() as patch:
        remove_reductions(patch)
        full = design.check()
        assert (reduced.ok, reduced.kind) == (full.ok, full.kind), source
        assert reduced.assumptions == full.assumptions, source
        # Only a count, because pytest would take minutes to print the states.
        differing = len(states ^ reached(system)) if full else 0
        assert differing == 0, source
    return reduced, full


@pytest.mark.slow
@pytest.mark.parametrize(
    ("seeds", "options"),
    [
        pytest.param(range(24), {}, marks=pytest.mark.slow),
        pytest.param(range(24, 100), {"max_faults": 2}, marks=pytest.mark.weekly),
        pytest.param(range(100, 140), {"clients": 2}, marks=pytest.mark.weekly),
    ],
)
def test_generated_retries_get_the_same_verdicts_from_fewer_states(seeds, options):
    reduced, full = zip(
        *(compare(generated(seed), **options) for seed in seeds), strict=True
    )

    assert all(reduced[::2])
    assert Counter(each.ok for each in reduced)[False] >= len(seeds) / 10
    assert sum(each.states for each in reduced) < sum(each.states for each in full)


def test_a_handler_that_only_another_lost_call_would_free_is_stuck():
    source = f"""
async def serve(db):
    try: {SAVE}
    except OSError:
        {WAIT}"""

    assert compare(source)[0].kind == "stuck"


@pytest.mark.parametrize("error", ["TimeoutError", "ConnectionError"])
def test_errors_that_only_the_last_try_tells_apart_both_reach_it(error):
    source = f"""
async def serve(db):
    for _ in range(2):
        try: return {SAVE}
        except OSError: pass
    try: {SAVE}
    except {error}: pass"""

    assert compare(source)[0].kind == "eventually"


@pytest.mark.parametrize(
    "less", [{"answers": 1}, {"has_read": True}, {"kinds": ("timeout",)}]
)
def test_a_fault_covers_only_one_that_can_do_no_more(less):
    fresh = LastingFault(0, "db", ("timeout", "disconnect"))
    weaker = fresh._replace(**less)

    assert fresh.covers(weaker)
    assert not weaker.covers(fresh)
    assert not fresh.covers(weaker._replace(attempt=1))
    assert not fresh.covers(weaker._replace(store="redis"))
