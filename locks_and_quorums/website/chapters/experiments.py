"""The link from each Run it yourself to the page on writing a model of one's own."""

import posixpath

from docutils import nodes
from sphinx import addnodes
from sphinx.application import Sphinx

from locks_and_quorums.quiz.study.route import (
    EXPERIMENTS,
    EXPERIMENTS_LEAD,
    EXPERIMENTS_TITLE,
)

from .pages import sections_of


def lead_to_experiments(app: Sphinx, doctree: nodes.document) -> None:
    """End the model's last section with the link, if the course has that page."""
    target = posixpath.join(posixpath.dirname(app.env.docname), EXPERIMENTS)
    if target not in app.env.found_docs:
        return
    sections = sections_of(app.env, app.env.docname, doctree)
    for section in [s for s, part in sections if part.is_run or part.is_experiment][
        -1:
    ]:
        link = addnodes.pending_xref(
            "",
            nodes.inline("", EXPERIMENTS_TITLE),
            refdomain="std",
            reftype="doc",
            reftarget=f"/{target}",
            refexplicit=True,
        )
        lead, end = nodes.Text(f"{EXPERIMENTS_LEAD} "), nodes.Text(".")
        section += nodes.paragraph("", "", lead, link, end)
