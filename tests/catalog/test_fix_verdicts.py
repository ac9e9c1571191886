"""What a game says of a run is true of that run, whatever the reader does. In Node."""

import json
import re
from pathlib import Path

import pytest
from live_ports import run_script
from sample_scenes import SIMULATIONS, drawn_once

from locks_and_quorums import figures
from locks_and_quorums.browser.modules import join
from locks_and_quorums.figures.scenes import Fix
from locks_and_quorums.figures.scenes.encoding import encode
from locks_and_quorums.figures.scenes.scene import SceneError
from locks_and_quorums.figures.scenes.stages import NO_WAY_LEFT
from locks_and_quorums.topics.template_chapter.diagram import model

SCRIPTS = Path(figures.__file__).with_name("scripts")
# What a run has told its reader if the fault occurred, and the fix was used.
FIX_AT_WORK = {
    "add-a-shard": "joins.*leaves",
    "atomic-updates": "the constraint rejects",
    "cache-invalidation": "The cache rejects",
    "cap-theorem": "rejects Bob's read",
    "cascading-failure": "bulkhead rejects.*Cal opens",
    "causal-consistency": "Asia hides the reply.*Cal reads",
    "checkout-consistency": "the leader rejects",
    "clock-skew": "has already seen timestamp",
    "cluster-sizing": "3 of 5 servers acknowledge",
    "consumer-offsets": "The inbox already has",
    "coordinator-crash": "votes yes.*crashes.*The standby takes over",
    "failure-detection": "link is down.*relays the ack",
    "fencing-tokens": "Bob reads((?!Bob writes).)*it rejects",
    "homemade-consensus": "in a newer term and reject it",
    "leader-failover": "waits for replication.*(promoted|blocked)",
    "lease-expiry": "(renews the lease.*){3}",
    "linearizable-reads": "elect.*Bob gets an error",
    "local-writes": "forwards the request",
    "optimistic-locking": "matches 0 rows.*commits",
    "pessimistic-locking": "has to wait.*now gets the lock",
    "query-routing": "The index says",
    "quorum-reads": "writes v2 back.*Cal returns new",
    "race-condition": "changes no rows",
    "raft-commit-rule": "commits it.*denies its vote",
    "read-routing": "to the leader instead",
    "redlock-majority": "loses Ann's key.*won't serve requests.*Bob requests",
    "regional-outage": "Ann has to wait.*A disaster",
    "replica-convergence": "ignores the update|is lost.*anti-entropy",
    "replication-lag": "holds her read.*catches up",
    "shared-cart": "they're concurrent",
    "split-brain": "A partition.*can't replicate it to a majority",
    "sticky-sessions": "is behind Ann's token",
    "transactional-outbox": "finds an unsent row.*publishes",
    "two-carts": "doesn't know yet.*The link is back",
}
# The moves of a reader who did what the hint says, and mustn't be told to do so again.
HINT_FOLLOWED = {
    "cache-invalidation": ("read the database before", "select update delete fill"),
    "cascading-failure": ("before you send Cal's", "(request-(Ann|Bob) ){3}.*Cal"),
    "leader-failover": ("before the write is replicated", "write crash"),
    "raft-commit-rule": ("reach n3, and then", "append-n1-n3.*vote-n2"),
    "redlock-majority": ("all five are up", r"^crash-(r[123]) start-\1 acquire-Bob"),
    "sticky-sessions": ("read again before f2", "^replicate-f1 read crash-f1 read"),
    "two-carts": ("before you reconnect", r"^disconnect \w+-add reconnect"),
}
# These have the same moves with and without the fix, so that runs can be compared.
SAME_MOVES = [
    "cache-invalidation",
    "cascading-failure",
    "causal-consistency",
    "failure-detection",
    "redlock-majority",
]
TEMPLATES_FIX = "holds her read.*catches up"  # a new simulation starts with it
DOCUMENT = """
const node = (children) => ({ children, append: (...more) => children.push(...more) });
globalThis.document = { createElement: () => node([]) };
const textOf = (part) => (part.children
  ? [part.textContent ?? "", ...part.children.map(textOf)].join("") : part);
"""
# Half of the runs follow the hints from some point on.
WALK = """
let seed = 1;
const draw = (limit) => (seed = (seed * 48271) % 2147483647) % limit;
for (const stage of input.stages.filter(({ kind }) => kind !== "walkthrough")) {
  const run = createPlaythrough(stage, input.pool), seen = new Map();
  for (let walk = 0; walk < 200; walk++) {
    const hintsFrom = walk % 2 ? draw(6) : Infinity;
    for (run.replay([]); run.moves.length && run.path.length < 30;) {
      const hint = run.path.length >= hintsFrom && !run.completed && run.best;
      run.replay([...run.names, (hint || run.moves[draw(run.moves.length)]).name]);
      const said = `${progressLabel(run)} ${textOf(outcomeNote(run))}`;
      const story = run.path.map(({ narration }) => narration).join(" ");
      const { violation, names } = run, isOver = !run.moves.length;
      seen.set(String(names), { kind: stage.kind, said, story, violation, isOver });
      if (run.completed) break;
    }
  }
  console.log(JSON.stringify([...seen.values()]));
}"""


