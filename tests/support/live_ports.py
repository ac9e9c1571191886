"""Hold a live model's JavaScript port to its Python reference, event for event."""

import json
import subprocess
from random import Random

import pytest

from locks_and_quorums.browser.modules import join
from locks_and_quorums.figures.live import Action, run
from locks_and_quorums.website import node

DRIVER = """
for (const { seed, actions, ticks } of input) {
  const model = createModel(seed), log = [];
  for (let tick = 0; tick < ticks; tick++) {
    while (actions[0]?.[0] === tick) model.act(...actions.shift().slice(1));
    log.push(JSON.stringify(model.step()));
  }
  console.log(`[${log}]`);
}
"""


def run_script(module, code, given=None, before=""):
    """Run `code` after a module, with `given` as `input`. Return its JSON lines."""
    command = node.command("node") or pytest.skip("node isn't installed")
    script = f"{before}\n{join(module)}\n{{const input = {json.dumps(given)};\n{code}}}"
    done = subprocess.run([*command, "-"], input=script, capture_output=True, text=True)
    assert done.returncode == 0, done.stderr[-2000:]
    return map(json.loads, done.stdout.splitlines())


def random_actions(simulation, seed, ticks, most=20):
    """Return uses of any control at any time, some of them in the same tick."""
    random, actions, tick = Random(seed), [], 0
    for _ in range(random.randint(1, most)):
        tick = tick if random.random() < 0.1 else random.randrange(ticks)
        control = random.choice(simulation.controls)
        actions.append(Action(tick, control.name, random.choice(control.values)))
    return sorted(actions, key=lambda action: action.tick)


def assert_port_matches(simulation, *, runs=100, ticks=1_000, most_actions=20):
    """Compare seeded runs with random actions, and return the kinds of event seen."""
    cases = [
        {
            "seed": Random(number).getrandbits(32),
            "actions": random_actions(simulation, number, ticks, most_actions),
            "ticks": ticks,
        }
        for number in range(runs)
    ]
    kinds = set()
    logs = run_script(simulation.scripts / "model.js", DRIVER, cases)
    for case, ported in zip(cases, logs, strict=True):
        reference = run(simulation.model(case["seed"]), case["actions"], ticks)
        for tick, (ours, theirs) in enumerate(zip(reference, ported, strict=True)):
            assert ours == theirs, f"tick {tick} of {case}:\n{ours}\n{theirs}"
            for event in ours:
                assert {*map(type, event.values())} <= {int, str}, event
                assert not {"tick", "seconds"} & event.keys(), event
                kinds.add(event["kind"])
    return kinds
