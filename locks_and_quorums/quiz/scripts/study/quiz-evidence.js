// How far a quiz's score can be trusted. One right answer may be luck, so the report and
// the plan both judge it by the rest of its quiz.

import { readRecord, recordIds } from "../../../browser/scripts/store.js";

/**
 * @typedef {{id: string, at?: number, right?: boolean, guessed?: boolean, source?: string}} Answer
 * @typedef {"few" | "low" | "fair" | "high" | "perfect"} Band
 * @typedef {(quizId: string, at: number) => boolean} IsSeen Whether the plan knows yet
 *   of what happened in a quiz at some time.
 * @typedef {{events?: Answer[], answers?: Answer[]} | null} Answered
 */

const readAnswers = /** @type {(kind: string, id: string) => Answered} */ (readRecord);

const MIN_ANSWERS = 5;

/**
 * Rates the share of answers that were correct without a guess. The bands are a rule of
 * thumb, not fitted to any interview results.
 * @type {(answers: Answer[]) => Band}
 */
export function scoreBand(answers) {
  if (answers.length < MIN_ANSWERS) return "few";
  const known = answers.filter(({ right, guessed }) => right && !guessed);
  const share = known.length / answers.length;
  if (share === 1) return "perfect";
  if (share >= 0.8) return "high";
  return share >= 0.5 ? "fair" : "low";
}

/**
 * The band is that of the latest quiz that tested the chapter. If it was right in both
 * papers, the better score counts. The right answers of a quiz with too few answers
 * don't replace an earlier result.
 * @type {(band: Band | undefined, isCore: boolean) => boolean}
 */
export const canDropChapter = (band, isCore) =>
  band === "perfect" || band === "high" || (band === "fair" && !isCore);

/**
 * Each quiz's band by its id, from the logged answers, which outlive a deleted quiz.
 * @type {(isSeen: IsSeen) => Map<string, Band>}
 */
export function quizBands(isSeen) {
  /** @type {Map<string, Answer[]>} */
  const logs = new Map();
  for (const question of recordIds("question"))
    for (const event of readAnswers("question", question)?.events ?? [])
      if (event.source === "quiz")
        logs.set(event.id, [...(logs.get(event.id) ?? []), event]);
  // Starting a chapter over erases its log, which mustn't change a reported score.
  return new Map(
    [...logs].map(([id, log]) => {
      const answers = readAnswers("quiz", id)?.answers ?? log;
      return [id, scoreBand(answers.filter(({ at }) => isSeen(id, at ?? 0)))];
    }),
  );
}
