"""What is dropped is what MyST-NB keeps off the page."""

import json

import pytest
from building import ROOT
from nbformat.v4 import new_code_cell, new_markdown_cell, new_notebook, new_output

from locks_and_quorums.publishing.hidden_cells import (
    shown_file,
    shown_markdown,
    shown_notebook,
)

PARTS = {"CODE", "OUT", "ERR"}


def shown(metadata, source="CODE", **of_the_notebook):
    streams = ("stdout", "OUT"), ("stderr", "ERR")
    outputs = [new_output("stream", name=name, text=text) for name, text in streams]
    cell = new_code_cell(source, metadata=metadata, outputs=outputs)
    notebook, names = shown_notebook(
        new_notebook(cells=[cell], metadata=of_the_notebook)
    )
    left = {part for part in PARTS if part in json.dumps(notebook)}
    assert bool(names) == (left != PARTS)
    return left


@pytest.mark.parametrize(
    ("tags", "left"),
    [
        (["remove-cell"], set()),
        (["remove_cell"], set()),
        (["remove-input"], {"OUT", "ERR"}),
        (["remove-output"], {"CODE"}),
        (["remove-input", "remove_output"], set()),
        (["remove-stdout"], {"CODE", "ERR"}),
        (["remove-stderr"], {"CODE", "OUT"}),
        (["hide-cell", "hide-input", "hide-output"], PARTS),
    ],
)
def test_tags(tags, left):
    assert shown({"tags": tags}) == left


def test_settings_of_a_cell_or_a_notebook():
    hiding = {"remove_code_source": True}

    assert shown({"mystnb": {"remove_code_outputs": True}}) == {"CODE"}
    assert shown({}, mystnb={"output_stderr": "remove"}) == {"CODE", "OUT"}
    assert shown({}, mystnb=hiding) == {"OUT", "ERR"}
    assert shown({"mystnb": {"remove_code_source": False}}, mystnb=hiding) == PARTS


def test_code_that_only_shows_the_course_stays():
    hidden = {"tags": ["remove-input"]}
    question = 'from locks_and_quorums.quiz import show\n\nshow("CODE")'

    assert shown(hidden, question) == PARTS
    assert shown(hidden, course={}) == {"OUT", "ERR"}  # since it draws nothing
    assert shown(hidden, f"{question}\nanswer = 42") == {"OUT", "ERR"}
    assert shown(hidden, "%%task mine\nCODE", course={}) == set()


def test_a_glued_value_stays_only_if_the_page_shows_it():
    def glued(name):
        metadata = {"scrapbook": {"name": name}}
        return new_output(
            "display_data", {"text/plain": name.upper()}, metadata=metadata
        )

    outputs = [glued("mean"), glued("key"), glued("me")]
    hidden = new_code_cell("CODE", outputs=outputs, metadata={"tags": ["remove-cell"]})
    text = new_markdown_cell("The key is {glue:text}`mean:.1f`.")

    (cell, _) = shown_notebook(new_notebook(cells=[hidden, text]))[0]["cells"]

    assert (cell["source"], cell["outputs"]) == ("", outputs[:1])


def test_a_notebook_in_markdown():
    parts = [
        "# Homework\n\nTag a cell `remove-cell`.\n",
        "```{code-cell} python\n:tags: [remove-cell]\nKEY\n```\n",
        "```{code-cell}\nprint('remove-cell')\n```\n",
        '+++ {"tags": ["remove-cell"]}\n\nKEY\n\n',
        "+++\n\nMore.\n",
        "```{code-cell}\n---\ntags:\n- remove-input\n---\nKEY\n```\n",
    ]

    text, names = shown_markdown("".join(parts))

    assert (text, len(names)) == ("".join(parts[::2]), 3)


def test_front_matter_hides_every_cell():
    top = "---\nmystnb:\n  remove_code_source: true\n---\n# Homework\n"

    assert shown_markdown(top + "```{code-cell}\nKEY\n```\n")[0] == top


def test_a_copy_still_names_what_it_lacks(tmp_path):
    path, cell = tmp_path / "a.ipynb", new_code_cell(metadata={"tags": ["remove-cell"]})
    path.write_text(json.dumps(new_notebook(cells=[cell])))
    path.write_bytes(copy := shown_file(path)[0])

    assert shown_file(path) == (copy, ["cell 1"])


def test_the_courses_own_pages_hide_nothing():
    for path in ROOT.glob("book/*.*"):
        assert shown_file(path) == (path.read_bytes(), []), path
