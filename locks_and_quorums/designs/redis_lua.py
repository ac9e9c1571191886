"""Recognize a Lua script however it is laid out, and name the typos in one."""

import re

from .errors import Rejected, lost_space

TOKEN = re.compile(
    r"(?:--)?\[(=*)\[.*?\]\1\]|(?:--|\A#!)[^\n]*"  # long strings and comments
    r"""|"(?:\\.|[^"\\])*"|'(?:\\.|[^'\\])*'|\w+|==|\.\.+|\S""",
    re.DOTALL,
)
KEYWORD = (
    "and|break|do|elseif|else|end|false|for|function|if|in|local|nil|not|or|repeat"
    "|return|then|true|until|while"
)
BUILT_IN = (
    r"KEYS|ARGV|redis|server|_\w+|arg|assert|bit|cjson|cmsgpack|collectgarbage"
    "|coroutine|error|gcinfo|[gs]etfenv|[gs]etmetatable|i?pairs|load|loadstring|math"
    "|newproxy|next|os|x?pcall|rawequal|raw[gs]et|select|self|string|struct|table"
    "|tonumber|tostring|type|unpack"
)
NUMBER = r"\d+([eE]\d*)?|0[xX]\w+"
# These match tokens that have one space between them.
NAMES = r"\w+(?: , \w+)*"
DECLARED = re.compile(
    rf"\b(?=(?:local(?: function)?|for|function[\w .:]*\() ({NAMES}))"
)
FIELD = re.compile(r" [.:] \w+|[{,;] \w+ = ")
INPUT = r"(?:KEYS|ARGV) \[ 1 \]"
LOCAL = re.compile(
    rf'\blocal ({NAMES}) = (redis \. call \( "get"[^()]*\)|{INPUT}(?: , {INPUT})*) '
)
SEMICOLON = re.compile(r"([\])0]|end) ;(?= (?:local|if|else|end|return)\b|$)")


def _tokens(script: str) -> list[str]:
    found = (match[0] for match in TOKEN.finditer(script))
    return [token for token in found if not token.startswith(("--", "#!"))]


def normalized(script: str) -> str:
    """Return a script without its layout, comments and variables."""
    # Redis ignores the case of a command, but Lua doesn't ignore that of a name.
    text = " ".join(
        f'"{token[1:-1].lower()}"' if token[0] in "'\"" else token
        for token in _tokens(script)
    )
    text = SEMICOLON.sub(r"\1", text)
    while local := LOCAL.search(text):  # write each variable's value in its place
        names, rest = local[1].split(" , "), text[local.end() :]
        values = local[2].split(" , ") if len(names) > 1 else [local[2]]
        for name, value in zip(names, values, strict=False):
            rest = value.join(re.split(rf'(?<!\. )(?<!")\b{name}\b', rest))
        text = text[: local.start()] + rest
    return text.replace("end return 0", "else return 0 end")


def reject_unknown_names(script: str) -> None:
    """Reject a name that is declared nowhere, as a script can have no new globals."""
    code = " ".join(x[0] if x[0] in "'\"[" else x for x in _tokens(script))
    declared = re.findall(r"\w+", " ".join(DECLARED.findall(code)))
    known = "|".join([KEYWORD, BUILT_IN, NUMBER, *declared])
    words = re.findall(r"\w+", FIELD.sub(" ", code))
    for word in words:
        if re.fullmatch(known, word):
            continue
        piece = "|".join([KEYWORD, "redis|KEYS|ARGV", r"\d+", *words])
        for pattern in f"({KEYWORD})({piece})", f"({piece})({KEYWORD})":
            if halves := re.fullmatch(pattern, word):
                raise Rejected(lost_space(halves[1], halves[2]))
        raise Rejected(
            f"Redis rejects this script, because `{word}` isn't defined. Lua is "
            "case-sensitive, and a script's inputs are `KEYS` and `ARGV`."
        )
