"""What the verdicts of the mock interviews' repairs say."""

import re

import pytest

from locks_and_quorums.designs import Design
from locks_and_quorums.grading import magic
from locks_and_quorums.grading.task import judge, open_task
from locks_and_quorums.interviews.source import read_interview


@pytest.mark.slow
@pytest.mark.parametrize(
    ("page", "name", "point"),
    [
        ("design-auction", "repair-a-bid", "close-against-bid"),
        ("design-job-scheduler", "repair-a-claim", "fenced-result"),
        ("design-ride-matching", "repair-a-ride", "no-lease-alone"),
    ],
)
def test_only_a_pass_quotes_the_key_point(page, name, point):
    points = {each["id"]: each["point"] for each in read_interview(page).key_points}
    task = open_task(name)

    assert points[point] in judge(name, task.solution).text
    assert points[point] not in judge(name, task.starter).text


def test_a_pass_without_redis_says_nothing_about_expiry():
    verdict = judge("repair-a-bid", open_task("repair-a-bid").solution)

    assert verdict.ok
    assert not re.search("expir|deadline", verdict.text)


@pytest.mark.parametrize("name", ["repair-a-ride", "accept-one-ride"])
def test_no_step_begins_with_a_name_that_reads_as_an_ordinal(name, monkeypatch):
    clients = set()
    monkeypatch.setattr(Design, "__post_init__", lambda d: clients.update(d.clients))

    judge(name, open_task(name).starter)

    assert len(clients) > 2
    assert not clients & {"First", "Second", "Later"}


RIDE = open_task("repair-a-ride").solution


@pytest.mark.slow
@pytest.mark.parametrize(
    ("code", "advice"),
    [
        (
            RIDE.replace("transaction()", "transaction(isolation='serializable')"),
            "lock",
        ),
        (f"MIGRATION = 'ALTER TABLE rides ADD n int'\n{RIDE}", "UNIQUE"),
        (f"MIGRATION = 'CREATE INDEX ON rides (lower(driver))'\n{RIDE}", "column"),
    ],
)
def test_a_repair_that_is_not_modeled_gets_a_verdict_of_its_own(code, advice):
    verdict = magic.task("repair-a-ride", code)

    assert not verdict
    assert 'data-passed="false"' in verdict._repr_html_()
    assert advice in repr(verdict).partition("isn't modeled.")[2]
    for shown in (repr(verdict), verdict._repr_html_()):
        assert "Can't check this." in shown
        assert "may be right" in shown
        assert not re.search("Not yet|scenario|Race|ex-bad|ex-steps|<figure", shown)


def test_a_misspelled_column_in_a_migration_is_a_mistake():
    code = f"MIGRATION = 'ALTER TABLE rides ADD UNIQUE (chauffeur)'\n{RIDE}"

    judged = judge("repair-a-ride", code)

    assert "no column `chauffeur`" in judged.text
    assert (judged.ok, judged.is_unchecked) == (False, False)
