// The part of the cheat sheet that the plan asks for, and how long it takes.

// For reading one question and its strong answer.
const SHEET_MINUTES_PER_TOPIC = 0.6;

/** @typedef {import("./planner.js").Situation} Situation */

/** @type {(count: number) => number} */
const minutesToRead = (count) =>
  Math.max(1, Math.ceil(count * SHEET_MINUTES_PER_TOPIC));

/** @type {(situation: Situation) => number} */
function minutesForCore({ pages, topics }) {
  const core = pages.filter(({ role }) => role === "core").flatMap((p) => p.topics);
  return minutesToRead(topics.filter((t) => t.isSpoken && core.includes(t.id)).length);
}

/**
 * It is the core's part, unless the reader has weak topics and has been through the
 * core. On the day of the interview, weak topics always come first. A short day gives
 * it half of its time.
 * @type {(situation: Situation, daysLeft: number) => import("./planner.js").Item}
 */
export function sheetItem(situation, daysLeft) {
  const { pages, topics, minutes } = situation;
  const core = pages.filter(({ role }) => role === "core");
  const weak = topics.filter(({ isSpoken, isWeak }) => isSpoken && isWeak);
  const hasCore = core.every(({ isKnown, isCovered }) => isKnown || isCovered);
  const part = weak.length && (hasCore || !daysLeft) ? "weak-topics" : "core-topics";
  const needs =
    part === "weak-topics" ? minutesToRead(weak.length) : minutesForCore(situation);
  return {
    kind: "sheet",
    minutes: Math.min(needs, Math.floor(minutes / 2)),
    sheet: { part, needs },
  };
}

/**
 * What other tasks have to leave for the sheet. The weak topics change daily, so this is
 * the core's time, and a day never has less room than earlier plans counted on.
 * @type {(situation: Situation, day: number) => number}
 */
export function heldForSheet(situation, day) {
  const { today, interview, minutes } = situation;
  const daysLeft = (interview ?? Infinity) - day;
  if (daysLeft > 1) return 0;
  const most = day === today ? sheetItem(situation, daysLeft).minutes : minutes / 2;
  return Math.min(minutesForCore(situation), Math.floor(most));
}
