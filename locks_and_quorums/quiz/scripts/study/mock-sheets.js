// Which rows of the checklist belong to which attempt at a mock interview.

/** @typedef {{kind: string, id: string, record: any}} Entry */

/**
 * Each attempt's rows have a `sheet` of their own, so a retake needn't move or delete any.
 * @type {(page: string, attempt: {attempt?: string | null}) => string}
 */
export const sheetName = (page, { attempt }) => (attempt ? `${page}/${attempt}` : page);

/** @type {(row: any) => {page: string, attempt: string | null}} */
export function ownerOf(row) {
  const [page, attempt = null] = String(row?.sheet ?? "").split("/");
  return { page, attempt };
}

const ROW_TEXTS = [
  "operation",
  "invariant",
  "level",
  "reason",
  "technology",
  "tradeoff",
];

/**
 * Returns a test of whether any of these entries is an operation of an attempt.
 * @type {(page: string, entries: Entry[]) => (attempt: {attempt?: string | null}) => boolean}
 */
export const hasRowsAmong = (page, entries) => (attempt) =>
  entries.some(
    ({ kind, record }) =>
      kind === "checklist" &&
      record.sheet === sheetName(page, attempt) &&
      ROW_TEXTS.some((name) => record[name]),
  );

/**
 * Returns a row's copy for another attempt. Every browser gives it the same id.
 * @type {(id: string, row: any, attempt: string | null) => [string, any]}
 */
export const copyOfRow = (id, row, attempt) => [
  `${id}-${attempt}`,
  { ...row, sheet: sheetName(ownerOf(row).page, { attempt }) },
];
