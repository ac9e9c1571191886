// Merges a notebook folder's progress file with the browser's copy of it.
//
// The browser remembers its base: hashes of what the file held when the two last met. A
// side that differs from the base has made a change, which may be a deletion. If both have,
// the rules for an import apply. The file's `revisions` are a version vector, which tells a
// later file from one that was restored or replaced, where a missing record means nothing.

import { FOLDER, isStorageRefused, readStored, writeStored } from "../../../browser/scripts/storage.js";
import { stamp, updateRecord } from "../../../browser/scripts/store.js";
import { canonical } from "./canonical.js";
import { fingerprint } from "./lineage.js";
import { logName } from "./merge.js";
import { mockOf, nameSittings } from "./mock-sittings.js";
import { SYNC_KEY, collectProgress, mergeProgress, parseAnyKind, recordKey } from "./progress-file.js";

/**
 * @typedef {{kind: string, id: string, record: any}} Entry
 * @typedef {{key: string, text: string}} RawEntry
 * @typedef {Record<string, number>} Revisions For each browser, the time of its last write.
 * @typedef {{records: Entry[], raw: RawEntry[], basedOn?: string[], revisions?: Revisions}} Progress
 * @typedef {Record<string, string[]>} Hashes For each key, its record's hash and then those of its log's entries.
 * @typedef {{revisions: Revisions, hashes: Hashes, version?: string}} Base
 * @typedef {{time: number, changes: Record<string, string[] | null>}} Write What it would change in the base.
 * @typedef {{writer: string, base?: Base, sent: Write[]}} SyncState One of `sent` may have reached the file.
 */

/** @type {Map<string, string[]>} */
const hashCache = new Map();
const MAX_CACHED = 20_000;
const MAX_SENT = 10; // they pile up while the file can't be written
// Stands in for SYNC_KEY while storage is refused. A stored base that listed a record which
// was only in memory would look like a deletion after a reload.
/** @type {Map<string, SyncState>} */
const unstoredStates = (/** @type {any} */ (globalThis).courseSyncStates ??= new Map());

/** @type {(kind: string, record: any) => unknown[]} */
const logOf = (kind, record) => record?.[logName(kind)] ?? [];
/** @type {(entry: RawEntry) => string} */
const rawName = ({ key, text }) => `raw:${fingerprint(key, text)}`;
/** @type {(progress: Progress) => Map<string, Entry>} */
const recordsByKey = ({ records }) => new Map(records.map((entry) => [recordKey(entry.kind, entry.id), entry]));

/** @type {(progress: Progress) => Hashes} */
function hashesOf(progress) {
  if (hashCache.size > MAX_CACHED) hashCache.clear();
  /** @type {Hashes} */
  const hashes = Object.fromEntries(progress.raw.map((entry) => [rawName(entry), []]));
  for (const [key, { kind, record }] of recordsByKey(progress)) {
    const text = JSON.stringify([key, record]);
    hashes[key] = hashCache.get(text) ?? [record, ...logOf(kind, record)].map((each) => fingerprint(key, each));
    hashCache.set(text, hashes[key]);
  }
  return hashes;
}

/** @type {(progress: Progress) => Revisions} */
const revisionsOf = ({ revisions }) => Object.fromEntries(Object.entries(revisions ?? {}).filter(([, time]) => Number.isSafeInteger(time)));
/** @type {(base: any) => Base | undefined} */
const usableBase = (base) => (base?.revisions && base.hashes && Object.values(base.hashes).every(Array.isArray) ? base : undefined);

/** @returns {SyncState} */
function readState() {
  const unstored = unstoredStates.get(FOLDER);
  if (unstored) return unstored;
  const { writer, base, sent } = parseAnyKind("", readStored(SYNC_KEY)).record ?? {};
  if (typeof writer !== "string") return { writer: stamp().id, sent: [] };
  return { writer, base: usableBase(base), sent: Array.isArray(sent) ? sent.filter((each) => each?.changes) : [] };
}

/** @param {SyncState} state */
function writeState(state) {
  if (isStorageRefused()) {
    unstoredStates.set(FOLDER, state);
    return;
  }
  unstoredStates.delete(FOLDER);
  const text = JSON.stringify(state);
  if (text !== readStored(SYNC_KEY)) writeStored(SYNC_KEY, text);
}

/** @type {(revisions: Revisions, base: Base) => boolean} */
function descendsFrom(revisions, base) {
  const seen = Object.entries(base.revisions);
  return seen.length > 0 && seen.every(([writer, time]) => revisions[writer] >= time);
}

/**
 * Drops the log entries that were in the base, but that the other side has deleted since.
 * @type {(entry: Entry, base: string[], other: string[] | undefined) => Entry}
 */
