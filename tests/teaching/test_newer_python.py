"""An answer that needs Python 3.15 passes there, and has no score on 3.14."""

import pytest
from handing_in import RIGHT, grade, notebook, write

from locks_and_quorums.teaching.newer_python import (
    IS_OLDER,
    NEW_NAMES,
    has_newer_syntax,
    is_newer_name,
)

NEW = [
    "lazy import json\nif 1: lazy from os import path",
    "é = [*a for a in b], {**a for a in b}, f(*a for a in b), 2 * 3",
    "[\n    *a\n    for a in b\n]",
    "match 1 + 1:\n    case +1 | [+2.0]: pass",
]
WRONG = [
    "lazy import json\nprint(",
    "[*a for a in b] +",
    "[**a for a in b]",
    "def f():\n    lazy import json",
    "lazy json",
    "a = * 2",
    "def f(a, +1): pass",
]


@pytest.mark.parametrize("code", [*NEW, *WRONG, "a = 2 * 3  # lazy import"])
def test_only_syntax_that_the_newer_python_accepts_is_new(code):
    assert has_newer_syntax(code) == (IS_OLDER and code in NEW)
    if not IS_OLDER and code in WRONG:
        with pytest.raises(SyntaxError):
            compile(code, "", "exec")
    elif not IS_OLDER:
        compile(code, "", "exec")


@pytest.mark.parametrize("name", NEW_NAMES.split())
def test_each_name_is_new(name):
    owner = name.partition(".")[0]
    imports = {
        "Pattern": "from re import Pattern",
        "TaskGroup": "from asyncio import TaskGroup",
        **dict.fromkeys(
            ["bytearray", "frozendict", "sentinel", "ImportCycleError"], ""
        ),
    }
    code = f"{imports.get(owner, f'import {owner}')}\n{name}"
    if IS_OLDER:
        with pytest.raises((NameError, ImportError, AttributeError)) as caught:
            exec(code, {})
        assert is_newer_name(caught.value)
    else:
        exec(code, {})


@pytest.mark.slow
def test_it_has_no_score_unless_it_can_run(tmp_path):
    new = ["lazy import json", "frozendict(a=1)", "from math import fmax"]
    wrong = ["frozen_dict(a=1)", "from math import fmost", "lazy import json\n("]
    for number, code in enumerate(new + wrong):
        write(tmp_path, {f"s{number}/a.ipynb": notebook(f"{RIGHT}\n{code}")})

    rows = grade(tmp_path)

    assert [row["score"] for row in rows] == ["" if IS_OLDER else "1"] * 3 + ["0"] * 3
    assert all("needs Python 3.15" in r["message"] for r in rows if not r["score"])
