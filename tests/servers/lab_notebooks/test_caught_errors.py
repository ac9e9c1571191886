"""No lab discards an error of a class that covers a typo or a rejected command."""

import ast
import json
import re

import pytest

from locks_and_quorums.publishing.listing import course_notebooks

pytestmark = pytest.mark.slow

LABS = [path for path in course_notebooks() if path.match("lab-*")]
BROAD = re.compile(
    r"\b((Base)?Exception|(Attribute|Key|Lookup|Name|OS|Runtime|Type|Value"
    r"|Redis|Response|Data|Database|Programming|DBAPI|SQLAlchemy)?Error)\b"
)


def discards_a_mistake(node):
    match node:
        case ast.ExceptHandler(type=None) | ast.keyword(arg="return_exceptions"):
            return True
        case ast.ExceptHandler(type=caught, name=name, body=body):
            # The name of its class doesn't say what was wrong.
            code = ast.unparse(body).replace(f"type({name})", "")
            is_used = name and re.search(rf"\b{name}\b", code)
            return not is_used and BROAD.search(ast.unparse(caught))
        case ast.Call(func=ast.Name(id="suppress") | ast.Attribute(attr="suppress")):
            return BROAD.search(ast.unparse(node))
    return False


@pytest.mark.parametrize("path", LABS, ids=lambda path: path.stem)
def test_a_broad_handler_uses_its_error(path):
    found = [
        (cell["id"], ast.unparse(node))
        for cell in json.loads(path.read_text("utf-8"))["cells"]
        if cell["cell_type"] == "code"
        for node in ast.walk(ast.parse("".join(cell["source"])))
        if discards_a_mistake(node)
    ]

    assert found == []
