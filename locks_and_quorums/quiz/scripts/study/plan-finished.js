// The work that was finished today without being on today's list. The plan isn't stored,
// so a list that a new setting has replaced can only be inferred from the records.

import { readRecord, recordIds } from "../../../browser/scripts/store.js";
import { plausibleTime } from "./clock.js";
import { startOfReviewDay } from "./days.js";
import { markedAt } from "./plan-pages.js";

/**
 * @typedef {import("./planner.js").Task} Task
 * @typedef {import("./planner.js").Page} Page
 * @typedef {import("./plan-pages.js").History} History
 * @typedef {import("./planner.js").Item & {done: true, isReplaced: boolean}} Row
 *   It `isReplaced` if its chapter's lesson is still on the list.
 */

/**
 * The tasks that were done, or whose misses were cleared.
 * @type {(pages: Page[], points: Task[], planned: Task[]) => Task[]}
 */
export function doneAhead(pages, points, planned) {
  const tasks = pages.flatMap(({ brief, whole, practice, change }) => [
    whole && (whole.done || planned.includes(whole)) ? whole : brief,
    practice,
    change,
  ]);
  const found = [...planned];
  // A page that was checked off as a whole has one mark for all of its tasks.
  for (const task of [...tasks, ...points])
    if (task?.done && !found.some(({ mark }) => mark === task.mark)) found.push(task);
  return found.slice(planned.length);
}

/** @type {(task: Task) => boolean} */
const wasCheckedOff = ({ id, mark = id }) => markedAt(mark) >= startOfReviewDay();

/** @type {(id: string) => number} */
const settingSavedAt = (id) =>
  plausibleTime(/** @type {{at?: number}} */ (readRecord("setting", id))?.at ?? 0);

/**
 * Whether a section was worked on before the settings last changed, when it may have
 * been on the list.
 * @type {(task: Task, histories: History[]) => boolean}
 */
function precedesSettings({ misses = [] }, histories) {
  const changed = Math.max(...recordIds("setting").map(settingSavedAt));
  return misses.some(({ topic, attempt }) =>
    histories
      .find((each) => each.topic === topic)
      ?.tries.some(
        ({ at }) => at > attempt.at && at >= startOfReviewDay() && at < changed,
      ),
  );
}

/**
 * A good answer aloud, or in another chapter, can clear a section's miss, but that
 * isn't work on its chapter.
 * @type {(task: Task, histories: History[]) => boolean}
 */
const wasOpened = ({ kind, page }, histories) =>
  kind !== "section" ||
  histories.some(({ tries }) =>
    tries.some(
      ({ at, source, question }) =>
        at >= startOfReviewDay() && !source && question?.page === page,
    ),
  );

/**
 * The rows that end today's list. A lesson's questions also finish its section, which
 * gets no row for that.
 * @type {(pages: Page[], planned: Task[], ahead: Task[], histories: History[]) => Row[]}
 */
export function finishedRows(pages, planned, ahead, histories) {
  const replaced = pages.flatMap(({ brief, whole }) =>
    brief?.done && whole && !whole.done && planned.includes(whole) ? brief : [],
  );
  return [...replaced, ...ahead].flatMap((task) => {
    const isReplaced = replaced.includes(task);
    const isShown =
      wasCheckedOff(task) ||
      precedesSettings(task, histories) ||
      (!isReplaced && wasOpened(task, histories));
    return isShown ? { kind: "read", task, minutes: 0, done: true, isReplaced } : [];
  });
}
