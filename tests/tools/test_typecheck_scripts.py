"""New scripts are type-checked without being registered anywhere."""

import os

import pytest
from checks.typecheck_scripts import FOLDER, ROOT, TSC, main

pytestmark = pytest.mark.weekly

EXEMPT = (FOLDER / "untyped-files.txt").read_text("utf-8").splitlines()[1:]
OLD = """/** @type {(count: number) => number} */
export const twice = (count) => 2 * count;
twice("wrong");
"""


@pytest.mark.skipif(
    not TSC.exists() and os.environ.get("LOCKS_NO_SKIP") != "1",
    reason="run `make tools/typescript/node_modules`",
)
@pytest.mark.parametrize(
    ("code", "errors"),
    [("twice(1);", []), ('twice("1");\nconst f = (x) => x;', ["TS2345", "TS7006"])],
    ids=["right", "a wrong type and a missing one"],
)
def test_only_a_new_script_fails_the_check(tmp_path, capsys, code, errors):
    new = f'import {{ twice }} from "../{EXEMPT[0]}";\n{code}\n'
    files = {"scripts/new.js": new, EXEMPT[0]: OLD, "_build/generated.js": OLD}
    files["tests/helper.js"] = OLD
    for name, text in files.items():
        (tmp_path / name).parent.mkdir(parents=True, exist_ok=True)
        (tmp_path / name).write_text(text, "utf-8")

    assert main(tmp_path) == bool(errors)
    reported = [line for line in capsys.readouterr().out.splitlines() if "TS" in line]
    for line, error in zip(reported, errors, strict=True):
        assert line.startswith("scripts/new.js(")
        assert error in line


def test_exempt_scripts_exist():
    assert [name for name in EXEMPT if not (ROOT / name).is_file()] == []
