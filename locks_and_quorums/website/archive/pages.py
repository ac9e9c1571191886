"""The content of the archive's pages."""

from dataclasses import dataclass
from functools import cache
from html import escape

from markdown_it import MarkdownIt
from sphinx.highlighting import PygmentsBridge

from locks_and_quorums.catalog import draw
from locks_and_quorums.discovery import Kind, files_by_name
from locks_and_quorums.grading.task import open_task
from locks_and_quorums.grading.verdict import hints_and_solution
from locks_and_quorums.layout import PACKAGE

FOLDER = "book/archive"
NOTE = (
    '<p data-archived="{id}">This {kind} is from an earlier edition. It still works, '
    'but it is no longer part of <a href="../index.html">the course</a>.</p>\n'
)
HOW = (
    '<p class="ex-how">Click Edit, write your solution, then click Run. Keep the '
    "<code>%%task</code> line, which selects the grader.</p>\n"
)


@dataclass(frozen=True)
class Page:
    """One page of the archive. Only `content` is HTML."""

    name: str
    title: str
    description: str
    content: str
    scripts: tuple[str, ...] = ()

    def html(self) -> str:
        """Return the page's body."""
        heading = f"<h1>{escape(self.title)}</h1>"
        return f'<section id="archive">\n{heading}\n{self.content}\n</section>'


def retired(kind: Kind) -> list[str]:
    """Return the names of the simulations or exercises in ``compat/``."""
    files = files_by_name(kind)
    return [name for name in files if files[name].is_relative_to(PACKAGE / "compat")]


@cache  # `make watch` asks at every save, and restarts when Python code changes
def simulation_page(name: str) -> Page:
    """Draw a retired simulation."""
    title = name.replace("-", " ").capitalize()
    content = NOTE.format(id=name, kind="simulation") + draw(name)._repr_html_()
    return Page(name, title, f"A retired simulation: {title}.", content)


def _rendered(markdown: str) -> str:
    """Return a statement's HTML, with tables that scroll like a chapter's."""
    html: str = MarkdownIt("commonmark").enable("table").render(markdown)
    start = '<div class="pst-scrollable-table-container"><table class="table">'
    return html.replace("<table>", start).replace("</table>", "</table></div>")


def exercise_page(name: str, can_run: bool) -> Page:
    """Show a retired exercise's statement and cell, without grading the starter."""
    statement = files_by_name("exercise")[name].with_suffix(".md")
    heading, _, text = statement.read_text("utf-8-sig").partition("\n")
    title = heading.removeprefix("# ").replace("`", "")
    task, id = open_task(name), f"exercise:{name}"
    # With a %%task line the Python lexer may find errors, which `force` tolerates.
    code = PygmentsBridge("html").highlight_block(
        f"%%task {name}\n{task.starter.strip()}", "python", force=True
    )
    # The markup of a notebook cell, as MyST-NB and `runpage.marks` write it.
    marks = f' data-cell="{id}" data-run' if can_run else ""
    content = (
        NOTE.format(id=id, kind="exercise")
        + _rendered(text)
        + f'<div class="cell docutils container"{marks}>\n'
        + '<div class="cell_input docutils container">\n'
        + f'<div class="highlight-python notranslate">{code}</div></div></div>\n'
        + (HOW if can_run else "")
        + '<section class="ex-task run-hints">\n'
        + "\n".join(hints_and_solution(task))
        + "</section>"
    )
    # A wrong solution's counterexample is a figure of either kind.
    scripts = ("play.js", "simulation.js")
    return Page(name, title, f"A retired exercise: {title}.", content, scripts)


def index_page(simulations: list[Page], exercises: list[Page]) -> Page:
    """List the other pages."""
    description = (
        "These exercises and simulations are no longer part of the course. They stay "
        "here so that old links and your saved work still open."
    )
    content = f"<p>{description}</p>\n"
    for heading, pages in (("Exercises", exercises), ("Simulations", simulations)):
        items = "\n".join(
            f'<li><a href="{page.name}.html">{escape(page.title)}</a></li>'
            for page in pages
        )
        content += f"<h2>{heading}</h2>\n<ul>\n{items}\n</ul>\n"
    return Page("index", "Archive", description, content)
