"""Random Redis commands with well-typed arguments, alone and in pipelines."""

from datetime import timedelta
from inspect import Parameter
from random import Random
from typing import Any

from comparisons import Call, call

from locks_and_quorums.designs import COMPARE_AND_DELETE
from locks_and_quorums.designs.redis_client import SIGNATURES
from locks_and_quorums.designs.redis_commands import NAMES

KEYS = ["number", "text", "list", "set", "zset", "hash", "missing"]
DATA = [
    call("set", "number", 5),
    call("set", "text", "a"),
    call("rpush", "list", "a", 1, "a", "b"),
    call("sadd", "set", "a", 1),
    call("zadd", "zset", {"a": 1, "b": 1, 1: 3}),
    call("hset", "hash", mapping={"a": 1, "b": "x"}),
]
KEY_BY_INITIAL = {"l": "list", "r": "list", "s": "set", "z": "zset", "h": "hash"}
VALUES = ["a", "b", 1, 5, 1.5, ""]
LIFETIMES = [900_000, timedelta(hours=1)] * 3 + [0, -1]  # none ends during a case
Step = tuple[
    str, Call
]  # who sends a call: the client, one of its pipelines, or a rival


def key_for(dice: Random, name: str) -> str:
    """Usually pick a key of the type that the command works on."""
    if dice.random() < 0.4:
        return dice.choice(KEYS)
    return "number" if name.startswith("set") else KEY_BY_INITIAL.get(name[0], "number")


def argument(dice: Random, name: str, parameter: Parameter) -> Any:
    match parameter.name:
        case "src" | "dest" if name == "lmove":
            return dice.choice(["LEFT", "RIGHT", "left", "right", "UP"])
        case "name" | "first_list" | "second_list" | "src" | "dst":
            return key_for(dice, name)
        case "names" | "keys" | "values" | "args":
            has_fields = "name" in SIGNATURES[name].parameters
            return [
                dice.choice(VALUES) if has_fields else key_for(dice, name)
                for _ in range(dice.randint(parameter.name != "args", 2))
            ]
        case "ex" | "px" | "time":
            return dice.choice(LIFETIMES)
        case "mapping":
            return {dice.choice(VALUES): dice.choice([0, 1, 2.5, 7]) for _ in range(2)}
        case "key" | "value":
            return dice.choice(VALUES)
    return True if parameter.default is False else dice.randint(-6, 6)


def command(dice: Random, name: str) -> Call:
    if name == "eval":
        return call(
            name, COMPARE_AND_DELETE, 1, key_for(dice, name), dice.choice(VALUES)
        )
    if name == "hset":
        key, (field, value) = key_for(dice, name), dice.choices(VALUES, k=2)
        several = call(name, key, mapping={field: value, "c": 1})
        return dice.choice([call(name, key, field, value), several])
    args, options = [], {}
    for parameter in list(SIGNATURES[name].parameters.values())[1:]:
        value = argument(dice, name, parameter)
        if parameter.kind is Parameter.VAR_POSITIONAL:
            args += value
        elif parameter.default is Parameter.empty:
            args.append(value)
        elif dice.random() < 0.3:
            options[parameter.name] = value
    return call(name, *args, **options)


def commands(dice: Random, sender: str, least: int, most: int) -> list[Step]:
    names = dice.choices(NAMES, k=dice.randint(least, most))
    return [(sender, command(dice, name)) for name in names]


def batch(dice: Random, pipe: str) -> list[Step]:
    return [*commands(dice, pipe, 0, 3), (pipe, call("execute"))]


def sequence(dice: Random) -> list[Step]:
    return commands(dice, "client", 3, 10)


def pipeline(dice: Random) -> list[Step]:
    pipe = dice.choice(["atomic", "not atomic"])
    return batch(dice, pipe) + batch(dice, pipe)


def watch(dice: Random) -> list[Step]:
    pipe, other = dice.sample(["atomic", "not atomic"], 2)
    return [
        (pipe, call("watch", *dice.sample(KEYS, 4))),
        *commands(dice, pipe, 0, 1),
        *commands(dice, dice.choice(["client", "rival"]), 0, 3),
        *dice.choice([[], batch(dice, other)]),
        (pipe, call("multi")),
        *batch(dice, pipe),
    ]
