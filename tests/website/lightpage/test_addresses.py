import subprocess
from types import SimpleNamespace

import pytest
from sphinx.errors import ConfigError
from sphinx.util.tags import Tags

from locks_and_quorums.website.lightpage.addresses import binder_link, fill_in
from locks_and_quorums.website.lightpage.repository import JUPYTER_BOOK, find_repository

pytestmark = [pytest.mark.slow, pytest.mark.portable]


@pytest.fixture
def app(tmp_path):
    return SimpleNamespace(confdir=tmp_path, tags=Tags())


@pytest.fixture
def config():
    return SimpleNamespace(
        html_baseurl="",
        html_theme_options={
            "repository_url": "https://github.com/ann/course",
            "repository_branch": "main",
            "launch_buttons": {"binderhub_url": "https://mybinder.org"},
        },
        myst_url_schemes={"https": None},
    )


@pytest.fixture(autouse=True)
def _bare_surroundings(monkeypatch):
    for name in ("REPOSITORY_URL", "BRANCH", "SITE_URL"):
        monkeypatch.delenv(f"COURSE_{name}", raising=False)


def test_without_surroundings_the_settings_hold(app, config):
    fill_in(app, config)

    assert (
        config.html_theme_options["repository_url"] == "https://github.com/ann/course"
    )
    assert config.html_baseurl == ""
    assert config.myst_url_schemes["binder"]["url"] == (
        "https://mybinder.org/v2/gh/ann/course/main?urlpath=lab/tree/{{path}}"
    )
    assert "https" in config.myst_url_schemes


def test_the_publisher_overrides_every_address(app, config, monkeypatch):
    monkeypatch.setenv("COURSE_REPOSITORY_URL", "https://github.com/bob/fork.git")
    monkeypatch.setenv("COURSE_BRANCH", "next")
    monkeypatch.setenv("COURSE_SITE_URL", "https://bob.github.io/fork")
    fill_in(app, config)

    assert config.html_theme_options["repository_url"] == "https://github.com/bob/fork"
    assert config.html_theme_options["repository_branch"] == "next"
    assert config.html_baseurl == "https://bob.github.io/fork/"
    assert "/gh/bob/fork/next?" in config.myst_url_schemes["binder"]["url"]


def test_a_binder_link_opens_the_notebook_in_jupyterlab():
    link = binder_link(
        "https://hub.example", "https://github.com/a/b/", "main", "x.ipynb"
    )

    assert link == "https://hub.example/v2/gh/a/b/main?urlpath=lab/tree/x.ipynb"


def test_binder_is_not_sent_to_github_for_another_host():
    link = binder_link("https://hub.example", "https://gitlab.com/a/b", "main", "x")

    assert "/v2/git/https%3A%2F%2Fgitlab.com%2Fa%2Fb/main?" in link


def test_a_hub_may_end_in_a_slash_and_a_branch_is_escaped():
    link = binder_link("https://hub.example/", "https://github.com/a/b", "fall/#2", "x")

    assert link.startswith("https://hub.example/v2/gh/a/b/fall/%232?")


@pytest.mark.parametrize(
    "address",
    [
        "git.sr.ht/~bob/course",
        "dev.azure.com/uni/My%20Class/_git/course",
        "git.example.edu:8443/course.git",
    ],
)
def test_any_hosts_address_loses_only_its_credentials(address, tmp_path):
    found = find_repository(f"https://bob:SECRET@{address}/", tmp_path)

    assert found == f"https://{address}"


def clone(folder, origin):
    for step in (["init", "-q"], ["remote", "add", "origin", origin]):
        subprocess.run(["git", *step], cwd=folder, check=True)
    return folder


@pytest.mark.parametrize(
    "remote",
    [
        "https://github.com/bob/my.fork",
        "https://GitHub.com/bob/my.fork.git/",
        "https://SECRET@github.com/bob/my.fork.git",
        "https://bob:SEC@RET@github.com:443/bob/my.fork.git",
        "git@github.com:bob/my.fork.git",
        "github.com:/bob/my.fork",
        "ssh://git@github.com/bob/my.fork.git",
        "ssh://git@ssh.github.com:443/bob/my.fork.git",
    ],
)
def test_every_form_of_a_github_url_loses_its_credentials(remote, tmp_path):
    assert find_repository(remote, tmp_path) == "https://github.com/bob/my.fork"
    assert find_repository("", clone(tmp_path, remote)) == (
        "https://github.com/bob/my.fork"
    )


@pytest.mark.parametrize(
    "remote",
    [
        "/srv/git/github.com/bob/fork",
        "../bob/fork",
        "https://gitlab.com/bob/fork",
        "https://github.com.example.org/bob/fork",
        "https://github.com@example.org/bob/fork",
        "https://github.com/bob/fork?token=SECRET",
        "https://github.com/bob/fork/tree/main",
    ],
)
def test_another_origin_gives_no_address(remote, tmp_path):
    assert find_repository("", clone(tmp_path, remote)) == ""


def test_the_environment_beats_the_settings_which_beat_origin(tmp_path, monkeypatch):
    folder = clone(tmp_path, "git@github.com:a/origin.git")
    configured = "https://github.com/a/configured"

    assert find_repository(JUPYTER_BOOK, folder).endswith("/origin")
    assert find_repository(configured, folder) == configured
    monkeypatch.setenv("COURSE_REPOSITORY_URL", "https://github.com/a/given")
    assert find_repository(configured, folder).endswith("/given")
    monkeypatch.setenv("COURSE_REPOSITORY_URL", "none")
    assert find_repository(configured, folder) == ""


def test_the_origin_of_an_enclosing_repository_is_not_ours(tmp_path):
    folder = clone(tmp_path, "git@github.com:bob/dotfiles.git") / "course"
    folder.mkdir()

    assert find_repository("", folder) == ""


def test_a_checkout_builds_without_git(tmp_path, monkeypatch):
    clone(tmp_path, "git@github.com:bob/fork.git")
    monkeypatch.setenv("PATH", str(tmp_path))

    assert find_repository("", tmp_path) == ""


def test_a_bad_address_stops_the_build_without_being_printed(tmp_path, monkeypatch):
    monkeypatch.setenv("COURSE_REPOSITORY_URL", "https://bob:SECRET@github.com/bob")

    with pytest.raises(ConfigError, match="COURSE_REPOSITORY_URL") as error:
        find_repository("", tmp_path)

    assert "SECRET" not in str(error.value)
