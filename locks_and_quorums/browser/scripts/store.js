// The reader's saved work: one JSON record per question, exercise, cell and simulation.
// docs/maintaining/saved-work.md describes the format.
//
// Every update rereads its own record and writes only that one, so a tab that has been
// open for days can't overwrite what another tab saved since.

import { readStored, storedKeys, writeStored } from "./storage.js";

// The version is part of every key, so this code never touches a newer version's records.
const VERSION = 1;
const keyOf = (kind, id) => `v${VERSION}:${kind}:${id}`;

const isText = (value) => typeof value === "string";
const isFlag = (value) => typeof value === "boolean";
const isCount = (value) => Number.isInteger(value) && value >= 0 && value < 1e6;
const isTime = (value) => value === null || (Number.isFinite(value) && Math.abs(value) < 8e15);
const optional = (check) => (value) => value === undefined || value === null || check(value);
const listOf = (check) => (value) => Array.isArray(value) && value.every(check);
const isObject = (value) => typeof value === "object" && value !== null && !Array.isArray(value);
function shape(fields) {
  const checks = Object.entries(fields);
  return (value) => isObject(value) && checks.every(([name, check]) => check(value[name]));
}

const isAnswer = listOf((part) => isText(part) && part.length < 200);
const EVENTS = new Map([
  ["answer", shape({ answer: isAnswer, right: optional(isFlag) })],
  ["summary", shape({ answer: isAnswer, tries: isCount, right: isFlag, shown: isFlag })],
]);
const hasEventFields = shape({ type: isText, at: isTime, rev: optional(isCount) });
const isEvent = (event) => hasEventFields(event) && (EVENTS.get(event.type)?.(event) ?? true);
const isQuiz = shape({ started: isTime, finished: isTime, deadline: isTime, position: isCount, questions: listOf(shape({ id: isText, rev: isCount, topic: isText })) });
const isRun = shape({ at: isTime, moves: listOf(isText), completed: isFlag });
const MOCK_ATTEMPT = {
  at: isTime, attempt: optional(isText), asked: optional(listOf(isText)), notes: optional(isText), answers: optional((each) => isObject(each) && Object.values(each).every(isText)),
  points: optional(listOf(isText)), outOf: optional(listOf(isText)), scored: optional(isFlag), scoredAt: optional(isTime), deadline: optional(isTime), paused: optional(isTime),
  usedAt: optional(isTime), edits: optional((each) => isObject(each) && Object.values(each).every(isTime)),
};

// For each kind: a check of its fields, the name of its list, and a check of one entry.
const KINDS = {
  question: [isObject, "events", isEvent],
  quiz: [isQuiz, "answers", shape({ id: isText, answer: isAnswer, right: isFlag })],
  interview: [shape({ draft: optional(isText) }), "attempts", shape({ at: isTime, passed: isFlag, covered: isCount, total: isCount, text: isText })],
  setting: [shape({ value: isText })],
  plan: [shape({ at: isTime, first: optional(isTime) })],
  conflict: [shape({ kind: isText, id: isText })],
  exercise: [shape({ solution: optional(isText) }), "attempts", shape({ at: isTime, passed: isFlag })],
  simulation: [shape({ moves: optional(listOf(isText)), guess: optional(isText) }), "runs", isRun],
  code: [shape({ page: isText, book: isText, mine: isText }), "older", shape({ book: isText, mine: isText })],
  design: [shape({ at: isTime, setup: isText })],
  checklist: [shape({ at: isTime, order: Number.isFinite, operation: isText, invariant: isText, level: isText, reason: isText, technology: isText, tradeoff: isText })],
  mock: [shape({ ...MOCK_ATTEMPT, earlier: optional(listOf(shape(MOCK_ATTEMPT))) })],
  visit: [shape({ page: isText, at: isTime })],
};

// Returns what is usable of a record's text. One bad entry doesn't cost the whole list.
export function parseRecord(kind, text) {
  const [hasFields, list, isEntry] = KINDS[kind];
  let record = null;
  try {
    record = JSON.parse(text);
  } catch { /* reported as damaged below */ }
  if (!hasFields(record) || (list && !Array.isArray(record[list]))) return { record: null, damaged: text !== null };
  if (!list || record[list].every(isEntry)) return { record, damaged: false };
  return { record: { ...record, [list]: record[list].filter(isEntry) }, damaged: true };
}

