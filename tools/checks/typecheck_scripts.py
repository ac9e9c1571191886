"""Run `tsc --checkJs --strict` on the project's scripts.

New scripts are found automatically. They may import and call the older ones in
typescript/untyped-files.txt, which aren't checked.
"""

import os
import re
import subprocess
import sys
from collections.abc import Iterator
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
FOLDER = ROOT / "tools" / "typescript"
TSC = FOLDER / "node_modules" / "typescript" / "bin" / "tsc"
GENERATED = {"_build", "dist", "node_modules", "notebooks"}
OPTIONS = "--checkJs --strict --noEmit --pretty false --skipLibCheck --types node"
OPTIONS += " --target es2023 --module preserve --moduleDetection force"


def scripts(root: Path) -> Iterator[str]:
    """Yield the paths of the project's scripts, except tests, relative to `root`."""
    for folder, subfolders, files in os.walk(root):
        subfolders[:] = [
            name
            for name in subfolders
            if not name.startswith(".")
            and name not in GENERATED
            and Path(folder, name) != root / "tests"
            and not Path(folder, name, "pyvenv.cfg").exists()
        ]
        for name in files:
            if name.endswith((".js", ".mjs", ".cjs")):
                yield Path(folder, name).relative_to(root).as_posix()


def main(root: Path = ROOT) -> int:
    """Print the type errors in the new scripts under `root`; return 1 if any."""
    exempt = set((FOLDER / "untyped-files.txt").read_text("utf-8").splitlines())
    new = sorted(set(scripts(root)) - exempt)
    if not new:
        return 0
    command = [sys.executable, "-m", "locks_and_quorums.website.node", "node", str(TSC)]
    command += [*OPTIONS.split(), "--typeRoots", str(FOLDER / "node_modules/@types")]
    done = subprocess.run([*command, *new], cwd=root, stdout=subprocess.PIPE, text=True)
    # tsc also reports on the older scripts that the new ones import.
    reports = re.findall(r"^\S.*\n(?:[ \t].*\n)*", done.stdout, re.M)
    errors = [each for each in reports if not _is_exempt(each, exempt)]
    print("".join(errors) or f"New scripts checked: {len(new)}")
    has_crashed = done.returncode != 0 and not reports
    return int(bool(errors) or has_crashed)


def _is_exempt(report: str, exempt: set[str]) -> bool:
    # A syntax error (TS1xxx) counts anywhere, because tsc then checks no types at all.
    return report.partition("(")[0] in exempt and not re.search(r" TS1\d{3}:", report)


if __name__ == "__main__":
    sys.exit(main())
