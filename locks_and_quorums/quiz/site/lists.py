"""Lists of questions that many pages feed: they are filled in when all pages are read.

- ``{quiz-progress}``: every question with the reader's state
- ``{usual-answers}``: the cheat sheet
- ``{study}``, ``{progress-file}``: the study tools, and export and import
- ``{map}``: all answers of the key, with our verdicts
"""

from docutils import nodes
from sphinx.util.docutils import SphinxDirective

from ..study.catalog import describe_section
from . import answers, course_of, progress_page, sheet_filters, study_pages
from .directives import count, outline
from .places import Places


class question_list(nodes.General, nodes.Element):
    """Where a list will stand: ``draw`` makes its HTML, for a section or for all."""


class ListDirective(SphinxDirective):
    """Put a list in sections, one for each section of the course with a line in it."""

    def run(self):
        course = course_of(self.env.app)
        self.env.metadata[self.env.docname]["selfcheck_outline"] = outline(course)
        return [*self.head(course), *self.sections(course)]

    def head(self, course):
        """Return what stands before the sections."""
        return []

    def sections(self, course):
        found = []
        for letter, title in course.titles.items():
            questions = self.questions(course, letter)
            if not questions:
                continue
            # "Part 2: Trade-offs" says by itself where it belongs.
            about = describe_section(letter, title)
            name = about["title"] if about["isPart"] else f"Section {letter}: {title}"
            section = nodes.section(ids=[nodes.make_id(name)], names=[name.lower()])
            section += nodes.title("", name)
            section += self.lines(questions)
            section += question_list(draw=self.name, letter=letter)
            found.append(section)
        return found

    def questions(self, course, letter):
        """Return the questions of a section that are on the list."""
        return [each for each in course.questions.values() if each.id[0] == letter]

    def lines(self, questions):
        """Return what stands under the title of a section."""
        return []


class ProgressDirective(ListDirective):
    """List every question of the course, section by section, with its state."""

    def run(self):
        return [*super().run(), question_list(draw="saved-code", letter="")]

    def head(self, course):
        return [count(course.questions.values(), "in the whole course", "the course")]

    def lines(self, questions):
        return [count(questions, "in this section", "this section")]


class UsualAnswersDirective(ListDirective):
    """List what the usual answers get wrong, section by section."""

    def head(self, course):
        self.env.metadata[self.env.docname]["selfcheck_tool"] = "sheet"
        told = sum(map(_is_told, course.questions.values()))
        number = len(course.key.answers)
        filters = question_list(draw="sheet-filters", letter="")
        if told == number:
            return [filters]
        said = f"So far {told} of the {number} answers are written."
        return [nodes.paragraph("", said), filters]

    def questions(self, course, letter):
        return [each for each in super().questions(course, letter) if each.usual]


def _is_told(question):
    return question.usual is not None and not question.usual.topic


class MapDirective(ListDirective):
    """Show all answers of the key at a glance; written ones link to their chapters."""

    def sections(self, course):
        return [question_list(draw=self.name, letter="")]


class StudyDirective(ListDirective):
    """Show the study tool that the argument names."""

    required_arguments = 1

    def head(self, course):
        (tool,) = self.arguments
        if tool not in study_pages.TOOLS:
            raise self.error(f"study: choose one of {', '.join(study_pages.TOOLS)}")
        self.env.metadata[self.env.docname]["selfcheck_tool"] = tool
        return [question_list(draw="study-tool", letter=tool)]

    def sections(self, course):
        if self.arguments != ["progress"]:
            return []
        return [*super().sections(course), question_list(draw="saved-code", letter="")]


class ProgressFileDirective(SphinxDirective):
    """Show the export, import and reset controls, below ``{study} progress``."""

    def run(self):
        html = (
            '<div class="st-app" data-progress-file></div>'
            '<p class="sc-count" data-where="in the whole course" '
            'data-over="the course" '
            'data-also=", including quizzes and interview practice. Your code, '
            "simulation results and settings stay. So do your mock interviews, and "
            'your plan will follow them up again"></p>'
        )
        return [nodes.raw("", html, format="html")]


DRAWERS = {
    "study": study_pages.draw_chapters,
    "study-tool": study_pages.draw_tool,
    "quiz-progress": progress_page.draw,
    "saved-code": progress_page.draw_saved_code,
    "usual-answers": answers.draw_usual,
    "sheet-filters": sheet_filters.draw,
    "map": answers.draw_map,
}
DIRECTIVES = {
    "study": StudyDirective,
    "progress-file": ProgressFileDirective,
    "quiz-progress": ProgressDirective,
    "usual-answers": UsualAnswersDirective,
    "map": MapDirective,
}


def write_lists_anew(app, env):
    """Write pages with lists in each build: what they link to may have moved."""
    return [name for name, data in env.metadata.items() if "selfcheck_outline" in data]


def fill_lists(app, doctree, docname):
    """Put the lists, with links to the pages of their questions, in their places."""
    slots = list(doctree.findall(question_list))
    if not slots:
        return
    course = course_of(app)
    places = Places(app, course, docname)
    for slot in slots:
        html = DRAWERS[slot["draw"]](course, slot["letter"], places)
        slot.replace_self(nodes.raw("", html, format="html"))
