"""What the live simulations say in free play is true, and holds still. Run in Node."""

import itertools
import json
import re

import pytest
from live_ports import random_actions, run_script

from locks_and_quorums.browser.modules import join
from locks_and_quorums.topics.cascading_failures.live import SIMULATION as STORM
from locks_and_quorums.topics.circuit_breakers.live import SIMULATION as BREAKER
from locks_and_quorums.topics.raft.live import SIMULATION as RAFT
from locks_and_quorums.topics.sharding.live import SIMULATION as SHARDS

pytestmark = pytest.mark.weekly

# Nothing is drawn, so one object that accepts every call can be the whole document.
DRIVER = """
const anything = new Proxy(() => {}, {
  get: (_, key) => (key === Symbol.iterator ? () => Array(3).fill(anything).values()
    : key === Symbol.toPrimitive ? () => "" : anything),
  apply: () => anything,
  set: () => true,
});
globalThis.document = anything;
for (const { seed, actions, ticks } of input.cases) {
  const model = createModel(seed), settings = { ...input.settings }, seen = [];
  const view = createView(anything, { settings, colors: {} });
  for (let tick = 0; tick <= ticks.at(-1); tick++) {
    for (const [, name, value] of actions.filter(([at]) => at === tick)) {
      model.act(name, value);
      if (name in settings) settings[name] = value;
    }
    view.absorb(model.step(), tick);
    if (ticks.includes(tick)) seen.push({ ...view.narrate(), summary: view.summary() });
  }
  console.log(JSON.stringify(seen));
}"""


def watch(simulation, scripts, ticks, seed=1):
    """For each list of actions, return the narration and the summary at `ticks`."""
    model = join(simulation.scripts / "model.js")
    code = f"const createModel = (() => {{ {model} return createModel; }})();{DRIVER}"
    settings = {c.name: c.initial for c in simulation.controls if hasattr(c, "initial")}
    cases = [{"seed": seed, "actions": each, "ticks": [*ticks]} for each in scripts]
    given = {"settings": settings, "cases": cases}
    return list(run_script(simulation.scripts / "view.js", code, given))


def from_the_start(**settings):
    return [(0, name, value) for name, value in settings.items()]


def titles(seen):
    return {each["title"] for each in seen}


def test_raft_blames_the_earlier_election_once_the_voting_rule_is_back_on():
    steps = [("rule", 0), ("isolate", 1), ("write", 1), ("crash", 0), ("rejoin", 1)]
    unsafe = [(600 + 100 * n, *step) for n, step in enumerate(steps)]
    unsafe[3] = (1000, "crash", 0)
    write, rule_on = (1600, "write", 1), (1500, "rule", 1)
    off, on = watch(RAFT, [[*unsafe, write], [*unsafe, rule_on, write]], [1550, 2000])

    for seen in (off, on):
        assert [each["title"] for each in seen] == ["Unsafe leader.", "Data loss."]
    assert "Turn the voting rule on" in off[1]["text"]
    assert all("while the voting rule was off" in each["text"] for each in on)


def test_an_open_breaker_or_a_working_service_is_not_out_of_threads():
    hung = from_the_start(hung=1, breaker=1)
    scripts = [[*hung, (200, "timeout", 1)], [*hung, (200, "hung", 0)]]
    opened, recovered = watch(BREAKER, scripts, [199, *range(201, 300, 10)])

    assert opened[0]["title"] == recovered[0]["title"] == "Out of threads."
    assert all("breaker is open" in each["summary"] for each in opened[1:])
    assert titles(opened[1:]) == {"Failing fast."}
    assert titles(recovered[1:]) == {"Healthy."}


def test_backoff_is_still_down_at_exactly_capacity_and_drains_below_it():
    stall = (0, "stall", 1)
    scripts = [[stall, *from_the_start(backoff=1, load=load)] for load in (25, 20)]
    at_capacity, below = watch(STORM, scripts, range(1_100, 12_000, 40))

    assert titles(at_capacity) == {"Still down."}
    assert "Still down." not in titles(below)
    assert below[-1]["tone"] == "good"


def test_every_setting_of_the_shards_gets_one_sentence_that_fits_its_load():
    names = [control.name for control in SHARDS.controls]
    values = itertools.product(*(control.values for control in SHARDS.controls))
    settings = [dict(zip(names, each, strict=True)) for each in values]
    runs = watch(SHARDS, [from_the_start(**each) for each in settings], (10, 20, 30))

    for setting, seen in zip(settings, runs, strict=True):
        ((title, text),) = {(each["title"], each["text"]) for each in seen}
        loads = seen[-1]["summary"].split("per shard: ")[1].split(".")[0]
        loads = json.loads(f"[{loads.replace('%', '')}]")
        # The counts vary by 5% from tick to tick.
        assert max(loads) > 95 if seen[0]["tone"] != "good" else max(loads) < 105
        if title == "Hot shard.":
            assert min(loads) < 103, setting
        if title == "Overloaded.":
            assert sum(loads) > 95 * len(loads), setting
        if "other work" in text:
            model = SHARDS.model(1)
            for action in setting.items():
                model.act(*action)
            for shard in model.step()[:-1]:
                assert shard["hot_writes"] <= 1.05 * shard["capacity"], setting
    assert len(set().union(*map(titles, runs))) >= 5


def storm_facts(summary):
    attempts, good, queued = map(int, re.findall(r"\d+", summary))
    return {
        "Draining.": queued > 0,
        "Healthy.|Recovered.": good > 0 and queued <= 100,
        "Still down.|A retry storm.|Overloaded.": queued >= 50,
        "Coping.|Recovering.": good > 0,
        "Filling up.": attempts > 100,
        "Waiting.": good == 0,
    }


def breaker_facts(summary):
    busy = int(re.search(r"(\d+) of 50", summary)[1])
    return {
        "Healthy.": "is up" in summary and "open" not in summary,
        "Out of threads.": "hung" in summary and busy >= 25,
        "Failing fast.": "breaker is open" in summary,
        "Half-open.": "half-open" in summary,
        "Hung.": "hung" in summary and busy > 0,
        "Flapping.": "is up" in summary and "is off" not in summary,
        "Some errors.": "is up" in summary,
    }


def raft_facts(summary):
    leaders = summary.count(": leader")
    return {
        "Healthy.": leaders == 1 and not re.search("crashed|cut off", summary),
        "Available.|Catching up.|Replicating.|Leader cut off.": leaders > 0,
        "Waiting for a write.|Unsafe leader.": leaders > 0,
        "No leader.": leaders == 0,
        "Two leaders.": leaders >= 2,
        "Election.": "candidate" in summary,
        "Unavailable.": bool(re.search("crashed|cut off", summary)),
    }


@pytest.mark.parametrize(
    ("simulation", "facts"),
    [(STORM, storm_facts), (BREAKER, breaker_facts), (RAFT, raft_facts)],
    ids=["storm", "breaker", "raft"],
)
def test_every_sentence_is_true_after_random_moves_and_long_waits(simulation, facts):
    scripts = [random_actions(simulation, seed, 6_000, 12) for seed in range(12)]
    runs = watch(simulation, scripts, range(300, 12_000, 97))

    for actions, seen in zip(scripts, runs, strict=True):
        for each in seen:
            for claims, holds in facts(each["summary"]).items():
                assert holds or each["title"] not in claims.split("|"), (each, actions)
    assert len(set().union(*map(titles, runs))) >= 5
