// A quiz in progress: the current question, and the controls for moving between questions.

import { ignoreSlowSecondTap } from "../../../browser/scripts/clicks.js";
import { readRecord } from "../../../browser/scripts/store.js";
import { keepSelection } from "../selection.js";
import { DONT_KNOW, gradedCard, isBlankCard, isRewritten, openCard, readCard, requireAnswer } from "./card.js";
import { answerTo, askable, currentQuestion, finishQuiz, isDontKnow, moveTo, outcomeOf, saveAnswer } from "./quiz-state.js";
import { byId, el, meter, plainButton, plural, primaryButton, sectionName, setChildren, textButton, viewTitle } from "./ui.js";

function questionButtons(quiz, questions, position, go) {
  return questions.map((question, index) => {
    const outcome = outcomeOf(quiz, question);
    const state = quiz.mode === "exam" && outcome !== "unanswered" ? "answered" : outcome;
    const unknown = isDontKnow(quiz, question);
    const properties = { type: "button", "data-result": state, "data-unknown": unknown, "aria-label": `Question ${index + 1}, ${unknown ? "I don’t know" : state}`, "aria-current": index === position };
    return el("button", { ...properties, onclick: () => go(index) }, String(index + 1));
  });
}

export function questionView(catalog, quiz, redraw, onDiscard) {
  const questions = askable(catalog, quiz);
  const position = Math.min(quiz.position, questions.length - 1);
  const question = currentQuestion(catalog, questions[position]);
  const saved = answerTo(quiz, question);
  const isLast = position === questions.length - 1;
  const latest = () => readRecord("quiz", quiz.id) ?? quiz;
  const countOpen = ({ answers }) => questions.filter(({ id }) => !byId(answers, id)).length;
  const [bar, grid] = [el("div"), el("div.st-grid")];

  function showProgress() {
    setChildren(bar, meter(questions.length - countOpen(latest()), questions.length));
    setChildren(grid, questionButtons(latest(), questions, position, go));
  }
  function go(index) {
    moveTo(quiz.id, index);
    redraw();
  }
  function finish() {
    const open = countOpen(latest());
    if (open && !confirm(`You have ${plural(open, "unanswered question")}. Finish the quiz anyway?`)) return;
    finishQuiz(catalog, quiz.id);
    redraw();
  }
  const next = () => (isLast ? finish() : go(position + 1));
  const nextLabel = isLast ? "See results" : "Next";

  function examControls() {
    const advance = () => (isBlankCard(card) || requireAnswer(card)) && next();
    const chosen = isRewritten(question, saved) ? undefined : saved;
    const card = openCard(question, chosen?.answer ?? [], advance, chosen?.guessed);
    const admit = () => {
      const status = card.querySelector(".sc-verdict");
      if (isDontKnow(latest(), question)) status.textContent = "You answered “I don’t know”. You can still change that.";
      else if (isRewritten(question, answerTo(latest(), question))) status.textContent = "This question has changed since you answered it. That answer counts, unless you give a new one.";
    };
    admit();
    card.addEventListener("input", ({ target }) => {
      if (target.closest(".st-guess") && isBlankCard(card)) return admit();
      saveAnswer(quiz.id, question, readCard(card));
      showProgress();
    });
    const giveUp = () => {
      saveAnswer(quiz.id, question, DONT_KNOW);
      card.reset();
      next();
    };
    return [card, primaryButton(nextLabel, advance), plainButton("I don’t know", giveUp), position > 0 && plainButton("Back", () => go(position - 1))];
  }

  function practiceControls() {
    if (saved) return [gradedCard(question, saved, next), primaryButton(nextLabel, next)];
    const submit = (result, click) => {
      if (!result) return;
      if (!result.right) ignoreSlowSecondTap(click); // Next takes this button's place
      saveAnswer(quiz.id, question, result);
      redraw();
    };
    const check = (click) => submit(requireAnswer(card), click);
    const card = openCard(question, [], check);
    keepSelection(card, `${quiz.id}:${question.id}:${question.rev}`);
    return [card, primaryButton("Check", check), plainButton("I don’t know", (click) => submit(DONT_KNOW, click))];
  }

  const [card, ...buttons] = quiz.mode === "exam" ? examControls() : practiceControls();
  const actions = el("div.st-actions.st-sticky", buttons);
  showProgress();
  return [
    el("div.st-panel",
      el("div.st-heading", viewTitle(`Question ${position + 1} of ${questions.length}`),
        quiz.deadline ? el("span.st-timer", { role: "timer" }) : el("span.st-muted", sectionName(byId(catalog.sections, question.quizTopic[0])))),
      bar, card, actions),
    el("div.st-footer", el("details", el("summary", "All questions"), grid), textButton("Discard quiz", onDiscard), textButton("Finish now", finish)),
  ];
}
