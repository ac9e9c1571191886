"""Measure pages of the built book with Lighthouse, as a phone would see them.

    make lighthouse                          the first chapter
    python tools/lighthouse.py book/index book/glossary --runs 3

Mobile, with `--throttling-method=devtools`: the slow network and processor are
really applied. The default, simulated throttling guesses from a fast load and
jumps by fifty points between runs of the same page. On the same network and processor
it then takes the time until the page's first opener has something to move, and until
it responds to a tap. Reports the median of the runs and exits 1 if one misses its
target.

Needs node and npm; Lighthouse is installed in node_modules on the first run.
"""

import argparse
import json
import os
import shutil
import subprocess
import sys
from pathlib import Path
from statistics import median

from harness.browsing import QUIET, find_browser
from playwright.sync_api import TimeoutError as BrowserTimeoutError
from playwright.sync_api import sync_playwright

from locks_and_quorums.website.serving import serve

ROOT = Path(__file__).resolve().parent.parent
LIGHTHOUSE = ROOT / "node_modules" / ".bin" / "lighthouse"
RELEASE = "lighthouse@13"
LEAST = {"performance": 95, "accessibility": 100, "best-practices": 100, "seo": 100}
# Until the first simulation is usable, and from a tap on it to the next frame.
MOST_MS = {"usable ms": 2_500, "tap ms": 100}
SLOW_NETWORK = {  # what Lighthouse 12 applies for a phone: mobileSlow4G in constants.js
    "offline": False,
    "latency": 562.5,  # ms
    "downloadThroughput": 1_474.56 * 1024 / 8,  # bytes a second
    "uploadThroughput": 675 * 1024 / 8,
}
SLOWER_PROCESSOR = 4  # times
OPENER = "[data-play], [data-live]"
USABLE = """
new MutationObserver((_, watcher) => {
    const moves = "[data-play] button:enabled, .live-player";
    if (!document.querySelector(moves)) return;
    window.usableAfter = performance.now();
    watcher.disconnect();
}).observe(document, {subtree: true, childList: true, attributes: true});
"""
# An opener that is alive before anything is drawn is of no use yet.
USABLE_AND_DRAWN = """Math.max(
    window.usableAfter,
    performance.getEntriesByName("first-contentful-paint")[0]?.startTime,
)"""
CONTROL = """[data-play] button:enabled:not([aria-disabled=true]):visible,
[data-live] button[aria-disabled=false]:visible"""
TIME_TAP = """addEventListener("pointerup", ({ timeStamp }) => {
    const afterPaint = () => { window.tapTook = performance.now() - timeStamp; };
    requestAnimationFrame(() => setTimeout(afterPaint));
}, { capture: true, once: true })"""
TIMES = {
    "first-contentful-paint": "FCP ms",
    "largest-contentful-paint": "LCP ms",
    "total-blocking-time": "TBT ms",
    "cumulative-layout-shift": "CLS",
}


def install():
    """Put Lighthouse in node_modules, unless it is there; exit when npm is missing."""
    if LIGHTHOUSE.exists():
        return
    if shutil.which("npm") is None:
        sys.exit("lighthouse: node and npm are needed (apt-get install npm)")
    command = ["npm", "install", "--no-save", "--no-audit", "--no-fund", RELEASE]
    subprocess.run(command, cwd=ROOT, check=True)


def measure(address):
    """Run Lighthouse once; return its scores, its times, and its complaints."""
    done = subprocess.run(
        [
            LIGHTHOUSE,
            address,
            "--quiet",
            "--output=json",
            "--throttling-method=devtools",
            f"--chrome-flags=--headless {' '.join(QUIET)}",
        ],
        env=os.environ | {"CHROME_PATH": find_browser() or ""},
        stdout=subprocess.PIPE,
        check=True,
    )
    report = json.loads(done.stdout)
    for name in TIMES:  # a page that never goes idle has no blocking time, for example
        if error := report["audits"][name].get("errorMessage"):
            sys.exit(f"lighthouse: no {name} for {address}: {error}")
    figures = {
        name: round(100 * report["categories"][name]["score"]) for name in LEAST
    } | {label: report["audits"][name]["numericValue"] for name, label in TIMES.items()}
    failed = [
        f"failed: {audit['id']}"
        for name in LEAST
        if name != "performance"
        for reference in report["categories"][name]["auditRefs"]
        if (audit := report["audits"][reference["id"]])["score"] == 0
        and reference["weight"] > 0
    ]
    # Such as a machine that is too slow for the throttling, which lowers every score.
    warnings = [f"warning: {each}" for each in report["runWarnings"]]
    return figures, failed + warnings


def simulation_times(address):
    """Measure the times named in MOST_MS; return None if the page has no simulation."""
    with sync_playwright() as playwright:
        browser = playwright.chromium.launch(executable_path=find_browser(), args=QUIET)
        page = browser.new_page(viewport={"width": 360, "height": 740})
        devtools = page.context.new_cdp_session(page)
        devtools.send("Network.enable")
        devtools.send("Network.emulateNetworkConditions", SLOW_NETWORK)
        devtools.send("Emulation.setCPUThrottlingRate", {"rate": SLOWER_PROCESSOR})
        page.add_init_script(USABLE)
        page.goto(address)
        if page.query_selector(OPENER) is None:
            return None
        usable = page.wait_for_function(USABLE_AND_DRAWN).json_value()
        page.evaluate(TIME_TAP)
        page.locator(CONTROL).first.click()
        tap = page.wait_for_function("window.tapTook").json_value()
        return {"usable ms": usable, "tap ms": tap}


def tell_opener(address, runs):
    """Print how long the opener of a page takes; return whether that is well."""
    try:
        results = [simulation_times(address) for _ in range(runs)]
    except BrowserTimeoutError:
        print("  failed: the page's simulation didn't respond")
        return False
    if None in results:
        return True
    good = True
    for name, target in MOST_MS.items():
        times = [result[name] for result in results]
        verdict = "" if median(times) <= target else f"  ABOVE {target}"
        good &= not verdict
        print(
            f"  {name:15} {median(times):8.6g}"
            f"  ({min(times):.4g} to {max(times):.4g}){verdict}"
        )
    return good


def main(arguments=None):
    """Measure the pages named; return 1 when one is below what is asked for."""
    parser = argparse.ArgumentParser(description=__doc__.splitlines()[0])
    parser.add_argument("pages", nargs="+", help="such as book/race-conditions")
    parser.add_argument("--runs", type=int, default=5)
    wanted = parser.parse_args(arguments)
    install()
    good = True
    with serve(ROOT / "_build" / "html") as server:
        for page in wanted.pages:
            runs = [measure(f"{server}/{page}.html") for _ in range(wanted.runs)]
            print(f"{page}: median of {wanted.runs} (lowest to highest)")
            for name in runs[0][0]:
                values = sorted(figures[name] for figures, _ in runs)
                least = LEAST.get(name, float("-inf"))
                verdict = "" if median(values) >= least else f"  BELOW {least}"
                good &= not verdict
                print(
                    f"  {name:15} {median(values):8.6g}"
                    f"  ({values[0]:.4g} to {values[-1]:.4g}){verdict}"
                )
            good &= tell_opener(f"{server}/{page}.html", wanted.runs)
            for complaint in sorted({each for _, found in runs for each in found}):
                print(f"  {complaint}")
    return 0 if good else 1


if __name__ == "__main__":
    sys.exit(main())
