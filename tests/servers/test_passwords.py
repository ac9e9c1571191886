"""A classmate can reach a lab's ports and read its command lines, but can't log in."""

import subprocess
import sys

import psutil
import psycopg
import pytest
import redis

from locks_and_quorums.servers import PASSWORD, terminal
from locks_and_quorums.servers.incidents.shop import Shop

pytestmark = pytest.mark.slow


@pytest.fixture(scope="module")
def shop(postgres_program, redis_program, pgbouncer_program):
    with Shop() as shop:
        _ = shop.pooler, shop.redis
        yield shop


@pytest.mark.parametrize("user", ["postgres", "app"])
@pytest.mark.parametrize("password", [None, "none"])
def test_a_port_is_not_enough(shop, user, password):
    for server in shop.db1, shop.db2, shop.pooler:
        with pytest.raises(psycopg.OperationalError, match=r"password|authentication"):
            psycopg.connect(
                host="127.0.0.1", port=server.port, user=user, password=password
            )
    for node in shop.redis_nodes:
        with pytest.raises(redis.AuthenticationError):
            redis.Redis("127.0.0.1", node.port, password=password).get("price:1")


def test_the_password_is_in_no_command_line_and_no_file_that_others_can_read(shop):
    children = psutil.Process().children(recursive=True)
    commands = [each.as_dict(["cmdline"])["cmdline"] for each in children]
    sandboxes = shop.postgres, shop.redis_nodes, shop.pooler
    commands += [p.command for each in sandboxes for p in each.processes.values()]

    def is_public(path, top):
        folders = [each for each in path.parents if each.is_relative_to(top)]
        return path.stat().st_mode & 0o44 and all(
            f.stat().st_mode & 0o11 for f in folders
        )

    assert PASSWORD not in str(commands)
    for top in (each.directory for each in sandboxes):
        public = [p for p in top.rglob("*") if p.is_file() and is_public(p, top)]
        assert [p for p in public if PASSWORD.encode() in p.read_bytes()] == []


def test_each_python_has_its_own():
    script = "from locks_and_quorums.servers import PASSWORD; print(PASSWORD)"

    other = subprocess.check_output([sys.executable, "-c", script], text=True).strip()

    assert len(other) == len(PASSWORD) == 32
    assert other != PASSWORD


def test_a_printed_command_works_as_pasted(shop):
    for found, typed, expected in (
        (terminal.postgres(shop.postgres), " -Atc 'SELECT 7'", "7"),
        (terminal.redis(shop.redis_nodes), " ECHO 7", "7"),
    ):
        for connection in found:
            pasted = connection.command + typed
            assert (
                subprocess.check_output(pasted, shell=True, text=True).strip()
                == expected
            )
