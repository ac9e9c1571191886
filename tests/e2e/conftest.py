"""A server for the built book and a browser: one of each per test process.

`server` is the address where `site` (see `tests/conftest.py`) is served. `browser`
is a Playwright browser. `context` and `page` are a fresh browsing context and tab
per test. A page that reports an error, or asks another host for anything, fails
its test.

Without a browser these tests are skipped, unless LOCKS_NO_SKIP is set: then they
fail, because continuous integration must not pass by leaving things out.
"""

import os
from contextlib import ExitStack, contextmanager
from functools import partial
from pathlib import Path
from urllib.parse import urlsplit

import pytest
from building import build_once
from harness.browsing import NOISY_FEATURES, find_windowless_browser
from playwright.sync_api import Error, expect, sync_playwright

from locks_and_quorums.website.serving import serve

from .engines import EACH_ENGINE, QUIET_AND_BRIEF, MissingEngine, at_midday, start
from .pressing import PLACES, SCREENS, press_at
from .reader import reading
from .sample_site import build_sample_site
from .small_book import build_small_book

DESKTOP = {"width": 1280, "height": 900}
EMULATED = ("media", "color_scheme", "reduced_motion", "forced_colors", "contrast")
# A tab keeps its frame from page to page, which saves a fifth of each visit. The tests
# of the three engines have Chromium without this. Of two such flags the last one holds.
KEEP_FRAMES = f"--disable-features={NOISY_FEATURES},RenderDocument"


def pytest_configure(config):
    """Explain the mark of this folder."""
    config.addinivalue_line(
        "markers", "elsewhere(pages): engines but Chromium get these pages, or none"
    )


def pytest_collection_modifyitems(config, items):
    """Leave out what is marked `elsewhere`, in engines that are elsewhere.

    What differs from page to page is data, and Chromium sees all of it. What differs
    from engine to engine is how scripts and styles work: a few pages have them all, and
    what a script decides by itself, without the engine, needs no second one.
    """
    left_out = [item for item in items if _sees_nothing_new(item)]
    items[:] = [item for item in items if item not in left_out]
    config.hook.pytest_deselected(items=left_out)


def _sees_nothing_new(item):
    mark = item.get_closest_marker("elsewhere")
    if mark is None:
        return False
    chosen = item.callspec.params
    engine = chosen.get("engine", chosen.get("refusing"))
    pages = mark.args[0] if mark.args else ()
    return engine != "Chromium" and chosen.get("name") not in pages


@pytest.fixture(scope="session")
def small_book(tmp_path_factory):
    """Build a small book with one of each kind; return the folder of its pages."""
    return build_small_book(tmp_path_factory.mktemp("small_book"))


@pytest.fixture(scope="session")
def server(site):
    """Serve the built book on a free port; return the address without a slash."""
    with serve(site) as address:
        yield address


@pytest.fixture(scope="session")
def sample_site(tmp_path_factory):
    """Build the site of the sample chapter; return the folder of its pages.

    LOCKS_TEST_SAMPLE names an existing build to use instead.
    """
    if existing := os.environ.get("LOCKS_TEST_SAMPLE"):
        return Path(existing)
    return build_once("sample", build_sample_site, tmp_path_factory)


@pytest.fixture(scope="session")
def samples(sample_site):
    """Serve the site of the sample chapter; return the address without a slash."""
    with serve(sample_site) as address:
        yield address


def do_without(complaint):
    """Skip the test for want of a browser; fail where nothing may be skipped."""
    if os.environ.get("LOCKS_NO_SKIP"):
        pytest.fail(complaint, pytrace=False)
    pytest.skip(complaint)


@contextmanager
def started(name, **options):
    """Start an engine, or do without it; see `start`."""
    with ExitStack() as stack:
        try:
            driver = stack.enter_context(start(name, **options))
        except MissingEngine as error:
            do_without(str(error))
        yield driver


