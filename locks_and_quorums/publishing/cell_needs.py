"""Find the cells that can't run once a notebook's hidden cells are gone.

The wheel's build hook imports this, so it can't ask IPython to translate magics.
"""

import ast
import builtins
import dis
import re
import warnings
from collections.abc import Iterator
from dataclasses import dataclass, field
from pathlib import Path
from types import CodeType

from .page_uses import ON_THE_PATH, STRING, file_at

ANY = "*"  # what `from a import *` and `%run` define
GIVEN = {*vars(builtins), "display", "get_ipython", "In", "Out", "_", "__", "___"}
GIVEN.add("import locks_and_quorums")  # by the handout's setup cell
OPTIONS = r"(?: +-[-\w]+(?: +\d+)?)*"
INDENTED_CODE = r"(?:\s*#.*)*+\s*\n\2[ \t]+\S"  # further than the line above it
AS_PYTHON = {
    rf"\A\s*%%capture{OPTIONS} +(\w+)": r"\1 = None",
    rf"%%?(?:timeit|time|prun|capture)\b{OPTIONS} *": "",
    r"(?s)\A\s*%%.*": "",  # another language, or an exercise, which shares no names
    r"(?m)^[ \t]*(?:\?+[\w.]+|[\w.]+\?+)[ \t]*$": "",  # a request for help
    # The blanks of an exercise: a value, and a body with only comments.
    r"(?m)^([^#\n]*[^#\n=!<>]=)[ \t]*(?:#.*)?$": r"\1 ...",
    rf"(?m)^(([ \t]*)[^#\s][^#\n]*:)[ \t]*(?:#.*)?$(?!{INDENTED_CODE})": r"\1 ...",
    r"(?m)^([ \t]*)%(?:run|pylab)\b.*": r"\1from script import *",
    r"(?m)^([ \t]*(?:[\w, ]+= *)?)(?:!(?!=)|%\w).*": r"\1None",
}
EXTENSION = re.compile(r"(?m)^[ \t]*%(?:re)?load_ext +(?:\w+\.)*(\w+)")
MAGIC = re.compile(r"(?m)^[ \t]*%%?(\w+)")
WRITTEN_MODULE = re.compile(r"\A\s*%%(?:writefile|file) +(?:-a +)?(\w+)\.py\b")
DEFINITION = re.compile(r"(?m)^(?:(?:async +)?def +|class +|(?=\w+ *=(?!=)))(\w+)")


@dataclass
class Names:
    """What a cell defines and reads. Also `import a`, `%magic` and `table.column`."""

    defines: set[str] = field(default_factory=set)
    reads: set[str] = field(default_factory=set)
    reads_later: set[str] = field(default_factory=set)  # in a function


def unmet_needs(cells: dict[int, tuple[str, bool]], folder: Path) -> list[str]:
    """Describe each need, given each cell's code and whether it's kept, by number.

    >>> unmet_needs({1: ("a = 1", False), 2: ("a += 1", True)}, Path())
    ['cell 2 needs `a` from cell 1']
    """
    kept = {number for number, (_, is_kept) in cells.items() if is_kept}
    if len(kept) == len(cells):
        return []
    names = {number: _names_in(code, folder) for number, (code, _) in cells.items()}
    for number in cells.keys() - kept:
        earlier = "\n".join(cells[n][0] for n in kept if n < number)
        names[number].defines -= _existing_parts(names[number].defines, earlier)
    found: dict[tuple[int, int], list[str]] = {}
    pending, seen = sorted(kept), set(kept)
    for number in pending:  # a hidden cell's own needs count too, once it's needed
        for name, source in _sources(number, names, kept):
            found.setdefault((number, source), []).append(f"`{name}`")
            pending += {source} - seen
            seen.add(source)
    return [
        f"cell {number} needs {', '.join(needed)} from cell {source}"
        for (number, source), needed in sorted(found.items())
    ]


def _existing_parts(defined: set[str], code: str) -> set[str]:
    """Return the settings of modules, and the columns and keys that code mentions."""
    existing, code = set(), re.sub("#.*", "", code)
    for name in defined:
        owner, _, part = name.partition(".")
        is_imported = rf"\bimport\b[\w., ]*\b{re.escape(owner)}\b"
        if part and re.search(rf"{is_imported}|(?<!\w){re.escape(part)}(?!\w)", code):
            existing.add(name)
    return existing


