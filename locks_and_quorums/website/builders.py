"""Sphinx: warn about a builder that can't make the course, but would seem to."""

from sphinx.application import Sphinx
from sphinx.util import logging

# Jupyter Book's pdfhtml and pdflatex reach Sphinx as singlehtml and latex.
PROBLEMS = {
    "dirhtml": "The dirhtml builder breaks this course's links.",
    "singlehtml": "The singlehtml and pdfhtml builders lose this course's styles.",
    "latex": "The latex and pdflatex builders lose this course's simulations.",
}
ADVICE = "Use `jupyter-book build .` for the site, or `make ebook` for a PDF or EPUB."


def warn_if_unsupported(app: Sphinx) -> None:
    """Say what goes wrong, and what to use instead."""
    if problem := PROBLEMS.get(app.builder.name):
        logging.getLogger(__name__).warning(f"{problem} {ADVICE}")


def setup(app: Sphinx) -> dict[str, bool]:
    """Register the extension."""
    app.connect("builder-inited", warn_if_unsupported)
    return {"parallel_read_safe": True, "parallel_write_safe": True}
