"""A lost connection or a proxy's page costs the reader one more click, at most."""

from types import SimpleNamespace

import pytest
from building import NEEDS_RUNNER
from playwright.sync_api import expect

from locks_and_quorums.website.serving import Pages, serve

from ..cells import COUNT, PAGE, START, Cells
from ..offline import CONTROLLED, wait_for_promised
from ..reader import Reader

pytestmark = [pytest.mark.weekly, NEEDS_RUNNER]

# Resolves `copyTried` once the page has dealt with the editor's response.
WATCH_THE_COPY = """const realFetch = fetch;
window.copyTried = new Promise((resolve) => {
  window.fetch = (address) => realFetch(address).finally(() => {
    if (String(address).endsWith("editor.js")) setTimeout(resolve);
  });
});
const realPut = Cache.prototype.put;
window.put = [];
Cache.prototype.put = function (address, response) {
  put.push(response.headers.get("Content-Type"));
  return realPut.call(this, address, response);
};"""


@pytest.fixture
def host(sample_site):
    """Serve the sample chapter, except for the files in `lost` and `replaced`."""
    host = SimpleNamespace(lost=(), replaced=())

    class Unreliable(Pages):
        def answer(self, with_body):
            name = self.path.rpartition("/")[2]
            if name in host.lost:
                self.close_connection = True
            elif name in host.replaced:
                self.send_response(200)
                self.send_header("Content-Type", "text/html")
                self.send_header("Content-Length", "0")
                self.end_headers()
            else:
                super().answer(with_body)

    with serve(sample_site, pages=Unreliable) as host.address:
        yield host


@pytest.mark.parametrize("lost", ["runner.js", "editor.js", "worker.js"])
def test_a_second_click_works_once_the_connection_is_back(engine, host, lost):
    reader = Reader(engine, host.address, [])
    cells = Cells(reader)
    reader.open(PAGE)
    host.lost = [lost]
    cells.press(COUNT, ".run-edit" if lost == "editor.js" else ".run-go")
    reader.wait("the advice", lambda: "keep this page open" in cells.said(COUNT), START)

    host.lost = []
    cells.edit(COUNT)
    cells.press(COUNT)

    cells.wait(COUNT, "Done.")


def run(page):
    cell = page.locator("[data-run]").nth(COUNT)
    cell.locator(".run-go").click()
    expect(cell.locator(".run-status")).to_contain_text("Done.", timeout=START * 1000)
    return cell


def test_a_proxys_page_is_never_kept_as_the_editor(browser, host):
    with browser.new_context() as context:
        page = context.new_page()
        page.goto(f"{host.address}/{PAGE}")
        page.evaluate(f"() => {{ {WATCH_THE_COPY} }}")
        host.replaced = ["editor.js"]
        run(page)
        page.evaluate("copyTried")
        assert "text/html" not in page.evaluate("put")

        host.replaced = []
        cell = run(page)
        wait_for_promised(page, CONTROLLED)
        context.set_offline(True)
        cell.locator(".run-edit").click()

        expect(cell.locator(".cm-content")).to_be_visible()


def test_a_later_run_registers_the_service_worker_that_was_cut_off(browser, host):
    with browser.new_context() as context:
        page = context.new_page()
        page.goto(f"{host.address}/{PAGE}")
        run(page)
        wait_for_promised(page, CONTROLLED)
        page.evaluate("navigator.serviceWorker.ready.then((each) => each.unregister())")
        page.reload()
        assert not page.evaluate(CONTROLLED)

        run(page)

        wait_for_promised(page, CONTROLLED)
