"""List what each line of a model mentions. It reads bytecode, as source may be gone."""

import dis
import inspect
import sys
from collections import ChainMap
from collections.abc import Iterable, Iterator, Mapping
from contextlib import suppress
from dataclasses import dataclass, field
from functools import lru_cache
from types import CodeType, ModuleType
from typing import Any

from locks_and_quorums.simulator.naming import line_of

from .loops import LIBRARY

VARIABLES = ("GLOBAL", "DEREF", "FAST", "NAME")
COLLECTIONS = ("BUILD_LIST", "BUILD_TUPLE", "BUILD_MAP", "BUILD_CONST_KEY_MAP")


@dataclass(eq=False)
class Line:
    """One line of one function."""

    code: CodeType
    number: int
    paths: list[list[str]] = field(default_factory=list)  # such as ["time", "sleep"]
    reads: set[str] = field(default_factory=set)  # variables and attributes
    writes: set[str] = field(default_factory=set)  # and its function, if it returns
    operators: set[str] = field(default_factory=set)  # except one that joins lists
    collects: bool = False  # whether it builds a list, a tuple or a dict
    raises: bool = False
    awaits: bool = False
    last: int = 0  # the line on which the calls that begin here end

    def __str__(self) -> str:
        return line_of(self.code.co_filename, self.number)

    def add(self, instruction: dis.Instruction, previous: str) -> None:
        """Note one of its instructions, given the kind of the one before it."""
        kind, value = instruction.opname, instruction.argval
        names = value if isinstance(value, tuple) else (value,)  # 3.13 pairs them
        self.collects |= kind in COLLECTIONS
        self.awaits |= kind == "GET_AWAITABLE"
        self.raises |= kind == "RAISE_VARARGS"
        end = instruction.positions and instruction.positions.end_lineno
        self.last = max(self.last, (end or 0) * kind.startswith(("CALL", "RAISE")))
        if kind == "STORE_ATTR" and self.collects:
            return  # a timestamp in a record doesn't make the whole record a time
        if kind == "COMPARE_OP" or (
            kind == "BINARY_OP" and previous not in COLLECTIONS
        ):
            self.operators.add(instruction.argrepr.removeprefix("bool(").rstrip("=)"))
        elif kind == "RETURN_VALUE":
            self.writes.add(self.code.co_name)
        elif kind in ("LOAD_ATTR", "LOAD_METHOD"):
            self.reads.add(value)
            if self.paths and previous.startswith("LOAD_"):
                self.paths[-1].append(value)
        elif kind.startswith("STORE_") and isinstance(names[0], str):
            self.writes.add(names[0])
        elif kind.startswith("LOAD_") and kind.split("_")[1] in VARIABLES:
            self.reads.update(names)
            self.paths += [[name] for name in names]


@lru_cache(maxsize=256)
def _read(code: CodeType, file: str) -> tuple[list[Line], dict[str, list[str]]]:
    """Return a function's lines, and the path of each name that it imports itself.

    Equal code can come from two files, so the cache needs both.
    """
    lines: dict[int, Line] = {}
    imports: dict[str, list[str]] = {}
    path: list[str] = []
    previous = ""
    for each in dis.get_instructions(code):
        if each.opname.startswith("IMPORT_"):
            path = [*path[: each.opname == "IMPORT_FROM"], each.argval]
        elif previous.startswith("IMPORT_") and isinstance(each.argval, str):
            imports[each.argval] = path
        if number := each.positions and each.positions.lineno:
            lines.setdefault(number, Line(code, number)).add(each, previous)
        previous = previous if each.opname == "EXTENDED_ARG" else each.opname
    found = list(lines.values())
    for inner in filter(inspect.iscode, code.co_consts):
        found += _read(inner, file)[0]
        imports |= _read(inner, file)[1]
    return found, imports


def lines_in(code: CodeType) -> list[Line]:
    """Return the lines of a function, and of those inside it."""
    return _read(code, code.co_filename)[0]


def enclosed(function: Any) -> Iterator[tuple[str, object]]:
    """Yield the variables that a nested function shares with the one around it."""
    cells = function.__closure__ or ()
    for name, cell in zip(function.__code__.co_freevars, cells, strict=True):
        with suppress(ValueError):  # not assigned yet
            yield name, cell.cell_contents


def _with_other_defaults(function: Any) -> Iterator[str]:
    """Yield each parameter whose default isn't the global of the same name."""
    # Since 3.14, `inspect.signature` evaluates annotations, which may fail.
    names = function.__code__.co_varnames[: function.__code__.co_argcount]
    defaults = zip(names[::-1], (function.__defaults__ or ())[::-1], strict=False)
    for name, default in [*defaults, *(function.__kwdefaults__ or {}).items()]:
        if default is not function.__globals__.get(name):
            yield name


def _functions(value: Any) -> Iterator[tuple[CodeType, dict[str, Any], dict[str, Any]]]:
    """Yield the code, variables and globals of a function, a call or a class."""
    if inspect.iscoroutine(value) and (frame := value.cr_frame):
        yield frame.f_code, dict(frame.f_locals), frame.f_globals
    elif inspect.isfunction(value):
        variables = dict(enclosed(value)) | dict.fromkeys(_with_other_defaults(value))
        yield value.__code__, variables, value.__globals__
    elif inspect.isclass(value):
        for kind in value.__mro__[:-1]:
            for each in vars(kind).values():
                method = getattr(each, "fget", None) or getattr(each, "__func__", each)
                if inspect.isfunction(method):
                    yield from _functions(method)


def _resolve(path: list[str], names: Mapping[str, object]) -> object:
    value = names.get(path[0])
    for attribute in path[1:]:
        if isinstance(value, ModuleType | type):
            value = getattr(value, attribute, value)
    return value


def mentions(roots: Iterable[object]) -> Iterator[tuple[Line, list[object]]]:
    """Yield each line of some code and its helpers, with the objects that it names."""
    ahead = [each for root in roots for each in _functions(root)]
    seen: set[CodeType] = set()
    for code, variables, module in ahead:
        if code in seen or code.co_filename.startswith(LIBRARY):
            continue
        seen.add(code)
        lines, imports = _read(code, code.co_filename)
        imported = {name: _resolve(path, sys.modules) for name, path in imports.items()}
        for line in lines:
            # A parameter often holds the global of the same name, but no local does.
            parameters = line.code.co_argcount + line.code.co_kwonlyargcount
            own = line.code.co_varnames[parameters:]
            names = ChainMap(imported, variables, dict.fromkeys(own), module)
            values = [_resolve(path, names) for path in line.paths]
            ahead += [f for v in values for f in _functions(v) if f[2] is module]
            yield line, values
