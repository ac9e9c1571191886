"""A chart in a `knobs` preview is a reproducible image with alternative text."""

import math
import re
from urllib.parse import unquote
from xml.etree.ElementTree import fromstring

from bs4 import BeautifulSoup

from locks_and_quorums.figures import knobs
from locks_and_quorums.figures.charts import VectorChart, new_axes


def plot(n):
    axes = new_axes()
    axes.plot([0, n])
    return VectorChart(axes, f'"<{n}>"')


def test_each_setting_has_its_own_reproducible_image():
    html = knobs(plot, n=[1, 2, 1])._repr_html_()
    first, second, again = BeautifulSoup(html, "html.parser").select("img")

    assert first["src"] == again["src"] != second["src"]
    assert second["alt"] == '"<2>"'
    assert fromstring(unquote(first["src"].partition(",")[2])).tag.endswith("svg")


def test_neither_version_of_mathjax_typesets_a_captions_prices():
    html = VectorChart(new_axes(), "From $5 to $8.")._repr_html_()

    classes = BeautifulSoup(html, "html.parser").select_one(".chart-caption")["class"]

    assert {"mathjax_ignore", "tex2jax_ignore"} <= set(classes)


def chart_with_every_kind_of_id(error):
    axes = new_axes()
    axes.set_position([0.2 + error, 0.2, 0.7, 0.7])
    axes.plot([1, 2], [1, 2 + error], marker="o", markersize=math.pi + error)
    axes.scatter([1, 1.5, 2], [2, 1.5, 1], s=30 + error)
    axes.bar([1], [1], hatch="//")
    axes.set_title("p = 0.99951")
    return VectorChart(axes, "").svg


def test_rounding_in_the_last_digit_does_not_change_the_image():
    assert chart_with_every_kind_of_id(0) == chart_with_every_kind_of_id(1e-14)


def test_references_resolve_and_labels_keep_their_digits():
    svg = chart_with_every_kind_of_id(0)
    references = set(re.findall(r'(?:url\(|href=")#(\w+)', svg))

    assert len(references) >= 3
    assert references <= set(re.findall(r' id="(\w+)"', svg))
    assert "p = 0.99951" in svg
