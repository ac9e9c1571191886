// What a version of an attempt at a mock interview holds, and which versions led to it.
// Its `edits` are a version vector: the time of the last edit by each visit to the page.

import { canonical } from "./canonical.js";
import { fingerprint } from "./lineage.js";

/** @typedef {Record<string, any>} Version */

const NOT_WORK = ["at", "usedAt", "edits", "attempt", "asked", "deadline", "paused"];
const EMPTY_VALUES = [undefined, "null", '""', "false", "[]", "{}"];

/** @type {(record: Version) => Version[]} The current attempt comes first. */
export const attemptsOf = ({ earlier, ...current }) => [current, ...(earlier ?? [])];

/** @type {(fields: Version) => Version} */
const filledIn = (fields) =>
  Object.fromEntries(
    Object.entries(fields).filter(
      ([, value]) => !EMPTY_VALUES.includes(canonical(value)),
    ),
  );

/**
 * Returns what the reader wrote or scored. Opening a question or using the timer isn't work.
 * @type {(version: Version) => string}
 */
export function writtenWork(version) {
  const fields = filledIn({ ...version, answers: filledIn(version.answers ?? {}) });
  for (const name of [...NOT_WORK, "earlier"]) delete fields[name];
  return canonical(fields);
}

/** @type {(version: Version) => boolean} The sheet's rows are stored apart. */
export const isWritten = (version) => writtenWork(version) !== "{}";

/** @type {(version: Version) => number} */
export const lastUse = ({ at, usedAt }) => Math.max(at ?? 0, usedAt ?? 0);

/**
 * Earlier releases kept no `edits`, so a version that one wrote is an entry of its own.
 * @type {(version: Version) => Record<string, number>}
 */
function editsOf(version) {
  const edits = version.edits ?? {};
  if (Object.values(edits).includes(version.at)) return edits;
  return { ...edits, [fingerprint("mock", [version.at, writtenWork(version)])]: 0 };
}

/** @type {(later: Version, version: Version) => boolean} */
function hasEditsOf(later, version) {
  const known = editsOf(later);
  return Object.entries(editsOf(version)).every(([name, at]) => known[name] >= at);
}

/** @type {(later: Version, version: Version) => boolean} */
export const supersedes = (later, version) =>
  hasEditsOf(later, version) && !hasEditsOf(version, later);

/**
 * Whether both come from one version that an earlier release wrote.
 * @type {(one: Version, other: Version) => boolean}
 */
export const haveOneOrigin = (one, other) =>
  Object.entries(editsOf(one)).some(([name, at]) => !at && name in editsOf(other));

/**
 * Returns the fields that record an edit of a version.
 * @type {(version: Version, visit: string, now: number) => {at: number, edits: Record<string, number>}}
 */
export function editOf(version, visit, now) {
  const edits = editsOf(version);
  const at = Math.max(now, (edits[visit] ?? 0) + 1);
  return { at, edits: { ...edits, [visit]: at } };
}
