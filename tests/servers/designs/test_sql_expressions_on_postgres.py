"""On generated expressions, the model agrees with PostgreSQL or says that it can't."""

import asyncio
from datetime import UTC, datetime, timedelta
from decimal import Decimal
from itertools import product
from uuid import UUID

import asyncpg
import pytest

from locks_and_quorums.designs import Postgres
from locks_and_quorums.designs.errors import Rejected, is_not_modeled
from locks_and_quorums.designs.store import RUNNING, Op, Raised
from locks_and_quorums.designs.values import freeze, thaw
from locks_and_quorums.servers import PASSWORD

pytestmark = pytest.mark.slow

ERROR, NOT_MODELED = "error", "not modeled"
LSN = "'a/B374D848'::pg_lsn"
TYPED = {
    "int": "7",
    "bigint": "9::bigint",
    "numeric": "('0/8'::pg_lsn - '0/0'::pg_lsn)",  # the model has no cast to it
    "text": "'5'::text",
    "boolean": "true",
    "uuid": f"'{UUID(int=7)}'::uuid",
    "interval": "'1 minute'::interval",
    "timestamptz": "'2001-02-03 12:00+00'::timestamptz",
    "pg_lsn": LSN,
}
UNTYPED = ["NULL", "'5'", "'0/5'"]
OPERANDS = [*TYPED.values(), *UNTYPED]
WHOLE_NUMBERS = [3, 3.0, Decimal(3), 2**40]
ARGUMENTS = [*WHOLE_NUMBERS, "3", "0/3", b"3", None, timedelta(minutes=2)]
ARGUMENTS += [datetime(2001, 2, 3, 12, tzinfo=UTC)]
ARITHMETIC = ["{} + {}", "{} - {}", "{} * {}"]
COMPARISONS = ["{} = {}", "{} >= {}", "{} IN ({})"]
CHOICES = ["coalesce({}, {})", "greatest({}, {})", "CASE WHEN true THEN {} ELSE {} END"]
AGGREGATES = ["min({})", "max({})", "sum({})", "count({})"]
CASTS = [f"({{}})::{kind}" for kind in TYPED]


def of_every_type():
    """Yield calls, each of which is an expression followed by its arguments."""
    binary = [*ARITHMETIC, *COMPARISONS, *CHOICES, "{} || {}"]
    for form, *pair in product(binary, OPERANDS, OPERANDS):
        # The model takes arithmetic on nothing but strings and NULLs for integers'.
        if not (form in ARITHMETIC and set(pair) <= {*UNTYPED, TYPED["text"]}):
            yield (form.format(*pair),)
    for form, operand in product(AGGREGATES + CASTS, OPERANDS):
        yield (form.format(operand),)
    for (kind, operand), argument in product(TYPED.items(), ARGUMENTS):
        yield f"$1::{kind}", argument
        yield f"{operand} >= $1", argument


def of_positions():
    """Yield calls in which a position meets the result of another expression."""
    operands = [LSN, "'0/0'::pg_lsn", "16", *UNTYPED, TYPED["numeric"], f"({LSN} + 1)"]
    operands += [f"{LSN}::bigint", "16::pg_lsn", f"nullif({LSN}, NULL)"]
    operands += [form.format(LSN, "NULL") for form in AGGREGATES + CHOICES]
    calls = [(operand,) for operand in operands]
    calls += product(["$1", "$1::pg_lsn", "$1::bigint"], [*WHOLE_NUMBERS, None])
    for (operand, *args), form in product(calls, ARITHMETIC + COMPARISONS + CHOICES):
        for expression in form.format(LSN, operand), form.format(operand, LSN):
            yield expression, *args
            if form not in COMPARISONS:
                yield f"({expression})::bigint", *args


def with_type(value):
    return UUID if isinstance(value, UUID) else type(value), value


def in_the_model(expression, *args):
    model = Postgres("CREATE TABLE unused (id int)")
    op = Op("fetchval", freeze([f"SELECT {expression}", *args]), freeze({}))
    try:
        ends = model.apply(model.start().state, 0, op)
    except Rejected as error:
        return NOT_MODELED if is_not_modeled(str(error)) else ERROR
    (result,) = {end.result for end in ends} - {RUNNING}
    return ERROR if isinstance(result, Raised) else with_type(thaw(result))


async def on_postgres(server, calls):
    db = await asyncpg.connect(
        host="127.0.0.1", port=server.port, user="postgres", password=PASSWORD
    )

    async def outcome(expression, *args):
        try:
            return with_type(await db.fetchval(f"SELECT {expression}", *args))
        except asyncpg.SyntaxOrAccessError, asyncpg.DataError:
            return ERROR

    try:
        return [await outcome(*call) for call in calls]
    finally:
        await db.close()


def differences(server, calls):
    real = asyncio.run(on_postgres(server, calls))
    return [
        (call, ours, theirs)
        for call, theirs in zip(calls, real, strict=True)
        if (ours := in_the_model(*call)) != theirs
    ]


def test_the_model_contradicts_postgres_on_no_type(server):
    calls = list(of_every_type())

    found = differences(server, calls)

    assert [each for each in found if each[1] != NOT_MODELED] == []
    assert len(found) < len(calls) / 5  # or refusing everything would pass


def test_log_positions_are_modeled_exactly(server):
    assert differences(server, list(of_positions())) == []


@pytest.mark.parametrize(
    ("call", "changed"),
    [
        (("$1::int", 3.5), 3),
        (("$1::pg_lsn", 3.5), 3),
        (("$1::int", True), 1),
        ((f"$1::pg_lsn > {LSN}", -1), True),
    ],
)
def test_it_refuses_what_asyncpg_would_silently_change(server, call, changed):
    assert differences(server, [call]) == [(call, ERROR, with_type(changed))]
