"""The site has a folder of assets without its excluded files and its backups."""

import shutil

import pytest
import yaml
from building import ROOT, build
from small_book import write_book

from locks_and_quorums.publishing.published import BACKUPS

pytestmark = pytest.mark.slow

KEYS = ["book/static/exams/key [1].csv", "book/static/key.csv", "extra/key.csv"]
OTHERS = ["book/static/open/key.csv", "extra/marks.csv", "docs/files/slides.csv"]


def test_excluding_an_asset_takes_it_off_a_site_that_had_it(tmp_path):
    source, output = tmp_path / "source", tmp_path / "output"
    source.mkdir()
    write_book(source)
    shutil.copytree(ROOT / "book/static", source / "book/static")
    for name in *KEYS, *OTHERS, *(f"book/static/a.csv{end}" for end in BACKUPS):
        (source / name).parent.mkdir(parents=True, exist_ok=True)
        (source / name).write_text(name)
    settings = yaml.safe_load((source / "_config.yml").read_bytes())
    settings["sphinx"]["config"] |= {
        "html_static_path": ["book/static"],
        "html_extra_path": ["extra", "docs/files"],
    }

    def published(*patterns):
        settings["exclude_patterns"] += patterns
        (source / "_config.yml").write_text(yaml.safe_dump(settings))
        site = build(ROOT, output, source)
        return {path.read_text() for path in site.rglob("*.csv*")}

    assert published() == {*KEYS, *OTHERS}
    assert published("book/static/exams", *KEYS[1:]) == {*OTHERS}
