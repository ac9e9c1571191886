"""Simulated stores, and a checker that tries every interleaving of request handlers.

The reference is book/design-your-own.ipynb, and docs/authoring/designs.md is for
authors.
"""

from .design import FAULTS, Design, request
from .errors import (
    CardinalityViolationError,
    CheckViolationError,
    DataError,
    DeadlockDetectedError,
    InFailedSQLTransactionError,
    LockNotAvailableError,
    NotNullViolationError,
    PaymentError,
    PostgresError,
    RedisError,
    ResponseError,
    UniqueViolationError,
    WatchError,
)
from .facts import explained, unless
from .payments import Payments
from .postgres.postgres import Postgres
from .queues import Queue
from .redis_commands import COMPARE_AND_DELETE
from .redis_store import Redis
from .result import Result
from .world import World

__all__ = [
    "COMPARE_AND_DELETE",
    "FAULTS",
    "CardinalityViolationError",
    "CheckViolationError",
    "DataError",
    "DeadlockDetectedError",
    "Design",
    "InFailedSQLTransactionError",
    "LockNotAvailableError",
    "NotNullViolationError",
    "PaymentError",
    "Payments",
    "Postgres",
    "PostgresError",
    "Queue",
    "Redis",
    "RedisError",
    "ResponseError",
    "Result",
    "UniqueViolationError",
    "WatchError",
    "World",
    "explained",
    "request",
    "unless",
]
