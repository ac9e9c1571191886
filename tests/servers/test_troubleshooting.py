"""The shape of the troubleshooting page. `troubleshooting/` runs its entries."""

import re
from pathlib import Path

import pytest
from runbook import (
    BLOCK,
    PAGE,
    actions,
    application_code,
    checks,
    entries,
    needs,
    part,
    shown,
)

from locks_and_quorums.servers.incidents.failures import FAILURES

pytestmark = pytest.mark.slow

PARTS = re.compile(
    r"\*\*You need\*\*.*\*\*Confirm\.\*\*.*\*\*If [^*]+,\*\*.*"
    r"\*\*Don't\*\*[^\n]*\n\n\*\*First action\.\*\*.*\*\*To (finish|undo).*"
    r"\*\*Lasting fix\.\*\*",
    re.DOTALL,
)


def test_the_page_and_the_lab_have_the_same_entries():
    pages = [path for path in PAGE.parent.iterdir() if path.suffix in (".md", ".ipynb")]

    assert sorted(entries()) == sorted(FAILURES)
    assert [page for page in pages if b"data-symptom" in page.read_bytes()] == [PAGE]


@pytest.mark.parametrize("name", entries())
def test_an_entry_has_every_part_and_a_test(name):
    entry = entries()[name]
    tests = (Path(__file__).parent / "troubleshooting").glob("test_*.py")
    run = checks(name) + actions(name) + application_code(name)

    assert PARTS.search(entry)
    assert checks(name)
    assert len(BLOCK.findall(entry)) == len(run) + sum(map(bool, shown(name)))
    assert re.search(r"\]\((#(?!symptom)|[\w-]+\.ipynb)", entry)
    assert any(f'"{name}"' in test.read_text("utf-8") for test in tests)


@pytest.mark.parametrize("name", entries())
def test_a_check_that_finds_nothing_leads_somewhere_else(name):
    nothing = part(name, "Confirm", "Don't").partition("**If ")[2]

    assert set(re.findall(r"\(#((?:symptom|troubleshooting-no)[\w-]+)", nothing)) - {
        f"symptom-{name}"
    }


def test_the_index_has_the_same_groups_as_the_page():
    index, *sections = PAGE.read_text("utf-8").split("\n## ")
    groups = re.findall(r"(?m)^- \*\*(.*)\*\*\n((?:  - .*\n)+)", index)

    assert len(groups) == sum("data-symptom" in each for each in sections)
    for (title, links), section in zip(groups, sections, strict=False):
        assert section.startswith(f"{title}\n")
        for target in re.findall(r"#(symptom-[\w-]+)", links):
            assert re.search(rf"\({target}\)=|:name: {target}\n", section)


@pytest.mark.parametrize("name", entries())
def test_an_entry_explains_its_own_variables(name):
    """Search leads straight to an entry, so it can't rely on the rest of the page."""
    prose = BLOCK.sub("", entries()[name])
    for language, code in checks(name) + actions(name):
        if language == "bash":
            for variable in re.findall(r"\$\{?([A-Z_]+)", code):
                assert f"`{variable}`" in prose
        if "redis-cli" in code:
            assert "`AUTH failed`" in needs(name)
        if "pg_stat_activity" in code or "pg_stat_replication" in code:
            assert "`pg_monitor`" in needs(name)
