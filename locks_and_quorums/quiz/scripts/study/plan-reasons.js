// Why a task is in the plan. Nothing here decides what is planned.

import { howMissed } from "./plan-tasks.js";
import { standingMiss } from "./weak-topics.js";

/**
 * @typedef {import("./planner.js").Task} Task
 * @typedef {object} ShownPlan
 * @property {import("./planner.js").Situation} situation
 * @property {import("./plan-pages.js").History[]} histories
 * @property {import("./planner.js").Item[]} today
 * @property {import("./planner.js").Day[]} later
 * @typedef {(task: Task, plan: ShownPlan) => string} Reason Empty if it doesn't apply.
 */

/** @type {(task: Task) => string} */
function forItsPoints({ kind, points = [] }) {
  if (!points.length) return "";
  if (kind === "answer" && points.length > 1)
    return `It covers ${points.length} key points that you missed.`;
  const which = points.length > 1 ? "these points" : "this point";
  const quoted = points.map(({ point }) => `“${point}”`).join(" ");
  return `You missed ${which} in a mock interview: ${quoted}`;
}

/** @type {(task: Task) => string} */
function forItsMisses({ link, misses = [] }) {
  if (link) return "It goes with a topic you missed.";
  if (misses.length > 1) return `It covers ${misses.length} of your weak topics.`;
  return misses.length ? `${howMissed(misses[0].attempt)}.` : "";
}

/**
 * Of the missed topics that build on a chapter, it names the one that is planned first.
 * @type {Reason}
 */
function asGroundwork({ page }, { situation, today, later }) {
  const dependents = situation.pages.filter(({ requires }) => requires.includes(page));
  const [miss] = [...today, ...later.flatMap(({ items }) => items)]
    .flatMap(({ task }) => dependents.filter((each) => each.page === task?.page))
    .concat(dependents)
    .flatMap(({ brief }) => brief?.misses ?? []);
  if (!miss) return "";
  const verb = miss.attempt.event?.right ? "guessed on" : "missed";
  return `You ${verb} “${miss.topic.title}”, which builds on this.`;
}

/** @type {Reason} */
function despiteRightAnswers({ page }, { situation, histories }) {
  const own = histories.filter(({ topic }) => topic.page === page);
  const answers = own.flatMap(
    ({ known }) => known.findLast(({ source }) => source === "quiz") ?? [],
  );
  const wasRight = answers.length > 0 && answers.every(({ passed }) => passed);
  if (!wasRight || own.some(({ known }) => standingMiss(known))) return "";
  const about = situation.pages.find((each) => each.page === page);
  const least = about?.role === "core" ? "80%" : "half";
  return about?.isKeptByScore
    ? `You got this right in the quiz, but it may be luck, as you scored below ${least} without guesses.`
    : "You got this right in the quiz, but answered too few questions to skip it.";
}

/** @type {Reason} */
export function taskReason(task, plan) {
  const own = forItsPoints(task) || forItsMisses(task);
  if (own || !["summary", "lesson"].includes(task.kind)) return own;
  return asGroundwork(task, plan) || despiteRightAnswers(task, plan);
}
