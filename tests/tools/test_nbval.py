"""What `pytest --nbval` passes, fails and skips under the course's settings."""

import os
import re
import subprocess
import sys

import nbformat
import pytest
from authoring.previews import with_preview
from building import ROOT
from harness.nbval_plugin import INSTALL, LIBRARIES, what_is_missing
from nbformat.v4 import new_code_cell, new_notebook, new_output
from wheel_hooks import name_of, read_requirements

from locks_and_quorums.servers.binaries import MissingServer, binary

pytestmark = pytest.mark.slow

NO_LIBRARY = "raise ModuleNotFoundError(\"No module named 'pottery'\")"
NO_SERVER = """from locks_and_quorums.servers.binaries import binary
binary(["no-such-server"], "no-package", "no-wheel")"""


def validate(folder, notebooks, no_skip="", options=()):
    """Return each cell's outcome as a letter, in order, and the report."""
    for name, cells in notebooks.items():
        nbformat.write(new_notebook(cells=cells), folder / name)
    command = [sys.executable, "-m", "pytest", "-q", f"-c{ROOT}/pyproject.toml"]
    report = subprocess.run(
        [*command, *options, *notebooks],
        cwd=folder,
        env=os.environ | {"LOCKS_NO_SKIP": no_skip, "PYTHONPATH": str(ROOT)},
        capture_output=True,
        text=True,
    ).stdout
    return re.match(r"\S*", report)[0], report


def test_the_real_output_is_compared_with_or_without_a_preview(tmp_path):
    html = '<section data-box="a">\n<p>2 acks</p></section>'
    source = f"display({{'text/html': {html!r}}}, raw=True)"
    stored = with_preview(html)
    planted = "3 acks".join(stored.rsplit("2 acks", 1))
    cells = [
        new_code_cell(source, execution_count=1, outputs=[output])
        for each in (stored, html, planted)
        for output in [new_output("display_data", {"text/html": each})]
    ]

    assert "2 acks" in planted  # the preview is still right
    assert validate(tmp_path, {"a.ipynb": cells})[0] == "..F"


def test_prices_that_an_earlier_release_stored_still_match(tmp_path):
    def cell(source, html):
        output = new_output("display_data", {"text/html": html})
        source = f"{imports}\ndisplay({{'text/html': {source}}}, raw=True)"
        return new_code_cell(source, execution_count=1, outputs=[output])

    imports = """from locks_and_quorums.browser.output import Output
from locks_and_quorums.figures.charts import caption"""
    cells = [
        cell("Output.enclose('$1')", "$1"),
        cell("Output.enclose('$1')", '<div class="mathjax_ignore">$1</div>'),
        cell("caption('$1')", '<p class="chart-caption mathjax_ignore">$1</p>'),
        cell("Output.enclose('$1')", '<div class="mathjax_ignore">$2</div>'),
    ]

    assert validate(tmp_path, {"a.ipynb": cells})[0] == "...F"


@pytest.mark.weekly
def test_in_parallel_a_notebook_stays_in_one_kernel(tmp_path):
    cells = [*map(new_code_cell, ["n = 0", *["n += 1"] * 6, "assert n == 6"])]

    _, report = validate(tmp_path, {"a.ipynb": cells}, options=["-n2"])

    assert "8 passed" in report


@pytest.mark.weekly
@pytest.mark.parametrize(("no_skip", "expected"), [("", "ssssFF"), ("1", "FFFFFF")])
def test_only_a_lab_that_lacks_something_is_skipped(tmp_path, no_skip, expected):
    sources = {
        "lab-a.ipynb": [NO_LIBRARY, "pottery"],
        "lab-b.ipynb": [NO_SERVER, "server"],
        "lab-c.ipynb": ["import potery"],
        "chapter.ipynb": [NO_LIBRARY],
    }
    notebooks = {name: [*map(new_code_cell, each)] for name, each in sources.items()}

    outcomes, report = validate(tmp_path, notebooks, no_skip)

    assert outcomes == expected
    assert report.count(INSTALL) == (0 if no_skip else 2)


@pytest.mark.portable
def test_every_library_of_the_labs_may_be_missing():
    listed = read_requirements(ROOT, "requirements-labs.txt")

    assert {name_of(each).lower() for each in listed} == set(LIBRARIES)


@pytest.mark.portable
def test_a_server_without_a_wheel_keeps_its_own_advice():
    with pytest.raises(MissingServer) as error:
        binary(["no-such-server"], "its-package")

    assert "install its-package" in what_is_missing(f"MissingServer: {error.value}")


def test_a_contributors_ipython_settings_change_no_output(tmp_path, monkeypatch):
    settings = tmp_path / "profile_default/ipython_config.py"
    settings.parent.mkdir()
    settings.write_text('c.InteractiveShell.ast_node_interactivity = "all"\n')
    monkeypatch.setenv("IPYTHONDIR", str(tmp_path))
    cell = new_code_cell("1 + 1\npass", execution_count=1)

    assert validate(tmp_path, {"a.ipynb": [cell]})[0] == "."
