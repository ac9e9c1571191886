"""Which cells of a page each cell's result depends on, by the names that they share."""

import ast
import builtins
from collections import defaultdict
from collections.abc import Iterable, Iterator

FUNCTIONS = ast.FunctionDef | ast.AsyncFunctionDef | ast.Lambda
DEFINITIONS = ast.FunctionDef | ast.AsyncFunctionDef | ast.ClassDef
COMPREHENSIONS = ast.ListComp | ast.SetComp | ast.DictComp | ast.GeneratorExp


def dependencies(sources: list[str]) -> list[set[int]]:
    """Return the positions of the cells that each one depends on, directly or not.

    >>> dependencies(["a = 1", "import math", "b = a", "math.e + b", "a = 2; a"])
    [set(), set(), {0}, {0, 1, 2}, set()]
    """
    names = Names()
    found: list[set[int]] = []
    for index, source in enumerate(sources):
        try:
            statements = ast.parse(source).body
        except SyntaxError:  # an exercise, which runs by itself, or another magic
            statements = []
        found.append(names.follow(statements, index) - {index})
    return found


class Names:
    """What is known of a page's global names, after the statements followed so far."""

    def __init__(self) -> None:
        self.cells: dict[str, set[int]] = defaultdict(set)  # that made each value
        self.code: dict[str, list[ast.stmt]] = defaultdict(list)  # that calling it runs
        self.variables: set[str] = set()  # as opposed to definitions and imports

    def follow(self, statements: list[ast.stmt], cell: int) -> set[int]:
        """Take in a cell, and return the cells whose values it reads."""
        used: set[int] = set()
        own = _bound(statements)
        for statement in statements:
            code: list[ast.stmt]
            if isinstance(statement, DEFINITIONS):  # its body runs later
                code, mutated = [statement], set()
                read = _free(statement) - own | _union(map(_free, _header(statement)))
            else:
                code = self._reached(statement)
                read, mutated = (
                    _union(map(_free, code)),
                    _union(map(self._mutated, code)),
                )
            cells = {cell}.union(*(self.cells[name] for name in read | {"*"}))
            for name in mutated:
                self.cells[name] |= cells
            self._bind(statement, cells, code)
            used |= cells
        return used

    def _bind(self, statement: ast.stmt, cells: set[int], code: list[ast.stmt]) -> None:
        for name in _bound([statement]):
            if name != "*" and not isinstance(statement, ast.If | ast.Try):
                self.cells[name].clear()
            self.cells[name] |= cells
            self.code[name] = [each for each in code if _has_function(each)]
            self.variables.add(name)
            if isinstance(statement, DEFINITIONS | ast.Import | ast.ImportFrom):
                self.variables.remove(name)

    def _reached(self, statement: ast.stmt) -> list[ast.stmt]:
        """Return a statement and the functions that it may call."""
        reached = [statement]
        for each in reached:
            called = {code for name in _free(each) for code in self.code[name]}
            reached += called - {*reached}
        return reached

    def _mutated(self, statement: ast.stmt) -> set[str]:
        """Return the global names whose values some code may change in place."""
        targets = [each for node in ast.walk(statement) for each in self._targets(node)]
        return {*map(_root, targets)} & _free(statement) | _globals(statement)

    def _targets(self, node: ast.AST) -> Iterator[ast.expr]:
        match node:
            case ast.Attribute(ctx=ctx) | ast.Subscript(ctx=ctx):
                if not isinstance(ctx, ast.Load):
                    yield node
            case ast.Expr(value=ast.Call(func=ast.Attribute() as method)):
                yield method  # such as random.seed(1)
            case ast.Call(func=called, args=arguments, keywords=keywords):
                given = [called]
                if _root(called) not in vars(builtins):
                    given += [*arguments, *(each.value for each in keywords)]
                yield from (each for each in given if _root(each) in self.variables)


def _union(sets: Iterable[set[str]]) -> set[str]:
    return {name for names in sets for name in names}


def _has_function(statement: ast.stmt) -> bool:
    return any(isinstance(node, FUNCTIONS) for node in ast.walk(statement))


def _root(node: ast.expr) -> str:
    """Return the name that `a.b[c]` starts with, or "" for any other expression."""
    while isinstance(node, ast.Attribute | ast.Subscript):
        node = node.value
    return node.id if isinstance(node, ast.Name) else ""


def _globals(node: ast.AST) -> set[str]:
    return _union({*n.names} for n in ast.walk(node) if isinstance(n, ast.Global))


def _header(node: ast.AST) -> list[ast.AST]:
    """Return the parts of a scope that are evaluated outside it."""
    if isinstance(node, COMPREHENSIONS):
        return [node.generators[0].iter]
    if isinstance(node, ast.For):
        return [node.iter]
    body = getattr(node, "body", [])
    inside = body if isinstance(body, list) else [body]
    return [each for each in ast.iter_child_nodes(node) if each not in inside]


def _bound(nodes: Iterable[ast.AST]) -> set[str]:
    """Return the names that some code binds in its own scope."""
    names = set()
    for node in nodes:
        match node:
            case ast.Name(ctx=ast.Store() | ast.Del(), id=name) | ast.arg(arg=name):
                names.add(name)
            case ast.alias():
                names.add((node.asname or node.name).partition(".")[0])
            case ast.FunctionDef() | ast.AsyncFunctionDef() | ast.ClassDef():
                names.add(node.name)
            case _ if not isinstance(node, ast.Lambda | COMPREHENSIONS):
                names |= _bound(ast.iter_child_nodes(node))
    return names


def _free(node: ast.AST) -> set[str]:
    """Return the names that some code reads from the scope around it."""
    if isinstance(node, ast.Name):
        return set() if isinstance(node.ctx, ast.Store) else {node.id}
    names = _union(map(_free, ast.iter_child_nodes(node)))
    if isinstance(node, ast.AugAssign):
        return names | {_root(node.target)}
    if isinstance(node, ast.For):
        names -= _bound([node.target])
    elif isinstance(node, FUNCTIONS | COMPREHENSIONS):
        names -= _bound(ast.iter_child_nodes(node)) - _globals(node)
    else:
        return names
    return names | _union(map(_free, _header(node)))
