"""The offline ZIP is published, so it holds nothing private."""

from zipfile import ZipFile

import pytest

from locks_and_quorums.website.runpage.archive import NAME, pack

pytestmark = [pytest.mark.slow, pytest.mark.portable]


def test_hidden_files_are_left_out(tmp_path):
    site = tmp_path / ".cache/site"
    public = ["_static/book.js", "book/index.html"]
    for name in *public, ".git/config", ".env", "book/.htpasswd":
        (site / name).parent.mkdir(parents=True, exist_ok=True)
        (site / name).touch()

    pack(site)

    with ZipFile(site / f"{NAME}.zip") as archive:
        assert archive.namelist() == [f"{NAME}/{name}" for name in public]
