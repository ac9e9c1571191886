"""Each brief can be met, but only by choosing consistency service by service."""

from itertools import combinations, product

import pytest

from locks_and_quorums.simulator import search
from locks_and_quorums.workbench import (
    BRIEF_START,
    BRIEFS,
    FAULTS,
    INVARIANTS,
    PRESETS,
    RISKS,
    SERVICES,
    Choice,
    broken,
    change,
    cheapest_safe,
    check,
    describe_brief,
    latency,
    options,
    review,
    served,
    solve,
)
from locks_and_quorums.workbench.brief_scoring import _problems
from locks_and_quorums.workbench.costs import ATLANTIC, LOCAL, VISIT, cost
from locks_and_quorums.workbench.design import ACKS, PARTITION, READS, designs
from locks_and_quorums.workbench.reasons import justify, trade_off
from locks_and_quorums.workbench.scoring import GROUPS
from locks_and_quorums.workbench.state import Operation
from locks_and_quorums.workbench.workloads import Workload, checkout, write

pytestmark = pytest.mark.slow

SOLUTIONS = {name: solve(name) for name in BRIEFS}
every_brief = pytest.mark.parametrize("name", BRIEFS)


def can_be_met(name, risks, allowed=lambda choice: True):
    """Search all the designs whose every choice is allowed."""
    design = {}
    for group in GROUPS:
        parts = [
            part
            for part in designs(group)
            if all(map(allowed, part.values()))
            and not any(_problems(part, BRIEFS[name], risks))
        ]
        if not parts:
            return False
        design |= min(parts, key=lambda part: latency(BRIEF_START | part))
    return latency(design) <= BRIEFS[name].budget


@every_brief
def test_the_solution_meets_the_brief_in_a_new_search(name):
    design, accept = SOLUTIONS[name]
    assert review(design, name, accept).met
    assert can_be_met(name, accept)
    excuses = {k: v for risk in accept for k, v in RISKS[risk].excuses.items()}
    for key, invariant in INVARIANTS.items():
        if excuses.get(key) != ():
            faults = set(FAULTS) - set(excuses.get(key, ()))
            assert check(design, invariant, faults).holds


@every_brief
@pytest.mark.parametrize(
    ("field", "value"), [*product(["read"], READS), *product(["ack"], ACKS)]
)
def test_no_setting_works_for_every_service(name, field, value):
    # This is generous: the other choices can differ, and every risk is accepted.
    risks = BRIEFS[name].risks
    assert not can_be_met(name, risks, lambda each: getattr(each, field) == value)


@every_brief
def test_no_ready_made_design_meets_a_brief(name):
    brief = BRIEFS[name]
    others = [each.design for other, each in SOLUTIONS.items() if other != name]
    for design in (BRIEF_START, cheapest_safe(), *PRESETS.values(), *others):
        for risks in combinations(brief.risks, brief.allowance):
            assert not review(design, name, risks)


@every_brief
def test_accepting_every_risk_does_not_win(name):
    design, brief = SOLUTIONS[name].design, BRIEFS[name]
    assert not review(design, name, RISKS)
    if brief.risks:
        (problem,) = review(design, name, brief.risks).problems
        assert "Too many" in problem
        assert not review(design, name, iter(brief.risks))


@every_brief
def test_a_brief_needs_its_whole_allowance(name):
    brief = BRIEFS[name]
    assert len(SOLUTIONS[name].accept) == brief.allowance
    for count in range(brief.allowance):
        assert not any(can_be_met(name, r) for r in combinations(brief.risks, count))


def test_the_solutions_are_those_that_the_briefs_explain():
    relaxed = {
        name: {s: c.ack for s, c in design.items() if c.ack != "majority"}
        for name, (design, _) in SOLUTIONS.items()
    }
    assert relaxed["open-cart"] == {"cart": "any"}
    assert relaxed["warehouse"] == {"search": "leader"}
    assert SOLUTIONS["keep-selling"].design["inventory"].write == "merge-key"
    assert relaxed["one-leader"] == dict.fromkeys(
        ("search", "catalog", "cart"), "leader"
    )
    assert relaxed["keep-selling"] == dict.fromkeys(
        ("cart", "inventory", "order"), "any"
    )
    assert SOLUTIONS["warehouse"].design["profile"].read == "leader"
    assert can_be_met("one-leader", ("listings", "address"))
    assert [served(each.design) for each in SOLUTIONS.values()] == [5, 3, 4, 7]


@pytest.mark.parametrize(
    ("name", "released_budget"),
    [
        ("open-cart", 500),
        ("warehouse", 700),
        ("one-leader", 580),
        ("keep-selling", 300),
    ],
)
def test_a_brief_that_was_met_with_a_local_price_check_stays_met(name, released_budget):
    assert BRIEFS[name].budget >= released_budget + ATLANTIC - LOCAL


def test_a_risk_excuses_only_the_fault_that_it_names():
    design, accept = SOLUTIONS["open-cart"]
    last_write_wins = change(design, "cart", write="atomic-key")
    assert broken(last_write_wins) == broken(design)
    (problem,) = review(last_write_wins, "open-cart", accept).problems
    assert "lost-item" in problem


def test_a_brief_starts_safe_but_slow_and_unavailable():
    assert (broken(BRIEF_START), served(BRIEF_START)) == ([], 0)
    assert all(latency(BRIEF_START) > each.budget for each in BRIEFS.values())


@pytest.mark.parametrize("service", SERVICES)
def test_availability_matches_what_the_model_serves_in_a_partition(service):
    def finishes(design, operation):
        system = Workload((service,), lambda _: {"Ann": [operation]}).system(design)
        start = system.start._replace(partitioned=True, faults=PARTITION)

        def steps(state):
            return (each for each in system.steps(state) if each[1].partitioned)

        return not search(start, steps, lambda state: not system.results(state)).ok

    views, writes = VISIT[service]
    for design in designs((service,)):
        reads = [Operation("get", service)] * views
        if service == "catalog":
            reads[-1] = checkout(design)
        count = sum(finishes(design, each) for each in reads)
        count += writes and finishes(design, write(design, service, "put", "x"))
        assert cost(service, design[service]).served == count


@pytest.mark.parametrize(
    ("mistake", "advice"),
    [
        (lambda: review(BRIEF_START, "cart"), "open-cart"),
        (lambda: review(BRIEF_START, "open-cart", "basket"), "backorders"),
        (lambda: review({}, "open-cart"), "catalog"),
        (lambda: solve("cart"), "open-cart"),
        (lambda: describe_brief("cart"), "open-cart"),
    ],
)
def test_a_mistake_says_what_is_allowed(mistake, advice):
    with pytest.raises(ValueError, match=advice):
        mistake()


def test_a_checklist_reason_fits_the_service_and_its_design():
    services_by_reason = {}
    for service in SERVICES:
        for choice in map(Choice._make, product(*options(service).values())):
            level, reason = justify(service, choice)
            services_by_reason.setdefault(reason, set()).add(service)
            assert "key" not in reason
            assert level != "linearizability" or choice.ack == "majority"
            limited = cost(service, choice).served < sum(VISIT[service])
            assert ("can't" in trade_off(service, choice)) == limited
    assert all(len(each) == 1 for each in services_by_reason.values())
