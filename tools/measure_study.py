"""Time the plan and the review page with 10,000 logged attempts.

Run ``python tools/measure_study.py`` after building the site.
"""

from collections import defaultdict
from pathlib import Path
from statistics import median

from harness.browsing import QUIET, find_windowless_browser
from playwright.sync_api import sync_playwright

from locks_and_quorums.website.serving import serve

ATTEMPTS = 10_000
ROUNDS = 7
# One attempt an hour, ending long enough ago that every topic is due. Many end with a
# miss, and there is too little time for them, which makes the planner try every task.
FILL = """async (attempts) => {
  const html = await (await fetch(location.href)).text();
  const page = new DOMParser().parseFromString(html, "text/html");
  const { questions } = JSON.parse(page.querySelector("[data-study] script").text);
  questions.forEach(({ id, rev }, first) => {
    const events = [];
    for (let n = first; n < attempts; n += questions.length) {
      const at = Date.now() - (attempts - n + 2400) * 3600_000;
      const [right, source] = [n % 7 > 2, n % 3 ? "review" : undefined];
      const answer = { type: "answer", answer: ["key"], right, source };
      events.push({ id: `e${n}`, at, rev, ...answer });
    }
    localStorage[`locks-and-quorums:v1:question:${id}`] = JSON.stringify({ events });
  });
  const date = new Date(Date.now() + 10 * 86_400_000).toISOString().slice(0, 10);
  const settings = { "interview-date": date, "minutes-per-day": "20" };
  for (const [id, value] of Object.entries(settings))
    localStorage[`locks-and-quorums:v1:setting:${id}`] = JSON.stringify({ value });
}"""
# From the end of parsing until the frame that shows today's list.
WATCH_PLAN = """window.planShown = new Promise((done) => {
  new MutationObserver((_, observer) => {
    if (!document.querySelector(".st-today")) return;
    observer.disconnect();
    const [{ domInteractive }] = performance.getEntriesByType("navigation");
    const report = () => done(performance.now() - domInteractive);
    requestAnimationFrame(() => setTimeout(report));
  }).observe(document, { childList: true, subtree: true });
});"""
# The deferred scripts, which read the log and draw the page, run between these two.
STARTUP = """() => {
  const [timing] = performance.getEntriesByType("navigation");
  return timing.domContentLoadedEventEnd - timing.domInteractive;
}"""
# Until the frame after a button's click, or else after a change from another tab.
RESPONSE = """async (element) => {
  const start = performance.now();
  if (element) element.click();
  else dispatchEvent(new StorageEvent("storage"));
  await new Promise((done) => setTimeout(done));
  await new Promise((done) => requestAnimationFrame(() => setTimeout(done)));
  return performance.now() - start;
}"""
BUTTONS = {"start": "Start review", "answer": "know", "stop": "Stop"}


def measurements(site: Path) -> dict[str, float]:
    """Return the median wall-clock time of each action, in milliseconds."""
    times = defaultdict(list)
    with serve(site) as address, sync_playwright() as playwright:
        executable = find_windowless_browser()
        browser = playwright.chromium.launch(executable_path=executable, args=QUIET)
        page = browser.new_page()
        page.goto(f"{address}/book/review.html")
        page.evaluate(FILL, ATTEMPTS)
        page.add_init_script(WATCH_PLAN)
        for _ in range(ROUNDS):
            page.goto(f"{address}/book/progress.html")
            times["plan, appears"].append(page.evaluate("planShown"))
            for _ in ("tick", "untick"):
                box = page.locator(".st-today input:enabled").first
                times["plan, tick"].append(box.evaluate(RESPONSE))
            for name in ("progress", "review"):
                page.goto(f"{address}/book/{name}.html")
                times[f"{name}, startup"].append(page.evaluate(STARTUP))
                times[f"{name}, update"].append(page.evaluate(RESPONSE))
            # The first start downloads the questions, which isn't what is timed.
            for name in ("start", "stop"):
                page.get_by_role("button", name=BUTTONS[name]).click()
            for name, label in BUTTONS.items():
                button = page.get_by_role("button", name=label)
                times[f"review, {name}"].append(button.evaluate(RESPONSE))
        browser.close()
    return {name: median(each) for name, each in times.items()}


if __name__ == "__main__":
    for action, taken in measurements(Path("_build/html")).items():
        print(f"{action:20}{taken:5.0f} ms")
