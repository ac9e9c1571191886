"""All questions of a folder, read and checked together."""

import re
from dataclasses import dataclass, field
from difflib import get_close_matches
from pathlib import Path

from locks_and_quorums.layout import BOOK

from .errors import QuestionError
from .source.answer_key import Key, read_key
from .source.catalogue import check_catalogue, check_own, check_unused
from .source.links import Book
from .source.lint import check_file, check_sections
from .source.reading import Source, read_yaml
from .source.released import released
from .source.topic_files import chapter_of, listed_order, published_pages, topic_files
from .usual import DESIGN_PROBLEMS

HOME = BOOK  # book/, with the chapters and quizzes/
PARTS = {"P": 2, DESIGN_PROBLEMS: 3}  # sections that are known by a number
_COURSES = {}  # folder -> Course, as it was read last


@dataclass
class Course:
    """The questions of a folder, in order, with whatever is wrong with them."""

    folder: Path
    book: Book
    listing: list  # the YAML files of the folder, then those of the topics
    sections: dict = field(default_factory=dict)  # section letter -> file
    titles: dict = field(default_factory=dict)  # section letter -> title
    files: dict = field(default_factory=dict)  # question id -> file
    questions: dict = field(default_factory=dict)  # question id -> Question
    retired: dict = field(default_factory=dict)  # the same, for retired questions
    drafts: dict = field(default_factory=dict)  # and for those of unpublished chapters
    misconceptions: dict = field(default_factory=dict)  # key -> says, because, see
    key: Key = field(default_factory=Key)  # the usual answers, as they circulate
    problems: list = field(default_factory=list)

    @property
    def errors(self):
        """The problems that forbid to publish."""
        return [problem for problem in self.problems if not problem.warning]

    @property
    def is_external(self) -> bool:
        """Whether this is an author's own folder, and not the course's."""
        return self.folder.resolve() != HOME / "quizzes"

    def once_had(self, kind, name):
        """Whether an author's own folder refers to part of a released edition."""
        return self.is_external and name in released(kind)

    def find(self, id):
        """Return a question that is sound.

        Raises QuestionError with what the linter has against it, or, for an id that
        does not exist, with near ones and with the files that could not be read.
        """
        own = [str(error) for error in self.errors if error.id == id]
        if own:
            raise QuestionError("\n".join(own))
        if id in self.retired:
            return self.retired[id]
        if id in self.drafts:
            return self.drafts[id]
        if id not in self.questions:
            near = get_close_matches(str(id), self.files) or list(self.files)[:8]
            hint = f"; did you mean {' or '.join(near)}?" if near else ""
            read = {*self.files.values()}
            unread = [f"\n{each}" for each in self.errors if each.path not in read]
            raise QuestionError(f"there is no question `{id}`{hint}{''.join(unread)}")
        return self.questions[id]

    def find_bet(self, id):
        """Return a bet that is sound; QuestionError also for what is no bet."""
        question = self.find(id)
        if not question.is_bet:
            raise QuestionError(
                f"`{id}` is not a prediction; show it with `show` alone"
            )
        return question

    def find_usual(self, id):
        """Return a question with its usual answer; QuestionError for one without."""
        question = self.find(id)
        if question.usual is None:
            raise QuestionError(f"`{id}` has no field `usual`; add it to its file")
        return question

    def is_fresh(self):
        """Whether every file that was looked for is as it was."""
        return question_files(self.folder) == self.listing and self.book.is_fresh()


def open_course(folder=None):
    """Read the questions of a folder; without one, the course's own.

    A folder is not read twice as long as nothing has changed: its files, the pages that
    its questions point at, and ``references.bib``. It holds the YAML files; pages and
    ``references.bib`` are beside it, or else in the course. The course's own
    ``book/quizzes`` also stands for the ``questions.yml`` of every topic.
    """
    folder = Path(folder) if folder else HOME / "quizzes"
    if not folder.is_dir():
        raise QuestionError(f"{folder}: there is no such folder; name the quizzes")
    course = _COURSES.get(folder)
    if course is None or not course.is_fresh():
        course = _COURSES[folder] = _read(folder)
    return course


def is_open(folder: Path) -> bool:
    """Whether this process has already read a whole folder."""
    return folder in _COURSES


def question_files(folder: Path) -> list[Path]:
    """Return a folder's YAML files, and those of the topics that it stands for."""
    own = (f for f in folder.glob("*") if f.suffix.lower() in (".yml", ".yaml"))
    return [*sorted(own), *topic_files(folder)]


def _read(folder):
    beside = folder.resolve().parent
    book = Book(beside if (beside / "references.bib").is_file() else HOME)
    catalogue = folder / "misconceptions.yml"
    own = catalogue.is_file()
    if not own:
        catalogue = HOME / "quizzes" / catalogue.name
    files, topics = question_files(folder), topic_files(folder)
    key = folder / "answer-key.yml"
    for file in (*files, catalogue, key, beside / "references.bib"):
        book.note(file)
    course = Course(folder, book, files)
    toc = beside.parent / "_toc.yml"
    pages = published_pages(book.note(toc)) if topics else []
    rank = {f: pages.index(chapter_of(f)) for f in topics if chapter_of(f) in pages}
    drafts = [file for file in topics if toc.is_file() and file not in rank]
    in_order = sorted(files, key=lambda file: (file in drafts, rank.get(file, -1)))
    sources = [read_yaml(file) for file in in_order if file not in (catalogue, key)]

    shared = check_catalogue(course, catalogue)
    if key in files:
        read_key(course, key)
    if not own and not topics:  # borrow the topics' misconceptions as well
        for file in topic_files(HOME / "quizzes"):
            check_own(course, read_yaml(book.note(file)))
    used = _read_questions(course, sources, topics)
    if own and not course.errors:  # in a broken file, nobody knows what is used
        check_unused(course, shared, used)
    _arrange(course, drafts)
    return course


def _read_questions(
    course: Course, sources: list[Source], topics: list[Path]
) -> set[str]:
    """Read the files into the course, and return the misconceptions that they name."""
    used: set[str] = set()
    for source in sources:
        check_own(course, source)
    readable = [
        source
        for source in sources
        if check_file(course, source, used, shares_section=source.path in topics)
    ]
    check_sections(course, readable)
    if not course.errors:
        for source in sources:
            check_unused(course, source, used, "misconceptions")
    return used


def _arrange(course: Course, drafts: list[Path]) -> None:
    """Put everything in order, and keep unpublished chapters out of every list."""
    order = listed_order(course.book.note(course.folder / "order.txt"))
    everything, course.questions = course.questions, {}
    for id in sorted(everything, key=lambda id: order.get(id, len(order))):
        is_draft = course.files[id] in drafts
        (course.drafts if is_draft else course.questions)[id] = everything[id]
    course.titles = {
        letter: title
        for letter, title in sorted(course.titles.items(), key=_section_order)
        if course.sections[letter] not in drafts
    }
    course.problems.sort(key=lambda each: (str(each.path), each.line))


def _section_order(section: tuple[str, str]) -> tuple[int, str]:
    """Sort by letter, except that Part 2 and later parts follow, by their number."""
    letter, title = section
    part = re.match(r"Part (\d+)", title)
    return int(part[1]) if part else PARTS.get(letter, 1), letter
