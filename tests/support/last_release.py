"""The newest release's files, from the repository's history."""

import shutil
import subprocess

import pytest
from building import ROOT
from releases.records import versions

RELEASE = versions()[-1][1]


def unpack_release(folder):
    archive = folder.with_suffix(".tar")
    command = ["git", "archive", "--output", archive, RELEASE]
    if not shutil.which("git") or subprocess.run(command, cwd=ROOT).returncode:
        pytest.skip(f"this copy of the course has no history back to {RELEASE}")
    folder.mkdir()
    subprocess.run(["tar", "-xf", archive, "-C", folder], check=True)
    return folder
