"""A build that couldn't write a page fails, and says why."""

import pytest
import yaml
from building import ROOT, build
from small_book import write_book

pytestmark = pytest.mark.slow

# Sphinx discards a worker's error only while it is still handing out pages, so whether
# a parallel build fails is a matter of timing. The message says who wrote the page.
BREAKS_A_PAGE = """
import os

BUILDER = os.getpid()

def write(app, page, template, context, doctree):
    if page == "book/page-1":
        writer = "the build" if os.getpid() == BUILDER else "a worker"
        raise OSError(f"{writer} can't write {page}")

def setup(app):
    app.connect("html-page-context", write)
    return {"parallel_write_safe": True}
"""


def test_a_page_that_fails_to_write_fails_the_build(tmp_path):
    write_book(tmp_path)
    with (tmp_path / "_toc.yml").open("a") as toc:
        for number in range(8):
            page = f"# Page {number}\n\nA lease expires, and its holder isn't told."
            (tmp_path / f"book/page-{number}.md").write_text(page)
            toc.write(f"\n- file: book/page-{number}")
    (tmp_path / "breaks_a_page.py").write_text(BREAKS_A_PAGE)
    settings = yaml.safe_load((tmp_path / "_config.yml").read_bytes())
    settings["sphinx"]["local_extensions"] = {"breaks_a_page": "."}
    settings["sphinx"]["config"]["extensions"].append("breaks_a_page")
    (tmp_path / "_config.yml").write_text(yaml.safe_dump(settings))

    with pytest.raises(
        pytest.fail.Exception, match="the build can't write book/page-1"
    ):
        build(ROOT, tmp_path, source=tmp_path)
