"""Recognize code that needs Python 3.15, when an older one grades it."""

import re
import sys
import warnings
from types import ModuleType

from locks_and_quorums.grading.source import as_python

NEEDS_NEWER = "The answer needs Python 3.15, so grade it again with that."
IS_OLDER = sys.version_info < (3, 15)
# Python 3.14 points at or just after the new part, and accepts the line without it.
NEW_SYNTAX = re.compile(
    r"\blazy +(?=import|from)|\*\*?|\+(?= *[\d.])"  # the last as in `case +1:`
)
NEW_NAMES = """
frozendict sentinel ImportCycleError profiling math.integer
builtins.frozendict builtins.sentinel builtins.ImportCycleError
bytearray.take_bytes Pattern.prefixmatch TaskGroup.cancel
binascii.a2b_ascii85 binascii.a2b_base32 binascii.a2b_base85 binascii.b2a_ascii85
binascii.b2a_base32 binascii.b2a_base85
calendar.standalone_month_abbr calendar.standalone_month_name decimal.SPEC_VERSION
math.fmax math.fmin math.isnormal math.issubnormal math.signbit re.prefixmatch
shelve.ShelveError sqlite3.SQLITE_KEYWORDS
sys.abi_info sys.get_lazy_imports sys.get_lazy_imports_filter sys.lazy_modules
sys.set_lazy_imports sys.set_lazy_imports_filter
threading.concurrent_tee threading.serialize_iterator threading.synchronized_iterator
types.FrameLocalsProxyType types.LazyImportType
typing.NoExtraItems typing.TypeForm typing.disjoint_base
unicodedata.block unicodedata.iter_graphemes unicodedata.isxidcontinue
unicodedata.isxidstart zlib.adler32_combine zlib.crc32_combine
"""


def has_newer_syntax(cell: str) -> bool:
    """Return whether a cell has syntax errors, and Python 3.15 would find none."""
    lines = as_python(cell).split("\n")
    for repairs in range(len(NEW_SYNTAX.findall(cell)) + 1 if IS_OLDER else 0):
        try:
            with warnings.catch_warnings(action="ignore"):
                compile("\n".join(lines), "", "exec")
        except SyntaxError as error:
            if not _remove_new_syntax(lines, error):
                return False
        except ValueError, MemoryError, RecursionError:
            return False
        else:
            return repairs > 0
    return False


def _remove_new_syntax(lines: list[str], error: SyntaxError) -> bool:
    row = min(error.lineno or 1, len(lines)) - 1
    line, column = lines[row], (error.offset or 1) - 1
    for found in NEW_SYNTAX.finditer(line):
        match found[0][0]:
            case "l":
                is_new = found.end() == column and _is_global(lines, row)
            case "+":
                is_new = found.start() == column and line.lstrip().startswith("case ")
            case _:
                is_new = found.start() == column and "unpacking cannot" in error.msg
        if is_new:
            lines[row] = line[: found.start()] + line[found.end() :]
            return True
    return False


def _is_global(lines: list[str], row: int) -> bool:
    """Return whether `lazy` is allowed here, outside a function, class or `try`."""
    starts = [line for line in lines[: row + 1] if line[:1].isalpha()]
    return not (starts and re.match(r"(async|def|class|try|except)\b", starts[-1]))


def is_newer_name(error: BaseException) -> bool:
    """Return whether an error is about a builtin, module or attribute that is new."""
    match error:
        case AttributeError(obj=ModuleType() | type() as owner):
            name = f"{getattr(owner, '__name__', '')}.{error.name}"
        case AttributeError():
            name = f"{type(error.obj).__name__}.{error.name}"
        case ImportError(name_from=str()):
            name = f"{error.name}.{error.name_from}"
        case ImportError() | NameError():
            name = str(error.name)
        case _:
            return False
    return IS_OLDER and name in NEW_NAMES.split()
