"""The replication and sharding chapters' figures show what their captions claim."""

import re

from locks_and_quorums.topics.multi_leader import diagram_home_region
from locks_and_quorums.topics.quorums import figures as quorums
from locks_and_quorums.topics.shard_keys import figures as shard_keys
from locks_and_quorums.topics.sharding import figures as sharding
from locks_and_quorums.topics.single_leader import figures as single_leader


def shards(figure):
    """Return what a screen reader hears about the contents of each shard."""
    said = [part.description for part in figure.parts if part.kind == "node"]
    return [each[len("Shard 0") :] for each in said if each.startswith("Shard")]


def test_ranges_crowd_the_newest_customers_and_hashing_spreads_them():
    _, by_range, by_hash, by_directory = sharding.strategies().figures

    def newest(figure):
        return [len(re.findall("[789]", each)) for each in shards(figure)]

    assert newest(by_range) == [0, 0, 3]
    assert newest(by_hash) == [1, 1, 1]
    assert re.findall(r"\d", shards(by_directory)[0]) == ["2"]


def test_salting_gives_each_shard_an_equal_share():
    _, salted = sharding.salting().figures
    assert [each.count("5,000/s") for each in shards(salted)] == [2, 2, 2]


def test_rows_are_scattered_until_they_share_a_key():
    def owners(figure):
        return sorted(re.findall("Ann|Bob|Cal", each) for each in shards(figure))

    scattered, together = map(owners, sharding.co_location().figures)
    assert [len(set(each)) for each in scattered] == [2, 2, 2]
    assert together == [["Ann", "Ann"], ["Bob", "Bob"], ["Cal", "Cal"]]


def test_the_checkout_spans_two_shards():
    used = [
        each for each in shards(shard_keys.checkout()) if re.search("Ann|pen", each)
    ]
    assert len(used) == 2


def test_cal_reads_the_new_value_only_after_the_write_back():
    _, before = quorums.stale_read().figures
    assert "Cal reads old" in before._repr_html_()
    assert "Cal reads new" in quorums.write_back()._repr_html_()


def test_the_lost_orders_come_from_the_transcript():
    transcript = "INSERT 0 1\nINSERT 0 2\nOn the new leader: 1"
    caption = single_leader.lost_orders("PostgreSQL", transcript).caption
    assert re.findall(r"\d", caption) == ["3", "2"]


def test_leaders_are_marked_once_they_have_diverged():
    model = diagram_home_region.model()
    trace = model.replay(
        [
            "write-ann-europe",
            "write-bob-america",
            "replicate-ann-america",
            "replicate-bob-europe",
        ]
    )
    marked = [
        sum(node.tone == "bad" for node in model.scene(move.state).nodes)
        for move in trace
    ]
    assert marked == [0, 0, 0, 2]
