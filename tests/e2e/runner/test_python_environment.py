"""Ordinary Python works in the page, on ordinary hosts, or the page says why not."""

import pytest
from building import NEEDS_RUNNER
from playwright.sync_api import expect

from locks_and_quorums.website.serving import Pages, serve

from ..cells import PAGE, START
from ..offline import CONTROLLED, KEPT, wait_for_promised

pytestmark = [pytest.mark.slow, NEEDS_RUNNER]

SCOPES = """async () => (await navigator.serviceWorker.getRegistrations())
  .map((each) => new URL(each.scope).pathname).sort()"""
CACHED = """async () => {
  const paths = [];
  for (const name of await caches.keys())
    for (const request of await (await caches.open(name)).keys())
      paths.push(new URL(request.url).pathname);
  return paths;
}"""


def run(page, code):
    """Run code in the first cell, and return its output without the annotations."""
    cell = page.locator("[data-run]").first
    if not cell.locator(".cm-content").count():
        cell.locator(".run-edit").dispatch_event("click")
    cell.locator(".cm-content").fill(code)
    cell.locator(".run-go").click()
    expect(cell.locator(".run-go")).to_have_text("Run", timeout=START * 1000)
    output = cell.locator(".run-yours")
    output.locator("small").evaluate_all("(all) => all.forEach((n) => n.remove())")
    return output.text_content()


class PlainTextMjs(Pages):
    extensions_map = Pages.extensions_map | {".mjs": "text/plain"}


@pytest.fixture(scope="module")
def chapter(browser, sample_site):
    """A chapter from a server that doesn't know the .mjs extension."""
    with (
        serve(sample_site, pages=PlainTextMjs) as address,
        browser.new_context() as context,
    ):
        page = context.new_page()
        page.goto(f"{address}/{PAGE}")
        yield page


PRINTS_42 = {
    "indented": "    left = 3\n    print(left * 14)",
    "pickle": "import pickle\nclass Vote: term = 42\n"
    "pickle.loads(pickle.dumps(Vote())).term",
    "logging": "import logging\nlogging.basicConfig(format='%(message)s')\n"
    "logging.warning(42)",
    "asyncio": "import asyncio\nasync def main():\n"
    "    both = [asyncio.sleep(0.01, 40), asyncio.sleep(0, 2)]\n"
    "    return sum(await asyncio.gather(*both))\nasyncio.run(main())",
    "await": "import asyncio\nawait asyncio.wait_for(asyncio.sleep(0.01, 42), 60)",
}


@pytest.mark.weekly
@pytest.mark.parametrize("name", PRINTS_42)
def test_ordinary_python_runs_twice(chapter, name):
    assert [run(chapter, PRINTS_42[name]) for _ in range(2)] == ["42", "42"]


@pytest.mark.weekly
@pytest.mark.parametrize(
    "code",
    [
        "import threading\nthreading.Thread(target=print).start()",
        "import concurrent.futures as f\nf.ThreadPoolExecutor().submit(print)",
        "import multiprocessing\nmultiprocessing.Process(target=print).start()",
        "import subprocess\nsubprocess.run(['true'])",
        "input('stock? ')",
        "import pandas",
        "%timeit 1",
    ],
)
def test_what_a_browser_cannot_do_points_to_jupyter(chapter, code):
    assert "Jupyter" in run(chapter, code)


def test_random_differs_between_visits_that_share_a_snapshot(chapter):
    code = "import random\nrandom.random()"
    numbers = {float(run(chapter, code))}
    wait_for_promised(chapter, KEPT)
    for _ in range(2):
        chapter.reload()
        numbers.add(float(run(chapter, code)))

    assert len(numbers) == 3


@pytest.mark.weekly
@pytest.mark.parametrize(
    "gone",
    [
        "runner.js",
        "editor.js",
        "worker.js",
        "pyodide.asm.js",
        "wasm.bin",
        "course.json",
    ],
)
def test_after_a_deployment_an_open_page_asks_for_a_reload(browser, sample_site, gone):
    class Redeployed(Pages):
        def answer(self, with_body):
            if self.path.endswith(gone):
                self.send_error(404)
            else:
                super().answer(with_body)

    with (
        serve(sample_site, pages=Redeployed) as address,
        browser.new_context() as context,
    ):
        page = context.new_page()
        page.goto(f"{address}/{PAGE}")
        button = ".run-edit" if gone == "editor.js" else ".run-go"
        page.locator(button).first.dispatch_event("click")

        status = page.locator(".run-status").first
        expect(status).to_contain_text("reload", ignore_case=True, timeout=START * 1000)


def test_sites_on_one_origin_keep_their_own_files_and_workers(
    context, sample_site, tmp_path
):
    (tmp_path / "neighbor.js").touch()
    page = context.new_page()
    with serve(tmp_path) as address:
        for copy in ("spring", "fall"):
            (tmp_path / copy).symlink_to(sample_site)
            page.goto(f"{address}/{copy}/{PAGE}")
            assert run(page, "42") == "42"
            page.wait_for_function(CONTROLLED)
            wait_for_promised(page, KEPT.replace(":/", f":/{copy}/"))
        page.evaluate("""async () => {
          await navigator.serviceWorker.register("/neighbor.js");
          const legacy = await caches.open("locks-and-quorums-python");
          for (const copy of ["spring", "fall"])
            await legacy.put(`/${copy}/_static/run/old/snapshot`, new Response("old"));
        }""")
        spring = [path for path in page.evaluate(CACHED) if path.startswith("/spring/")]
        page.locator(".run-more summary").first.click()
        page.get_by_role("button", name="Python").click()
        wait_for_promised(page, f"async () => !(await ({SCOPES})()).includes('/fall/')")

        assert page.evaluate(SCOPES) == ["/", "/spring/"]
        assert page.evaluate(CACHED) == spring
        assert sum(path.endswith(("/snapshot", "/worker.js")) for path in spring) == 3
