// A reader's text as Markdown that shows what they typed.

import { lineText, linesOf } from "./row-text.js";

/** @typedef {import("./row-text.js").Line} Line */

/** @type {(text: string) => string} */
export const escapeMarkdown = (text) => text.replace(/[\\`*_[\]<&~$]/g, "\\$&");

/**
 * A character of a URL, or brackets around such parts, as in `rate(total[5m])`.
 * @type {(depth: number) => string}
 */
const urlPart = (depth) =>
  depth ? `(?:${urlPart(0)}|[([]${urlPart(depth - 1)}*[)\\]])` : "[^\\s<>()[\\]]";

// Punctuation after a URL belongs to the sentence, as does a bracket that it didn't open.
const URL_IN_TEXT = new RegExp(`(https?://${urlPart(8)}+(?<![.,;:!?"'”’]))`);

/**
 * An escape would end a bare URL's link early, and nothing is markup between angle brackets.
 * @type {(text: string) => string}
 */
const escapeOutsideUrls = (text) =>
  text
    .split(URL_IN_TEXT)
    .map((part, index) => (index % 2 ? `<${part}>` : escapeMarkdown(part)))
    .join("");

/**
 * Leaves `code` as it is, since Markdown shows whatever is inside as text.
 * @type {(text: string) => string}
 */
const escapeOutsideCode = (text) =>
  text.replace(/`+[^`\n]*`*|[^`]+/g, (part) =>
    /^`[^`]+`$/.test(part) ? part : escapeOutsideUrls(part),
  );

/**
 * A fence that is longer than any in the text keeps all of it text, with its line breaks.
 * @type {(text: string) => string}
 */
export function fenced(text) {
  const runs = text.match(/`+/g) ?? [];
  const fence = "`".repeat(
    runs.reduce((most, run) => Math.max(most, run.length + 1), 3),
  );
  return text.trim() ? `${fence}text\n${text}\n${fence}` : "";
}

/**
 * Keeps a line from starting a heading, a list, a quotation or a table.
 * @type {(line: string) => string}
 */
const escapeLine = (line) =>
  escapeOutsideCode(line.trim()).replace(/^(\d*)([#>+=|:.)-])/, "$1\\$2");

/** @type {(line: Line, indent: string) => string} */
function listItem(line, indent) {
  const { label, text } = line;
  const [first, ...others] = lineText(line).split("\n");
  // Only a fence keeps indentation. Two spaces at the end of a line are a line break.
  const item =
    others.length && (label || /\n[ \t]/.test(text))
      ? `${escapeLine(first)}\n${fenced(others.join("\n"))}`
      : [first, ...others].map(escapeLine).join("  \n");
  return `${indent}- ${item.replaceAll("\n", `\n${indent}  `)}`;
}

/**
 * A list item for a row's first line, with the others nested in it.
 * @type {(lines: Line[]) => string}
 */
export const rowMarkdown = (lines) =>
  lines.map((line, index) => listItem(line, index ? "  " : "")).join("\n");

/** @type {(rows: import("./row-text.js").Row[]) => string} */
export const checklistMarkdown = (rows) =>
  `# Design checklist\n\n${rows.map((row) => `${rowMarkdown(linesOf(row))}\n`).join("")}`;
