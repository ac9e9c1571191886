// Combines two versions of a record without losing anything from either.

// JSON with sorted keys, for comparing values.
export function canonical(value) {
  if (Array.isArray(value)) return `[${value.map(canonical)}]`;
  if (typeof value !== "object" || value === null) return JSON.stringify(value);
  return `{${Object.keys(value).sort().map((key) => `${JSON.stringify(key)}:${canonical(value[key])}`)}}`;
}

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

/** @typedef {{at: number | null, attempt?: string | null, earlier?: MockAttempt[] | null} & Record<string, unknown>} MockAttempt */

/** @type {(one: MockAttempt) => (other: MockAttempt) => boolean} */
const isVersionOf = (one) => (other) => (one.attempt ?? "") === (other.attempt ?? "");
/** @type {(record: MockAttempt) => MockAttempt[]} */
export const attemptsOf = ({ earlier, ...current }) => [current, ...(earlier ?? [])];
/** @type {(record: any, version: any) => boolean} */
export const hasAttempt = (record, version) => attemptsOf(record).some((each) => canonical(each) === canonical(version));

/**
 * A score is never replaced, so an unscored version of a scored attempt goes on as a retake.
 * @type {(chosen: MockAttempt, record: MockAttempt) => MockAttempt}
 */
export function asChosenAttempt(chosen, record) {
  const isRetake = !chosen.scored && attemptsOf(record).filter(isVersionOf(chosen)).some(({ scored }) => scored);
  return isRetake ? { ...chosen, attempt: `${chosen.attempt ?? ""}-${chosen.at}` } : chosen;
}

/**
 * Joins two copies of a mock interview, attempt by attempt. Where both have one attempt, the
 * scored or else the later version stays, and the other is displaced.
 * @type {(winner: MockAttempt, loser: MockAttempt) => {record: MockAttempt, displaced?: MockAttempt}}
 */
function combineMocks({ earlier: winners, ...winner }, { earlier: losers, ...loser }) {
  /** @type {(version: MockAttempt) => string} */
  const work = (version) => canonical(Object.fromEntries(Object.entries({ ...version, at: null, deadline: null, paused: null }).filter(([, value]) => !isUnset(value))));
  const others = [loser, ...(winners ?? []), ...(losers ?? [])].sort((one, other) => changedAt(other) - changedAt(one));
  const versions = [winner, ...others].filter((each, index, list) => list.findIndex((other) => work(other) === work(each)) === index).sort((one, other) => Number(!one.scored) - Number(!other.scored));
  // A device that hasn't heard of a retake doesn't reopen the attempt before it.
  const isRetaken = losers?.some(isVersionOf(winner)) && !winners?.some(isVersionOf(loser));
  const current = versions.find(isVersionOf(isRetaken ? loser : winner));
  // Only one version can be displaced, so any others stay among the earlier attempts.
  const outdated = versions.filter((each) => versions.find(isVersionOf(each)) !== each);
  const displaced = outdated.find(isVersionOf(current)) ?? outdated[0];
  const earlier = versions.filter((each) => each !== current && each !== displaced).sort((one, other) => changedAt(one) - changedAt(other));
  const isInUse = displaced && work({ ...displaced, attempt: current.attempt }) === work(current);
  return { record: { ...current, at: winner.at, ...((earlier.length || winners) && { earlier }) }, displaced: isInUse ? undefined : displaced };
}

// Returns { record, displaced }. Logs are joined, and other fields come from `winner`.
// `displaced` is `loser` if it has something that the result couldn't hold.
export function combine(kind, winner, loser) {
  if (canonical(undated(winner)) === canonical(undated(loser))) return { record: winner };
  if (kind === "quiz") return combineQuizzes(winner, loser);
  if (kind === "mock") return combineMocks(winner, loser);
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

export function mergeRecords(kind, local, imported) {
  return isNewer(imported, local) ? combine(kind, imported, local) : combine(kind, local, imported);
}
