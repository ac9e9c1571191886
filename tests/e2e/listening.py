"""What a screen reader would say by itself, without running one."""

# A live region is heard only if it was on the page, and displayed, before it changed.
RECORD = """() => {
  const LIVE = "[aria-live=polite], [role=status], [role=alert]";
  const all = () => [...document.querySelectorAll(`${LIVE}, [aria-live=off]`)];
  const displayed = () => new Set(all().filter((each) => each.checkVisibility()));
  const words = (node) => node.ariaHidden ? "" :
    node.data ?? [...node.childNodes].map(words).join("");
  let regions = displayed();
  window.heard = [];
  new MutationObserver((changes) => {
    const added = changes.filter(({ addedNodes, target }) =>
      addedNodes.length && !target.closest("[aria-hidden=true]"));
    for (const region of new Set(added.map(({ target }) => target.closest(LIVE))))
      if (regions.has(region) && words(region)) heard.push(words(region));
    regions = displayed();
  }).observe(document.body, { childList: true, subtree: true });
}"""
# Orca reads a status as "status bar", and says nothing for a bare container.
FOCUSED = """() => {
  const silent = "body, [role=status], div:not([role]):has(> div)";
  return document.activeElement.matches(silent) ? "" : document.activeElement.innerText;
}"""


class Listener:
    """Hears a page from now on."""

    def __init__(self, page):
        self.page = page
        page.evaluate(RECORD)

    @property
    def heard(self):
        return self.page.evaluate("heard")

    @property
    def focused(self):
        return self.page.evaluate(FOCUSED)

    def hears(self, text, timeout=10_000):
        self.page.wait_for_function(
            "(text) => heard.some((each) => each.includes(text))",
            arg=text,
            timeout=timeout,
            polling=100,
        )
