"""The check that a reader of the lab writes is judged by what PostgreSQL did."""

import pytest
from listings import assigned_value, listing
from task_of_a_lab import definitions_of

pytestmark = pytest.mark.weekly

RIGHT = [
    "content = %(seen)s",
    assigned_value(listing("version-check-solution")),
    "token <= %(token)s AND version = %(version)s",
    "version <= %(version)s",
]
WRONG = [
    ("TRUE", "is lost"),
    ("token <= %(token)s", "Ann's write is lost"),
    ("token < %(token)s", "Ann's write is lost"),
    ("length(%(content)s) > length(content)", "Cal's write is lost"),
    ("content = 'base' OR %(seen)s <> 'base'", "Cal's write is lost"),
    ("version >= 2 OR version = %(version)s", "Cal's write is lost"),
    (
        "token < %(token)s AND version = %(version)s",
        "Ann's second write was rejected without a conflict",
    ),
    ("mod(version - %(version)s, 2) = 0", "Bob's write is lost, Cal's write is lost"),
    ("FALSE", "Accepted: none"),
    ("FALSE", "Bob was rejected without a conflict"),
    ("token = %(token)s", "Accepted: none"),
    ("token <=", "Invalid condition"),
    ("token <= %(tokens)s", "Invalid condition"),
]


@pytest.fixture(scope="module")
def judge(redis_program, postgres_program):
    with definitions_of("lab-a-lock-in-redis") as names:
        yield names["judge"]


@pytest.mark.parametrize("check", RIGHT)
def test_a_check_that_loses_nothing_is_right(judge, check):
    assert judge(check)


@pytest.mark.parametrize(("check", "said"), WRONG)
def test_a_check_that_loses_or_refuses_too_much_is_told_so(judge, capsys, check, said):
    assert not judge(check)
    assert said in capsys.readouterr().out
