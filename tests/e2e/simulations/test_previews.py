"""A slider's other settings cost nothing until the reader uses it."""

import pytest
from playwright.sync_api import expect

pytestmark = pytest.mark.weekly

CHAPTER = "book/quorums.html"
FILES = "**/_previews/*"


def preview_of(page):
    page.locator(".ch-further").evaluate_all("all => all.forEach(e => e.open = true)")
    return page.locator("[data-knobs]:has([type=range])").first


def move(slider):
    """Go to the end of a slider that it isn't at, and return where that is."""
    slider.press("End" if slider.input_value() == "0" else "Home")
    return slider.input_value()


def position_shown(preview):
    return preview.locator(".xp-block:visible").get_attribute("data-at").split()[0]


def test_every_page_has_one_result_of_each_preview(site):
    pages = [path.read_text("utf-8") for path in site.glob("book/*.html")]
    counts = [
        (html.count('class="xp-blocks"'), html.count('class="xp-block"'))
        for html in pages
    ]
    assert any(previews for previews, _ in counts)
    assert all(previews == results for previews, results in counts)


@pytest.mark.parametrize("is_served", [True, False], ids=["served", "from a file"])
def test_the_other_settings_load_once_on_first_use(
    context, page, server, site, is_served
):
    asked = []
    page.on("request", lambda each: "/_previews/" in each.url and asked.append(each))
    page.goto(f"{server if is_served else site.as_uri()}/{CHAPTER}")
    preview = preview_of(page)
    slider = preview.get_by_role("slider").first
    slider.focus()
    assert asked == []

    for _ in range(3):
        position = move(slider)
        assert position_shown(preview) == position
    assert len(asked) == 1


def test_the_latest_setting_is_shown_after_a_slow_load(page, server):
    held = []
    page.route(FILES, lambda route: held.append(route))
    page.goto(f"{server}/{CHAPTER}")
    preview = preview_of(page)
    slider = preview.get_by_role("slider").first
    height = preview.bounding_box()["height"]
    with page.expect_request(FILES):
        move(slider)
    expect(preview).to_contain_text("Loading")
    expect(preview.locator(".xp-block:visible")).to_have_count(0)
    assert preview.bounding_box()["height"] == pytest.approx(height, abs=20)

    slider.fill("1")
    held.pop().continue_()
    expect(preview).not_to_contain_text("Loading")
    assert (position_shown(preview), held) == ("1", [])


@pytest.mark.parametrize("answer", [{"status": 404}, {"body": ""}], ids=str)
def test_a_failed_load_is_reported_and_can_be_repeated(page, server, answer):
    page.route(FILES, lambda route: route.fulfill(**answer), times=1)
    page.goto(f"{server}/{CHAPTER}")
    preview = preview_of(page)
    position = move(preview.get_by_role("slider").first)
    expect(preview).to_contain_text("didn’t load")
    expect(preview.locator(".xp-block:visible")).to_have_count(0)
    page.context.complaints.clear()  # the browser's own word on the file

    preview.get_by_role("button", name="Try again").click()
    assert position_shown(preview) == position


def test_the_initial_result_can_be_read_without_javascript(open_page, server):
    page = open_page(java_script_enabled=False)
    page.goto(f"{server}/{CHAPTER}")
    expect(page.locator("[data-knobs] .xp-block").first).to_be_visible()
