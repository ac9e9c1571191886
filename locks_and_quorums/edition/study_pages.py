"""The cells of the study tools' notebooks."""

from .cells import Cell, code_cell, markdown_cell

PROGRESS = """\
# Your plan and progress

Your plan follows the questions, simulations and exercises in all of these notebooks."""
EXPORT = """\
## Export and import

Export one file with all your answers and results, as a backup or to continue \
somewhere else, such as on the course's website. Importing a file merges it \
with what's already here, so you won't lose work from either side. The file includes \
your solutions to the exercises, but not your other edits to a notebook."""
ANSWERS = """\
## Your answers

The chart and the table update as you answer more questions. `progress()` returns a \
pandas DataFrame, so you can filter it however you like."""
ANSWERS_CODE = """\
import pandas

from locks_and_quorums.quiz import progress, progress_chart

# Show each answer in full, and don't read its dollar signs as math.
pandas.options.display.max_colwidth = None
pandas.options.display.html.use_mathjax = False


@course_kernel.rerun_on_answers
def report():
    progress_chart()
    answered = progress().query("answered")
    scored = answered.query("when != 'before'").set_index("question")
    display(scored[["topic", "answer", "right", "tries"]])
    print("Predictions made:", sum(answered["when"] == "before"))"""
QUIZ_RESULTS = """\
When you finish, the next cell charts your score by section. `attempt.results()` \
returns your results as a pandas DataFrame."""
QUIZ_CODE = """\
from locks_and_quorums.edition.study import quiz

attempt = quiz()
attempt"""
QUIZ_REPORT = """\
@attempt.on_finish
def report():
    attempt.chart()
    display(attempt.results())"""


def study_cells(tool: str, introduction: str) -> list[Cell]:
    """Return the notebook of a tool, given the text above it on the site."""
    text = markdown_cell("text", introduction)
    return {
        "quiz": [
            text,
            code_cell("quiz", QUIZ_CODE, "The quiz"),
            markdown_cell("results", QUIZ_RESULTS),
            code_cell("report", QUIZ_REPORT),
        ],
        "interview": [text, _tool("interview_practice", "Interview practice")],
        "review": [text, _tool("review", "Review")],
        "sheet": [text, _tool("cheat_sheet", "Interview answers")],
        "progress": [
            markdown_cell("text", PROGRESS),
            _tool("plan", "Your plan"),
            markdown_cell("export", EXPORT),
            _tool("progress_file", "Export and import"),
            markdown_cell("answers", ANSWERS),
            code_cell("report", ANSWERS_CODE),
        ],
    }[tool]


def _tool(function: str, summary: str) -> Cell:
    source = f"from locks_and_quorums.edition.study import {function}\n\n{function}()"
    return code_cell(f"tool-{function}", source, summary)