@pytest.mark.slow
@pytest.mark.parametrize("name", SIMULATIONS)
def test_every_sentence_is_true_of_a_random_run(name):
    before = DOCUMENT + join(SCRIPTS / "playthrough.js")
    data = json.loads(encode(drawn_once(name).stages))

    for seen in run_script(SCRIPTS / "narration.js", WALK, data, before):
        successes = 0
        for each in seen:
            said = each["said"]
            is_lost = "Go back" in said
            is_won = re.search("fix holds|No run breaks|broke it|Goal reached", said)
            successes += bool(is_won)
            assert not (is_lost and (is_won or "Solvable" in said)), each
            assert is_won or is_lost or not each["isOver"], each
            if each["kind"] == "fix" and is_won:
                at_work = FIX_AT_WORK.get(name, TEMPLATES_FIX)
                assert re.search(at_work, each["story"]), ("see FIX_AT_WORK", each)
            elif each["kind"] == "fix" and is_lost:
                assert re.search(r"to try it\. \w", said), "it needs a hint"
            elif is_lost:
                assert re.search(r"out of reach\. \w.*\. Go back", said), each
                assert NO_WAY_LEFT not in said, each
            elif each["kind"] == "challenge":
                assert bool(is_won) == bool(each["violation"]), each
        assert successes


def runs_of(positions, visited=(0,), moves=()):
    """Yield each run to a verdict or a dead end, and whether it earns the verdict."""
    for move in positions[visited[-1]].transitions:
        if move.decisive or positions[move.target].distance < 0:
            yield (*moves, move.name), move.decisive
        elif move.target not in visited:
            longer = (*moves, move.name)
            yield from runs_of(positions, (*visited, move.target), longer)


def last_stage(name, kind):
    return [each for each in drawn_once(name).stages if each.stage.kind == kind][-1]


@pytest.mark.parametrize("name", HINT_FOLLOWED)
def test_a_dead_end_never_advises_what_the_reader_has_done(name):
    words, followed = HINT_FOLLOWED[name]
    fix = last_stage(name, "fix")
    runs = runs_of(fix.positions)

    assert words in fix.stage.hint
    assert {won for moves, won in runs if re.search(followed, " ".join(moves))} == {
        True
    }


@pytest.mark.slow
@pytest.mark.parametrize("name", SAME_MOVES)
def test_a_fix_is_credited_only_for_a_run_that_fails_without_it(name):
    broken = last_stage(name, "challenge").stage.model
    for moves, won in runs_of(last_stage(name, "fix").positions):
        if won:
            ends = (broken.replay(moves[: n + 1])[-1] for n in range(len(moves)))
            assert any(broken.violation(end.state) for end in ends), moves


def test_a_condition_that_no_move_meets_is_an_error():
    fix = Fix(
        model(token=True), goal="", intro="", bounds="", decisive=lambda *_: False
    )

    with pytest.raises(SceneError, match="decisive"):
        fix.positions()
