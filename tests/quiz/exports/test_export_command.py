"""What is exported, by the command and on the site."""

from collections import Counter
from dataclasses import replace

import pytest

from locks_and_quorums.cli import main
from locks_and_quorums.quiz.course import open_course
from locks_and_quorums.quiz.exports import FORMATS
from locks_and_quorums.quiz.exports.items import items_of

pytestmark = pytest.mark.slow


@pytest.mark.parametrize("name", FORMATS)
def test_the_command_writes_the_same_file_as_the_site(name, tmp_path, site):
    output, filename = tmp_path / "my questions", FORMATS[name].filename
    assert main(["export", "--format", name, "--output", str(output)]) == 0
    assert output.read_bytes() == (site / filename).read_bytes()
    assert filename in (site / "book/flashcards.html").read_text("utf-8")


@pytest.mark.portable
@pytest.mark.parametrize("path", ["missing/deck", "."])
def test_an_unwritable_path_is_reported(path, tmp_path, capsys):
    assert main(["export", "--format", "gift", "--output", str(tmp_path / path)]) == 2
    assert "can't write" in capsys.readouterr().err
    assert not list(tmp_path.iterdir())


@pytest.mark.portable
def test_shuffling_keeps_the_key_and_favors_no_position():
    course, places = open_course(), Counter()
    copies = {f"A{n}": replace(course.questions["A4"], id=f"A{n}") for n in range(1000)}
    for item in items_of(replace(course, questions=copies)):
        ((place, choice),) = [p for p in enumerate(item.choices) if p[1].correct]
        assert choice.key == "two"
        places[place] += 1
    assert list(places.values()) == pytest.approx([250] * 4, abs=45)
