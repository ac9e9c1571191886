"""The troubleshooting page's entries open from the index, print, and can be copied."""

import pytest
from playwright.sync_api import expect

from ..conftest import pasted
from ..pages import PHONE

pytestmark = pytest.mark.slow

COMMANDS = "[data-symptom] :is(.highlight-sql, .highlight-bash, .highlight-ini)"
COVERS_CODE = """blocks => blocks.filter((block) => {
  const code = document.createRange();
  code.selectNodeContents(block.querySelector("pre"));
  const button = block.querySelector(".copybtn").getBoundingClientRect();
  return button.bottom > code.getBoundingClientRect().top;
}).length"""


def test_the_index_opens_one_entry_and_printing_opens_all(page, server):
    page.goto(f"{server}/book/troubleshooting.html")
    links = page.locator(".symptom-index a")
    opened = page.locator("[data-symptom][open]")
    entries = page.locator("[data-symptom]")
    names = entries.evaluate_all("all => all.map(it => it.dataset.symptom)")
    targets = links.evaluate_all("all => all.map(it => it.hash)")
    assert {f"#symptom-{name}" for name in names} <= set(targets)
    expect(opened).to_have_count(0)

    page.locator("article li a[href='#symptom-deadlock']").click()
    expect(opened).to_have_attribute("data-symptom", "deadlock")

    page.evaluate("dispatchEvent(new Event('beforeprint'))")
    expect(opened).to_have_count(len(names))


@pytest.mark.weekly
def test_a_phone_shows_one_symptom_to_a_line_and_the_most_urgent_first(
    open_context, server
):
    page = open_context(**PHONE).new_page()
    page.goto(f"{server}/book/troubleshooting.html")
    links = page.locator(".symptom-index a")
    boxes = [link.bounding_box() for link in links.all()]

    expect(links.first).to_have_attribute("href", "#symptom-retry-storm")
    expect(links.first).to_be_in_viewport(ratio=1)
    assert "etcd" in links.last.get_attribute("href")
    assert len({round(box["y"]) for box in boxes}) == len(boxes)
    assert len({round(box["height"]) for box in boxes}) == 1


@pytest.mark.weekly
@pytest.mark.parametrize(
    ("target", "text"),
    [("pool-errors", "HikariCP"), ("pool-first-action", "First action")],
)
def test_the_pools_entry_links_to_its_distant_parts(open_context, server, target, text):
    page = open_context(**PHONE).new_page()
    page.goto(f"{server}/book/troubleshooting.html#symptom-pooler-exhausted")
    entry = page.locator("section:has(> [data-symptom=pooler-exhausted])")

    entry.locator(f"a[href='#{target}']").click()

    expect(entry.locator("strong", has_text=text)).to_be_in_viewport()


@pytest.mark.weekly
@pytest.mark.parametrize("cause", ["early-job", "late-event", "shared-page"])
def test_the_index_leads_to_a_cause_inside_another_entry(page, server, cause):
    page.goto(f"{server}/book/troubleshooting.html")
    page.locator(f".symptom-index a[href='#symptom-{cause}']").click()

    expect(page.locator(f"[data-symptom][open] #symptom-{cause}")).to_be_in_viewport()


@pytest.mark.weekly
def test_back_returns_to_the_readers_place_in_an_entry(reader):
    top = "return document.querySelector('[data-symptom][open]')?.getBoundingClientRect().top"  # noqa: E501
    reader.has_size(1280, 600)
    reader.open("book/troubleshooting.html#symptom-deadlock")
    reader.wait("the entry", lambda: reader.run(top) is not None)
    reader.run("scrollBy(0, 400)")
    place = reader.run(top)
    reader.open("book/glossary.html")
    # On Back, Firefox may ask for the default icon although the page names its own.
    reader.expected.add("there is no /favicon.ico")

    reader.driver.back()

    reader.wait("the same place", lambda: abs((reader.run(top) or 0) - place) < 5)


def test_a_phone_has_a_copy_button_above_every_command(open_context, server):
    context = open_context(**PHONE, permissions=["clipboard-write"])
    page = context.new_page()
    page.goto(f"{server}/book/troubleshooting.html")
    page.locator("[data-symptom]").evaluate_all("all => all.map(d => d.open = true)")
    commands = page.locator(COMMANDS)
    buttons = page.locator("button.copybtn").filter(visible=True)

    expect(buttons).to_have_count(commands.count())
    assert commands.evaluate_all(COVERS_CODE) == 0
    buttons.first.tap()
    page.get_by_role("button", name="Copied").wait_for()
    assert pasted(context) == commands.first.locator("pre").text_content().strip()


@pytest.mark.weekly
def test_the_main_link_keeps_its_background_in_print(page, server):
    page.goto(f"{server}/book/troubleshooting.html")

    link = page.locator(".symptom-index a:has(strong)")
    expect(link).to_have_css("print-color-adjust", "exact")
