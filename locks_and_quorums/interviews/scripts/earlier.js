// The attempts before the current one. Each is folded, because it may show the key points.

import { ignoreSlowSecondTap } from "../../browser/scripts/clicks.js";
import { make } from "../../figures/scripts/dom.js";
import { box, button, exportButtons, paragraph } from "../../workbench/scripts/controls.js";
import { continueAttempt, deleteEarlierAttempt, earlierAttempts, readAttempt } from "./attempt.js";
import { rowSummary } from "./rows.js";
import { transcriptMarkdown, transcriptOf } from "./transcript.js";

/** @type {(text: string) => HTMLElement[]} */
export const written = (text) => (text.trim() ? [paragraph("mock-written", text)] : []);

/** @type {(attempt: import("./attempt.js").Attempt) => number} */
const timeOf = ({ scoredAt, at }) => scoredAt ?? at ?? 0;

/**
 * @param {import("./content.js").Content} content
 * @param {() => void} onDelete
 * @param {(isLastKept: boolean) => void} onContinue
 */
export function createEarlierAttempts(content, onDelete, onContinue) {
  const element = box("mock-earlier");
  let shown = "";

  /** @type {(attempt: import("./attempt.js").Attempt, index: number) => HTMLElement} */
  function attemptFold(attempt, index) {
    const transcript = transcriptOf(content, attempt);
    const { notes, rows, followUps, score, points } = transcript;
    const time = timeOf(attempt);
    const date = time ? `, ${new Date(time).toLocaleDateString("en-US", { dateStyle: "medium" })}` : "";
    const result = score ? `${points.filter(({ covered }) => covered).length} of ${points.length} points` : "not scored";
    const status = make("p", { className: "wb-dim", role: "status" });
    function remove() {
      if (!confirm("Delete this attempt’s sheet, answers and score? You can’t undo this.")) return;
      deleteEarlierAttempt(content.page, attempt);
      onDelete();
    }
    const resume = button(`${attempt.scored ? "Open" : "Continue"} this attempt`, (/** @type {Event} */ click) => [ignoreSlowSecondTap(click), onContinue(continueAttempt(content.page, attempt))]);
    return make("details", {}, make("summary", {}, `Attempt ${index + 1}${date}: ${result}`), box("wb-section",
      ...written(notes), ...rows.map(rowSummary),
      ...followUps.flatMap(({ question, answer }) => [paragraph("wb-task", question), ...written(answer)]),
      paragraph("wb-task", score), ...points.map(({ text, covered }) => paragraph("", make("b", {}, covered ? "✓ Covered. " : "✗ Missed. "), text)),
      box("wb-actions", ...exportButtons(() => transcriptMarkdown(transcript), status, `${content.page}-attempt-${index + 1}`, "attempt"), resume, button("Delete this attempt", remove)), status));
  }

  function render() {
    // Opening one mustn't renumber them, so the open one keeps its place if it's scored.
    const [current, attempts] = [readAttempt(content.page), earlierAttempts(content.page)];
    attempts.sort((one, other) => timeOf(one) - timeOf(other));
    const indexes = attempts.map((each, index) => index + Number(current.scored && timeOf(current) < timeOf(each)));
    // Drawing them again would close the one that the reader has open.
    const state = JSON.stringify([indexes, attempts.map((attempt) => [attempt, transcriptOf(content, attempt)])]);
    if (state === shown) return;
    shown = state;
    element.replaceChildren(...(attempts.length ? [box("wb-section mock-step", paragraph("wb-title", "Your earlier attempts"))] : []), ...attempts.map((each, place) => attemptFold(each, indexes[place])));
  }

  return { element, render };
}
