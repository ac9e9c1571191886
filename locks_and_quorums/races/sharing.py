"""Notice two callers on one connection, which a driver refuses before Race sees it.

An app may catch that error, so it's noticed where it's made.
"""

import sys
from collections.abc import Callable, Iterator
from contextlib import ExitStack, contextmanager
from typing import Any
from unittest.mock import patch

SQLALCHEMY = "sqlalchemy.exc", "InvalidRequestError"
# A module, its class of error, and the words that mean this.
ERRORS = (
    ("asyncpg", "InterfaceError", "another operation is in progress"),
    (*SQLALCHEMY, "concurrent operations are not permitted"),
    (*SQLALCHEMY, "is already in progress"),
    (*SQLALCHEMY, "Session is already flushing"),
)
SHARED = (
    "Two callers used one connection or session at once, and its library refused "
    "({}). Give each caller its own. With `check_async`, callers inherit your context "
    "variables, so first clear any that holds a connection."
)


@contextmanager
def noticing_shared_connections(report: Callable[[str], None]) -> Iterator[None]:
    """Pass `report` the reason why a check can't be trusted."""

    def watching(original: Callable[..., None], words: str) -> Callable[..., None]:
        def create(error: Exception, *arguments: Any, **options: Any) -> None:
            original(error, *arguments, **options)
            if any(isinstance(each, str) and words in each for each in arguments):
                report(SHARED.format(words))

        return create

    with ExitStack() as patches:
        for module, name, words in ERRORS:
            if kind := getattr(sys.modules.get(module), name, None):
                create = watching(kind.__init__, words)
                patches.enter_context(patch.object(kind, "__init__", create))
        yield
