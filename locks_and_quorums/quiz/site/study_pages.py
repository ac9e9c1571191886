"""The HTML and data of the quiz, interview practice, review and progress pages."""

import json
import posixpath
from html import escape

from ..course import Course
from ..study.catalog import Json, catalog, interviews
from ..study.route import GUIDES
from . import progress_page
from .cards import cards_address
from .completion import chapters
from .places import Places

TOOLS = ("quiz", "interview", "review", "progress")


def site_catalog(course: Course, places: Places) -> Json:
    """Return the catalog with the site's addresses, and without the cards."""
    pages, links = _pages(places), tool_links(places)
    guides = {key: pages[name]["href"] for key, name in GUIDES.items() if name in pages}
    return catalog(course) | {"pages": pages, "links": links, "guides": guides}


def draw_tool(course: Course, tool: str, places: Places) -> str:
    """Return the element that ``study.js`` fills, and the data that it needs."""
    data = site_catalog(course, places)
    if tool in ("quiz", "review"):
        data["links"]["cards"] = cards_address(course, places)
    data["chapters"] = chapters(places.app, course)
    if tool in ("interview", "review"):
        data["interviews"] = interviews(course)
    # Until the script replaces them, links to a topic land on the notice below.
    topics = data["interviews"] if tool == "interview" else ()
    anchors = "".join(f'<span id="practice-{id}"></span>' for id in topics)
    return (
        f'<div class="st-app" data-study="{tool}">{anchors}'
        '<p class="st-loading">Loading… If this message stays, reload the page once '
        "you’re online. Your saved work isn’t affected.</p>"
        "<noscript><p>This page needs JavaScript. Without it, you can still read the "
        "questions and their answers in each chapter.</p></noscript>"
        f"{data_script(data)}</div>"
    )


def data_script(data: Json) -> str:
    """Return an element that carries data for a page's script."""
    text = json.dumps(data, ensure_ascii=False, separators=(",", ":"))
    # Only these two can end a script element or change how it is parsed.
    text = text.replace("</", "<\\/").replace("<!", "\\u003c!")
    return f'<script type="application/json">{text}</script>'


def tool_links(places: Places) -> dict[str, str]:
    """Map each study tool that the site has, and the cheat sheet, to its address."""
    metadata = places.app.env.metadata
    return {
        tool: href
        for docname, (href, _) in places.pages()
        if (tool := metadata.get(docname, {}).get("selfcheck_tool"))
    }


def draw_chapters(course: Course, letter: str, places: Places) -> str:
    """Return one row per chapter of a section, and its questions in a fold."""
    pages = _pages(places)
    rows = "".join(
        _chapter_row(each["page"], pages[each["page"]])
        for each in chapters(places.app, course)
        if next(iter(each["questions"]))[0] == letter
    )
    heads = "".join(
        f'<th scope="col">{name}</th>'
        for name in ("Chapter", "Simulation", "Exercise", "Questions")
    )
    table = (
        f'<table class="st-chapters"><thead><tr>{heads}</tr></thead>'
        f"<tbody>{rows}</tbody></table>"
    )
    return (
        f'<div class="st-app">{table if rows else ""}<details class="st-questions">'
        "<summary>Results by question</summary>"
        '<p class="sc-count" data-where="in this section" data-over="this section"></p>'
        f"{progress_page.draw(course, letter, places)}</details></div>"
    )


def _chapter_row(name: str, page: Json) -> str:
    link = f'<a href="{escape(page["href"])}">{escape(page["title"])}</a>'
    return (
        f'<tr data-chapter="{escape(name)}"><th scope="row">{link}</th>'
        "<td></td><td></td><td></td></tr>"
    )


def _pages(places: Places) -> Json:
    metadata = places.app.env.metadata
    # Pages go by their base names, and one in an owner's subfolder may share ours.
    folder = posixpath.dirname(places.docname)
    return {
        posixpath.basename(docname): {
            "href": href,
            "title": title.partition(": ")[0],
            "minutes": metadata.get(docname, {}).get("minutes"),
            "practice": metadata.get(docname, {}).get("practice"),
            "exercises": metadata.get(docname, {}).get("exercise_minutes"),
        }
        for docname, (href, title) in places.pages()
        if not posixpath.dirname(docname).startswith(f"{folder}/")
        and not metadata.get(docname, {}).get("is_ordinary")
    }
