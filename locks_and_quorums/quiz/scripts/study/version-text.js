// Describes a version that an import displaced, in the reader's terms.

import { scopeName } from "./quiz-setup.js";
import { byId } from "./ui.js";

/** @type {(name: string) => string} */
const inWords = (name) => name.replaceAll("-", " ");
/** @type {(text: string) => string} */
const capitalized = (text) => text.charAt(0).toUpperCase() + text.slice(1);

/**
 * One "Name: value" line for each field that has a value.
 * @param {object} fields
 * @returns {string}
 */
function fieldLines(fields) {
  return Object.entries(fields)
    .filter(([name, value]) => name !== "at" && (value ?? "") !== "")
    .map(([name, value]) => `${capitalized(name)}: ${typeof value === "string" ? value : JSON.stringify(value)}`)
    .join("\n");
}

/**
 * Returns a title and a text.
 * @param {object} catalog
 * @param {{kind: string, id: string, record: any}} version
 * @returns {[string, string]}
 */
export function describeVersion(catalog, { kind, id, record }) {
  switch (kind) {
    case "quiz":
      return [`Quiz: ${scopeName(catalog, record.scope)}`, `${record.answers.length} of ${record.questions.length} questions answered`];
    case "interview":
      return [`Interview draft: ${byId(catalog.topics, id)?.title ?? id}`, record.draft];
    case "exercise":
      return [`Exercise solution: ${inWords(id)}`, record.solution];
    case "simulation":
      return [`Simulation: ${inWords(id)}`, fieldLines({ stage: record.stage, moves: record.moves?.map(inWords).join(", "), guess: record.guess })];
    case "design":
      return [id === "shop" ? "Workbench design" : `Workbench ${inWords(id.replace("brief-", "brief: "))}`, record.setup.split("/").map((part) => capitalized(part.replace(".", ": ").replaceAll(".", ", "))).join("\n")];
    case "checklist":
      return [`Checklist: ${record.operation || "an operation"}`, fieldLines({ ...record, order: null })];
    case "mock":
      return [`Mock interview: ${inWords(id.replace("design-", ""))}`, [record.scored ? `Key points covered: ${record.points?.length ?? 0}` : "Not scored", record.notes, ...Object.values(record.answers ?? {})].filter(Boolean).join("\n\n")];
    case "setting":
      return [capitalized(inWords(id)), record.value];
    default:
      return [`${capitalized(inWords(kind))}: ${id}`, fieldLines(record.constructor === Object ? record : { value: record })];
  }
}
