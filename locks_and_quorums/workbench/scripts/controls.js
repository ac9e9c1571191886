// Small controls that both pages use.

import { make } from "../../figures/scripts/dom.js";

export const NOT_SAVED = "This browser isn’t saving your work, so export it before you close the page.";

export const box = (className, ...children) => make("div", { className }, ...children);
export const paragraph = (className, ...children) => make("p", { className }, ...children);

// `key` identifies a control from one render to the next.
export function keyed(key, element) {
  element.dataset.key = key;
  return element;
}

export const button = (label, onclick, className = "", key = label) => keyed(key, make("button", { type: "button", className: `wb-button ${className}`, onclick }, label));

// Keeps the focused control focused, with its caret and its place on the screen, while `update` replaces it.
export function keepingFocus(root, update) {
  const before = root.contains(document.activeElement) ? document.activeElement : null;
  const top = before?.getBoundingClientRect().top;
  const { selectionStart, selectionEnd, selectionDirection } = before ?? {};
  update();
  if (!before) return;
  const after = before.isConnected ? before : [...root.querySelectorAll("[data-key]")].find(({ dataset }) => dataset.key === before.dataset.key);
  (after ?? root).focus({ preventScroll: true });
  if (after && Number.isInteger(selectionStart)) after.setSelectionRange(selectionStart, selectionEnd, selectionDirection);
  const scroller = root.closest(".jp-WindowedPanel-outer") ?? window; // a notebook scrolls by itself
  if (after && top > 0 && top < innerHeight) scroller.scrollBy({ top: after.getBoundingClientRect().top - top, behavior: "instant" });
}

export async function copyText(text, what, status) {
  try {
    await navigator.clipboard.writeText(text);
    status.textContent = `Copied the ${what}.`;
  } catch {
    // Pages served over plain HTTP have no clipboard access.
    const field = make("textarea", { value: text, readOnly: true, rows: 4 });
    status.replaceChildren(make("label", {}, `Copy this ${what}:`, field));
    field.select();
  }
}

/** @type {(text: string, name: string, type?: string) => void} */
export function downloadText(text, name, type = "text/plain") {
  make("a", { href: URL.createObjectURL(new Blob([text], { type })), download: name }).click();
}

export function exportButtons(markdown, status, name = "design-checklist", what = "checklist") {
  const download = () => downloadText(markdown(), `${name}.md`, "text/markdown");
  return [button("Copy Markdown", () => copyText(markdown(), what, status)), button("Download Markdown", download)];
}

/** @type {(leave: (keep: boolean) => void) => HTMLElement[]} */
export const linkBanner = (leave) => [
  paragraph("", "This design came from a link. You can experiment with it without changing your own."),
  box("wb-actions", button("Save as my design", () => leave(true)), button("Back to my design", () => leave(false))),
];
