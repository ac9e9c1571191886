"""Run the threads of some pages in Pyodide: THREADS.json FOLDER.

The folder holds what a page's Python holds, and is the working directory. Prints the
outputs of each cell as JSON: the cells one after another, and of the first page once
more from the last one to the first; those of each solved task; and the platform.
"""

import json
import os
import sys
from importlib import import_module
from pathlib import Path


def run(sources, thread, counts):
    """Return what the last of so many cells shows, for each count in turn."""
    return [thread.run(sources[:count]) for count in counts]


def main(threads, folder):
    """Run them all, and print."""
    given = json.loads(Path(threads).read_text("utf-8"))
    sys.path.insert(0, folder)
    os.chdir(folder)
    new_thread = import_module("in_page").Thread  # it lies in the folder
    told = {}
    for name, sources in given["pages"].items():
        thread, counts = new_thread(), range(1, len(sources) + 1)
        told[name] = run(sources, thread, counts)
        if len(told) == 1:  # each cell has all above it run anew
            back = run(sources, thread, reversed(counts))[::-1]
    solved = {name: new_thread().run([cell]) for name, cell in given["tasks"].items()}
    said = {"onward": told, "back": back, "solved": solved}
    print(json.dumps(said | {"platform": sys.platform}))


if __name__ == "__main__":
    main(*sys.argv[1:])
