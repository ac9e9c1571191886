"""The recordings that pages load, together with those that are only evidence."""

from locks_and_quorums import recordings
from locks_and_quorums.layout import SOURCE
from locks_and_quorums.recordings.recording import GRAPHS

EVIDENCE = SOURCE / "tests/recordings/graphs"
FOLDERS = {name: each for each in (GRAPHS, EVIDENCE) for name in recordings.names(each)}


def load(name, level="READ COMMITTED"):
    return recordings.load(name, level, folder=FOLDERS[name])