export const isKnownKind = (kind) => Object.hasOwn(KINDS, kind);

// Several scripts on a page read every question's log, and parsing it is most of their work.
// They share the result for as long as the stored text is the same, so none may modify it.
const parsedLogs = (globalThis.courseLogs ??= new Map());

/** @type {(kind: string, id: string) => {record: object | null, damaged: boolean}} */
export function inspectRecord(kind, id) {
  const text = readStored(keyOf(kind, id));
  if (kind !== "question") return parseRecord(kind, text);
  if (parsedLogs.get(id)?.[0] !== text) parsedLogs.set(id, [text, parseRecord(kind, text)]);
  return parsedLogs.get(id)[1];
}

export const readRecord = (kind, id) => inspectRecord(kind, id).record;
export const removeRecord = (kind, id) => writeStored(keyOf(kind, id), null);

export function recordIds(kind) {
  const prefix = keyOf(kind, "");
  return storedKeys().filter((key) => key.startsWith(prefix)).map((key) => key.slice(prefix.length));
}

// `change` gets the current record and returns the fields to set; other fields are kept.
// Returns whether the browser stored the result.
export function updateRecord(kind, id, change) {
  const key = keyOf(kind, id);
  const { record, damaged } = inspectRecord(kind, id);
  const list = KINDS[kind][1];
  const current = record ?? (list ? { [list]: [] } : {});
  const text = JSON.stringify({ ...current, ...change(current) });
  if (parseRecord(kind, text).damaged) throw new TypeError(`Not a valid ${kind} record: ${text}`);
  if (damaged) writeStored(`damaged:${key}`, readStored(key));
  return writeStored(key, text);
}

export const hasNewerRecords = () => storedKeys().some((key) => key.match(/^v(\d+):/)?.[1] > VERSION);

// The id lets the logs of two browsers be merged without counting an attempt twice.
export const stamp = () => ({ id: Math.random().toString(36).slice(2, 10), at: Date.now() });

// `event` is { type: "answer", answer, right }, { type: "show" } or { type: "reset" }.
export function recordQuestion(id, rev, event) {
  return updateRecord("question", id, ({ events }) => ({ events: [...events, { ...stamp(), rev, ...event }] }));
}

export function recordExercise(name, { code, ...attempt }) {
  return updateRecord("exercise", name, ({ attempts }) => ({
    attempts: [...attempts, { ...stamp(), ...attempt }],
    ...(attempt.passed && { solution: code }),
  }));
}

// Returns { attempts, solved, solution }, or null before the first attempt.
export function exerciseOf(name) {
  const record = readRecord("exercise", name);
  return record && { ...record, solved: record.attempts.some(({ passed }) => passed) };
}

// Returns the runs with one more, unless the same run is already among them.
export function withSimulationRun(runs, run) {
  const identity = ({ stage, moves, completed }) => JSON.stringify([stage, moves, completed]);
  return runs.some((other) => identity(other) === identity(run)) ? runs : [...runs, run];
}

// Saves where the reader is, so it can be called after every move. A run is also logged
// when it has `completed` its stage, or has `ended` without reaching the goal.
export function recordSimulation(name, { stage = null, moves = [], completed = false, ended = false }) {
  const at = Date.now();
  const run = { at, stage, moves, completed: Boolean(completed) };
  return updateRecord("simulation", name, ({ runs }) => ({ at, stage, moves, runs: completed || ended ? withSimulationRun(runs, run) : runs }));
}

// Returns { stage, moves, at, completed, completedStages, runs }, or null if never played.
// `stage` and `moves` are the latest ones; `completed` stays true once any run completed.
export function simulationOf(name) {
  const record = readRecord("simulation", name);
  if (!record) return null;
  const completedStages = [...new Set(record.runs.filter((run) => run.completed).map((run) => run.stage))];
  return { stage: null, at: null, ...record, moves: record.moves ?? [], completed: completedStages.length > 0, completedStages };
}

export const recordVisit = (page) => updateRecord("visit", "last", () => ({ page, at: Date.now() }));

// Returns { page, at }, or null on a first visit.
export const lastVisit = () => readRecord("visit", "last");
