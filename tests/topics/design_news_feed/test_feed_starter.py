"""The feed's first design has each of the flaws that the page asks about."""

import pytest

from locks_and_quorums.topics.design_news_feed import design, exercise

pytestmark = pytest.mark.slow


def failures():
    exec(exercise.STARTER, code := {})
    handlers = (code[name] for name in ("publish", "delete", "fan_out", "feed"))
    return [each.check() for each in design.feeds(*handlers)]


def test_the_author_misses_her_post_and_a_follower_gets_them_out_of_order():
    posting, _, two_authors, *_ = failures()

    assert posting.world.replies["Ann"][-1] == []
    assert two_authors.world.replies["Bob"] == [[99, 100]]


def test_a_deleted_post_is_shown():
    replies = failures()[1].world.replies

    assert [57] in replies["Ann"] + replies["Bob"]
