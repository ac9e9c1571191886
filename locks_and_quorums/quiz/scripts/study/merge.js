// Combines two versions of a record without losing anything from either.

import { canonical } from "./canonical.js";
import { combineMocks } from "./mock-merge.js";

// For each kind that has a log: its field, and what makes two entries the same.
const LOGS = new Map([
  ["question", ["events", canonical]],
  ["exercise", ["attempts", canonical]],
  ["interview", ["attempts", canonical]],
  ["simulation", ["runs", ({ stage, moves, completed }) => canonical([stage, moves, completed])]],
  ["code", ["older", ({ mine }) => mine]],
  ["mock", ["earlier", canonical]],
]);

/** @type {(kind: string) => string} The field that holds a kind's log, or "" if it has none. */
export const logName = (kind) => LOGS.get(kind)?.[0] ?? "";

function union(entries, others, identify) {
  const known = new Set(entries.map(identify));
  const added = others.filter((entry) => !known.has(identify(entry)) && known.add(identify(entry)));
  return added.length ? [...entries, ...added].sort((one, other) => (one.at ?? 0) - (other.at ?? 0)) : entries;
}

const isUnset = (value) => value === undefined || value === null || value === "";
const changedAt = (record) => Math.max(Number(record?.at) || 0, record?.attempts?.at?.(-1)?.at || 0);

/** @type {(record: any) => any} */
const undated = (record) => (record.constructor === Object ? { ...record, at: null } : record);

/**
 * Joins two copies of a quiz, question by question. A finished quiz is never reopened, and
 * `ungraded` lists the exam answers that it gains, which no question's log has yet.
 * @type {(newer: object, older: object) => {record: object, ungraded: object[]}}
 */
function combineQuizzes(newer, older) {
  const isExam = newer.mode === "exam";
  // The first submission stands, because the reader saw the correct answers after it.
  const [main, other] = (older.finished ?? Infinity) < (newer.finished ?? Infinity) ? [older, newer] : [newer, older];
  const sameId = (one, two) => one.id === two.id;
  const added = (list) => other[list].filter((entry) => !main[list].some((each) => sameId(each, entry)));
  // The first answer counts in practice, and the last one before submitting in an exam.
  // Answers from release b8f4801 have no time, so the main copy's stay.
  const choose = (answer) => {
    const rival = other.answers.find((each) => sameId(each, answer));
    return (isExam ? rival?.at > answer.at && rival.at <= (main.finished ?? Infinity) : rival?.at < answer.at) ? rival : answer;
  };
  const gained = added("answers");
  const record = {
    ...other,
    ...main,
    answers: [...main.answers.map(choose), ...gained],
    questions: [...main.questions, ...added("questions").filter((question) => gained.some((each) => sameId(each, question)))],
    position: gained.length ? Math.max(main.position, other.position) : main.position,
  };
  return { record, ungraded: isExam && main.finished && !other.finished ? record.answers.filter((each) => !main.answers.includes(each)) : [] };
}

// Returns { record, displaced }. Logs are joined, and other fields come from `winner`.
// `displaced` is `loser` if it has something that the result couldn't hold. A mock interview
// has a list of `rivals` instead, and no winner.
export function combine(kind, winner, loser, hasRows) {
  if (canonical(undated(winner)) === canonical(undated(loser))) return { record: winner };
  if (kind === "quiz") return combineQuizzes(winner, loser);
  if (kind === "mock") return combineMocks(winner, loser, hasRows);
  if (!LOGS.has(kind)) return { record: winner, displaced: loser };
  const [log, identify] = LOGS.get(kind);
  const absorbed = ["at", log];
  let entries = loser[log];
  if (kind === "code") {
    // The editor already offers older versions beside the current one.
    entries = [{ book: loser.book, mine: loser.mine, ...(loser.model && { model: loser.model }) }, ...entries].filter(({ book, mine }) => mine !== winner.mine && mine !== book);
    absorbed.push("page", "book", "mine", "model");
  }
  const record = { ...loser, ...winner, [log]: union(winner[log], entries, identify) };
  // A model's version describes one edit, so the winner can't inherit it.
  if (kind === "code" && !winner.model) delete record.model;
  const differs = ([field, value]) => !absorbed.includes(field) && !isUnset(value) && canonical(value) !== canonical(record[field]);
  return Object.entries(loser).some(differs) ? { record, displaced: { ...loser, [log]: [] } } : { record };
}

/** @type {(record: unknown, other: unknown) => boolean} */
export const isNewer = (record, other) => changedAt(record) > changedAt(other);

export function mergeRecords(kind, local, imported, hasRows) {
  return isNewer(imported, local) ? combine(kind, imported, local, hasRows) : combine(kind, local, imported, hasRows);
}
