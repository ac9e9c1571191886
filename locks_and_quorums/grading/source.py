"""Turn the text of an exercise cell into Python source, even if it was pasted."""

import re
from types import FrameType

FILE = "<your turn>"  # the file name under which a solution is compiled
# Stands in for the magic line wherever removing it would renumber other lines.
PLACEHOLDER = "# %%task"

_SPACES = "[\u00a0\u2000-\u200a\u202f\u205f\u3000]"
_INVISIBLE = "[\u200b\u2060\ufeff]"
# `tokenize` rejects the very characters that have to be replaced, so literals and
# comments are matched here, in order to skip them.
_TOKEN = re.compile(
    r"(?P<quote>'''|\"\"\"|'|\")(?:\\.|[^\\])*?(?P=quote)|#[^\n]*"
    f"|(?P<space>{_SPACES})|(?P<invisible>{_INVISIBLE})",
    re.DOTALL,
)
# Here a stray apostrophe mustn't hide the lines below it.
_LITERAL = re.compile(
    r"(?P<long>'''|\"\"\")(?:\\.|[^\\])*?(?P=long)"
    r"|(?P<short>['\"])(?:\\.|[^\\\n])*?(?P=short)|#[^\n]*",
    re.DOTALL,
)
# IPython removes these from pasted code, so they can't count against it elsewhere.
_FIRST_PROMPT = re.compile(r"^[ \t]*(>>>|In \[\d+\]:) ", re.MULTILINE)
_PROMPT = re.compile(r"^[ \t]*(>>>|In \[\d+\]:|\.\.\.:?)( |$)", re.MULTILINE)


def _replace(token: re.Match[str]) -> str:
    if token["space"]:
        return " "
    return "" if token["invisible"] else token[0]


def normalize(source: str) -> str:
    r"""Remove a snippet's indentation and typographic spaces, keeping line numbers.

    >>> normalize("\xa0\xa0if ok:\n\xa0\xa0\xa0\xa0unit = '5\xa0ms'")
    "if ok:\n  unit = '5\xa0ms'"
    """
    source = _TOKEN.sub(_replace, re.sub(r"\r\n?", "\n", source))
    first_statement = re.search(r"^([ \t]*)[^\s#]", source, re.MULTILINE)
    indent = first_statement[1] if first_statement else ""
    return "\n".join(line.removeprefix(indent) for line in source.split("\n"))


def mask_strings(cell: str) -> str:
    """Overwrite multi-line strings with quotes, so that no line of one is code."""
    return _LITERAL.sub(
        lambda token: re.sub(".", '"', token[0]) if "\n" in token[0] else token[0], cell
    )


def _words_by_line(cell: str) -> list[list[str]]:
    text = re.sub(_INVISIBLE, "", mask_strings(re.sub(r"\r\n?", "\n", cell)))
    return [line.partition("#")[0].split() for line in text.split("\n")]


def task_name(cell: str) -> str | None:
    r"""Return the name on a cell's first ``%%task`` line, or None if it has none.

    >>> task_name("import math\n\xa0%%task\xa0plan-a-write  # done")
    'plan-a-write'
    """
    if "%%task" not in re.sub(_INVISIBLE, "", cell):
        return None  # every cell of a notebook comes here, and masking can be slow
    lines = (words for words in _words_by_line(cell) if words[:1] == ["%%task"])
    return next((" ".join(words[1:]) for words in lines), None)


def as_python(cell: str) -> str:
    r"""Return a cell's code as plain Python. Doing so again changes nothing.

    >>> as_python("%%task plan-a-write\nx = 1"), as_python("x = 1\n%%task plan-a-write")
    ('x = 1', 'x = 1\n# %%task')
    """
    if _FIRST_PROMPT.search(mask_strings(cell)):
        cell = _PROMPT.sub("", cell)
    # Another exercise's line stays, as an error: its answer wouldn't be graded.
    magics = (["%%task", task_name(cell)], ["%%task"])
    lines = re.split(r"\r\n?|\n", cell)
    words = _words_by_line(cell)
    for number, each in enumerate(words):
        if each in magics:
            lines[number] = PLACEHOLDER
        elif each == ["%%time"]:
            lines[number] = ""
    below = normalize("\n".join(lines[1:]))
    if words[0] in magics and first_line(below) == 2:
        return below
    return normalize("\n".join(lines))


def first_line(source: str) -> int:
    """Return the line of the cell at which the result of `as_python` starts."""
    return 1 if PLACEHOLDER in mask_strings(source).split("\n") else 2


def own_code(cell: str) -> str:
    """Return a cell's code, wherever its ``%%task`` line is, for comparing it."""
    lines = as_python(cell).split("\n")
    return "\n".join(line for line in lines if line != PLACEHOLDER).strip()


def normalize_magic(lines: list[str]) -> list[str]:
    r"""Have IPython find ``%%task`` anywhere in a cell; leave other cells alone.

    >>> normalize_magic(["\xa0%%task\xa0plan-a-write\n", "\xa0x = 1\n"])
    ['%%task plan-a-write\n', '\xa0x = 1\n']
    >>> normalize_magic(["import math\n", "%%task plan-a-write\n"])
    ['%%task plan-a-write\n', 'import math\n', '%%task plan-a-write\n']
    """
    cell = "\n".join(line.removesuffix("\n") for line in lines)
    if (name := task_name(cell)) is None:
        return lines
    first = next(filter(None, _words_by_line(cell)))[0]
    if first == "%%time":  # which would otherwise hide its own line from the count
        call = f"get_ipython().run_cell_magic('task', {name!r}, {cell!r})\n"
        return ["%%time\n", call]
    if first != "%%task" and cell.lstrip().startswith("%%"):  # such as %%writefile
        return lines
    is_only_on_top = task_name(cell.partition("\n")[2]) is None
    return [f"%%task {name}\n", *(lines[1:] if is_only_on_top else lines)]


def entry_frame(frame: FrameType | None) -> FrameType | None:
    """Return the solution's outermost frame: the call that the grader made."""
    entry = None
    while frame is not None:
        if frame.f_code.co_filename == FILE:
            entry = frame
        frame = frame.f_back
    return entry
