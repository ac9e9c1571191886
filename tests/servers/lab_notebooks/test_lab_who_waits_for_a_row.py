"""A statement that takes a job is judged by what PostgreSQL did, and not by luck."""

import shlex
from subprocess import PIPE, Popen

import pytest
from listings import listing
from task_of_a_lab import definitions_of, source_of

from locks_and_quorums.servers.terminal import connections

pytestmark = pytest.mark.slow

LAB = "lab-who-waits-for-a-row"
FIRST = "SELECT id FROM jobs WHERE NOT done ORDER BY id LIMIT 1 "
ANY = "SELECT id FROM jobs WHERE NOT done ORDER BY random() LIMIT 1 "
JOBS = "SELECT id FROM jobs WHERE NOT done ORDER BY id OFFSET 0"
RIGHT = [
    FIRST + listing("skip-locked-solution"),
    FIRST + "FOR NO KEY UPDATE SKIP LOCKED",
    ANY + "FOR UPDATE SKIP LOCKED",
    f"UPDATE jobs SET done = true WHERE id = ({FIRST} FOR UPDATE SKIP LOCKED) "
    "RETURNING id",
]
WRONG = {
    FIRST + "FOR UPDATE SKIP LOCKED; COMMIT": ["the same job"],
    "SELECT id FROM jobs LIMIT 1 FOR UPDATE SKIP LOCKED": ["already done"],
    FIRST + "FOR UPDATE": ["a worker waited"],
    ANY + "FOR UPDATE": ["a worker waited", "random()"],
    FIRST: ["the same job", "19 of 20 jobs never", "1 of 20 jobs ran 20 times"],
    FIRST + "FOR SHARE SKIP LOCKED": ["the same job", "1 of 20 jobs ran once"],
    FIRST + "FOR UPDATE NOWAIT": ["could not obtain lock"],
    FIRST + "FOR UPDATE SKIP": ["syntax error"],
    f"SELECT id FROM ({JOBS}) AS job WHERE pg_try_advisory_xact_lock(id) LIMIT 1": [
        "wasn't locked"
    ],
    "SELECT id FROM jobs WHERE NOT done FOR UPDATE SKIP LOCKED": ["got no row"],
    "SELECT id FROM jobs WHERE id = (SELECT min(id) FROM jobs WHERE NOT done) "
    "FOR UPDATE SKIP LOCKED": ["choose its job before it skips"],
}


@pytest.fixture(scope="module")
def lab(postgres_program):
    with definitions_of(LAB) as names:
        yield names


def run_cells(lab, *ids):
    for cell_id in ids:
        exec(source_of(LAB, cell_id), lab)


@pytest.mark.parametrize("take", RIGHT)
def test_a_statement_that_passes_locked_rows_over_is_right(lab, capsys, take):
    capsys.readouterr()
    lab["check"](take)
    said = capsys.readouterr().out

    assert said.splitlines()[-1].startswith("Correct.")
    assert "20 of 20 jobs ran once" in said


@pytest.mark.parametrize("take", WRONG)
def test_any_other_statement_is_told_the_same_each_time(lab, capsys, take):
    for _ in range(2):
        capsys.readouterr()
        lab["check"](take)
        said = capsys.readouterr().out
        assert said.splitlines()[-1].startswith("Not yet.")
        assert all(words in said for words in WRONG[take]), said


def test_a_row_of_the_chapters_table_that_differs_is_printed(lab, capsys):
    run_cells(lab, "lock-outcome", "recorded-statements")
    lab["recorded"]["statements"][0]["FOR UPDATE held"] = "waits"
    capsys.readouterr()
    run_cells(lab, "chapter-table")

    assert capsys.readouterr().out == (
        "plain SELECT, FOR UPDATE held: runs\n"
        "1 of 26 results differ from the recording.\n"
    )


@pytest.mark.weekly
def test_a_reader_holds_up_the_queue_from_psql(lab, capsys):
    run_cells(lab, "blockers")
    (connection,) = connections(lab["pg"])
    command = ["env", *shlex.split(connection.command), "--no-psqlrc"]
    steps = [(listing("hold-up-the-queue"), 0), ("ROLLBACK;", 1)]
    with Popen(command, stdin=PIPE, stdout=PIPE, text=True) as psql:
        for typed, claimed in steps:
            print(typed, r"\echo entered", sep="\n", file=psql.stdin, flush=True)
            assert "entered\n" in psql.stdout
            capsys.readouterr()
            lab["run_workers"](lab["CLAIM_JOB"], workers=20)

            assert f"\n{claimed} of 20" in capsys.readouterr().out
