// A row of the checklist's form, as sentences.

/**
 * @typedef {Record<string, any>} Row
 * @typedef {{label: string, text: string}} Line The text may have line breaks.
 */

const DETAILS = {
  invariant: "Invariant",
  technology: "Technology",
  tradeoff: "Trade-off",
};
/** @type {Record<string, RegExp>} The sentence's own words, which readers often type too. */
const TYPED_LEAD_INS = {
  operation: /^for\s+/i,
  level: /^I(['’]ll| will) use\s+/i,
  reason: /^because\s+/i,
};

/** @type {(count: number, noun: string) => string} */
export const counted = (count, noun) => `${count} ${noun}${count === 1 ? "" : "s"}`;

/**
 * Keeps line breaks, or a SQL comment would swallow the line after it.
 * @type {(text: string) => string}
 */
export const asTyped = (text) => text.replace(/\r\n?/g, "\n").trim();

/**
 * Text of several lines is often code, which a period would break, as it would a URL.
 * @type {(text: string) => string}
 */
const withPeriod = (text) =>
  /\n|[.!?;:,…。][\p{Pe}\p{Pf}"']*$|https?:\/\/\S+$/u.test(text) ? text : `${text}.`;

/**
 * Returns the row's sentence, then a line for each detail.
 * @type {(row: Row) => Line[]}
 */
export function linesOf(row) {
  const [operation, level, reason] = Object.entries(TYPED_LEAD_INS).map(
    ([field, typed]) => asTyped(row[field]).replace(typed, "") || `(${field})`,
  );
  const sentence = `For ${operation}, I’ll use ${level} because ${withPeriod(reason)}`;
  const details = Object.entries(DETAILS)
    .filter(([field]) => asTyped(row[field]))
    .map(([field, label]) => ({ label, text: withPeriod(asTyped(row[field])) }));
  return [{ label: "", text: sentence }, ...details];
}

/** @type {(line: Line) => string} */
export const lineText = ({ label, text }) =>
  label ? `${label}:${text.includes("\n") ? "\n" : " "}${text}` : text;
