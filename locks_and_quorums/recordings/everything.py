"""All that is recorded, and the files in which it is stored."""

import json
from functools import partial

from locks_and_quorums.layout import BOOK, SOURCE

from .record import as_text, record
from .recording import GRAPHS
from .row_locks import record_row_locks
from .scenarios import ALL

ROW_LOCKS = BOOK / "recorded" / "row-locks.json"
# Recordings that no page loads, which tests use as evidence for the chapters' claims.
EVIDENCE = SOURCE / "tests" / "recordings" / "graphs"


def _row_locks(connect):
    return json.dumps(record_row_locks(connect), indent=1) + "\n"


def _graph(scenario, connect):
    return as_text(record(scenario, connect))


def _file_of(scenario):
    name = f"{scenario.name}.json"
    return EVIDENCE / name if (EVIDENCE / name).exists() else GRAPHS / name


# By file: the function that makes its text anew, given ``connect``, which opens a
# psycopg connection as a superuser to a server that nobody else uses.
RECORDERS = {ROW_LOCKS: _row_locks} | {
    _file_of(scenario): partial(_graph, scenario) for scenario in ALL
}
