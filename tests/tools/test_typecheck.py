"""New source files are type-checked without being registered anywhere."""

import shutil

import pytest
from building import ROOT
from checks import typecheck

pytestmark = pytest.mark.weekly

UNTYPED = "def double(x):\n    return 2 * x\n"


def test_only_unlisted_source_files_need_annotations(tmp_path, capfd):
    files = {
        "tools/untyped-files.txt": "book/shop/__init__.py\nbook/shop/old.py\n",
        "book/shop/__init__.py": "",
        "book/shop/old.py": UNTYPED,
        "book/shop/caller.py": "from .old import double\n\nfour: int = double(2)\n",
        "book/shop/new.py": UNTYPED,
        "new_package/__init__.py": UNTYPED,
        "tests/test_shop.py": UNTYPED,
        "_build/generated.py": UNTYPED,
    }
    for name, text in files.items():
        (tmp_path / name).parent.mkdir(parents=True, exist_ok=True)
        (tmp_path / name).write_text(text)
    shutil.copy(ROOT / "pyproject.toml", tmp_path)

    assert typecheck.main(tmp_path) == 1

    lines = capfd.readouterr().out.splitlines()
    assert {line.partition(":")[0] for line in lines if ": error:" in line} == {
        "book/shop/new.py",
        "new_package/__init__.py",
    }
