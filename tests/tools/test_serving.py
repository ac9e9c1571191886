"""The server says in a line what is wrong with its port."""

import socket
from urllib.error import HTTPError
from urllib.request import urlopen

import pytest

from locks_and_quorums.website.serving import main, port_in, serve, serve_near

pytestmark = [pytest.mark.slow, pytest.mark.portable]


@pytest.mark.parametrize("text", ["99999", "-1", "8000.5", "http", ""])
def test_what_is_no_port_is_told_in_a_line(text):
    with pytest.raises(SystemExit) as told:
        main(["folder", f"--port={text}", "--check"])

    assert told.value.code == (
        f"PORT={text}: a port is a whole number from 0 to 65535."
    )


@pytest.mark.parametrize("port", [0, 8000, 65535])
def test_a_port_is_its_number(port):
    assert port_in(str(port)) == port


def test_a_port_that_is_taken_is_told_and_another_one_serves(tmp_path, capsys):
    with socket.create_server(("127.0.0.1", 0)) as other:
        taken = other.getsockname()[1]
        with serve_near(tmp_path, taken) as address:
            assert address != f"http://127.0.0.1:{taken}"

    told = f"Port {taken}: Address already in use; taking a free one.\n"
    assert capsys.readouterr().out == told


def get_missing(folder, path):
    with serve(folder) as address, pytest.raises(HTTPError) as caught:
        urlopen(f"{address}/{path}")
    with caught.value as response:
        return response.code, response.headers.get_content_type(), response.read()


@pytest.mark.parametrize(
    "path", ["", "typo", "a/b/typo.html?q=1", pytest.param("x" * 300, id="too long")]
)
def test_a_missing_page_gets_the_404_page(tmp_path, path):
    (tmp_path / "404.html").write_text("<h1>Lost</h1>")

    assert get_missing(tmp_path, path) == (404, "text/html", b"<h1>Lost</h1>")


def test_a_404_page_outside_the_served_folder_is_not_used(tmp_path):
    (tmp_path / "404.html").write_text("<h1>Lost</h1>")
    (tmp_path / "site").mkdir()

    assert get_missing(tmp_path / "site", "typo")[:2] == (404, "text/plain")


def test_the_redirect_to_a_folder_keeps_the_query(tmp_path):
    (tmp_path / "book").mkdir()
    (tmp_path / "book" / "index.html").touch()

    with serve(tmp_path) as address, urlopen(f"{address}/book?q=raft") as response:
        assert response.url == f"{address}/book/?q=raft"