function withoutDeleted(entry, base, other = []) {
  const { kind, id, record } = entry;
  const deleted = new Set(base.slice(1).filter((hash) => !other.includes(hash)));
  if (!deleted.size) return entry;
  const log = logOf(kind, record).filter((each) => !deleted.has(fingerprint(recordKey(kind, id), each)));
  return { kind, id, record: { ...record, [logName(kind)]: log } };
}

/**
 * Tells apart the sittings of each mock interview that both sides have worked on. It comes
 * first, because afterward nothing says which side a row came from.
 * @type {(file: Progress, base: Hashes) => Progress}
 */
function withSittingsNamed(file, base) {
  /** @type {Progress} */
  const local = collectProgress();
  const [ours, theirs] = [local, file].map((side) => {
    const hashes = hashesOf(side);
    return [...recordsByKey(side)].filter(([key]) => hashes[key][0] !== base[key]?.[0]).map(([, entry]) => mockOf(entry));
  });
  const pages = ours.filter((page) => theirs.includes(page));
  const [renamed, records] = nameSittings(local.records, file.records, pages, (page) => recordKey("mock", page) in base);
  for (const { kind, id, record } of renamed) updateRecord(kind, id, () => record);
  return { ...file, records };
}

/** @type {(found: Progress, base: Hashes) => void} */
function applyChanges(found, base) {
  const file = withSittingsNamed(found, base);
  /** @type {Progress} */
  const local = collectProgress();
  const [ours, theirs, localRecords, fileRecords] = [hashesOf(local), hashesOf(file), recordsByKey(local), recordsByKey(file)];
  /** @type {Entry[]} */
  const contested = [];
  for (const key of new Set([...localRecords.keys(), ...fileRecords.keys()])) {
    const [mine, other, before = []] = [localRecords.get(key), fileRecords.get(key), base[key]];
    if (other && parseAnyKind(other.kind, readStored(key)).damaged) {
      contested.push(other); // what is missing from a damaged record wasn't deleted
    } else if (theirs[key]?.[0] === before[0] || theirs[key]?.[0] === ours[key]?.[0]) {
      continue;
    } else if (ours[key]?.[0] === before[0]) {
      writeStored(key, other ? JSON.stringify(other.record) : null);
    } else {
      if (mine) writeStored(key, JSON.stringify(withoutDeleted(mine, before, theirs[key]).record));
      if (other) contested.push(withoutDeleted(other, before, ours[key]));
    }
  }
  for (const entry of local.raw)
    if (rawName(entry) in base && !(rawName(entry) in theirs) && readStored(entry.key) === entry.text) writeStored(entry.key, null);
  mergeProgress({ records: contested, raw: file.raw.filter((entry) => !(rawName(entry) in base)), basedOn: file.basedOn }, []);
}

/**
 * Identifies the base, so that a caller can tell whether it moved during a read.
 * @type {() => string | undefined}
 */
export const baseVersion = () => readState().base?.version;

/**
 * Merges the file into the browser's copy. A file that doesn't descend from the base may
 * just have been read too early, so unless it `isCurrent`, this returns false instead.
 * @type {(file: Progress, version: string, isCurrent: boolean) => boolean}
 */
export function pull(file, version, isCurrent) {
  const { writer, base, sent } = readState();
  const [revisions, hashes] = [revisionsOf(file), hashesOf(file)];
  const isLater = !base || base.version === version || descendsFrom(revisions, base);
  const ownWrite = sent.find(({ time }) => time === revisions[writer]);
  if (!isLater && !isCurrent && !ownWrite) return false;
  const common = isLater || ownWrite ? Object.entries({ ...base?.hashes, ...ownWrite?.changes }) : [];
  applyChanges(file, Object.fromEntries(common.flatMap(([key, list]) => (list ? [[key, list]] : []))));
  // Once the file has moved on, the writes that were based on it can only be refused.
  writeState({ writer, base: { revisions, hashes, version }, sent: base?.version === version ? sent : [] });
  return true;
}

/** @type {() => boolean} */
export const hasUnsavedWork = () => canonical(hashesOf(collectProgress())) !== canonical(readState().base?.hashes ?? {});

/**
 * Returns what should replace the file that was just pulled, with its unknown fields.
 * @type {(file: Progress) => Progress}
 */
export function nextFile(file) {
  const [state, revisions] = [readState(), revisionsOf(file)];
  // The random digits tell apart two tabs that write in the same millisecond.
  const now = Date.now() * 1000 + Math.floor(Math.random() * 1000);
  revisions[state.writer] = Math.max(now, (revisions[state.writer] ?? 0) + 1);
  const next = { ...file, ...collectProgress(), revisions };
  const [before, after] = [state.base?.hashes ?? {}, hashesOf(next)];
  const changed = Object.keys({ ...before, ...after }).filter((key) => canonical(before[key]) !== canonical(after[key]));
  const write = { time: revisions[state.writer], changes: Object.fromEntries(changed.map((key) => [key, after[key] ?? null])) };
  writeState({ ...state, sent: [...state.sent, write].slice(-MAX_SENT) });
  return next;
}
