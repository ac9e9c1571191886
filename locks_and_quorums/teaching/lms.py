"""Recognize whose file it is from the names in Canvas's and Moodle's downloads."""

import re
from collections import Counter
from collections.abc import Iterable
from dataclasses import dataclass, field

# The patterns follow Canvas's lib/content_zipper.rb and Moodle's assign/downloader.php.
CANVAS = re.compile(
    r"(?P<late_first>LATE_)?(?P<name>.*?)(?P<late>_LATE|_late)?"
    r"(?!_20\d\d_\d\d?_\d\d?(?!\d))"  # a date, as in grades_2026_12_1.csv
    r"_(?P<id>[1-9]\d*|(?<=^anon_)\w{5}|(?<=^LATE_anon_)\w{5})"
    r"_(?:(?P<file>[1-9]\d*)_.|(?:text|link)\.html$)"
)
# In hw_1_20231234_ann.ipynb, what Canvas would call the student is the assignment.
ASSIGNMENT = re.compile(
    r"(hw|homework|lab|assignment|assign|ex|exercise|week|ps|pset|project|quiz|task"
    r"|chapter|sheet|section|submission|cs)[\d_-]*",
    re.I,
)
MOODLE = re.compile(r"(?P<name>.+?)(?:_(?P<id>\d+))?_assignsubmission_[a-z]+")


@dataclass(frozen=True)
class Author:
    """A student or group. `id` tells apart two who have the same name."""

    lms: str
    name: str
    id: str
    is_late: bool = False
    file_id: str = field(default="", repr=False)


def authors_of(filenames: Iterable[str]) -> dict[str, Author]:
    """Return who handed in each of a folder's files, for those that an LMS has named.

    Canvas names groups after their set, as in "Project 1". Unlike an assignment's name,
    a group's is the only one with its id, has no other id, and isn't on every file.
    A file's id of one or two digits is more likely a part's number.

    >>> len(authors_of(["lab1_1041_88211_hw.ipynb", "lab2_1042_88212_hw.ipynb"]))
    2
    >>> authors_of(["lab1_101_20231234_ann.ipynb", "lab2_101_20231235_bob.ipynb"])
    {}
    """
    named = {name: author for name in filenames if (author := named_as(name))}
    pairs = {(each.name, each.id) for each in named.values()}
    names, ids = Counter(name for name, _ in pairs), Counter(id for _, id in pairs)
    return {
        filename: author
        for filename, author in named.items()
        if author_of(filename)
        or (
            author.name[-1].isdecimal()
            and names[author.name] == ids[author.id] == 1
            and len(pairs) > 1
            and len(author.file_id) > 2
        )
    }


def author_of(filename: str) -> Author | None:
    """Return who handed in a file or folder, if its name alone shows that.

    >>> author_of("leeann_LATE_1041_88213_quorums.ipynb")
    Author(lms='Canvas', name='leeann', id='1041', is_late=True)
    >>> author_of("Ann Lee_5101_assignsubmission_file")
    Author(lms='Moodle', name='Ann Lee', id='5101', is_late=False)
    >>> author_of("hw_1_20231234_ann.ipynb")
    """
    author = named_as(filename)
    is_doubtful = (
        author and author.lms == "Canvas" and ASSIGNMENT.fullmatch(author.name)
    )
    return None if is_doubtful else author


def named_as(filename: str) -> Author | None:
    """Return whose a file is, on the assumption that an LMS has named it."""
    if found := MOODLE.match(filename):
        return Author("Moodle", found["name"], found["id"] or "")
    if found := CANVAS.match(filename):
        is_late = bool(found["late"] or found["late_first"])
        name, id = found["name"] or found["id"], found["id"]
        return Author("Canvas", name, id, is_late, found["file"] or "")
    return None