def _sources(
    number: int, names: dict[int, Names], kept: set[int]
) -> Iterator[tuple[str, int]]:
    """Yield what a cell reads that only a hidden cell defines, and that cell."""
    own = names[number]
    for name in sorted((own.reads | own.reads_later) - GIVEN):
        cells = [n for n in names if n < number or name not in own.reads]
        sources = [n for n in cells if name in names[n].defines]
        if not sources and name.isidentifier():
            sources = [n for n in cells if ANY in names[n].defines]
        # A kept definition may be a stub, which the hidden one solves.
        if sources and kept.isdisjoint(sources) and number not in sources:
            yield name, ([n for n in sources if n < number] or sources)[-1]


def _names_in(code: str, folder: Path) -> Names:
    names = Names(set(_modules_and_magics(code, folder)))
    names.reads = {f"%{name}" for name in MAGIC.findall(code)} - names.defines
    # A cell may have a blank for the student to fill in.
    try:
        with warnings.catch_warnings(action="ignore"):
            for statement in _parsed(code).body:
                _follow(statement, names)
    except SyntaxError:
        names.defines.update(DEFINITION.findall(code))
    return names


def _modules_and_magics(code: str, folder: Path) -> Iterator[str]:
    yield from (f"%{name}" for name in EXTENSION.findall(code))
    yield from (f"import {name}" for name in WRITTEN_MODULE.findall(code))
    for string in STRING.finditer("\n".join(ON_THE_PATH.findall(code))):
        if (added := file_at(folder, string["path"] or "")) != file_at(folder, ""):
            files = added.glob("*")
            modules = (f for f in files if f.suffix == ".py" or any(f.glob("*.py")))
            yield from (f"import {module.stem}" for module in modules)


def _parsed(code: str) -> ast.Module:
    try:
        return ast.parse(code)
    except SyntaxError:
        for magic, python in AS_PYTHON.items():
            code = re.sub(magic, python, code)
        return ast.parse(code)


def _follow(statement: ast.stmt, names: Names) -> None:
    """Read the bytecode, which has Python's own scopes and order of evaluation."""
    module, flags = ast.Module([statement], []), ast.PyCF_ALLOW_TOP_LEVEL_AWAIT
    code = compile(module, "", "exec", flags)
    for step in dis.get_instructions(code):
        if step.opname in ("STORE_NAME", "STORE_GLOBAL"):
            names.defines.add(step.argval)
        elif step.opname in ("LOAD_NAME", "LOAD_GLOBAL", "DELETE_NAME"):
            names.reads |= {step.argval} - names.defines
        elif step.opname == "IMPORT_NAME":
            names.reads |= {f"import {step.argval.partition('.')[0]}"} - names.defines
    _follow_nested(code, names)
    _follow_parts(statement, names)


def _follow_nested(outer: CodeType, names: Names) -> None:
    for code in outer.co_consts:
        if isinstance(code, CodeType) and code.co_name != "__annotate__":
            steps = [(step.opname, step.argval) for step in dis.get_instructions(code)]
            names.defines |= {name for op, name in steps if op == "STORE_GLOBAL"}
            names.reads_later |= {
                name
                for op, name in steps
                if op in ("LOAD_GLOBAL", "LOAD_NAME")
                and ("STORE_NAME", name) not in steps  # a class's own attribute
            }
            _follow_nested(code, names)


def _follow_parts(statement: ast.stmt, names: Names) -> None:
    """Note a new column, key or attribute, and any mention of one with its owner."""
    nodes = list(ast.walk(statement))
    owners = {node.id for node in nodes if isinstance(node, ast.Name)}
    for node in nodes:
        match node:
            case ast.ImportFrom(names=[ast.alias("*")]):
                names.defines.add(ANY)
            case ast.Subscript(
                owner, ast.Constant(str(part)), ast.Store()
            ) | ast.Attribute(owner, part, ast.Store()):
                names.defines.add(f"{ast.unparse(owner).partition('.')[0]}.{part}")
            case ast.Constant(str(part)) | ast.Attribute(attr=part):
                names.reads |= {f"{name}.{part}" for name in owners} - names.defines
