"""The right answers of the chapter on two leaders, worked out by its own protocol."""

from types import SimpleNamespace

from questions import right_option

from locks_and_quorums.topics.fencing_tokens.protocol import check_token


def test_a5f_the_fence_takes_a_write_before_it_has_seen_a_higher_token():
    storage = SimpleNamespace(highest=6)

    assert check_token(storage, 7)
    assert check_token(storage, 8)
    assert not check_token(storage, 7)
    assert right_option("A5f") == "accepts"