@pytest.fixture(scope="session", params=EACH_ENGINE)
def engine(request):
    """Start each of the three engines in turn; a driver of selenium."""
    with started(request.param) as driver:
        yield driver


@pytest.fixture
def reader(engine, site):
    """Open the real site, each time as a new reader, in each engine."""
    with reading(engine, site) as reader:
        yield reader


@pytest.fixture(scope="module")
def known_site(engine, site):
    """Open the site for a reader whose browser keeps what pages have in common."""
    with reading(engine, site) as reader:
        yield reader


@pytest.fixture
def visitor(known_site):
    """Open pages one after another, to look at them and leave nothing behind."""
    yield known_site
    complaints = [*known_site.complaints]
    known_site.complaints.clear()
    assert not complaints, "\n".join(complaints)


@pytest.fixture(scope="session")
def browser():
    """Start the system's Chromium, headless."""
    executable = find_windowless_browser()
    if executable is None:
        do_without("no browser: install chromium, or name one in CHROMIUM")
    with sync_playwright() as playwright:
        try:
            running = playwright.chromium.launch(
                executable_path=executable,
                args=[*QUIET_AND_BRIEF, KEEP_FRAMES],
                env=at_midday(),
            )
        except Error as error:
            pytest.fail(f"{executable} does not start: {error}", pytrace=False)
        yield running
        running.close()


@pytest.fixture
def open_context(browser):
    """Open browsing contexts, each with an empty storage and cache.

    `open_context(**options)` takes Playwright's options for a new context.
    """
    opened = []

    def open_one(**options):
        context = browser.new_context(**{"viewport": DESKTOP} | options)
        opened.append(context)
        watch(context)
        return context

    yield open_one
    complaints = [complaint for context in opened for complaint in context.complaints]
    for context in opened:
        context.close()
    assert complaints == []


def show_in(page, scheme):
    """Give an open page the colours of a scheme, "light" or "dark", at once."""
    page.emulate_media(color_scheme=scheme, reduced_motion="reduce")
    # The page hears of it when the browser next draws.
    page.wait_for_function(
        f"() => document.documentElement.dataset.theme === '{scheme}'"
    )
    page.evaluate("Promise.all(document.getAnimations().map((a) => a.finished))")


def open_covers(page):
    """Show every run of a page that waits for a bet."""
    page.evaluate(
        "for (const each of document.querySelectorAll('.sc-cover button')) each.click()"
    )
    assert page.locator(".sc-cover").count() == 0


def show_all_code(page):
    """Open a page's supporting code."""
    page.locator(".ch-all-code button").dispatch_event("click")


def pasted(context):
    """Paste what was copied into an empty field, as a reader does; return the text.

    A page that asks for it by a script may wait for the answer without end.
    """
    page = context.new_page()
    page.set_content("<textarea aria-label='Paste here'></textarea>")
    field = page.get_by_label("Paste here")
    field.press("Control+v")
    expect(field).not_to_have_value("")
    text = field.input_value()
    page.close()
    return text


def watch(context):
    """Note in `context.complaints` what pages report and whom else they ask."""
    context.complaints = complaints = []

    def console(message):
        complaint = f"{message.text} ({message.location.get('url')})"
        # The full Chrome fetches an icon by itself, even for a test's stand-in page or
        # one that it has left. The headless shell doesn't, and the two have to agree.
        if message.type == "error" and "/favicon." not in complaint:
            complaints.append(complaint)

    def request(asked):
        host = urlsplit(asked.url).hostname
        if host not in (None, "127.0.0.1", "localhost"):
            complaints.append(f"asked another host: {asked.url}")

    context.on("weberror", lambda error: complaints.append(str(error.error)))
    context.on("console", console)
    context.on("request", request)


