"""Share links, DataFrames and logs mean the same in Python and in the player."""

import json
from dataclasses import asdict, replace
from types import SimpleNamespace

import pytest
from bs4 import BeautifulSoup
from live_ports import random_actions, run_script

from locks_and_quorums.discovery import files_by_name, import_file
from locks_and_quorums.figures.live import Step, run
from locks_and_quorums.figures.live.assets import HERE
from locks_and_quorums.figures.live.guide import follow
from locks_and_quorums.figures.live.links import parse_link
from locks_and_quorums.figures.live.replay import pack
from locks_and_quorums.grading.apart import as_json, from_json
from locks_and_quorums.grading.task import Judged
from locks_and_quorums.topics.cascading_failures.live import SIMULATION as STORM

pytestmark = [pytest.mark.slow, pytest.mark.portable]

SCRIPTS = HERE / "scripts"
every_simulation = pytest.mark.parametrize(
    "simulation",
    [import_file(file).SIMULATION for file in files_by_name("live").values()],
    ids=lambda simulation: simulation.name,
)
GOOD = ["1/0", "4294967295/200000/5.stall.1/5.load.120", "1/9" + "/1.shed.1" * 200]
BAD = ["", "1", "1/9/", "x/9", "4294967296/9", "1/200001", "1/9/10.stall.1", "1/9\n0"]
BAD += ["1/9/5.stall", "1/9/5.crash.1", "1/9/5.load.81", "1/9/5.shed.1/4.shed.0"]
BAD += ["1/9/1.constructor.1", "\u0661/9", "1/9" + "/1.shed.1" * 201, "1" * 10**5]


def config_of(simulation):
    figure = BeautifulSoup(simulation._repr_html_(), "html.parser").figure
    return json.loads(figure["data-config"])


def test_both_languages_accept_and_reject_the_same_links():
    links = [f"#retry-storm={text}" for text in GOOD + BAD]
    code = """for (const link of input.links)
      console.log(JSON.stringify(readLink(link, "retry-storm", input.controls)));"""
    given = {"links": links, "controls": config_of(STORM)["controls"]}

    read = list(run_script(SCRIPTS / "links.js", code, given))

    for link, theirs in zip(links[: len(GOOD)], read, strict=False):
        ours = parse_link(link, STORM.name, STORM.controls)._asdict()
        assert json.loads(json.dumps(ours)) == theirs
    for link, theirs in zip(links[len(GOOD) :], read[len(GOOD) :], strict=True):
        assert "error" in theirs
        with pytest.raises(ValueError, match=r"damaged|too long|no control|takes"):
            STORM.dataframe(link)


def test_a_link_and_its_actions_give_the_same_dataframe():
    shared = STORM.dataframe("https://example.org/a.html#retry-storm=7/300/100.stall.1")

    assert shared.equals(
        STORM.dataframe(seed=7, actions=[(100, "stall", 1)], ticks=300)
    )
    assert (shared.kind == "on time").sum() == 80
    assert shared[shared.kind == "stalled"].seconds.min() == 1


@every_simulation
def test_the_player_unpacks_the_log_that_python_packed(simulation):
    log = list(run(simulation.model(1), random_actions(simulation, 1, 400), 400))
    code = """inflateLog(input).then((log) => {
      const run = logRun(log);
      console.log(JSON.stringify(log.rows.map(() => run.step())));
    });"""

    assert list(run_script(SCRIPTS / "runs.js", code, pack(log))) == [log]


@every_simulation
def test_a_tour_tells_the_result_of_its_last_action(simulation):
    assert not simulation.guide[-1].actions


def test_the_player_follows_a_guide_as_python_does():
    steps = [
        Step("", actions=[("stall", 1)], ticks=3),
        Step("", until={"kind": "timed out", "attempt": 2}, ticks=7, button="Go"),
        Step("", actions=[("shed", 1)]),
        Step("", until={"kind": "dropped"}, actions=[("load", 10)]),
    ]
    model, expected, log = STORM.model(1), [], []
    recorder = SimpleNamespace(
        step=lambda: log.append(model.step()) or log[-1][:],
        act=lambda *action: expected.append([len(log), *action]) or model.act(*action),
    )
    list(follow(recorder, steps, delay=0))
    code = """let tick = 0;
      const apply = (...action) => console.log(JSON.stringify([tick, ...action]));
      const guide = createGuide(input.steps, apply, () => {});
      while (guide.step) {
        if (guide.isReady()) guide.next();
        else guide.observe(input.log[tick++]);
      }"""
    given = {"steps": [asdict(step) for step in steps], "log": log}

    assert list(run_script(SCRIPTS / "guide.js", code, given)) == expected
    assert len(expected) == 3


def test_the_action_log_stops_growing_and_the_run_is_no_longer_shared():
    code = """const run = modelRun({ act() {} }, 1, []);
      for (let count = 1; count <= 5000; count++) {
        run.act("stall", 1);
        if (count === 200 || count === 5000)
          console.log(JSON.stringify([run.isShareable(), run.actions.length]));
      }"""

    assert list(run_script(SCRIPTS / "runs.js", code)) == [[True, 200], [False, 201]]


def test_text_in_a_figure_stays_text():
    text = "<img src=x> 'a' & b"
    simulation = replace(STORM, description=text, guide=[Step(text)], still=None)

    for figure in (simulation, simulation.replay([[]], text)):
        page = BeautifulSoup(figure._repr_html_(), "html.parser")
        assert not page.img
        assert text in page.text
    assert config_of(simulation)["guide"][0]["text"] == text


def test_a_replay_survives_the_trip_from_the_graders_process():
    replay = STORM.replay([[{"kind": "stalled"}]], "A stall")

    assert from_json(as_json(Judged(True, "Fine.", replay))).figure == replay


def test_the_player_unpacks_a_log_that_an_earlier_release_stored():
    stored = {
        "shapes": [["sent", "id", "to"], ["stalled"]],
        "rows": [[[0, 7, "a"], [1]], [], [[0, 2, "b"]]],
    }
    code = """const run = logRun(input);
      console.log(JSON.stringify(input.rows.map(() => run.step())));"""

    [ticks] = run_script(SCRIPTS / "runs.js", code, stored)

    assert ticks == [
        [{"kind": "sent", "id": 7, "to": "a"}, {"kind": "stalled"}],
        [],
        [{"kind": "sent", "id": 9, "to": "b"}],
    ]
