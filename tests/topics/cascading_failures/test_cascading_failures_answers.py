"""What the questions on a stalling service call right, worked out again in SimPy."""

import pytest
import simpy
from questions import QUESTIONS, right_option, right_text
from site_in_simpy import SECOND, SimpySite

from locks_and_quorums.recordings.transcripts import output_of
from locks_and_quorums.topics.cascading_failures.protocol import Site, stall

pytestmark = pytest.mark.weekly


def a_minute_after(load, tries, pause=0):
    """Return the answers in time of one second, a minute after a stall of ten."""
    site = SimpySite(tries, pause=pause)
    return site.run(load, 75, stall=range(5, 15))[-1][0]


def test_a_minute_after_the_stall_nobody_is_served():
    """With four tries; with one it would be 80."""
    assert a_minute_after(load=80, tries=4) == 0
    assert a_minute_after(load=80, tries=1) == 80


def test_the_storm_is_back_five_seconds_after_a_restart():
    site = stall(Site(), load=80)
    site.queue.clear()

    assert site.run(80, seconds=1).goodput > 80
    assert site.run(80, seconds=4).goodput == 0
    assert right_option("C6f") == "none"


def test_fewer_tries_are_the_way_out():
    """C6: a fifth of its numbers, since here a database answers 100 calls a second."""
    served = {
        "pauses": a_minute_after(load=40, tries=4, pause=SECOND),
        "fewer": a_minute_after(load=30, tries=4),
        "tries": a_minute_after(load=40, tries=2),
    }

    assert served == {"pauses": 0, "fewer": 0, "tries": 40}
    assert right_option("C6") == "tries"


def test_the_careful_are_not_served_beside_the_others():
    """C6b: so the lab printed."""
    said = output_of("lab-a-service-that-stalls", "mixed-clients")

    _note, _headings, *rows = said.splitlines()
    assert [row.split()[:3] for row in rows] == [
        ["all", "Budget", "10"],
        ["half", "Budget", "0"],
        ["half", "Always", "0"],
    ]
    assert right_option("C6b") == "nobody"


def test_with_three_tries_a_third_of_the_capacity_is_too_much():
    """C6c: a third of its numbers, since here a database answers 100 calls a second."""

    def served(load):
        return SimpySite(tries=3).run(load, 240, stall=range(5, 15))[-1][0]

    assert (served(30), served(34)) == (30, 0)
    assert 3 * 30 < QUESTIONS["C6c"].answer["value"] <= 3 * 34


def test_searches_that_wait_for_a_bulkhead_take_every_thread():
    clock = simpy.Environment()
    threads, slots = simpy.Resource(clock, 100), simpy.Resource(clock, 20)

    def search(arrival):
        yield clock.timeout(arrival)
        with threads.request() as thread:
            yield thread
            with slots.request() as slot:
                yield slot
                yield clock.event()  # search hangs, and nothing times out

    for tenth in range(600):
        clock.process(search(tenth / 10))
    clock.run(until=60)

    assert slots.count == 20
    assert right_text("C6e") == str(threads.capacity - threads.count)
