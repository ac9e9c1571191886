"""Route each write to a leader, so that no two writes conflict."""

from dataclasses import dataclass, replace
from functools import partial
from itertools import combinations_with_replacement

from locks_and_quorums.figures.scenes import counterexample
from locks_and_quorums.grading.answer import AnswerError
from locks_and_quorums.grading.searches import search
from locks_and_quorums.grading.task import Judged, Task

from .diagram import move_name, routing_model
from .protocol import (
    REGIONS,
    Config,
    has_conflict,
    start,
    steps,
)

NAME = "route-the-writes"
USERS = ("Ann", "Bob")
FROM_HOME = 5  # changes of each order from where it was made; one more from elsewhere


@dataclass(frozen=True)
class Order:
    """What a region knows of an order when it asks who shall take a change."""

    number: int
    made_in: str  # the region where it was made: this never changes
    last_from: str  # the region of whoever changed it last, as far as is known here


# Every number is tried with every region, so a number says nothing about its origin.
ORDERS = [
    Order(number, region, region)
    for number in (*range(1, 13), 1_000_003)
    for region in REGIONS
]


def config_for(order, nears, leader_for):
    """Return a deployment in which two users update the same order."""
    clients = dict(zip(USERS, nears, strict=True))

    def route(region, log):
        last_from = clients[log[-1]] if log else order.last_from
        return leader_for(replace(order, last_from=last_from), region)

    return Config(clients, leader_for=route)


def checked(answer):
    """Return the reader's function, whose answers are looked at."""
    known = {}  # by arguments: the answer must follow from them alone
    servers = {name: answer.on_server(n) for n, name in enumerate(REGIONS)}

    def leader_for(order, near):
        said = servers[near](order, near)
        if said not in REGIONS:
            names = ", ".join(f'"{name}"' for name in REGIONS)
            raise AnswerError(
                f"`leader_for` (line {answer.line}) returned {said!r}. Return "
                f"one of {names}."
            )
        if known.setdefault((order, near), said) != said:
            raise AnswerError(
                f"`leader_for` (line {answer.line}) gave two different results "
                f"for the same arguments, {known[order, near]!r} and {said!r}. "
                "It must depend only on its arguments."
            )
        return REGIONS[REGIONS.index(said)]  # a plain string, even for an enum member

    return leader_for


def judge_routes(answer):
    """Search for a clash first, then count how many changes stay in their region."""
    leader_for = checked(answer)
    searched = {}  # by all that the answer says of an order
    for order in ORDERS:
        says = tuple(
            leader_for(replace(order, last_from=last), near)
            for last in REGIONS
            for near in REGIONS
        )
        if (order.made_in, says) in searched:
            continue
        states = 0
        # An earlier change, which all regions know of, may have come from anywhere.
        others = [region for region in REGIONS if region != order.made_in]
        for last in (order.made_in, *others):
            known = replace(order, last_from=last)
            for nears in combinations_with_replacement(REGIONS, 2):
                config = config_for(known, nears, leader_for)
                found = search(
                    start(config),
                    partial(steps, config=config),
                    lambda state: not has_conflict(state),
                )
                if not found.ok:
                    return conflict(found.path, known, config)
                states += found.states
        searched[order.made_in, says] = states
    local, changes = how_many_stay(leader_for)
    share = f"{local} of {changes} writes stay in the user's region"
    if local <= changes // 2:
        return Judged(
            False, f"Nothing conflicts, but only {share}. More than half must."
        )
    return Judged(
        True,
        f"No two leaders accept concurrent writes to an order, and {share}. We "
        f"checked {sum(searched.values()):,} cases, covering every message order "
        "and every location of the order and its two users.",
    )


def how_many_stay(leader_for):
    """Change each order from home and once from elsewhere; count the local changes."""
    local = changes = 0
    for order in ORDERS:
        away = REGIONS[REGIONS.index(order.made_in) - 1]
        for near in [order.made_in] * FROM_HOME + [away]:
            local += leader_for(order, near) == near
            order = replace(order, last_from=near)
            changes += 1
    return local, changes


def conflict(path, order, config):
    """Explain a trace in which two leaders accept concurrent writes."""
    accepts = " and ".join(
        f"{write.leader} accepts {write.client}'s write"
        for write in sorted(path[-1][1].accepted)
    )
    text = (
        f"{accepts} to order {order.number}. Neither leader has seen the other's "
        "update, so the writes conflict."
    )
    if len({config.leader_for(near, ()) for near in config.clients.values()}) == 1:
        text = (
            f"At first, `last_from` is {order.last_from} on every replica. An update "
            "changes it, but reaches the replicas at different moments, so the two "
            f"requests are routed differently. {text}"
        )
    moves = [move_name(packet) for packet, _ in path]
    return Judged(
        False, text, counterexample("write-routing", routing_model(config), moves)
    )


STARTER = """
def leader_for(order, near):
    return near
"""

TASK = Task(
    name=NAME,
    asks="leader_for",
    starter=STARTER,
    judge=judge_routes,
    hints=(
        "Two writes can't conflict if they go to the same leader, so every region "
        "has to choose the same one. Which inputs can differ between regions?",
        "`near` depends on the user, and `last_from` can be stale because of "
        "replication lag. Of the two fields that never change, which one keeps most"
        " writes local?",
    ),
    repairs={
        "where it was made": """
def leader_for(order, near):
    return order.made_in
""",
        "three cases": """
def leader_for(order, near):
    if order.made_in == "Asia":
        return "Asia"
    if order.made_in == "America":
        return "America"
    return "Europe"
""",
        "two leaders for three regions": """
def leader_for(order, near):
    home = {"Europe": "Europe", "America": "America", "Asia": "America"}
    return home[order.made_in]
""",
    },
    tricks={
        "the starter": STARTER,
        "one leader for all": """
def leader_for(order, near):
    return "America"
""",
        "by a remainder that tells nothing": """
def leader_for(order, near):
    return ["Europe", "America", "Asia"][order.number % 3]
""",
        "follow whoever changed it last": """
def leader_for(order, near):
    return order.last_from
""",
        "at home, but for whoever changed it last": """
def leader_for(order, near):
    return near if near == order.last_from else order.made_in
""",
        "at home for those at home": """
def leader_for(order, near):
    return near if near == order.made_in else order.last_from
""",
        "nearest, but for Asia": """
def leader_for(order, near):
    return "America" if near == "Asia" else near
""",
        "nearest, for some orders": """
def leader_for(order, near):
    return near if order.number > 11 else order.made_in
""",
        "the name of no region": """
def leader_for(order, near):
    return "Ann"
""",
        "changes its mind": """
asked = []

def leader_for(order, near):
    asked.append(near)
    return order.made_in if len(asked) % 5 else near
""",
    },
)
