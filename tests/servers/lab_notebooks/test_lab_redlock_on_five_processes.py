"""What a reader chooses is run, and the answer says what a kill cannot tell."""

from threading import Timer

import pytest
from listings import assigned_value, listing
from redis.exceptions import ResponseError
from task_of_a_lab import definitions_of

pytestmark = pytest.mark.weekly

THREE = [1, 2, 3]
APPENDONLY = assigned_value(listing("appendonly-solution"))
APPENDFSYNC = assigned_value(listing("appendfsync-solution"))
KILL = "One holder, because the page cache survives"
CHOICES = [
    ([], [1], "no", "always", "One holder: too few servers"),
    ([1, 2, 3], [], "no", "always", "Ann didn't get a majority"),
    ([4, 5], [1], "no", "always", "Now do it with all five up"),
    ([], [1, 2, 3, 4], "no", "always", "with fewer restarts"),
    ([], THREE, "no", "always", "Step 1 is done. Two holders, with the fewest"),
    ([], THREE, "yes", "no", KILL),
    ([], THREE, "yes", "no", "with appendfsync no, a power failure could"),
    ([], [1, 2], "yes", "always", "the AOF kept Ann's key"),
    ([4], [4], "yes", "always", "none of the restarted servers"),
    ([], THREE, APPENDONLY, APPENDFSYNC, "Correct. Three servers were killed"),
    ([], [0], "yes", "always", "numbered 1 to 5."),
    ([], THREE, True, "always", "appendonly is True; Redis takes 'yes' or 'no'."),
    ([], THREE, "yes", "often", "appendfsync is 'often'; take one of"),
]


@pytest.fixture(scope="module")
def lab(redis_program):
    with definitions_of("lab-redlock-on-five-processes") as names:
        yield names


@pytest.mark.parametrize(
    ("down", "restarts", "appendonly", "appendfsync", "sentence"), CHOICES
)
def test_a_choice_is_told_what_it_shows(
    lab, capsys, down, restarts, appendonly, appendfsync, sentence
):
    capsys.readouterr()
    lab["check"](down, restarts, appendonly, appendfsync)

    assert sentence in capsys.readouterr().out


def test_only_the_setting_that_lasts_through_a_power_cut_is_solved(lab):
    for appendfsync in ("always", "everysec", "no"):
        told = lab["verdict"]([], THREE, "yes", appendfsync, 5, 0)

        assert (told == lab["SOLVED"]) == (appendfsync == "always")


@pytest.mark.parametrize("count", range(1, 6))
def test_the_solution_needs_exactly_three_restarts(lab, count):
    message = lab["verdict"]([], range(1, count + 1), "yes", "always", 5, 0)

    assert (message == lab["SOLVED"]) == (count == 3)


@pytest.mark.parametrize("lock", ["acquire", "with_pottery"])
def test_a_rejected_command_is_no_outage(lab, lock):
    lab["redis"].reset()

    with pytest.raises(ResponseError, match="invalid expire time"):
        lab[lock](lab["nodes"], "Ann", ttl=0)


@pytest.mark.parametrize(
    ("seconds", "sentence"), [(1, "Step 1 is done."), (12, "Can't check this.")]
)
def test_a_stall_does_not_reject_the_right_answer(
    lab, capsys, monkeypatch, seconds, sentence
):
    restart, slow = lab["restart"], lab["nodes"][3]
    resume = Timer(seconds, slow.process.resume)

    def restart_and_stall(node):
        restart(node)
        if node is slow:
            slow.process.pause()
            resume.start()

    monkeypatch.setitem(lab, "restart", restart_and_stall)
    lab["check"]([], THREE, "no", "always")
    resume.join()

    assert sentence in capsys.readouterr().out
