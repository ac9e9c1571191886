// The route through a summary's or a section's task: its steps in the order of the
// page, and the buttons that lead from each one to the next.

import { ignoreSecondClicks } from "../../../browser/scripts/clicks.js";
import { actionRow, el } from "./ui.js";

/**
 * @typedef {import("./planner.js").Task} Task
 * @typedef {import("./plan-pages.js").Miss} Miss
 * @typedef {import("./plan-pages.js").Question} Question
 * @typedef {import("./plan-pages.js").Topic} Topic
 */

/**
 * @typedef {object} Step
 * @property {string} [href] In Jupyter, the simulation has none.
 * @property {string} text
 * @property {string} [rest] What follows the link.
 * @property {Topic} [topic] Only a question has one.
 */

/**
 * What a route needs to know about its page.
 * @typedef {object} Places
 * @property {(anchor?: string) => string} hrefOf
 * @property {(anchor?: string) => string | undefined} headingAt
 * @property {(anchor?: string) => number} placeOf Its rank, from the top.
 * @property {(id: string) => string} questionHref
 * @property {string} [simulationHref]
 * @property {string} [anchorBelow] That of the passage under the note.
 */

/** @type {(step: Step) => unknown[]} */
export const stepLine = ({ href, text, rest }) => [
  href ? el("a", { href }, text) : text,
  rest,
];

/** @type {(topic: Topic, href: string) => Step} */
export const answerStep = (topic, href) => ({
  href,
  topic,
  text: "Answer this question",
  rest: ` correctly on your first try to take “${topic.title}” off your weak list.`,
});

/** @type {(places: Places, anchor: string | undefined, name: string) => Step} */
const readingStep = ({ hrefOf, anchorBelow }, anchor, name) => ({
  href: hrefOf(anchor),
  text: `Read ${name}`,
  rest: anchor && anchor === anchorBelow ? " (just below)" : "",
});

/** @type {(places: Places) => Step} */
const inShortStep = (places) => readingStep(places, "in-short", "“In short”");

/** @type {(places: Places) => Step} */
export const simulationStep = ({ simulationHref }) => ({
  href: simulationHref,
  text: "Try the simulation",
  rest: " for a few minutes",
});

/** @type {(task: Task, places: Places) => Step[]} */
function openingSteps({ withSimulation, isRevisit }, places) {
  if (withSimulation) return [simulationStep(places), inShortStep(places)];
  return isRevisit ? [] : [inShortStep(places)];
}

/**
 * One step for each section, however many of the anchors are in it.
 * @type {(anchors: (string | undefined)[], places: Places) => Step[]}
 */
function sectionSteps(anchors, places) {
  const { headingAt, placeOf } = places;
  return [...anchors]
    .sort((one, other) => placeOf(one) - placeOf(other))
    .map((anchor) => ({ anchor, heading: headingAt(anchor) }))
    .filter(({ heading }, index, all) => !index || heading !== all[index - 1].heading)
    .map(({ anchor, heading }) =>
      readingStep(places, anchor, heading ? `“${heading}”` : "the section on it"),
    );
}

/**
 * The steps that are left. The questions come last even if a section is below them,
 * because only the first try counts. Once a miss is finished, the route doesn't start
 * over. `questionFor` gives the question that can clear a miss.
 * @param {Task} task
 * @param {Places} places
 * @param {(miss: Miss) => Question | undefined} questionFor
 * @returns {Step[]}
 */
export function taskSteps(task, places, questionFor) {
  if (task.kind === "summary") {
    const answer = readingStep(places, "in-an-interview", "the interview answer");
    return [...openingSteps(task, places), answer];
  }
  const { misses = [] } = task;
  const open = misses.filter(({ isCleared, isRetried }) => !isCleared && !isRetried);
  const asked = open.flatMap((miss) => {
    const question = questionFor(miss);
    return question ? [{ ...question, topic: miss.topic }] : [];
  });
  const anchors = [...open, ...asked].map(({ anchor }) => anchor);
  return [
    ...(open.length === misses.length ? openingSteps(task, places) : []),
    ...sectionSteps(anchors, places),
    ...asked.map(({ topic, id }) => answerStep(topic, places.questionHref(id))),
  ];
}

/**
 * What the end of a section's task repeats, because its note is many screens away.
 * @type {(misses: Miss[], left: Step[]) => {stillWeak: Element[], toAnswer: Element[]}}
 */
export function closingLines(misses, left) {
  const stillWeak = misses
    .filter(({ isRetried, isCleared }) => isRetried && !isCleared)
    .map(({ topic: { title } }) =>
      el("p", `“${title}” is still a weak topic, so it will come back in review.`),
    );
  const toAnswer = left.flatMap(({ href, topic }) => {
    const link = topic && el("a", { href }, `the question on “${topic.title}”`);
    return link ? [el("p", "Still to do: ", link)] : [];
  });
  return { stillWeak, toAnswer };
}

/** @type {(step: Step) => Element} */
function buttonTo({ href, text, topic }) {
  const label = topic ? "Answer a question" : text;
  const panel = el(
    "div.st-panel.st-plan-step",
    { role: "note" },
    el("p", "Next in this task:"),
    actionRow(el("a.st-button.st-primary", { href }, label)),
  );
  return el("div.st-app", panel);
}

/**
 * A passage ends with its section, or before a subsection that holds the `next` one.
 * @type {(note: Element, start: Element, next?: Element) => void}
 */
function placeAfterPassage(note, start, next) {
  const section = /** @type {Element} */ (start.closest("section"));
  if (section.matches(".ch-summary")) return section.after(note);
  const body = section.querySelector(":scope > .ch-further") ?? section;
  const holder = next && [...body.children].find((child) => child.contains(next));
  body.insertBefore(note, holder ?? null);
}

/**
 * On the site, ends each passage with a button to the next step, and the last one with
 * `endRoot`. They are placed only once, so that an answer doesn't move the page.
 * @type {(route: Step[], endRoot: Element) => void}
 */
export function placeRouteButtons(route, endRoot) {
  const stops = route.flatMap((step) => {
    const target = document.getElementById(step.href?.split("#")[1] ?? "");
    return target ? [{ step, target }] : [];
  });
  stops.forEach(({ step, target }, index) => {
    const next = stops.at(index + 1);
    // "In short" follows the simulation, and the questions share a card.
    if (next && (target.matches(".cell") || step.topic)) return;
    const note = next ? buttonTo(next.step) : endRoot;
    ignoreSecondClicks(note); // a second tap could use up the question's first try
    placeAfterPassage(note, target, next?.target);
  });
}
