"""What it takes to complete each chapter, and the script that marks the sidebar."""

import json
import posixpath
from pathlib import Path
from typing import Any

from docutils import nodes
from sphinx.application import Sphinx

from locks_and_quorums.browser.modules import join

from ..course import Course
from ..study.activities import activities_in
from . import course_of
from .places import reading_order

MARKS = Path(__file__).parents[1] / "scripts" / "sidebar-marks.js"


def note_activities(app: Sphinx, doctree: nodes.document) -> None:
    """Remember a page's first simulation and exercise."""
    found = activities_in(raw.astext() for raw in doctree.findall(nodes.raw))
    app.env.metadata[app.env.docname]["selfcheck_activities"] = found


def chapters(app: Sphinx, course: Course) -> list[dict[str, Any]]:
    """List the pages that have scored questions, except labs, in reading order."""
    found = []
    for docname in reading_order(app.env)[1:]:
        page, metadata = posixpath.basename(docname), app.env.metadata.get(docname, {})
        asked = map(course.questions.get, metadata.get("selfcheck_stored", ()))
        scored = {each.id: each.rev for each in asked if each and each.when == "after"}
        if scored and not (page.startswith("lab-") or metadata.get("is_ordinary")):
            activities = metadata.get("selfcheck_activities", {})
            found.append({"page": page, "questions": scored} | activities)
    return found


def write_sidebar_marks(app: Sphinx, exception: Exception | None) -> None:
    """Write the script with its data, for the site to add to its shared bundle."""
    if exception is None and app.builder.format == "html":
        data = json.dumps(chapters(app, course_of(app)), separators=(",", ":"))
        script = f"(() => {{\n{join(MARKS)}markSidebar({data});\n}})();\n"
        Path(app.outdir, "_static", MARKS.name).write_text(script, "utf-8")
