"""A rule for what got no answer is judged by what etcd did, and by made-up records."""

import pytest
from task_of_a_lab import definitions_of

from locks_and_quorums.servers.etcd_client import EtcdRejected

pytestmark = pytest.mark.weekly

ACCUSED = "Not yet. Your rule rejects a valid history.\n"
MISSED = "Not yet. Your rule accepts a buggy store's history.\n"
STARTER = f"""etcd: Bob's read() → 80 is a violation
  Cal: write(80) → timeout [0, 1]
  Ann: write(90) → ok [2, 3]
  Bob: read() → 80 [4, 5]
  Bob: write(70) if 90 → failed [6, 7]
  Ann: read() → 80 [8, 9]
{ACCUSED}"""
RIGHT = """etcd: linearizable
never applied: linearizable
applied immediately: linearizable
applied very late: linearizable
applied slowly: linearizable
applied twice: Bob's read() → 80 is a violation
applied before it was sent: Bob's read() → 80 is a violation
rejected but applied: Bob's read() → 65 is a violation
Correct. With your rule, the checker accepted these five valid histories \
and rejected the three buggy ones.
"""


def rule(no_answer, refused=lambda asked: None, answered=None):
    """Return a `when` made of what it says of each kind of line."""

    def when(asked):
        by_kind = {"timeout": no_answer, "failed": refused}
        known = answered or (lambda asked: (asked.begin, asked.end))
        return by_kind.get(asked.result, known)(asked)

    return when


def failed(asked):
    return None


def stays_open(asked):
    return asked.begin, None


def as_noted(asked):
    return asked.begin, asked.end


def after_giving_up(asked):
    return asked.end, None


def a_while(asked):
    return asked.begin, asked.end + 100


def at_any_time(asked):
    return 0, None


def when_it_came(asked):
    return asked.begin, asked.begin


def when_it_was_over(asked):
    return asked.end, asked.end


def half_way(asked):
    return [(asked.begin + asked.end) / 2] * 2


def changes_the_line(asked):
    """Use the released field names, which have to keep working."""
    if asked.said == "no answer":
        asked.end = None
    return None if asked.said == "refused" else [asked.begin, asked.end]


@pytest.fixture(scope="module")
def lab(etcd_program):
    with definitions_of("lab-a-small-jepsen") as names:
        yield names


@pytest.fixture
def said(lab, capsys):
    def check(when):
        capsys.readouterr()
        lab["check"](when)
        return capsys.readouterr().out

    return check


@pytest.mark.parametrize(
    "when",
    [
        rule(stays_open),
        rule(lambda asked: (asked.begin, float("inf"))),
        changes_the_line,
    ],
    ids=["stays open", "until the end of time", "changes the line"],
)
def test_what_got_no_answer_may_be_done_at_any_time(said, when):
    assert said(when) == RIGHT


@pytest.mark.parametrize("no_answer", [failed, as_noted])
def test_who_takes_it_for_failed_or_done_accuses_etcd(said, no_answer):
    assert said(rule(no_answer)) == STARTER


@pytest.mark.parametrize(
    "when",
    [
        rule(after_giving_up),
        rule(a_while),
        rule(stays_open, refused=as_noted),
        rule(stays_open, answered=when_it_came),
        rule(stays_open, answered=when_it_was_over),
        rule(stays_open, answered=half_way),
        lambda asked: rule(stays_open if asked.client == "Cal" else failed)(asked),
    ],
    ids=[
        "after giving up",
        "for a while",
        "refused is done",
        "when it came",
        "when it was over",
        "half way",
        "Cal alone",
    ],
)
def test_other_limits_accuse_a_store_as_well(said, when):
    assert said(when).endswith(ACCUSED)


@pytest.mark.parametrize(
    "when",
    [
        rule(at_any_time),
        rule(stays_open, refused=stays_open),
        rule(stays_open, answered=stays_open),
        rule(failed, answered=failed),
    ],
    ids=[
        "before it was asked",
        "refused may be done",
        "all is open",
        "nothing is told",
    ],
)
def test_who_leaves_too_much_open_misses_a_fault(said, when):
    assert said(when).endswith(MISSED)


@pytest.mark.parametrize("times", [(1, 2, 3), 7, "no", (5, 1), (None, 3)])
def test_what_is_no_pair_of_times_is_refused_with_a_reason(said, times):
    answer = said(lambda asked: times)

    assert answer.startswith("Not yet. The checker cannot use these times: ")
    assert answer.count("\n") == 1


def test_a_late_copy_is_found_though_three_work_at_once(lab):
    histories = {
        reads: lab["run_test"](reads).history
        for reads in ("linearizable", "serializable")
    }

    stuck = {
        reads: lab["find_violation"](history) for reads, history in histories.items()
    }

    assert stuck["linearizable"] is None
    assert (stuck["serializable"].client, stuck["serializable"].result) == ("Cal", 100)
    assert all(overlaps(history) for history in histories.values())


def overlaps(history):
    """Say whether two clients were at work at the same time."""
    return any(
        one.client != two.client and one.call < two.call < one.ret
        for one in history
        for two in history
    )


def test_a_rejected_request_is_not_recorded_as_a_timeout(lab):
    lab["reset_price"]()
    client, unknown_lease = lab["etcd"].client(1, timeout=10), 7

    with pytest.raises(EtcdRejected, match="lease not found"):
        lab["outcome"](client.put, "price", "80", unknown_lease)
