// The page's one hidden live region, for a result that a screen reader would otherwise miss,
// such as a button's new name.

// Long enough to be queued for speech. After that, the arrow keys would only find a stray copy.
const KEPT_MS = 3000;
// Inline, because JupyterLab has only the style sheets of the widgets on display.
const HIDDEN =
  "position: fixed; top: 0; width: 1px; height: 1px; overflow: hidden; clip-path: inset(50%)";

/** @returns {Element} */
function announcerRegion() {
  const existing = document.querySelector("[data-announcer]");
  if (existing) return existing;
  const region = document.createElement("div");
  region.dataset.announcer = "";
  region.ariaLive = "polite";
  region.style.cssText = HIDDEN;
  return document.body.appendChild(region);
}

/**
 * Returns a function that speaks a message. Call this when a feature starts, because a live
 * region isn't heard if it's added together with its text.
 * @returns {(message: string) => void}
 */
export function announcer() {
  const region = announcerRegion();
  return (message) => {
    const words = document.createTextNode(message);
    region.replaceChildren(words);
    setTimeout(() => words.remove(), KEPT_MS);
  };
}
