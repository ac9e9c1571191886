// What is saved of a mock interview: the current attempt, and the ones before it.

import { readRecord, recordIds, removeRecord, stamp, updateRecord } from "../../browser/scripts/store.js";
import { copyOfRow, ownerOf, sheetName } from "../../quiz/scripts/study/mock-sheets.js";
import { editOf, isWritten, writtenWork } from "../../quiz/scripts/study/mock-versions.js";
import { rowsOfSheet } from "../../workbench/scripts/sheet.js";

/**
 * @typedef {object} Attempt
 * @property {number | null} at when it was last edited
 * @property {number | null} usedAt when the reader last did anything else with it
 * @property {Record<string, number> | null} edits see mock-versions.js
 * @property {string | null} attempt its id, which its first work gives it. A first attempt from an earlier release has none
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
const NEW_ATTEMPT = { at: null, usedAt: null, edits: null, attempt: null, asked: null, notes: "", answers: {}, points: [], outOf: null, scored: false, scoredAt: null, ...NO_TIMER };

const VISIT_ID = stamp().id;

/**
 * Rows can lack a record, if that is damaged or an earlier release saved them.
 * @param {string} page
 */
function unsavedAttempt(page) {
  const owners = recordIds("checklist").map((/** @type {string} */ id) => ownerOf(readRecord("checklist", id)));
  const { attempt } = owners.find((/** @type {{page: string}} */ each) => each.page === page) ?? { attempt: null };
  return { attempt, asked: [] };
}

/** @type {(saved: object) => Attempt} */
const withDefaults = (saved) => ({ ...NEW_ATTEMPT, ...Object.fromEntries(Object.entries(saved).filter(([, value]) => value !== null)) });

/** @type {(page: string) => Attempt} */
export const readAttempt = (page) => withDefaults(readRecord("mock", page) ?? unsavedAttempt(page));

/** @type {(page: string) => Attempt[]} */
export const earlierAttempts = (page) => (/** @type {{earlier?: object[]} | null} */ (readRecord("mock", page))?.earlier ?? []).map(withDefaults);

/** @type {(page: string, attempt: Attempt) => boolean} */
const hasBegun = (page, attempt) => Boolean(attempt.edits) || isWritten(attempt) || rowsOfSheet(sheetName(page, attempt)).length > 0;

/**
 * The first work gives an attempt a new id, because a glance at the interview may have been
 * carried to another browser, where the reader's sitting is another one.
 * @type {(page: string, attempt: Attempt) => Partial<Attempt>}
 */
function nextEdit(page, attempt) {
  const { id, at } = stamp();
  return hasBegun(page, attempt) ? editOf(attempt, VISIT_ID, at) : { attempt: id, at, edits: { [VISIT_ID]: at } };
}

/** @type {(page: string, fields: Partial<Attempt>) => boolean} */
const storeAttempt = (page, fields) => updateRecord("mock", page, (/** @type {object} */ saved) => ({ ...(!("at" in saved) && { at: Date.now(), ...unsavedAttempt(page) }), ...fields }));

/** @type {(page: string, fields: Partial<Attempt>) => boolean} */
export function saveAttempt(page, fields) {
  const attempt = readAttempt(page);
  const isEdit = writtenWork({ ...attempt, ...fields }) !== writtenWork(attempt);
  return storeAttempt(page, { ...fields, ...(isEdit ? nextEdit(page, attempt) : { usedAt: Date.now() }) });
}

/**
 * Gives the current attempt its id, which it needs before it has a row or is put aside.
 * @param {string} page
 */
export function beginAttempt(page) {
  const attempt = readAttempt(page);
  storeAttempt(page, hasBegun(page, attempt) ? {} : nextEdit(page, attempt));
}

/** @type {(attempt: Partial<Attempt>) => Partial<Attempt>} */
function withTimerPaused(attempt) {
  const left = (attempt.deadline ?? 0) - Date.now();
  return attempt.deadline ? { ...attempt, deadline: null, paused: left > 0 ? left : null } : attempt;
}

/** @param {string} page */
export function startRetake(page) {
  const { id, at } = stamp();
  beginAttempt(page);
  updateRecord("mock", page, (/** @type {{earlier?: object[]}} */ { earlier, ...current }) => ({
    ...NEW_ATTEMPT, at, attempt: id, asked: [], earlier: [...(earlier ?? []), withTimerPaused(current)],
  }));
}

/** @type {(attempts: object[] | undefined, attempt: Attempt) => object[]} */
const without = (attempts, attempt) => (attempts ?? []).filter((each) => JSON.stringify(withDefaults(each)) !== JSON.stringify(attempt));

/**
 * Opens an earlier attempt. Returns whether the current one had anything to keep.
 * @type {(page: string, wanted: Attempt) => boolean}
 */
export function continueAttempt(page, wanted) {
  const attempt = readAttempt(page);
  const isKept = hasBegun(page, attempt) || Boolean(attempt.asked?.length || attempt.deadline || attempt.paused);
  if (isKept) beginAttempt(page);
  updateRecord("mock", page, (/** @type {{earlier?: object[]}} */ { earlier, ...current }) => ({
    ...wanted, usedAt: Date.now(), earlier: [...without(earlier, wanted), ...(isKept ? [withTimerPaused(current)] : [])],
  }));
  return isKept;
}

/** @type {(page: string) => Attempt[]} */
const displacedAttempts = (page) => recordIds("conflict")
  .map((/** @type {string} */ slot) => readRecord("conflict", slot))
  .filter((/** @type {any} */ each) => each?.kind === "mock" && each.id === page)
  .map((/** @type {any} */ { record }) => withDefaults(record ?? {}));

/** @type {(page: string, unwanted: Attempt) => void} */
export function deleteEarlierAttempt(page, unwanted) {
  updateRecord("mock", page, (/** @type {{earlier?: object[]}} */ { earlier }) => ({ earlier: without(earlier, unwanted) }));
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
