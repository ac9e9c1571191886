"""New scripts are linted without being registered anywhere."""

import json
import os
import subprocess

import pytest
from building import ROOT

from locks_and_quorums.website import node

pytestmark = pytest.mark.slow

FOLDER = ROOT / "tools" / "eslint"
ESLINT = FOLDER / "node_modules" / "eslint" / "bin" / "eslint.js"
EXEMPT = (FOLDER / "exempt-files.txt").read_text("utf-8").splitlines()[1:]
UNFORMATTED = (FOLDER / "unformatted-files.txt").read_text("utf-8").splitlines()[1:]
FAULTY = f"undefinedName( (a) => {' || '.join('a' * 9)});\n"


@pytest.mark.skipif(
    not ESLINT.exists() and os.environ.get("LOCKS_NO_SKIP") != "1",
    reason="run `make tools/eslint/node_modules`",
)
def test_a_script_is_held_to_every_rule_that_it_does_not_predate(tmp_path):
    new = ("scripts/new.js", "tests/new.mjs")
    for name in (*new, "_build/generated.js", EXEMPT[0], UNFORMATTED[0]):
        (tmp_path / name).parent.mkdir(parents=True, exist_ok=True)
        (tmp_path / name).write_text(FAULTY)

    command = [*node.command("node"), ESLINT, "--format=json"]
    command += ["--config", FOLDER / "eslint.config.mjs"]
    run = subprocess.run(command, cwd=tmp_path, capture_output=True, text=True)

    assert run.returncode == 1, run.stderr
    assert {
        os.path.relpath(file["filePath"], tmp_path): {
            message["ruleId"] for message in file["messages"]
        }
        for file in json.loads(run.stdout)
    } == {UNFORMATTED[0]: {"no-undef"}} | {
        name: {"no-undef", "complexity", "prettier/prettier"} for name in new
    }


@pytest.mark.portable
@pytest.mark.parametrize(
    "listing",
    ["eslint/exempt-files.txt", "eslint/unformatted-files.txt", "untyped-files.txt"],
)
def test_exempt_files_exist(listing):
    lines = (ROOT / "tools" / listing).read_text("utf-8").splitlines()
    names = [line for line in lines if not line.startswith("#")]

    assert [name for name in names if not (ROOT / name).is_file()] == []
