// What the reader has selected or typed in a question, but hasn't checked yet. It isn't an
// answer, so it lasts only as long as the browser's tab.

import { FOLDER } from "../../browser/scripts/storage.js";
import { all } from "./dom.js";

/** @type {(field: HTMLInputElement) => boolean} */
const isChoice = ({ type }) => type === "radio" || type === "checkbox";
/** @type {(field: HTMLInputElement) => string} */
const fieldName = (field) => (isChoice(field) ? field.value : field.name);

/**
 * Restores and keeps the fields of a form, which `name` identifies. Returns a function that
 * forgets them.
 * @type {(form: HTMLFormElement, name: string) => () => void}
 */
export function keepSelection(form, name) {
  const key = `locks-and-quorums${FOLDER}:selection:${name}`;
  /** @type {(action: (storage: Storage) => any) => any} */
  const withStorage = (action) => {
    try {
      return action(sessionStorage);
    } catch {
      return null; // forbidden or full
    }
  };
  /** @type {HTMLInputElement[]} */
  const fields = all(form, "input, select");
  /** @type {(field: HTMLInputElement) => string | boolean} */
  const valueOf = (field) => (isChoice(field) ? field.checked : field.value);
  const kept = withStorage((storage) => JSON.parse(storage.getItem(key) ?? "null")) ?? {};
  for (const field of fields) {
    const value = kept[fieldName(field)];
    if (value === undefined || value === valueOf(field)) continue;
    Object.assign(field, isChoice(field) ? { checked: value } : { value });
    field.dispatchEvent(new Event("input", { bubbles: true }));
  }
  form.addEventListener("input", () => withStorage((storage) => storage.setItem(key, JSON.stringify(Object.fromEntries(fields.map((field) => [fieldName(field), valueOf(field)]))))));
  return () => withStorage((storage) => storage.removeItem(key));
}
