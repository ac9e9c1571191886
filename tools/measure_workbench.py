"""Measure the design workbench on a built site. `make benchmark` includes this."""

import resource
import sys
import time
from collections.abc import Iterator
from concurrent.futures import ProcessPoolExecutor
from multiprocessing import get_context
from pathlib import Path
from statistics import median

from harness.browsing import find_windowless_browser
from playwright.sync_api import sync_playwright

from locks_and_quorums.website.serving import serve
from locks_and_quorums.workbench import drawings, table

# A task queued from an animation frame runs after that frame has been painted.
CHANGE_A_CHOICE = """async () => {
  const menu = document.querySelector("#wb-ack");
  menu.focus();
  const start = performance.now();
  menu.selectedIndex = (menu.selectedIndex + 1) % menu.length;
  menu.dispatchEvent(new Event("change"));
  await new Promise((done) => requestAnimationFrame(() => setTimeout(done)));
  return performance.now() - start;
}"""


def response_times(site: Path) -> list[float]:
    """Return the milliseconds from a changed choice to the next paint, 30 times."""
    with serve(site) as address, sync_playwright() as playwright:
        browser = playwright.chromium.launch(executable_path=find_windowless_browser())
        page = browser.new_page()
        page.goto(f"{address}/book/design-workbench.html")
        page.get_by_role("button", name="Free play").click()
        return [page.evaluate(CHANGE_A_CHOICE) for _ in range(30)]


def rebuild() -> tuple[float, float]:
    """Return the CPU seconds and peak megabytes of a complete rebuild."""
    start = time.process_time()
    if table.build() != table.load() or drawings.build() != drawings.load():
        raise RuntimeError(
            "the stored results are stale; run `python -m locks_and_quorums.workbench`"
        )
    peak = resource.getrusage(resource.RUSAGE_SELF).ru_maxrss
    return time.process_time() - start, peak / 2 ** (
        20 if sys.platform == "darwin" else 10
    )


def measurements(site: Path) -> Iterator[tuple[str, str, str]]:
    """Yield each figure's name, value and target."""
    times = response_times(site)
    yield (
        "workbench choice: median, worst ms",
        f"{median(times):.0f}, {max(times):.0f}",
        "<= 100",
    )
    with ProcessPoolExecutor(1, get_context("spawn")) as pool:
        seconds, megabytes = pool.submit(rebuild).result()
    yield (
        "workbench rebuild: s, MB",
        f"{seconds:.0f}, {megabytes:.0f}",
        "<= 180, <= 2,000",
    )


if __name__ == "__main__":
    for figure in measurements(Path(__file__).resolve().parents[1] / "_build/html"):
        print("{}: {} (target {})".format(*figure))
