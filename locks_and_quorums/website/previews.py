"""How a notebook in `book/` stores an output that needs the site's styles or scripts.

A notebook viewer shows a one-line preview. The real output follows in a comment, which
needs neither styles nor trust to stay hidden.
"""

import re
from collections.abc import Iterator, Mapping
from typing import Any

STORED = "<!--preview-->{preview}\n<!--output {html} output-->"
# What surrounds a real output. tests/versions.cfg gives nbval the same patterns.
WRAPPERS = (
    r"(?s)\A<!--preview-->[^\n]*\n<!--output (.*) output-->\Z",
    # A kernel adds this around prices. A stored output has its preview instead.
    r'(?s)\A<div class="mathjax_ignore(?: tex2jax_ignore)?">(.*)</div>\Z',
)


def real_output(html: str) -> str:
    """Return an output's HTML without what only Jupyter needs.

    >>> real_output(STORED.format(preview="<img>", html="<svg></svg>"))
    '<svg></svg>'
    """
    for wrapper in WRAPPERS:
        html = re.sub(wrapper, r"\1", html)
    return html


def html_outputs(notebook: Mapping[str, Any]) -> Iterator[dict[str, Any]]:
    """Yield the MIME bundle of each output that has HTML."""
    for cell in notebook["cells"]:
        for output in cell.get("outputs", ()):
            if "text/html" in output.get("data", ()):
                yield output["data"]


def remove_previews[Notebook: Mapping[str, Any]](notebook: Notebook) -> Notebook:
    """Leave only the real outputs in a notebook, and return it."""
    for data in html_outputs(notebook):
        data["text/html"] = real_output("".join(data["text/html"]))
    return notebook
