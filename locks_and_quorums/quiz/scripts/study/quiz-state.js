// Choosing, saving and scoring quizzes. Each quiz is one record, reread before every change
// so that two tabs can share it.

import { announceStoreChange, onStoreChange } from "../../../browser/scripts/storage.js";
import { readRecord, recordIds, recordQuestion, removeRecord, stamp, updateRecord } from "../../../browser/scripts/store.js";
import { compareTimes, plausibleTime } from "./clock.js";
import { asTimePasses } from "./days.js";
import { isCase, isUnspent, lastTried, leastRecent, missedCases, triesOf } from "./schedule.js";
import { byId } from "./ui.js";

// In the order in which a topic asks them.
export const PAPER_NAMES = { first: "First paper", second: "Second paper", "part-2": "Part 2 paper" };
export const minutesFor = (count) => Math.ceil(count * 1.5);

function readQuiz(id) {
  const record = readRecord("quiz", id);
  if (!record) return null;
  // An exam that was started while the clock was ahead keeps the length of its time limit.
  const ahead = record.finished ? 0 : record.started - plausibleTime(record.started);
  return { ...record, id, deadline: record.deadline && record.deadline - ahead };
}

// Newest first.
export const savedQuizzes = () => recordIds("quiz").map(readQuiz).filter(Boolean).sort((one, other) => compareTimes(other.started, one.started));

// A question of a saved quiz as it is today, unless it has left the pool.
export const currentQuestion = (catalog, { id }) => catalog.questions.find((each) => each.id === id && each.quizTopic);

/**
 * The reader's answer to one of a quiz's questions, with the `rev` that they answered.
 * @type {(quiz: object, entry: {id: string}) => object | undefined}
 */
export function answerTo(quiz, { id }) {
  const result = byId(quiz.answers, id);
  return result && { rev: byId(quiz.questions, id)?.rev, ...result };
}

export const askable = (catalog, quiz) => quiz.questions.filter((each) => currentQuestion(catalog, each));

// One list of candidate questions per topic. The scope is a section's letter, or "all".
export function poolsFor(catalog, scope) {
  return catalog.topics
    .filter(({ id, inQuiz }) => inQuiz && (scope === "all" ? !byId(catalog.sections, id[0]).isPart : id[0] === scope))
    .map(({ id }) => catalog.questions.filter(({ quizTopic }) => quizTopic === id))
    .filter((pool) => pool.length);
}

/**
 * A topic's earliest paper question that the reader has never answered, if it has one left.
 * @type {(pool: import("./plan-pages.js").Question[]) => import("./plan-pages.js").Question | undefined}
 */
const nextFromPapers = (pool) => Object.keys(PAPER_NAMES).flatMap((paper) => pool.filter((each) => each.paper === paper)).find(isUnspent);

/**
 * The cases in a pool that would clear a missed one. A pool can have another topic's questions
 * too, and its own topic comes first.
 * @type {(catalog: object, pool: object[]) => object[]}
 */
function casesToClear(catalog, pool) {
  const topics = new Set([pool[0].quizTopic, ...pool.map(({ topic }) => topic)]);
  const weak = [...topics].find((id) => missedCases(triesOf(catalog, { id })).length > 0);
  return pool.filter((question) => question.topic === weak && isCase(question));
}

export function pickQuestions(catalog, { scope, level }) {
  // A report also shows the questions that went unanswered.
  const reported = new Map(savedQuizzes().reverse().flatMap(({ questions, started }) => questions.map(({ id }) => [id, plausibleTime(started)])));
  const seenAt = (question) => Math.max(lastTried(question), reported.get(question.id) ?? -1);
  const questions = poolsFor(catalog, scope).map((pool) => {
    const atLevel = pool.filter((question) => question.level === level);
    return nextFromPapers(pool) ?? leastRecent(casesToClear(catalog, pool), seenAt) ?? leastRecent(atLevel.length ? atLevel : pool, seenAt);
  });
  return { questions, repeats: questions.filter((question) => !isUnspent(question) && seenAt(question) >= 0).length };
}

export function createQuiz(catalog, { scope, level = "mixed", mode, timed }) {
  const questions = pickQuestions(catalog, { scope, level }).questions.map(({ id, rev, quizTopic }) => ({ id, rev, topic: quizTopic }));
  const { id, at } = stamp();
  const deadline = timed ? at + minutesFor(questions.length) * 60_000 : null;
  updateRecord("quiz", id, () => ({ at, started: at, finished: null, deadline, scope, level, mode, questions, position: 0 }));
}

export const isOverdue = ({ deadline }) => Boolean(deadline) && Date.now() >= deadline;

