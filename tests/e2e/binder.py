"""Run JupyterLab the way Binder does: its packages, its postBuild, and not as root."""

import os
import shutil
import subprocess
import sys
import tempfile
from contextlib import ExitStack, closing, contextmanager
from http.client import HTTPConnection
from pathlib import Path
from threading import Thread
from types import SimpleNamespace
from urllib.parse import urlsplit

import psutil
from building import ROOT

from locks_and_quorums.servers import wait_until

from .conftest import do_without

NOBODY = {"user": "nobody", "group": "nogroup", "extra_groups": []}
# repo2docker's own requirements, except the hub's.
BASE_IMAGE = [
    "ipywidgets",
    "jupyterlab",
    "notebook",
    "jupyter-offlinenotebook",
    "jupyter-resource-usage",
]
OPTIONS = [
    "--no-browser",
    "--allow-root",
    "--ip=127.0.0.1",
    "--IdentityProvider.token=",
    "--LabApp.expose_app_in_browser=True",
    "--LabApp.news_url=None",
    "--LabApp.check_for_updates_class=jupyterlab.NeverCheckForUpdate",
    "--LabApp.extension_manager=readonly",
    "--LanguageServerManager.autodetect=False",
]


def python_and_user():
    """Prefer Binder's Python. Root's own may be in a folder that others can't read."""
    user = NOBODY if os.geteuid() == 0 else {}
    version = (ROOT / "binder/runtime.txt").read_text("utf-8").strip().replace("-", "")
    check = "import sys; sys.exit(sys.version_info < (3, 14))"
    on_path = [os.path.join(folder, version) for folder in os.get_exec_path()]
    for python in (*on_path, os.path.realpath(sys.executable)):
        probe = subprocess.run(
            ["env", python, "-c", check], capture_output=True, **user
        )
        if probe.returncode == 0:
            return python, user
    return do_without("the user nobody needs Python 3.14 or later")


def make_environment(python, folder):
    virtualenv = [sys.executable, "-m", "virtualenv", "-q", "-p", python]
    subprocess.run([*virtualenv, folder], check=True)
    install = ["sh", "tools/setup.sh", "into", folder / "bin" / "python"]
    # As on Binder, the second step replaces only what doesn't satisfy our ranges.
    image = ["-c", "binder/frozen.txt", *BASE_IMAGE]
    for packages in image, ["-r", "binder/requirements.txt"]:
        subprocess.run([*install, "--no-compile", *packages], cwd=ROOT, check=True)
    return folder


def copy_checkout(home):
    for name in ("book", "binder", "locks_and_quorums"):
        shutil.copytree(ROOT / name, home / name, ignore=lambda *_: ["__pycache__"])
    for name in ("_toc.yml", "_config.yml"):
        shutil.copy(ROOT / name, home)


@contextmanager
def running_binder():
    """Yield the running server. LOCKS_BINDER_ENV keeps the environment."""
    python, user = python_and_user()
    with tempfile.TemporaryDirectory(prefix="binder-") as scratch:
        home = Path(scratch) / "home"
        copy_checkout(home)
        prefix = Path(os.environ.get("LOCKS_BINDER_ENV") or f"{scratch}/env").absolute()
        if not prefix.exists():
            make_environment(python, prefix)
        if user:
            subprocess.run(["chown", "-hR", "nobody", scratch], check=True)
        env = {"HOME": home, "PATH": f"{prefix}/bin:/usr/bin:/bin", "LANG": "C.UTF-8"}
        env["BINDER_REPO_URL"] = "https://github.com/ann/course"
        options = {"cwd": home, "env": env, **user}
        subprocess.run(["binder/postBuild"], check=True, **options)
        with running_jupyterlab(options) as server:
            server.prefix = prefix
            yield server


@contextmanager
def running_jupyterlab(options, port=0, base_url=""):
    command = ["python", "-m", "jupyterlab", *OPTIONS, f"--port={port}"]
    command.append(f"--ServerApp.base_url={base_url}/")
    server = subprocess.Popen(command, stderr=subprocess.PIPE, text=True, **options)
    with ExitStack() as cleanup:
        cleanup.callback(server.wait)
        cleanup.callback(server.kill)
        url = address_of(server) + base_url
        cleanup.callback(shut_down, server, url)
        yield SimpleNamespace(url=url, pid=server.pid, options=options)


def shut_down(server, url):
    """Have the server end its kernels and close its port, which is its last step.

    The process may never exit: if a tab is reading a file when Jupyter Server stops
    its event loop, nothing ends the AnyIO thread that did the reading.
    """
    address = urlsplit(url)
    headers = {"Cookie": "_xsrf=00", "X-XSRFToken": "00"}
    with closing(HTTPConnection(address.netloc, timeout=60)) as connection:
        connection.request("POST", f"{address.path}/api/shutdown", headers=headers)
        wait_until(lambda: not ports_of(server), "JupyterLab to close its port", 60)


@contextmanager
def running_as_student(binder, name, port=0):
    """Start Binder's image as a hub would: with another home, under /user/NAME."""
    image = binder.options["cwd"]
    home = image.with_name(name)
    subprocess.run(["mkdir", home], check=True, **binder.options)
    env = binder.options["env"] | {"HOME": home, "JUPYTERHUB_USER": name}
    env["JUPYTER_CONFIG_PATH"] = image / "locks_and_quorums/jupyter_config"
    del env["BINDER_REPO_URL"]
    options = binder.options | {"env": env}
    write = ["python", "-m", "locks_and_quorums.edition", "source", home / "book"]
    subprocess.run(write, check=True, **options)
    with running_jupyterlab(options | {"cwd": home}, port, f"/user/{name}") as server:
        server.progress = home / "book/progress.json"
        yield server


def address_of(server):
    """Binder's version of the server logs "port 0" instead of the port that it got."""
    log = ""
    for line in server.stderr:
        log += line
        if "is running at" in line:
            break
    else:
        raise RuntimeError(f"JupyterLab did not start:\n{log}")
    Thread(target=server.stderr.read, daemon=True).start()  # drain the pipe
    port, *_ = wait_until(lambda: ports_of(server), "JupyterLab to listen", 60)
    return f"http://127.0.0.1:{port}"


def ports_of(server):
    try:
        sockets = psutil.Process(server.pid).net_connections()
    except psutil.ZombieProcess, psutil.AccessDenied:  # it has exited
        return []
    return [each.laddr.port for each in sockets if each.status == "LISTEN"]
