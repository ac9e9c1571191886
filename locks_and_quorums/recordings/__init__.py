"""Runs of a real PostgreSQL, recorded: every interleaving of two sessions, as a graph.

Chapters load what was recorded; no server is needed for that:

>>> from locks_and_quorums.recordings import load
>>> recording = load("read-then-write", "READ COMMITTED")
>>> recording.broken, recording.schedules
(12, 14)
"""

from .recording import LEVELS, Recording, load, names

__all__ = ["LEVELS", "Recording", "load", "names"]
