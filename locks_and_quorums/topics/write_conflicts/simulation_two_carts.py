"""Two copies of a cart that allows removal, which the reader edits and disconnects."""

from collections.abc import Iterator
from dataclasses import dataclass, replace

from locks_and_quorums.figures.scenes import (
    Action,
    Cell,
    Fix,
    Link,
    Model,
    Move,
    Node,
    Scene,
    Simulation,
    Walkthrough,
    WithDirections,
    simulation,
)

from .diagram import LEADERS
from .protocol_crdts import ORSet

NAME = "two-carts"
# Each edit can be made once. An addition's ID starts with its leader's initial.
EDITS = {
    "europe-add": (0, "desk", "E2"),
    "europe-remove": (0, "lamp", None),
    "america-add": (1, "lamp", "A1"),
    "america-remove": (1, "lamp", None),
}
LAMP = ORSet().add("lamp", "E1")


@dataclass(frozen=True)
class Carts:
    """Each leader's cart, and the moves that have been used."""

    carts: tuple[ORSet, ...] = (LAMP, LAMP)
    used: frozenset[str] = frozenset()

    @property
    def is_cut(self) -> bool:
        """Whether the leaders are disconnected."""
        return "disconnect" in self.used and "reconnect" not in self.used

    def after(self, move: str, carts: tuple[ORSet, ...]) -> Carts:
        """Return the next state, in which connected leaders have merged their carts."""
        state = Carts(carts, self.used | {move})
        if state.is_cut:
            return state
        europe, america = carts
        return replace(state, carts=(europe.merge(america), america.merge(europe)))


def _shown(cart: ORSet) -> str:
    return ", ".join(cart.items()) or "nothing"


def _ids(additions: frozenset[tuple[str, str]]) -> str:
    return " and ".join(sorted(tag for _, tag in additions))


def _edits(state: Carts) -> Iterator[Move[Carts]]:
    for name, (n, item, tag) in EDITS.items():
        old = state.carts[n]
        new = old.add(item, tag) if tag else old.remove(item)
        if name in state.used or new == old:
            continue
        if tag:
            told = f"{LEADERS[n]} adds a {item} under a new ID, {tag}."
        else:
            told = (
                f"{LEADERS[n]} removes the {item} by marking what it has seen, "
                f"{_ids(new.removed - old.removed)}, as removed."
            )
        other = "doesn't know yet" if state.is_cut else "merges that in at once"
        carts = (new, state.carts[1]) if n == 0 else (state.carts[0], new)
        yield Move(name, state.after(name, carts), f"{told} {LEADERS[1 - n]} {other}.")


def moves(state: Carts) -> Iterator[Move[Carts]]:
    """Yield the edits that are left, and the link's one failure and recovery."""
    if "disconnect" not in state.used:
        told = "The link fails, but both leaders keep accepting writes."
        yield Move("disconnect", state.after("disconnect", state.carts), told)
    yield from _edits(state)
    if state.is_cut:
        merged = state.after("reconnect", state.carts)
        cart = merged.carts[0]
        told = "The link is back, and each leader takes the union of both sets."
        if cart.removed:
            told += f" That hides {_ids(cart.removed)}, and nothing else."
        yield Move("reconnect", merged, f"{told} Both carts show {_shown(cart)}.")


def _leader(state: Carts, n: int) -> Node:
    cart = state.carts[n]
    cells = [
        Cell(f"{item} {tag}", "removed", pending=True)
        if (item, tag) in cart.removed
        else Cell(f"{item} {tag}", "added")
        for item, tag in [*LAMP.added, *sorted(cart.added - LAMP.added)]
    ]
    actions = [
        Action(f"{'Add' if tag else 'Remove'} {item}", name)
        for name, (leader, item, tag) in EDITS.items()
        if leader == n
    ]
    status = f"shows {_shown(cart)}"
    return Node(LEADERS[n], row=n, status=status, cells=cells, actions=actions)


def scene(state: Carts) -> Scene:
    """Draw what each leader shows, above what it stores."""
    move = "reconnect" if state.is_cut else "disconnect"
    link = Link(*LEADERS, cut=state.is_cut, action=Action(move.capitalize(), move))
    return Scene([_leader(state, 0), _leader(state, 1)], [link])


def violation(state: Carts) -> str | None:
    """Report connected leaders that disagree."""
    agree = state.is_cut or state.carts[0] == state.carts[1]
    return None if agree else "The leaders are connected, but their carts differ."


def _merges_a_difference(state: Carts, move: Move[Carts]) -> bool:
    return move.name == "reconnect" and state.carts[0] != state.carts[1]


def opener() -> Simulation:
    """Return the simulation."""
    model = Model(Carts(), moves, scene, violation)
    return simulation(
        NAME,
        Walkthrough(
            model,
            title="Two carts",
            listed=True,
            goal="Remove the lamp at one leader, and add it at the other.",
            intro="Both carts hold a lamp, which was added under the ID E1.",
            steps=["disconnect", "europe-remove", "america-add", "reconnect"],
            conclusion="America's old copy of E1 did not undo the removal, and "
            "the removal did not touch A1, which Europe had never seen.",
        ),
        Fix(
            model,
            id="try",
            title="Try your own",
            goal="Disconnect the leaders, edit their carts, and reconnect them.",
            intro=WithDirections(
                "[Each button works once.] Can you leave the carts different?"
            ),
            hint="Disconnect first, and edit the cart before you reconnect.",
            conclusion="Both leaders hold the same additions and the same "
            "tombstones, so they show the same cart.",
            bounds="two additions, two removals and one disconnection",
            decisive=_merges_a_difference,
        ),
    )
