// The progress page's list of weak topics.

import { el, redrawIfChanged } from "./ui.js";
import { standingMiss } from "./weak-topics.js";

/**
 * @typedef {import("./plan-pages.js").Catalog} Catalog
 * @typedef {import("./plan-pages.js").History} History
 * @typedef {import("./plan-pages.js").Try} Try
 * @typedef {{title: string, href?: string}} Lesson
 */

const WEAK_TOPICS_SHOWN = 5;

/**
 * The section that teaches the missed question, or the topic if it was failed aloud.
 * @type {(catalog: Catalog, history: History) => Lesson}
 */
function lessonFor(catalog, { topic, tries }) {
  const { page, anchor } = /** @type {Try} */ (standingMiss(tries)).question ?? topic;
  const href = catalog.pages[page]?.href;
  return { title: topic.title, href: href && anchor ? `${href}#${anchor}` : href };
}

/** @type {(lessons: Lesson[]) => HTMLElement} */
const lessonList = (lessons) =>
  el(
    "ul",
    lessons.map(({ title, href }) => el("li", href ? el("a", { href }, title) : title)),
  );

/** @type {(lessons: Lesson[]) => HTMLElement} */
function weakPanel(lessons) {
  const rest = lessons.slice(WEAK_TOPICS_SHOWN);
  const isFolded = rest.length > 1; // a fold takes as much room as one topic
  return el(
    "div.st-panel.st-weak",
    el("h2.st-title", "Your weak topics"),
    lessonList(isFolded ? lessons.slice(0, WEAK_TOPICS_SHOWN) : lessons),
    isFolded && el("details", el("summary", `${rest.length} more`), lessonList(rest)),
  );
}

/** @type {(place: HTMLElement, catalog: Catalog, weak: History[]) => void} */
export function drawWeakTopics(place, catalog, weak) {
  const lessons = weak.map((history) => lessonFor(catalog, history));
  redrawIfChanged(place, lessons, () => lessons.length > 0 && weakPanel(lessons));
}
