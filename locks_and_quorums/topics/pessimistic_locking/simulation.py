"""SELECT ... FOR UPDATE, a deadlock, and lock ordering."""

from functools import partial

from locks_and_quorums.figures.scenes import (
    Cell,
    Challenge,
    Diagram,
    Fix,
    Link,
    Move,
    Node,
    Scene,
    Simulation,
    Walkthrough,
    diagram,
    simulation,
)

from .diagram import model
from .protocol import (
    Database,
    Select,
    Session,
    Transaction,
    check_then_act,
    transfer,
)

NAME = "pessimistic-locking"


def _browse_then_buy() -> Transaction:
    yield Select("qty")
    yield from check_then_act(for_update=True)


def bank(ordered: bool) -> Database:
    """Return two transfers in opposite directions."""
    ann = Session("Ann", partial(transfer, "X", "Y", 10, ordered))
    bob = Session("Bob", partial(transfer, "Y", "X", 30, ordered))
    return Database((("X", 100), ("Y", 100)), (ann, bob))


def wait_for_graph() -> Diagram:
    """Draw who waits for whom once the two transfers have deadlocked."""
    stuck = model(bank(False)).replay(["ann", "bob", "ann", "bob"])[-1].state
    nodes = [
        Node("Ann", "client", row=0, x=0.2, status="blocked"),
        Node("Y", row=0, x=0.8, cells=[Cell("locked", tone="Bob")]),
        Node("X", row=1, x=0.2, cells=[Cell("locked", tone="Ann")]),
        Node("Bob", "client", row=1, x=0.8, status="blocked"),
    ]
    links = []
    for each in stuck.sessions:
        row = each.waits_for
        links.append(Link(each.name, row, label="waits for", arrow=True, tone="bad"))
        links.append(Link(row, stuck.holder(row), label="held by", arrow=True))
    return diagram(
        Scene(nodes, links),
        "Follow the arrows from Ann and you end up back at Ann. That cycle is the "
        "deadlock.",
    )


def _ends_a_wait(before: Database, move: Move[Database]) -> bool:
    pairs = zip(before.sessions, move.state.sessions, strict=True)
    return any(old.waits_for and not new.waits_for for old, new in pairs)


def opener() -> Simulation:
    """Lock one row, deadlock on two, then lock them in order."""
    ann = Session("Ann", partial(check_then_act, for_update=True))
    return simulation(
        NAME,
        Walkthrough(
            model(Database((("qty", 1),), (ann, Session("Bob", _browse_then_buy)))),
            goal="Watch a row lock protect the last item.",
            intro="Ann is buying the last item. Bob will look at the stock, then try "
            "to buy it too. Both purchases start with SELECT … FOR UPDATE.",
            steps=["ann", "ann", "bob", "bob", "ann", "bob"],
            conclusion="The lock made Bob's purchase wait its turn, but it never "
            "blocked his plain read.",
        ),
        Challenge(
            model(bank(ordered=False)),
            goal="Make two bank transfers deadlock.",
            intro="Ann moves $10 from account X to Y, and Bob moves $30 from Y to X. "
            "Each locks the source account first, then the target.",
            hint="Let each transfer lock one account before either locks its second.",
            conclusion="Neither can continue until the database aborts one of them.",
            dead_ends={
                "": "One transfer got both locks, so it never has to wait.",
            },
        ),
        Fix(
            model(bank(ordered=True)),
            goal="Try again, with a fixed lock order.",
            intro="Both transfers now lock X before Y, whichever way the money moves.",
            hint="Start the second transfer while the first holds a lock.",
            conclusion="A transfer that's waiting for X holds no locks, so the other "
            "one can always finish.",
            decisive=_ends_a_wait,
            bounds="two transfers and two accounts",
        ),
    )
