"""Print a book with Chromium."""

import io
import json
import re
from itertools import groupby
from pathlib import Path

import pikepdf
from playwright.sync_api import Page

from .binding import Entry
from .books import Book
from .markup import BookError, render
from .pictures import Picture

IMAGE = re.compile(r'<img [^>]*src="(images/[^"]+)"[^>]*/>')
# Chromium would shrink every page to fit the widest box, and say nothing.
FIND_TOO_WIDE = """() => {
  const edge = document.body.getBoundingClientRect().right + 1;
  const sticksOut = (box) => box.getBoundingClientRect().right > edge
    || box.getBoundingClientRect().left + box.scrollWidth * box.currentCSSZoom > edge;
  const all = document.querySelectorAll("article *:not(svg *)");
  const boxes = [...all].filter(sticksOut);
  return boxes.filter((box, index) => !box.contains(boxes[index + 1]))
    .map((box) => `${box.closest("article").id}: ${box.outerHTML.slice(0, 120)}`);
}"""
# A number never gets narrower, so that a target near page 100 can't flip for ever.
NUMBER_PAGES = """(pages) => {
  for (const link of document.querySelectorAll("a.paged")) {
    const page = String(pages[link.getAttribute("href").slice(1)]);
    link.dataset.page = page.padEnd(link.dataset.page?.length ?? 0, "\\u2007");
    if (link.matches(".locator")) link.textContent = link.dataset.page;
  }
}"""
MOST_PRINTINGS = 6


def write_pdf(
    book: Book,
    entries: list[Entry],
    pictures: dict[str, Picture],
    tab: Page,
    site: Path,
    file: Path,
) -> None:
    """Write `file`, using its folder for scratch."""
    text = "".join(str(entry.article) for entry in entries)
    html = render(
        "print.html",
        book=book,
        entries=entries,
        site=site.as_uri(),
        quoted=lambda words: json.dumps(words, ensure_ascii=False).replace(
            "<", r"\3c "
        ),
        text=IMAGE.sub(lambda image: pictures[image[1]].html, text),
    )
    source = file.with_suffix(".html")
    source.write_text(html, "utf-8")
    tab.goto(source.as_uri(), timeout=0)
    if wide := tab.evaluate(FIND_TOO_WIDE):
        raise BookError("too wide for the page:\n  " + "\n  ".join(wide))
    with _print_numbered(tab) as pdf:
        _add_bookmarks(pdf, entries)
        pdf.docinfo["/Author"] = book.author
        pdf.save(file, object_stream_mode=pikepdf.ObjectStreamMode.generate)


def _print_numbered(tab: Page) -> pikepdf.Pdf:
    """Print until the links' page numbers are true. Chromium has no target-counter().

    A number takes room, which can move its own target, so one draft isn't enough.
    """
    pages: dict[str, int] = {}
    for printing in range(MOST_PRINTINGS):
        is_draft = printing < 2  # tagging is slow, and the first numbers never hold
        pdf = _print(tab, tagged=not is_draft)
        printed, pages = pages, _page_numbers(pdf)
        if pages == printed and not is_draft:
            return pdf
        pdf.close()
        tab.evaluate(NUMBER_PAGES, pages)
    raise BookError("adding the page numbers keeps moving text to other pages")


def _print(tab: Page, *, tagged: bool) -> pikepdf.Pdf:
    data = tab.pdf(prefer_css_page_size=True, print_background=True, tagged=tagged)
    return pikepdf.open(io.BytesIO(data))


def _page_numbers(pdf: pikepdf.Pdf) -> dict[str, int]:
    """Return the page of each id that a link leads to."""
    numbers = {page.obj.objgen: number for number, page in enumerate(pdf.pages, 1)}
    return {
        name[1:]: numbers[place[0].objgen] for name, place in pdf.Root.Dests.items()
    }


def _add_bookmarks(pdf: pikepdf.Pdf, entries: list[Entry]) -> None:
    """Chromium's own bookmarks lose the space at which a heading wraps."""

    def bookmark(title: str, id: str) -> pikepdf.OutlineItem:
        place = pdf.Root.Dests[f"/{id}"].as_list()
        item = pikepdf.OutlineItem(title, pikepdf.Array(list(place)))
        item.is_closed = True
        return item

    with pdf.open_outline() as outline:
        outline.root.append(bookmark("Contents", "contents"))
        for part, group in groupby(entries, lambda entry: entry.part):
            members, siblings = list(group), outline.root
            if part:
                outline.root.append(heading := bookmark(part, members[0].name))
                heading.is_closed, siblings = False, heading.children
            for entry in members:
                item = bookmark(entry.numbered_title, entry.name)
                item.children += [bookmark(t, id) for id, t in entry.sections.items()]
                siblings.append(item)
