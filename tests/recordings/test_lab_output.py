"""What a chapter quotes of a lab is what one cell of it printed."""

import json

import pytest

from locks_and_quorums.recordings.transcripts import output_of


@pytest.fixture
def book(tmp_path):
    """Write a folder with one lab of three cells."""

    def cell(source, *texts):
        outputs = [{"output_type": "stream", "text": [text]} for text in texts]
        return {"cell_type": "code", "source": [source], "outputs": outputs}

    cells = [cell("print(1)", "1\n"), cell("a = 2"), cell("print(2, 3)", "2 3\n")]
    for each, name in zip(cells, ["one", "silent", "two"], strict=True):
        each["id"] = name
    text = {"cell_type": "markdown", "source": ["print(1) prints 1"]}
    lab = tmp_path / "lab-small.ipynb"
    lab.write_text(json.dumps({"cells": [*cells, text]}), "utf-8")
    return tmp_path


def test_a_cell_is_quoted_by_its_id(book):
    assert output_of("lab-small", "two", book) == "2 3"
    with pytest.raises(ValueError, match="no code cell with the id 'three'"):
        output_of("lab-small", "three", book)
    with pytest.raises(ValueError, match="printed nothing"):
        output_of("lab-small", "silent", book)
