"""The lab's commands work as printed, with only the libraries that they install."""

import os
import shlex

import pytest
from building import ROOT
from cli.installing import Installation
from listings import listing
from race_projects import SQLALCHEMY

pytestmark = pytest.mark.weekly

# Like the full-stack FastAPI template's, it's autouse and comes first in the alphabet.
FIRST_USER = """
import pytest
from shop import Card, Session, engine

@pytest.fixture(scope="session", autouse=True)
def db():
    if engine.dialect.name == "postgresql":
        with Session.begin() as session:
            session.add(Card(id=9, balance=0))
"""
ORDINARY = """
import os, sys
def test_nothing_was_redirected():
    assert "locks_and_quorums.races" not in sys.modules and "PGPORT" not in os.environ
"""


def test_a_folder_of_race_tests(postgres_program, redis_program, server, tmp_path):
    libraries, course = map(shlex.split, listing("race-install").splitlines())
    assert course[:3] == ["pip", "install", "--no-deps"]
    installed = Installation(tmp_path, ROOT, libraries=libraries[2:])
    files = SQLALCHEMY | {
        "pytest.ini": listing("race-ignore"),
        "tests/conftest.py": FIRST_USER,
        "tests/test_other.py": ORDINARY,
        "tests/races/conftest.py": listing("race-schema"),
        "tests/races/test_payments.py": listing("race-sqlalchemy"),
    }
    for name, code in files.items():
        (installed.cwd / name).parent.mkdir(parents=True, exist_ok=True)
        (installed.cwd / name).write_text(code)
    races = shlex.split(listing("race-commands"))
    ordinary = installed.run("python", "-m", "pytest")
    # The servers may be in wheels, which this environment doesn't have.
    path = [installed.prefix / "bin", postgres_program, redis_program.parent]
    installed.environment |= {
        "PATH": os.pathsep.join([*map(str, path), os.defpath]),
        "DATABASE_URL": f"postgresql+psycopg://127.0.0.1:{server.port}/shop",
    }

    installed.environment["LOCK"] = ""
    broken = installed.run(*races)
    installed.environment["LOCK"] = "1"
    fixed = installed.run(*races)

    assert not (installed.packages / "pandas").exists()
    assert "1 passed in" in ordinary.stdout, ordinary.stdout
    assert "became (id=1, balance=70)" in broken.stdout, broken.stdout + broken.stderr
    assert "1 passed" in fixed.stdout, fixed.stdout
