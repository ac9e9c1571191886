"""What the reader lets the server work on is judged by who is served after a stall."""

import pytest
from task_of_a_lab import definitions_of

pytestmark = pytest.mark.weekly

RIGHT = "Correct."
LATE = "Not yet. Requests still fail"
NOBODY = "Not yet. Requests fail even before"


@pytest.fixture(scope="module")
def lab():
    with definitions_of("lab-a-service-that-stalls") as names:
        yield names


@pytest.fixture
def said(lab, capsys):
    def check(works_on):
        capsys.readouterr()
        lab["check"](works_on)
        return capsys.readouterr().out

    return check


def test_a_server_that_works_for_who_still_waits_recovers(said, lab):
    assert said(lambda waited: waited < lab["PATIENCE"]).startswith(RIGHT)


@pytest.mark.parametrize(
    ("works_on", "told"),
    [
        (lambda waited: True, LATE),
        (lambda waited: waited < 2, LATE),  # a user waits for half a second
        (lambda waited: False, NOBODY),
        (lambda waited: waited > 0.5, NOBODY),
        (lambda waited: 1 / 0, "Not yet. works_on raises ZeroDivisionError: "),
    ],
    ids=["starter", "too generous", "serves nobody", "upside down", "raises"],
)
def test_another_one_does_not(said, works_on, told):
    assert said(works_on).startswith(told)
