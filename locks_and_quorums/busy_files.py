"""Wait for a file that another program holds open.

Windows refuses to replace such a file, and virus scanners, search indexers and sync
clients open each one for a moment after it changes. Nothing says when they're done.
"""

import sys
import time
from collections.abc import Callable

# Elsewhere an open file can be replaced, so a refusal is final.
PATIENCE_SECONDS = 3 if sys.platform == "win32" else 0
PAUSE_SECONDS = 0.05


def when_free[Result](action: Callable[..., Result], *arguments: object) -> Result:
    """Return `action(*arguments)`, trying again for a while if access is refused."""
    deadline = time.monotonic() + PATIENCE_SECONDS
    while time.monotonic() < deadline:
        try:
            return action(*arguments)
        except PermissionError:
            time.sleep(PAUSE_SECONDS)
    return action(*arguments)