function changeQuiz(id, change) {
  const quiz = readQuiz(id);
  if (quiz && !quiz.finished) updateRecord("quiz", id, () => ({ ...change(quiz), at: Date.now() }));
}

/** @type {(result: object) => object} */
export const eventFor = ({ answer, right, guessed }) => (answer.length ? { type: "answer", answer, right, ...(guessed && { guessed }) } : { type: "dont-know" });

/** @type {(quizId: string, result: object, at: number) => object} */
export const quizEvent = (quizId, result, at) => ({ id: quizId, at, source: "quiz", ...eventFor(result) });

// The event takes the quiz's id, so two tabs that both finish it log it once.
function logAnswer(quizId, { id, rev }, result, at) {
  if (!byId(readRecord("question", id)?.events ?? [], quizId)) recordQuestion(id, rev, quizEvent(quizId, result, at));
}

export const moveTo = (id, position) => changeQuiz(id, () => ({ position }));

// A practice answer is final. An exam answer can be changed, or withdrawn with null.
export function saveAnswer(id, question, result) {
  changeQuiz(id, (quiz) => {
    if (isOverdue(quiz)) return {};
    if (quiz.mode !== "exam") {
      if (byId(quiz.answers, question.id)) return {};
      logAnswer(id, question, result, Date.now());
    }
    const others = quiz.answers.filter((each) => each.id !== question.id);
    const revised = question.rev !== byId(quiz.questions, question.id)?.rev && { rev: question.rev };
    return { answers: result ? [...others, { id: question.id, ...revised, ...result, at: Date.now() }] : others };
  });
}

export function finishQuiz(catalog, id) {
  changeQuiz(id, (quiz) => {
    const finished = isOverdue(quiz) ? quiz.deadline : Date.now();
    const questions = quiz.questions.filter((each) => byId(quiz.answers, each.id) || currentQuestion(catalog, each));
    for (const question of questions) {
      const result = answerTo(quiz, question);
      if (result) logAnswer(id, result, result, finished);
    }
    return { questions, finished, deadline: quiz.deadline };
  });
}

/**
 * Submits exams whose time has run out, for the pages that don't show the quiz.
 * @type {(catalog: object) => void}
 */
export function watchDeadlines(catalog) {
  const submit = () => {
    const overdue = savedQuizzes().filter((quiz) => !quiz.finished && isOverdue(quiz));
    for (const { id } of overdue) finishQuiz(catalog, id);
    if (overdue.length) announceStoreChange();
  };
  onStoreChange(submit, ["quiz"]);
  asTimePasses(submit);
  submit();
}

/**
 * Answers that were already graded stay in the questions' logs.
 * @type {(id: string) => boolean}
 */
export const discardQuiz = (id) => removeRecord("quiz", id);

export function outcomeOf(quiz, { id }) {
  const result = byId(quiz.answers, id);
  return !result ? "unanswered" : result.right ? "correct" : "missed";
}

/** @type {(quiz: object, entry: {id: string}) => boolean} */
export const isDontKnow = (quiz, { id }) => byId(quiz.answers, id)?.answer.length === 0;
/** @type {(quiz: object, entry: {id: string}) => boolean} */
export const isLuckyGuess = (quiz, { id }) => Boolean(byId(quiz.answers, id)?.right && byId(quiz.answers, id).guessed);

export const countCorrect = (quiz, questions = quiz.questions) => questions.filter((each) => outcomeOf(quiz, each) === "correct").length;
/** @type {(quiz: object, questions?: object[]) => number} */
export const countAnswered = (quiz, questions = quiz.questions) => questions.filter((each) => outcomeOf(quiz, each) !== "unanswered").length;
export const quizScore = (quiz, questions = quiz.questions) => (countAnswered(quiz, questions) ? `${countCorrect(quiz, questions)} of ${countAnswered(quiz, questions)}` : "No score");
/** @type {(quiz: object, questions?: object[]) => number} */
export const countLuckyGuesses = (quiz, questions = quiz.questions) => questions.filter((each) => isLuckyGuess(quiz, each)).length;

/**
 * Such as "23 without guesses, 2 unanswered", or "" if the score says it all.
 * @type {(quiz: object, questions?: object[]) => string}
 */
export function scoreNote(quiz, questions = quiz.questions) {
  const guesses = countLuckyGuesses(quiz, questions);
  const unanswered = questions.length - countAnswered(quiz, questions);
  return [guesses && `${countCorrect(quiz, questions) - guesses} without guesses`, unanswered && `${unanswered} unanswered`].filter(Boolean).join(", ");
}
