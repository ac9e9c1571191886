// Readers who follow the plan, and answer whatever a chapter, review or a quiz asks them.
// They never speak, so only a question can clear a topic. It runs after follow_plan.js,
// and uses its helpers. test_clearing.py describes a reader.
/* global input, catalog, save, answer, follow, chapterOf, byId, isoDay, currentDay */
/* global currentPlan, setPlanMark, weakTopics, questionToReview */
/* global createQuiz, savedQuizzes, saveAnswer, finishQuiz */

/** @typedef {(question: object, place: string) => boolean} Knows */

/** @type {Record<string, Knows>} */
const KNOWS = {
  definitions: ({ level }) => level === "basic",
  // The hardest way to learn: every case in a chapter goes wrong first.
  learner: ({ level }, place) => level === "basic" || place !== "chapter",
};

/** @type {(day: number) => void} */
function beginDay(day) {
  let now = new Date(2027, 0, 4 + day, 9).getTime();
  Date.now = () => now++;
}

/** @type {(knows: Knows) => void} */
function sitQuiz(knows) {
  createQuiz(catalog, { scope: "all", mode: "practice" });
  const [{ id, questions }] = savedQuizzes();
  for (const each of questions) {
    const right = knows(byId(catalog.questions, each.id), "quiz");
    saveAnswer(id, each, { answer: ["a"], right });
  }
  finishQuiz(catalog, id);
}

/**
 * Recall questions come last, so that a right one follows every missed case.
 * @type {(task: object, knows: Knows) => void}
 */
function studyChapter({ page, mark }, knows) {
  const questions = Object.keys(chapterOf(page).questions)
    .map((id) => byId(catalog.questions, id))
    .sort((one, other) => one.level.localeCompare(other.level));
  for (const each of questions) answer(each, knows(each, "chapter"));
  setPlanMark(mark, true);
}

/** @type {(topics: string[], knows: Knows) => void} */
function review(topics, knows) {
  for (const id of topics) {
    const question = questionToReview(catalog, { id });
    answer(question, knows(question, "review"), { source: "review", due: true });
  }
}

/** @type {(item: object, knows: Knows) => void} */
function doItem(item, knows) {
  const { task } = item;
  if (item.kind === "review") return review(item.open, knows);
  if (!task) return;
  if (task.kind === "paper") sitQuiz(knows);
  else if (["section", "lesson"].includes(task.kind)) studyChapter(task, knows);
  else if (task.kind === "practice") setPlanMark(task.mark, true);
  else follow(item, [], 1);
}

for (const { kind, missed, days, hasDate } of input.clearing) {
  localStorage.clear();
  beginDay(0);
  const value = hasDate ? isoDay(currentDay() + days) : "";
  save("setting", "interview-date", { at: 1, value });
  sitQuiz(({ topic }) => !missed.includes(topic));
  const weakByDay = [];
  for (let day = 0; day < days; day++) {
    if (day) beginDay(day);
    for (const item of currentPlan(catalog).today)
      if (!item.done) doItem(item, KNOWS[kind]);
    weakByDay.push(weakTopics(catalog));
  }
  console.log(JSON.stringify(weakByDay));
}