class KeptTab:
    """A tab that forgets what a test did in it, so that the next test can have it.

    `page` is Playwright's. What cannot be taken back is refused there: a test that
    needs it asks for `context` too. `options` are Playwright's for the context.
    """

    def __init__(self, browser, **options):
        context = browser.new_context(**options)
        watch(context)
        self.page = context.new_page()
        self.session = context.new_cdp_session(self.page)
        self.close = context.close
        self.origins = set()  # of the pages that were open since it forgot
        self.page.on("framenavigated", self._note)
        self.has_run_python = False
        self.page.on("worker", self._note_python)
        for owner, names in (
            (self.page, "add_init_script expose_function expose_binding on close"),
            (self.page.clock, "install"),
            (context, "add_init_script new_page new_cdp_session grant_permissions"),
            (context, "on route set_offline close"),
        ):
            for name in names.split():
                setattr(owner, name, self._refuse)

    def _note(self, frame):
        scheme, host, *_ = urlsplit(frame.url)
        if scheme in ("http", "file"):
            self.origins.add(f"{scheme}://{host}")

    def _note_python(self, _):
        self.has_run_python = True

    def _refuse(self, *_, **__):
        pytest.fail("a tab cannot forget this: ask for the fixture `context` as well")

    def complaints(self):
        """Return what pages complained of since this was asked last."""
        noted = self.page.context.complaints
        complaints = [*noted]
        noted.clear()
        return complaints

    def forget(self):
        """Make the tab as new."""
        if self.origins:
            self.page.evaluate("sessionStorage.clear()")
        self.page.unroute_all()
        self.page.goto("about:blank")
        for origin in self.origins:
            kept = {"origin": origin, "storageTypes": "local_storage"}
            self.session.send("Storage.clearDataForOrigin", kept)
        self.origins.clear()
        self.page.set_viewport_size(DESKTOP)
        self.page.emulate_media(**dict.fromkeys(EMULATED, "null"))


class Tabs:
    """The tabs that tests have one after another, each for a reader who is new."""

    def __init__(self, browser):
        self.browser = browser
        self.free = {}  # lists of KeptTab, by the options that cannot be changed

    @contextmanager
    def one(self, **options):
        """Give a tab; `options` are Playwright's for a new context."""
        shown = {name: options.pop(name) for name in EMULATED if name in options}
        viewport = options.pop("viewport", DESKTOP)
        free = self.free.setdefault(tuple(sorted(options.items())), [])
        tab = free.pop() if free else KeptTab(self.browser, **options)
        tab.page.set_viewport_size(viewport)
        if shown:
            tab.page.emulate_media(**shown)
        yield tab.page
        complaints = tab.complaints()
        if tab.has_run_python:
            # The browser still stores it for later visits. Chromium sometimes never
            # answers who asks it to clear that meanwhile.
            tab.close()
        else:
            tab.forget()
            free.append(tab)
        assert complaints == []

    @contextmanager
    def opened(self, address, **options):
        """Open a page for several tests; give its tab."""
        with self.one(**options) as page:
            page.goto(address)
            yield page


@pytest.fixture(scope="session")
def tabs(browser):
    """Keep the tabs that tests have one after another."""
    return Tabs(browser)


@pytest.fixture
def open_page(tabs):
    """Open tabs of readers who never were there; see `Tabs.one`."""
    with ExitStack() as stack:
        yield lambda **options: stack.enter_context(tabs.one(**options))


@pytest.fixture
def context(open_context):
    """Open one browsing context with a desktop's window."""
    return open_context()


@pytest.fixture
def page(request):
    """Give a tab of a reader who never was there.

    It is the first tab of `context`, if the test or a fixture asks for that as well.
    Otherwise another test had it before, which takes half the time.
    """
    if "context" in request.fixturenames:
        yield request.getfixturevalue("context").new_page()
        return
    with request.getfixturevalue("tabs").one() as page:
        yield page


@pytest.fixture(params=SCREENS)
def device(request, open_context):
    """Open a phone's browsing context, and then a laptop's."""
    return open_context(timezone_id="UTC", **SCREENS[request.param])


@pytest.fixture(params=PLACES)
def press(request):
    """Press a control by coordinates: mid-screen, and then at the bottom."""
    return partial(press_at, request.param)
