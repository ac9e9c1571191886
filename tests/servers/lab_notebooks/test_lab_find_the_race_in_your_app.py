"""The lab's exercise is judged rightly, and its released pytest files still work.

test_race_plugin.py runs today's files.
"""

import pytest
from listings import listing
from task_of_a_lab import definitions_of, source_of

pytestmark = pytest.mark.slow

LAB = "lab-find-the-race-in-your-app"
SOLUTION = listing("race-lab-solution")
ATOMIC = """
def spend(amount):
    sql = "UPDATE cards SET balance = balance - :n WHERE id = 1 AND balance >= :n"
    with engine.begin() as c:
        return "paid" if c.execute(text(sql), {"n": amount}).rowcount else "declined"
"""
WRONG = {
    "locks in an earlier transaction": (
        SOLUTION.replace("(engine)", "(engine, expire_on_commit=False)").replace(
            "=True)", "=True); session.commit()"
        ),
        "card lost 30",
    ),
    "never pays": ('def spend(amount): return balance() and "declined"', "could have"),
    "never charges": ('def spend(amount): return balance() and "paid"', "card lost 0"),
    "never declines": (ATOMIC.replace(" AND balance >= :n", ""), "overdrawn"),
    "keeps the last dollar": (ATOMIC.replace(">=", ">"), "could have paid"),
    "no transaction": (
        SOLUTION.replace("commit()", "flush()").replace(
            "(engine)", '(engine.execution_options(isolation_level="AUTOCOMMIT"))'
        ),
        "card lost 30",
    ),
    "subtracts in SQL, but checks in Python": (
        SOLUTION.replace(", with_for_update=True", "").replace(
            "-= amount", "= Card.balance - amount"
        ),
        "overdrawn",
    ),
}


@pytest.fixture(scope="module")
def lab(postgres_program):
    with definitions_of(LAB) as names:
        yield names


def verdict(lab, code, capsys):
    exec(code, lab)
    lab["check"](lab["spend"])
    return capsys.readouterr().out


@pytest.mark.parametrize("code", [SOLUTION, ATOMIC])
def test_a_right_solution(lab, code, capsys):
    assert verdict(lab, code, capsys).startswith("Correct.")


@pytest.mark.parametrize("name", WRONG)
def test_a_wrong_solution(lab, name, capsys):
    code, reason = WRONG[name]
    printed = verdict(lab, code, capsys)

    assert printed.startswith("Not yet.")
    assert reason in printed


def test_a_failure_cites_its_lines_and_can_be_replayed_as_it_says(
    lab, capsys, tmp_path
):
    code, _ = next(iter(WRONG.values()))
    (cell := tmp_path / "cell.py").write_text(code)
    printed = verdict(lab, compile(code, cell, "exec"), capsys)

    replayed = eval(printed.partition("To replay it, run `")[2].split("`")[0], lab)

    assert (replayed.ok, replayed.orders) == (False, 1)
    assert " line " in replayed.steps[0]
    assert f"1. {replayed.steps[0]}" in printed


def test_a_solution_that_sends_nothing_is_neither_right_nor_wrong(lab, capsys):
    printed = verdict(lab, 'def spend(amount): return "paid"', capsys)

    assert printed.startswith("Can't check this.")
    assert "sent no request" in printed


@pytest.mark.weekly
@pytest.mark.parametrize(
    ("word", "slip", "error"),
    [("scalar", "scaler", AssertionError), ("commit", "save", AttributeError)],
    ids=["before the first query", "after it"],
)
def test_a_slip_is_no_verdict_on_a_level(lab, capsys, word, slip, error):
    exec(source_of(LAB, "skew").replace(word, slip, 1), lab)
    exec(source_of(LAB, "check-at"), lab)

    with pytest.raises(error, match=slip):
        exec(source_of(LAB, "levels"), lab)

    assert not capsys.readouterr().out


def test_a_verdict_depends_on_neither_the_balance_nor_the_pool(lab, capsys):
    """An interrupt can replace a connection, which mustn't change its BEGIN."""
    code = SOLUTION.replace(", with_for_update=True", "")
    lab["engine"].dispose()
    on_new_connections = verdict(lab, code, capsys)

    assert lab["spend_in_autocommit"](10) == "paid"

    assert verdict(lab, code, capsys) == on_new_connections


@pytest.mark.weekly
def test_the_invariant_uses_the_amounts_in_the_cells(lab, monkeypatch):
    experiment = source_of(LAB, "transaction").replace("30", "80")
    monkeypatch.setitem(lab, "ON_CARD", 90)
    exec(SOLUTION, lab)

    exec(experiment.replace("spend_in_transaction", "spend"), lab)

    assert lab["result"], lab["result"].summary


@pytest.mark.weekly
def test_the_experiments_run_on_a_new_server(postgres_program):
    with definitions_of(LAB) as lab:
        for cell in "skew", "check-at":
            exec(source_of(LAB, cell), lab)
        lab["lab"].close()
        exec(source_of(LAB, "setup"), lab)

        lab["reset_card"]()
        assert lab["spend_in_autocommit"](30) == "paid"
        assert lab["check_at"]("READ COMMITTED").replies == dict.fromkeys(
            ["Ann", "Bob"], "left"
        )
