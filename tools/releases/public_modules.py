"""Decide which of a checkout's modules a release promises to keep importable."""

import re
from collections.abc import Iterable
from pathlib import Path

from . import python_api, sources

# Links and saved work reach these without importing them.
FOUND_BY_NAME = re.compile(r"\.(exercise|simulation|live)(_\w+)?$")


def public_modules(root: Path, names: Iterable[str]) -> list[str]:
    """List the covered modules, given the names that chapters and packages offer."""
    covered = _recorded(root) | _modules_of(names)
    pages = [*root.glob("*.md"), *root.glob("docs/**/*.md"), *root.glob("book/*.md")]
    pages += sources.published_notebooks(root)
    text = "\n".join(page.read_text("utf-8") for page in pages)
    return [
        module
        for module in sources.modules(root)
        if module in covered or FOUND_BY_NAME.search(module) or _is_named(module, text)
    ]


def _recorded(root: Path) -> set[str]:
    # A checkout of an earlier release has one list for each release before it.
    records = root.glob("tests/compat/releases/modules*.txt")
    return {name for path in records for name in path.read_text("utf-8").split()}


def _modules_of(names: Iterable[str]) -> set[str]:
    """Return where each name is imported from, what it is, and where it's defined."""
    found = set()
    for name in names:
        defined_in = getattr(python_api.resolve(name), "__module__", "")
        found |= {name.partition(":")[0], name.replace(":", "."), defined_in}
    return found


def _is_named(module: str, text: str) -> bool:
    """Docs write a module with dots or as a file, and may leave out the package."""
    dotted = module.removeprefix("locks_and_quorums.").removesuffix(".__main__")
    spellings = (dotted, f"{dotted.replace('.', '/')}.py")
    # A single word, such as `cli`, is a name only when it's marked as code.
    before = r"(?<!\w)" if "." in dotted else r"(`|locks_and_quorums[./])"
    return any(
        each in text and re.search(rf"{before}{re.escape(each)}\b", text)
        for each in spellings
    )
