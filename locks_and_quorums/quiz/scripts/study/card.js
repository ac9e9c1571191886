// A question that gets a single try. It reuses the chapters' markup and grading, but the
// caller decides when to save an answer and when to show feedback.

import { all } from "../dom.js";
import { kindOf } from "../judge.js";
import { fieldOf, rowsOf } from "../rows.js";
import { shuffle } from "../shuffle.js";
import { el } from "./ui.js";

function createCard(question, onEnter) {
  const form = el("div", { innerHTML: question.html }).firstElementChild;
  shuffle(form);
  // Without data-question, the chapters' script leaves this form alone.
  delete form.dataset.question;
  Object.assign(form.dataset, { card: question.id, ready: "yes" });
  all(form, ".sc-name, .sc-hint").forEach((each) => each.remove());
  form.querySelector(".sc-answer").hidden = true;
  form.onsubmit = (event) => event.preventDefault();
  form.onkeydown = (event) => {
    if (event.key !== "Enter" || !event.target.matches("input, select, .sc-verdict")) return;
    event.preventDefault();
    if (!event.repeat) onEnter?.();
  };
  return form;
}

export function openCard(question, answer, onEnter, guessed = false) {
  const form = createCard(question, onEnter);
  kindOf(form).start?.(form);
  kindOf(form).draw(form, { answer, tries: 0 }, false);
  if (form.dataset.type === "multiple") form.querySelector("legend").append(el("span.st-muted", " Select all that apply."));
  form.querySelector("fieldset").after(el("label.st-check.st-guess", el("input", { type: "checkbox", checked: guessed }), "I guessed"));
  form.addEventListener("input", () => {
    form.querySelector(".sc-verdict").textContent = "";
    form.toggleAttribute("data-unsaved", !isBlankCard(form));
  });
  return form;
}

export const isBlankCard = (form) => !kindOf(form).read(form).join("");

// Returns { answer, right, guessed? }, or null if the answer is incomplete.
export function readCard(form) {
  const kind = kindOf(form);
  const answer = kind.read(form);
  const guessed = form.querySelector(".st-guess input").checked;
  return kind.missing(form, answer) ? null : { answer, right: kind.isRight(form, answer), ...(guessed && { guessed }) };
}

// Like readCard, but tells the reader what is missing.
export function requireAnswer(form) {
  const status = form.querySelector(".sc-verdict");
  status.textContent = kindOf(form).missing(form, kindOf(form).read(form));
  if (status.textContent) status.scrollIntoView({ block: "nearest", behavior: "instant" });
  return readCard(form);
}

export const DONT_KNOW = { answer: [], right: false };

/**
 * Whether a result is for another revision, whose options may not be this one's.
 * @type {(question: {rev: number}, result?: {rev?: number | null}) => boolean}
 */
export const isRewritten = (question, result) => result?.rev !== undefined && result.rev !== question.rev;

/** @type {(question: object, result?: object) => string} */
function verdictOn(question, result) {
  if (!result) return "You didn’t answer this one.";
  if (isRewritten(question, result)) return `You ${result.right ? "got" : "missed"} an earlier version of this question${result.right ? " right, which still counts" : ""}. This is the new version.`;
  if (!result.right) return result.answer.length ? "Not quite." : "You answered “I don’t know”.";
  return result.guessed ? "Correct, but you guessed, so this topic stays in your plan." : "Correct.";
}

// The result is undefined for a question that was left unanswered.
export function gradedCard(question, result, onEnter) {
  const { answer } = !result || isRewritten(question, result) ? DONT_KNOW : result;
  const form = createCard(question, onEnter);
  kindOf(form).draw(form, { answer, tries: answer.length ? 1 : 0 }, true);
  form.dataset.done = "";
  form.querySelector("fieldset").disabled = true;
  for (const row of rowsOf(form)) {
    const [field, feedback] = [fieldOf(row), row.nextElementSibling];
    if (!field.matches("[type=radio], [type=checkbox]")) continue;
    const isKey = feedback.matches(".sc-good");
    if (!isKey && !field.checked) {
      feedback.firstChild.remove();
      row.after(el("details.sc-why-not", el("summary", "Why it’s wrong"), feedback));
      continue;
    }
    row.dataset.result = isKey ? "correct" : "missed";
    feedback.firstChild.textContent = !field.checked ? "Correct answer:" : isKey ? "Why it’s right:" : "Why it’s wrong:";
  }
  const status = form.querySelector(".sc-verdict");
  Object.assign(status, { tabIndex: -1, textContent: verdictOn(question, result) });
  status.dataset.correct = Boolean(result?.right);
  const explanation = form.querySelector(".sc-answer");
  // On these pages, "Review" means the review page.
  const label = explanation.querySelector(".sc-more").firstChild;
  label.textContent = label.textContent.replace("Review", "Read more");
  explanation.replaceWith(...[...explanation.children].slice(1));
  return form;
}

/** @type {(attempt: {question: object, event: object}) => HTMLElement} */
export const attemptCard = ({ question, event }) => gradedCard(question, { ...DONT_KNOW, ...event });
