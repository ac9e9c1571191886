// Earlier releases gave the first attempt at a mock interview no id, so a merge would take
// two browsers' sittings for versions of one. This names them beforehand, and their rows.

import { fingerprint } from "./lineage.js";
import { ownerOf, sheetName } from "./mock-sheets.js";
import { attemptsOf, haveOneOrigin, isWritten } from "./mock-versions.js";

/**
 * @typedef {import("./mock-sheets.js").Entry} Entry
 * @typedef {{attempt: string | null, versions: any[], rows: Entry[]}} Sitting
 */

/**
 * Returns the mock interview that an entry belongs to, or "".
 * @type {(entry: Entry) => string}
 */
export function mockOf({ kind, id, record }) {
  if (kind === "conflict") return mockOf(record);
  if (kind === "checklist") return ownerOf(record).page;
  return kind === "mock" ? id : "";
}

/** @type {(entries: Entry[]) => Sitting[]} */
function sittingsIn(entries) {
  const record = entries.find(({ kind }) => kind === "mock")?.record;
  const versions = record ? attemptsOf(record) : [];
  const rows = entries
    .filter(({ kind }) => kind === "checklist")
    .sort((one, other) => one.record.order - other.record.order);
  const owners = [...versions, ...rows.map((row) => ownerOf(row.record))];
  const sittings = [...new Set(owners.map(({ attempt }) => attempt || null))].map(
    (attempt) => ({
      attempt,
      versions: versions.filter((each) => (each.attempt || null) === attempt),
      rows: rows.filter((row) => ownerOf(row.record).attempt === attempt),
    }),
  );
  // Without any work, an attempt has no id yet, and needs none.
  return sittings.filter(
    (each) => each.attempt || each.rows.length || each.versions.some(isWritten),
  );
}

/** @type {(draft: any, later: any) => boolean} */
function ledTo(draft, later) {
  if (haveOneOrigin(draft, later)) return true;
  if (draft.scored)
    return (draft.scoredAt ?? draft.at) === (later.scoredAt ?? later.at);
  /** @type {(version: any) => Record<string, string>} */
  const texts = ({ notes, answers }) => ({ ...answers, "": notes ?? "" });
  const goesOn = Object.entries(texts(draft)).every(([id, text]) =>
    texts(later)[id]?.startsWith(text),
  );
  return goesOn && draft.at <= later.at;
}

/** @type {(one: Sitting, other: Sitting) => boolean} */
const isDraftOf = (one, other) =>
  one.versions.some((draft) => other.versions.some((later) => ledTo(draft, later)));

/**
 * Rows have random ids, so one in common settles it. A sitting without rows is known only by
 * its edits or its text. In doubt, two attempts lose nothing.
 * @type {(sitting: Sitting, others: Sitting[]) => Sitting | undefined}
 */
function counterpart(sitting, others) {
  const sharing = others.filter(({ rows }) =>
    rows.some((row) => sitting.rows.some(({ id }) => id === row.id)),
  );
  // An earlier release may have blended several sittings' rows into this one.
  if (sharing.length)
    return sharing.find((each) => isDraftOf(sitting, each)) ?? sharing[0];
  /** @type {(one: Sitting, other: Sitting) => boolean} */
  const isStartOf = (one, other) => !one.rows.length && isDraftOf(one, other);
  const isUnnamedFirst = [...others].sort(
    (one, other) => +!other.attempt - +!one.attempt,
  );
  return isUnnamedFirst.find(
    (each) => isStartOf(sitting, each) || isStartOf(each, sitting),
  );
}

/** @type {(sitting: Sitting, others: Sitting[], haveMet: boolean) => boolean} */
function needsName(sitting, others, haveMet) {
  const rival = others.find(({ attempt }) => !attempt);
  // Rows that no record lists would be hidden by the other side's record.
  if (!rival) return others.length > 0 && !sitting.versions.length;
  // Rows didn't change a record, so the one in common may be only a glance at the page.
  const both = [sitting, rival];
  const isGlance = both.some(({ versions }) => !versions.some(isWritten));
  return !haveMet || (isGlance && both.every(({ rows }) => rows.length));
}

/**
 * Returns the id that a side's unnamed sitting needs, which each browser finds alike.
 * @type {(sitting: Sitting, others: Sitting[], haveMet: boolean) => string | null}
 */
function nameFor(sitting, others, haveMet) {
  const same = counterpart(sitting, others);
  if (same) return same.attempt;
  if (!needsName(sitting, others, haveMet)) return null;
  return sitting.rows[0]?.id ?? fingerprint("mock", sitting.versions[0]);
}

/** @type {(entry: Entry, name: string, others: Sitting[]) => Entry} */
function renamed(entry, name, others) {
  const { kind, id, record } = entry;
  if (kind === "conflict") return { ...entry, record: renamed(record, name, others) };
  if (kind === "checklist") {
    const { page, attempt } = ownerOf(record);
    const known = others.find(({ rows }) => rows.some((row) => row.id === id));
    const sheet = sheetName(page, { attempt: attempt ?? known?.attempt ?? name });
    return { ...entry, record: { ...record, sheet } };
  }
  /** @type {(version: any) => any} */
  const named = (version) => ({ ...version, attempt: version?.attempt || name });
  const earlier = Array.isArray(record?.earlier) && {
    earlier: record.earlier.map(named),
  };
  return { ...entry, record: { ...named(record), ...earlier } };
}

/** @type {(page: string, own: Entry[], other: Entry[], haveMet: boolean) => Entry[]} */
function withName(page, own, other, haveMet) {
  /** @type {(entry: Entry) => boolean} */
  const isOfPage = (entry) => mockOf(entry) === page;
  const sitting = sittingsIn(own.filter(isOfPage)).find(({ attempt }) => !attempt);
  const others = sittingsIn(other.filter(isOfPage));
  const name = sitting && nameFor(sitting, others, haveMet);
  if (!name) return own;
  const at = Math.max(0, ...sitting.rows.map(({ record }) => record.at));
  const hasRecord = own.some((entry) => entry.kind === "mock" && isOfPage(entry));
  const added = hasRecord
    ? []
    : [{ kind: "mock", id: page, record: { at, asked: [] } }];
  return [...own, ...added].map((entry) =>
    isOfPage(entry) ? renamed(entry, name, others) : entry,
  );
}

/**
 * Returns our entries that have to change, and all of theirs. `haveMet` says whether both
 * sides are known to have started from one record of a mock interview.
 * @param {Entry[]} ours
 * @param {Entry[]} theirs
 * @param {string[]} pages
 * @param {(page: string) => boolean} haveMet
 * @returns {[Entry[], Entry[]]}
 */
export function nameSittings(ours, theirs, pages, haveMet) {
  let [one, other] = [ours, theirs];
  for (const page of new Set(pages.filter(Boolean))) {
    const isMet = haveMet(page);
    [one, other] = [
      withName(page, one, other, isMet),
      withName(page, other, one, isMet),
    ];
  }
  return [one.filter((entry, index) => entry !== ours[index]), other];
}
