"""The cache notices changed sources, and a failed build leaves only its log."""

import sys

import pytest

from locks_and_quorums.cli.errors import CommandError
from locks_and_quorums.cli.site_cache import cached_site, fingerprint
from locks_and_quorums.layout import SOURCE_FILES
from locks_and_quorums.website import node


@pytest.fixture
def source(tmp_path):
    for name in (*SOURCE_FILES, "book/index.md", "tools/runpage/package.json"):
        path = tmp_path / "source" / name
        path.parent.mkdir(parents=True, exist_ok=True)
        path.touch()
    return tmp_path / "source"


@pytest.mark.slow
def test_the_fingerprint_follows_sources_and_settings(source, monkeypatch):
    original = fingerprint(source)
    (source / "book/__pycache__").mkdir()
    (source / "book/__pycache__/a.pyc").touch()
    assert fingerprint(source) == original

    (source / "book/index.md").write_text("# New")
    edited = fingerprint(source)
    monkeypatch.setenv("COURSE_BRANCH", "fork")
    assert len({original, edited, fingerprint(source)}) == 3


def test_a_failed_download_is_reported_and_not_cached(
    source, tmp_path, monkeypatch, capsys
):
    npm = [sys.executable, "-c", "raise SystemExit('npm error ENOTFOUND')"]
    monkeypatch.setattr(node, "command", lambda _: npm)
    cache = tmp_path / "cache"

    with pytest.raises(CommandError, match="download") as error:
        cached_site(source, cache)

    assert f"{capsys.readouterr()}{error.value}".count("ENOTFOUND") == 1
    assert str(next(cache.glob("*.log"))) in str(error.value)
    assert not any(path.is_dir() for path in cache.iterdir())


def test_an_unusable_cache_names_the_setting(source):
    with pytest.raises(CommandError, match="LOCKS_CACHE_DIR"):
        cached_site(source, source / "LICENSE" / "cache")
