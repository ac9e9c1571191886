// What the reader has selected or typed in a question, but hasn't checked yet. It isn't an
// answer, so it outlasts a reload and nothing else.

import { FOLDER } from "../../browser/scripts/storage.js";
import { all } from "./dom.js";

/** @type {(field: HTMLInputElement) => boolean} */
const isChoice = ({ type }) => type === "radio" || type === "checkbox";
/** @type {(field: HTMLInputElement) => string} */
const fieldName = (field) => (isChoice(field) ? field.value : field.name);

const KEY = "locks-and-quorums:selections";
/** @typedef {Record<string, Record<string, string | boolean>>} Selections */

/** @type {(action: (storage: Storage) => any) => any} */
function withStorage(action) {
  try {
    return action(sessionStorage);
  } catch {
    return null; // forbidden or full
  }
}

/** @type {(storage: Storage) => Selections | null} */
function readSelections(storage) {
  const [navigation] = /** @type {PerformanceNavigationTiming[]} */ (
    performance.getEntriesByType("navigation")
  );
  if (navigation.type !== "reload") storage.removeItem(KEY);
  return JSON.parse(storage.getItem(KEY) ?? "null");
}

// Each of a notebook's outputs has its own copy of this module.
/** @type {{courseSelections?: Selections}} */
const shared = /** @type {any} */ (globalThis);
/** @type {Selections} */
const selections = (shared.courseSelections ??= withStorage(readSelections) ?? {});

/**
 * Restores and keeps the fields of a form, which `name` identifies. Returns a function that
 * forgets them.
 * @type {(form: HTMLFormElement, name: string) => () => void}
 */
export function keepSelection(form, name) {
  const key = `${FOLDER}:${name}`;
  /** @type {(values?: Selections[string]) => void} */
  const keep = (values) => {
    Object.assign(selections, { [key]: values });
    withStorage((storage) => storage.setItem(KEY, JSON.stringify(selections)));
  };
  /** @type {HTMLInputElement[]} */
  const fields = all(form, "input, select");
  /** @type {(field: HTMLInputElement) => string | boolean} */
  const valueOf = (field) => (isChoice(field) ? field.checked : field.value);
  const kept = selections[key] ?? {};
  for (const field of fields) {
    const value = kept[fieldName(field)];
    if (value === undefined || value === valueOf(field)) continue;
    Object.assign(field, isChoice(field) ? { checked: value } : { value });
    field.dispatchEvent(new Event("input", { bubbles: true }));
  }
  form.addEventListener("input", () =>
    keep(Object.fromEntries(fields.map((field) => [fieldName(field), valueOf(field)]))),
  );
  return () => keep(undefined);
}
