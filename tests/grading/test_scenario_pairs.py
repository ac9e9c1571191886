"""A wrong solution can hide wherever a grader never combines two things."""

from itertools import combinations

import pytest
from graded_designs import scenarios_of
from scenario_features import EXERCISES

from locks_and_quorums.designs import Design, Postgres, request
from locks_and_quorums.designs.values import thaw
from locks_and_quorums.discovery import files_by_name
from locks_and_quorums.grading.designs import BYSTANDERS, with_bystanders

pytestmark = [pytest.mark.slow, pytest.mark.portable]


def has_a_duplicate(design):
    """Two clients send one request, or the tickets' webhook sends it again."""
    firsts = [script[0] for script in design.scripts().values()]
    consumers = [store.consumer for store in design.named_stores().values()]
    return len(set(firsts)) < len(firsts) or any(
        each and each.__name__ == "webhook" for each in consumers
    )


def combines(design, features, pair):
    faults = {*pair} - {*features, *["duplicate"] * has_a_duplicate(design)}
    return (
        faults <= set(design.faults)
        and len(faults - {"expiry"}) <= design.max_faults
        and all(features[name](design) for name in pair if name in features)
    )


def test_every_current_exercise_on_the_stores_lists_its_features():
    assert set(EXERCISES) == {
        name
        for name, path in files_by_name("exercise").items()
        if "topics" in path.parts and "judge_design" in path.read_text()
    }


@pytest.mark.parametrize("name", EXERCISES)
def test_every_pair_of_features_and_faults_is_in_a_scenario(name):
    (faults, features), designs = EXERCISES[name], scenarios_of(name)
    missing = [
        pair
        for pair in combinations([*features, *faults.split()], 2)
        # A duplicate is an overlap, with its original and with whatever follows.
        if pair != ("overlap", "duplicate")
        and not any(combines(design, features, pair) for design in designs)
    ]

    assert {fault for each in designs for fault in each.faults} == {*faults.split()}
    assert missing == []


@pytest.mark.parametrize("name", EXERCISES)
def test_every_table_has_a_bystander(name):
    for design in scenarios_of(name):
        for store in design.named_stores().values():
            if isinstance(store, Postgres):
                tables = store.view(store.start().state)
                assert {key[0] for key in store._bystanders} == set(tables)
                assert BYSTANDERS in design.eventually


def scalars(value):
    if isinstance(value, dict):
        value = list(value.items())
    if isinstance(value, list | tuple | set | frozenset):
        return {scalar for each in value for scalar in scalars(each)}
    return {value}


def values_in(design):
    """Return what a handler can be given, or find in a row that it's about."""
    found = [
        (thaw(r.args), thaw(r.options)) for s in design.scripts().values() for r in s
    ]
    for store in design.named_stores().values():
        found += map(thaw, getattr(store, "_messages", ()))
        if isinstance(store, Postgres):
            tables = store.view(store.start().state)
            found += [list(row.values()) for rows in tables.values() for row in rows]
    return scalars(found)


def keys_of_bystanders(design):
    for store in design.named_stores().values():
        for (name, *_), row in getattr(store, "_bystanders", {}).items():
            table = store._tables[name]
            values = dict(zip(table.types, row.committed, strict=True))
            for columns in [key.columns for key in table.keys] or [table.types]:
                yield name, tuple(values[column] for column in columns)


@pytest.mark.parametrize("name", EXERCISES)
def test_no_scenario_can_name_a_bystander(name):
    """A right solution would change that row. Amounts count too, for simplicity."""
    for design in scenarios_of(name):
        values = values_in(design)
        named = [each for each in keys_of_bystanders(design) if {*each[1]} <= values]

        assert named == [], design.setting


@pytest.mark.parametrize(
    ("sql", "words"),
    [
        ("UPDATE t SET n = 5 WHERE id = 1", None),
        ("UPDATE t SET n = n", None),
        ("UPDATE t SET n = 5", "(id=9) of `t`, but it now has n=5"),
        ("DELETE FROM t WHERE id > 1", "(id=9) of `t`, but it was deleted"),
    ],
)
def test_only_a_change_to_a_bystander_fails(sql, words):
    async def write(shards):
        await shards[1].execute(sql)

    schema = "CREATE TABLE t (id int PRIMARY KEY, n int); INSERT INTO t VALUES (1, 0)"
    design = Design(
        {"shards": [Postgres(schema), Postgres(schema)]},
        {"Ann": request(write)},
        faults=[],
        progress={"one row is visible": lambda w: len(w.shards[1]["t"]) == 1},
    )
    (guarded,) = with_bystanders([design], {"shards[1]": "INSERT INTO t VALUES (9, 0)"})
    result = guarded.check()

    assert design.check()
    assert result.ok is (words is None)
    assert (words or "") in result.message
