"""Name what a wheel leaves out. pip would hide what its build hook prints."""

import sys

from locks_and_quorums.layout import SOURCE, source_files
from locks_and_quorums.publishing.hidden_cells import omission_notice, shown_file
from locks_and_quorums.publishing.published import withheld

HEADING = """\
The wheel leaves out these files, which are excluded or which no listed page uses
whole. So does the site, except for questions and any file that a page links to. If a
page needs one, link to it, or write its whole path in a cell:"""


def main() -> str | None:
    """Print the names, or return what is wrong with the contents."""
    try:
        private = withheld(SOURCE)
    except ValueError as error:
        return str(error)
    if names := sorted(path.relative_to(SOURCE).as_posix() for path in private):
        print(HEADING, *names, sep="\n  ")
    for path in source_files(SOURCE):
        if path not in private and (omitted := shown_file(path)[1]):
            print(omission_notice(path.relative_to(SOURCE).as_posix(), omitted))
    return None


if __name__ == "__main__":
    sys.exit(main())
