// What is saved of a mock interview: the current attempt, and the ones before it.

import { FOLDER } from "../../browser/scripts/storage.js";
import { readRecord, recordIds, removeRecord, stamp, updateRecord } from "../../browser/scripts/store.js";
import { copyOfRow, ownerOf, sheetName } from "../../quiz/scripts/study/mock-sheets.js";
import { rowsOfSheet } from "../../workbench/scripts/sheet.js";

/**
 * @typedef {object} Attempt
 * @property {number | null} at
 * @property {string | null} attempt its id, which a first attempt from an earlier release lacks
 * @property {string[] | null} asked the clarifying questions that were opened, or null if that wasn't recorded
 * @property {string} notes
 * @property {Record<string, string>} answers has an entry for each follow-up that was opened
 * @property {string[]} points
 * @property {string[] | null} outOf the key points that existed when it was scored
 * @property {boolean} scored
 * @property {number | null} scoredAt
 * @property {number | null} deadline when the running timer ends
 * @property {number | null} paused the milliseconds left on the paused timer
 */

export const NO_TIMER = { deadline: null, paused: null };
/** @type {Attempt} */
const NEW_ATTEMPT = { at: null, attempt: null, asked: null, notes: "", answers: {}, points: [], outOf: null, scored: false, scoredAt: null, ...NO_TIMER };

// The id that a first attempt gets once it's saved. JupyterLab can show one in several outputs.
/** @type {string} */
const FIRST_ID = (/** @type {any} */ (globalThis)[`courseFirstAttempt${FOLDER}`] ??= stamp().id);

/**
 * Rows can lack a record, if that is damaged or an earlier release saved them.
 * @param {string} page
 */
function unsavedAttempt(page) {
  const owners = recordIds("checklist").map((/** @type {string} */ id) => ownerOf(readRecord("checklist", id)));
  const { attempt } = owners.find((/** @type {{page: string}} */ each) => each.page === page) ?? { attempt: FIRST_ID };
  return { attempt, asked: [] };
}

/** @type {(saved: object) => Attempt} */
const withDefaults = (saved) => ({ ...NEW_ATTEMPT, ...Object.fromEntries(Object.entries(saved).filter(([, value]) => value !== null)) });

/** @type {(page: string) => Attempt} */
export const readAttempt = (page) => withDefaults(readRecord("mock", page) ?? unsavedAttempt(page));

/** @type {(page: string) => Attempt[]} */
export const earlierAttempts = (page) => (/** @type {{earlier?: object[]} | null} */ (readRecord("mock", page))?.earlier ?? []).map(withDefaults);

/** @type {(page: string, fields: Partial<Attempt>) => boolean} */
export const saveAttempt = (page, fields) => updateRecord("mock", page, (/** @type {object} */ saved) => ({ ...(!("at" in saved) && unsavedAttempt(page)), ...fields, at: Date.now() }));

/**
 * A merge finds an attempt's rows through its record, so the first row needs one.
 * @type {(page: string) => boolean}
 */
export const beginAttempt = (page) => Boolean(readRecord("mock", page)) || saveAttempt(page, {});

/** @param {string} page */
export function startRetake(page) {
  const { id, at } = stamp();
  beginAttempt(page);
  updateRecord("mock", page, (/** @type {{earlier?: object[]}} */ { earlier, ...current }) => ({
    ...NEW_ATTEMPT, at, attempt: id, asked: [], earlier: [...(earlier ?? []), { at, ...current, ...NO_TIMER }],
  }));
}

/** @type {(attempts: object[] | undefined, attempt: Attempt) => object[]} */
const without = (attempts, attempt) => (attempts ?? []).filter((each) => JSON.stringify(withDefaults(each)) !== JSON.stringify(attempt));

/**
 * Swaps an earlier attempt with the current one, which a merge may have put in its place.
 * @type {(page: string, wanted: Attempt) => void}
 */
export function continueAttempt(page, wanted) {
  updateRecord("mock", page, (/** @type {{earlier?: object[]}} */ { earlier, ...current }) => ({
    ...wanted, at: Date.now(), earlier: [...without(earlier, wanted), { ...current, ...NO_TIMER }],
  }));
}

/** @type {(page: string) => Attempt[]} */
const displacedAttempts = (page) => recordIds("conflict")
  .map((/** @type {string} */ slot) => readRecord("conflict", slot))
  .filter((/** @type {any} */ each) => each?.kind === "mock" && each.id === page)
  .map((/** @type {any} */ { record }) => withDefaults(record ?? {}));

/** @type {(page: string, unwanted: Attempt) => void} */
export function deleteEarlierAttempt(page, unwanted) {
  updateRecord("mock", page, (/** @type {{earlier?: object[]}} */ { earlier }) => ({ at: Date.now(), earlier: without(earlier, unwanted) }));
  const others = [readAttempt(page), ...earlierAttempts(page)];
  // A merge can leave two versions of one attempt, which share their rows.
  if ([...others, ...displacedAttempts(page)].some(({ attempt }) => attempt === unwanted.attempt)) return;
  // Earlier releases made a restored version a retake, but left its rows on this sheet.
  const heirs = others.filter((each) => each.attempt?.startsWith(`${unwanted.attempt ?? ""}-`) && !rowsOfSheet(sheetName(page, each)).length);
  for (const [id, row] of rowsOfSheet(sheetName(page, unwanted))) {
    const copies = heirs.map(({ attempt }) => copyOfRow(id, row, attempt));
    if (copies.every(([copyId, copy]) => updateRecord("checklist", copyId, () => copy))) removeRecord("checklist", id);
  }
}
