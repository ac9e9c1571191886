"""A user's own settings don't change where the course installs, opens or connects."""

import os
import shutil
import subprocess
import sys
import venv
from pathlib import Path
from urllib.request import proxy_bypass_environment
from zipfile import ZipFile

import pytest
from building import ROOT
from proxies import bypass_proxy_on_loopback
from traitlets.config import Config

from locks_and_quorums.cli.lab import folder_options

pytestmark = pytest.mark.slow

METADATA = {
    "METADATA": "Metadata-Version: 2.1\nName: tiny\nVersion: 1\n",
    "WHEEL": "Wheel-Version: 1.0\nRoot-Is-Purelib: true\nTag: py3-none-any\n",
    "RECORD": "",
}


@pytest.fixture
def install(tmp_path):
    """Install a package that only the user's own index has; return where it went."""
    venv.create(tmp_path / ".venv", symlinks=True)
    (packages,) = tmp_path.glob(".venv/lib/*/site-packages")
    ours = next(Path(sys.prefix).glob("lib/*/site-packages"))
    (packages / "pip").symlink_to(ours / "pip")
    for record in ours.glob("pip-*.dist-info"):
        shutil.copytree(record, packages / record.name)
    (tmp_path / "index").mkdir()
    with ZipFile(tmp_path / "index/tiny-1-py3-none-any.whl", "w") as wheel:
        wheel.writestr("tiny.py", "")
        for name, text in METADATA.items():
            wheel.writestr(f"tiny-1.dist-info/{name}", text)

    def run(pip="", uv=None):
        index = f"no-index = true\nfind-links = {tmp_path}/index\n"
        (tmp_path / "pip.conf").write_text(f"[global]\n{index}{pip}")
        if uv is not None:
            (tmp_path / ".venv/bin/uv").symlink_to(Path(sys.prefix, "bin/uv"))
            index = f"no-index = true\nfind-links = ['{tmp_path}/index']\n"
            (tmp_path / "uv.toml").write_text(f"[pip]\n{index}{uv}")
        environment = {"PATH": os.environ["PATH"], "HOME": str(tmp_path)}
        environment["UV_NO_CACHE"] = "1"
        environment["PIP_CONFIG_FILE"] = str(tmp_path / "pip.conf")
        command = ["sh", ROOT / "tools/setup.sh", "into", ".venv/bin/python", "tiny"]
        subprocess.run(command, cwd=tmp_path, env=environment, check=True)
        found = tmp_path.rglob("tiny.py")
        return [path.relative_to(tmp_path).parts[0] for path in found]

    return run


@pytest.mark.weekly
@pytest.mark.parametrize(
    "setting",
    [
        "user = yes",
        "target = other",
        "prefix = other",
        "root = other",
        "python = other",
    ],
)
def test_pip_installs_into_the_environment_from_the_users_index(install, setting):
    assert install(pip=setting) == [".venv"]


@pytest.mark.weekly
@pytest.mark.skipif(not Path(sys.prefix, "bin/uv").exists(), reason="there is no uv")
@pytest.mark.parametrize("setting", ["", "target = 'other'", "prefix = 'other'"])
def test_so_does_uv(install, setting):
    assert install(uv=setting) == [".venv"]


@pytest.mark.weekly
@pytest.mark.skipif(not shutil.which("npm"), reason="there is no npm")
@pytest.mark.parametrize("setting", ["global=true", "location=global", "omit=optional"])
def test_npm_installs_everything_into_the_folder(tmp_path, setting):
    folder = tmp_path / "tools/sample"
    (folder / "tiny").mkdir(parents=True)
    (folder / "tiny/package.json").write_text('{"name": "tiny", "version": "1.0.0"}')
    (folder / "package.json").write_text('{"optionalDependencies": {"tiny": "./tiny"}}')
    environment = {"PATH": os.environ["PATH"], "HOME": str(tmp_path)}
    environment |= {"LOCKS_NO_SKIP": "1", "npm_config_offline": "true"}
    lock = ["npm", "install", "--package-lock-only", "--no-audit"]
    subprocess.run(lock, cwd=folder, env=environment, check=True)
    (tmp_path / ".venv").symlink_to(sys.prefix)
    (tmp_path / "locks_and_quorums/website").mkdir(parents=True)
    shutil.copy(
        ROOT / "locks_and_quorums/website/node.py",
        tmp_path / "locks_and_quorums/website",
    )
    (tmp_path / ".npmrc").write_text(f"{setting}\nprefix={tmp_path}/other")

    command = ["sh", ROOT / "tools/setup.sh", "from_npm", "sample", "the sample"]
    subprocess.run(command, cwd=tmp_path, env=environment, check=True)

    assert (folder / "node_modules/tiny/package.json").exists()


@pytest.mark.portable
@pytest.mark.parametrize("key", ["root_dir", "preferred_dir"])
@pytest.mark.parametrize(
    "owner",
    ["ServerApp", "ContentsManager", "FileContentsManager", "AsyncLargeFileManager"],
)
def test_jupyter_opens_the_courses_folder(tmp_path, owner, key):
    from jupyter_server.serverapp import ServerApp

    for name in ("work", "notebooks"):
        (tmp_path / name).mkdir()
    app = ServerApp(config=Config({owner: {key: str(tmp_path / "work")}}))
    app.parse_command_line(folder_options(tmp_path / "notebooks"))

    manager = app.contents_manager_class(parent=app)

    assert Path(manager.root_dir, manager.preferred_dir) == tmp_path / "notebooks"


@pytest.mark.portable
@pytest.mark.parametrize("own", [{}, {"NO_PROXY": "wiki"}, {"no_proxy": "*"}])
def test_only_loopback_is_added_to_the_hosts_that_bypass_a_proxy(own):
    environment = dict(own)
    bypass_proxy_on_loopback(environment)
    proxies = {"no": environment["no_proxy"]}

    assert proxy_bypass_environment("127.0.0.1:8000", proxies)
    assert bool(proxy_bypass_environment("wiki", proxies)) == bool(own)


@pytest.mark.portable
def test_the_tests_bypass_a_proxy(monkeypatch):
    monkeypatch.setenv("http_proxy", "http://127.0.0.1:9")

    assert proxy_bypass_environment("127.0.0.1:8000")
