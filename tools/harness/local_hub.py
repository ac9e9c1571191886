"""Run the course's JupyterHub configuration on loopback, for tests and benchmarks."""

import os
import re
import secrets
import socket
import subprocess
import sys
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager, suppress
from dataclasses import dataclass
from pathlib import Path

import psutil

from locks_and_quorums.servers import wait_until

ROOT = Path(__file__).resolve().parents[2]
# Only what would need system accounts or fixed ports differs from the instructor's hub.
CONFIG = """\
load_subconfig({course!r})
c.JupyterHub.authenticator_class = "dummy"
c.DummyAuthenticator.password = {secret!r}
c.Authenticator.allow_all = True
c.JupyterHub.spawner_class = "simple"
c.SimpleLocalProcessSpawner.home_dir_template = {homes!r} + "/{{username}}"
c.JupyterHub.bind_url = c.JupyterHub.bind_url.replace(":8000", ":{ports[0]}")
c.JupyterHub.hub_port = {ports[1]}
c.ConfigurableHTTPProxy.api_url = "http://127.0.0.1:{ports[2]}"
c.JupyterHub.services = [{{"name": "driver", "api_token": {secret!r}}}]
c.JupyterHub.load_roles = [
    {{
        "name": "driver",
        "services": ["driver"],
        "scopes": ["admin:users", "admin:servers", "access:servers"],
    }}
]
c.Spawner.args = [
    "--allow-root",
    "--LabApp.expose_app_in_browser=True",
    "--LabApp.news_url=None",
    "--LabApp.check_for_updates_class=jupyterlab.NeverCheckForUpdate",
    "--LabApp.extension_manager=readonly",
    "--LanguageServerManager.autodetect=False",
]
"""


@dataclass(frozen=True)
class Hub:
    """A running hub. `secret` is every student's password, and an API token."""

    url: str
    secret: str
    homes: Path
    process: psutil.Process


def install(scratch: Path) -> Path:
    """Install the checkout as docs/teaching.md says, and return the commands' folder.

    LOCKS_HUB_ENV names a folder that keeps the environment between runs.
    """
    prefix = Path(os.environ.get("LOCKS_HUB_ENV") or scratch / "env").absolute()
    if not (prefix / "bin/jupyterhub").exists():
        subprocess.run([sys.executable, "-m", "virtualenv", "-q", prefix], check=True)
        packages = [
            "-c",
            "constraints.txt",
            "-e",
            ".[lab]",
            "-r",
            "requirements-hub.txt",
        ]
        into = ["sh", "tools/setup.sh", "into", str(prefix / "bin/python")]
        subprocess.run([*into, *packages], cwd=ROOT, check=True)
    if not (prefix / "node_modules").exists():
        guide = (ROOT / "docs/teaching.md").read_text("utf-8")
        (npm,) = re.findall(r"/opt/course/bin/python -m \S+ npm .*", guide)
        command = [word.replace("/opt/course", str(prefix)) for word in npm.split()]
        subprocess.run(command, cwd=ROOT, check=True)
    return prefix / "bin"


def environment(programs: Path, home: Path) -> dict[str, str]:
    """Return the variables of someone who has only that installation."""
    return {"PATH": f"{programs}:/usr/bin:/bin", "HOME": str(home), "LANG": "C.UTF-8"}


@contextmanager
def running_hub(
    programs: Path, folder: Path, handout: str = "", settings: str = ""
) -> Iterator[Hub]:
    """Start a hub in `folder`, and afterward stop it and everything it started.

    `settings` is added to its configuration file.
    """
    ports, secret, homes = _free_ports(3), secrets.token_hex(16), folder / "home"
    course = str(ROOT / "hub/jupyterhub_config.py")
    (folder / "jupyterhub_config.py").write_text(
        CONFIG.format(course=course, secret=secret, homes=str(homes), ports=ports)
        + settings
    )
    url, log = f"http://127.0.0.1:{ports[0]}", folder / "hub.log"
    with log.open("wb") as output:
        server = subprocess.Popen(
            [programs / "jupyterhub"],
            cwd=folder,
            env=environment(programs, folder) | {"LOCKS_HANDOUT": handout},
            stdout=output,
            stderr=output,
        )

    def is_ready() -> bool:
        if server.poll() is not None:
            raise RuntimeError(f"JupyterHub exited:\n{log.read_text()}")
        return "JupyterHub is now running" in log.read_text()

    process = psutil.Process(server.pid)
    try:
        wait_until(is_ready, "JupyterHub to start", 180)
        yield Hub(url, secret, homes, process)
    finally:
        with suppress(psutil.NoSuchProcess):
            _kill([process, *process.children(recursive=True)])
        server.wait()


def _kill(processes: list[psutil.Process]) -> None:
    for process in processes:
        with suppress(psutil.NoSuchProcess):
            process.kill()


def _free_ports(count: int) -> list[int]:
    with ExitStack() as stack:
        servers = [socket.create_server(("127.0.0.1", 0)) for _ in range(count)]
        return [stack.enter_context(each).getsockname()[1] for each in servers]
