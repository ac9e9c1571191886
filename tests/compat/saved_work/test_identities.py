"""What work is saved under doesn't depend on wording or position."""

import json

import pytest

from locks_and_quorums.website.runpage.marks import identities

pytestmark = [pytest.mark.slow, pytest.mark.portable]


def test_a_cell_is_identified_by_its_id_and_an_exercise_by_its_name(tmp_path):
    file = tmp_path / "page.ipynb"
    file.write_text(json.dumps({"cells": [{"id": id} for id in "abcd"]}))
    sources = ["x = 1", "%%task lock\n", "%%task lock\n"]
    cells = [({"cell_index": n}, source) for n, source in enumerate(sources, 1)]

    assert identities(cells, "page", file) == ["page#b", "exercise:lock", "page#d"]
