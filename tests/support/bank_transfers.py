"""Three transfers in a circle, which deadlock unless they lock rows in one order."""

from types import SimpleNamespace

from locks_and_quorums.grading.races import Rules
from locks_and_quorums.simulator import When

CIRCLE = {"Ann": "xy", "Bob": "yz", "Cal": "zx"}
RULES = Rules(
    never=lambda bank: "",
    harm="lose a transfer",
    ended=lambda shared: f"{len(shared['locked'])} rows are locked",
    outcome=lambda bank: tuple(bank.locked),
    undone=lambda outcomes: "",
)


def transfer(bank, rows):
    for row in rows:
        yield When(f"lock {row}", lambda row=row: row not in bank.locked)
        bank.locked.append(row)
    yield "commit"
    bank.locked[:] = [row for row in bank.locked if row not in rows]


def transfers(order=list):
    bank = SimpleNamespace(locked=[])
    return bank, {name: transfer(bank, order(rows)) for name, rows in CIRCLE.items()}
