// One interview question: answer it, then check the answer against its key points.

import { readRecord, stamp, updateRecord } from "../../../browser/scripts/store.js";
import { compareTimes } from "./clock.js";
import { actionRow, el, plainButton, primaryButton, setChildren } from "./ui.js";

export const lastAttempt = (topic) => readRecord("interview", topic.id)?.attempts.sort((one, other) => compareTimes(one.at, other.at)).at(-1);
/**
 * Recognizing the right option doesn't make up for an answer that the reader couldn't give.
 * @type {(topic: {id: string}) => boolean}
 */
export const failedAloud = (topic) => lastAttempt(topic)?.passed === false;

// Logs an attempt, and returns a function that takes it back.
export function recordInterview(topic, result) {
  const attempt = { ...stamp(), ...result };
  updateRecord("interview", topic.id, ({ attempts, draft }) => ({
    at: attempt.at,
    attempts: [...attempts, attempt],
    draft: draft === result.text ? "" : draft, // another tab may have a different one
  }));
  return () => updateRecord("interview", topic.id, ({ attempts }) => ({ attempts: attempts.filter(({ id }) => id !== attempt.id) }));
}

/** @type {(result: {covered: number, total: number, passed: boolean}, more?: string | false) => HTMLElement} */
export const scoreLine = ({ covered, total, passed }, more) => el("p.st-result", { "data-result": passed ? "correct" : "missed" }, `You covered ${covered} of ${total} key points.`, more);
export const strongAnswer = ({ say }) => [el("h3", "A strong answer"), el("p.st-strong", { innerHTML: say })];
export const writtenAnswer = (text) => text.trim() && [el("h3", "Your answer"), el("p.st-written", text)];
export const askedLine = ({ asked }) => el("p.st-asked", el("q", { innerHTML: asked }));

export function assessment(topic, interview, text, onScored) {
  const total = interview.points.length;
  const needed = Math.ceil(total * 0.75);
  const previous = lastAttempt(topic)?.text;
  const points = el("fieldset.st-points", { tabIndex: -1 },
    el("legend", "Which key points did you cover?"),
    el("p.st-muted", `The wording doesn’t have to match. Aim for ${needed === total ? `all ${total}` : `at least ${needed} of ${total}`}.`),
    interview.points.map((point) => el("label.st-choice", el("input", { type: "checkbox" }), el("span", { innerHTML: point }))));
  points.oninput = () => points.toggleAttribute("data-unsaved", true);
  const save = () => {
    const covered = points.querySelectorAll(":checked").length;
    onScored({ covered, total, passed: covered >= needed, text });
  };
  return [
    writtenAnswer(text),
    previous && previous !== text && el("details", el("summary", "What you wrote last time"), el("p.st-written", previous)),
    points,
    actionRow(primaryButton("Save and continue", save)),
  ];
}

export function interviewCard(topic, interview, onScored, onSkip) {
  const field = el("textarea", { rows: 5, value: readRecord("interview", topic.id)?.draft ?? "" });
  field.oninput = () => updateRecord("interview", topic.id, () => ({ draft: field.value, at: Date.now() }));
  const assess = () => {
    setChildren(body, assessment(topic, interview, field.value, onScored));
    body.querySelector("fieldset").focus();
  };
  const body = el("div",
    el("label.st-field", `Answer aloud in about ${topic.isDesign ? "two minutes" : "a minute"}, or write your answer here`, field),
    actionRow(primaryButton("Show key points", assess), plainButton("Skip", onSkip)));
  return [askedLine(interview), body];
}
