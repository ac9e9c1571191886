"""Write a subcommand's output file."""

from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import BinaryIO

from locks_and_quorums import atomic_files

from .errors import CommandError


@contextmanager
def replacing(output: Path) -> Iterator[BinaryIO]:
    """Yield a draft that replaces `output` only if the block succeeds."""
    try:
        if output.exists() and not output.is_file():  # such as /dev/stdout
            with output.open("wb") as file:
                yield file
            return
        atomic_files.require_writable(output)
        with atomic_files.replacing(output.resolve()) as file:  # a link stays a link
            yield file
    except OSError as error:
        raise CommandError(f"can't write {output}: {error.strerror}") from None
