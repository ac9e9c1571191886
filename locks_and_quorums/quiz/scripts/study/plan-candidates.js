// The pages that a draft of the plan could take work from, and what it has of each.

import { isPlanned } from "./plan-draft.js";

/**
 * @typedef {import("./planner.js").Page} Page
 * @typedef {import("./plan-draft.js").Draft} Draft
 * @typedef {import("./plan-draft.js").Group} Group
 */

/** @type {(page: Page) => boolean} */
export const hasMiss = ({ brief }) => brief?.kind === "section";
/** @type {(one: Page, other: Page) => number} */
export const missesFirst = (one, other) =>
  Number(hasMiss(other)) - Number(hasMiss(one));
/** @type {(one: Page, other: Page) => number} */
const byValue = (one, other) =>
  other.value - one.value || other.weakness - one.weakness;

/**
 * The pages that the plan can ask for, most valuable first. It leaves out what the
 * reader knows.
 * @type {(draft: Draft, role: Page["role"]) => Page[]}
 */
export const pagesToPlan = ({ situation }, role) =>
  situation.pages.filter((page) => page.role === role && !page.isKnown).sort(byValue);
/** @type {(draft: Draft) => Page[]} */
export const chosenDesigns = (draft) =>
  pagesToPlan(draft, "design").filter(({ value }) => value > 0);
/** @type {(draft: Draft) => Page[]} */
export const allowedDesigns = (draft) =>
  pagesToPlan(draft, "design").filter(({ value }) => value >= 0);
/** @type {(draft: Draft) => Page[]} */
export const untakenMocks = (draft) =>
  pagesToPlan(draft, "mock").filter(({ whole }) => whole && !isPlanned(draft, whole));
/** @type {(draft: Draft, page: Page) => Page[]} */
export const builtOn = ({ situation }, { requires }) =>
  situation.pages.filter(({ page, isKnown }) => requires.includes(page) && !isKnown);

/** @type {(draft: Draft, page: Page) => boolean} */
export const isMet = (draft, { isCovered, brief, whole }) =>
  isCovered || isPlanned(draft, brief) || isPlanned(draft, whole);
/**
 * Whether a mock interview has been taken, or is among today's settled tasks.
 * @type {(draft: Draft) => boolean}
 */
export const hasMetMock = (draft) =>
  pagesToPlan(draft, "mock").some((page) => isMet({ ...draft, entries: [] }, page));
/** @type {(draft: Draft, pages: Page[]) => boolean} */
export const hasInFull = (draft, pages) =>
  pages.every(({ whole }) => !whole || isPlanned(draft, whole));

/**
 * A page's task, with the least that it needs from the chapters that the page builds
 * on.
 * @type {(draft: Draft, page: Page, task: "brief" | "whole") => Group}
 */
export const withGroundwork = (draft, page, task) =>
  page[task] ? [...builtOn(draft, page).map(({ brief }) => brief), page[task]] : [];
