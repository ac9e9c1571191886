"""The tabs that tests have one after another are as new for each of them."""

import pytest

pytestmark = pytest.mark.slow

KEPT = "[localStorage, sessionStorage].map((each) => each.length)"
SEEN = "[innerWidth, matchMedia('(prefers-color-scheme: dark)').matches]"


def test_a_tab_forgets_what_a_test_did(tabs, server):
    glossary = f"{server}/book/glossary.html"
    with tabs.opened(glossary) as page:
        new = page.evaluate(KEPT), page.evaluate(SEEN)
        page.evaluate("localStorage.test = sessionStorage.test = 1")
        page.set_viewport_size({"width": 360, "height": 740})
        page.emulate_media(color_scheme="dark")
        assert page.evaluate(SEEN) == [360, True]

    with tabs.opened(glossary) as same:
        assert same is page
        assert (page.evaluate(KEPT), page.evaluate(SEEN)) == new


def test_a_tab_refuses_what_it_cannot_forget(tabs):
    refusal = "ask for the fixture `context`"
    with tabs.one() as page, pytest.raises(pytest.fail.Exception, match=refusal):
        page.add_init_script("1")
