// Readers who do all that the plan asks, and what it tells them meanwhile. It runs after
// imperfect_readers.js, and uses its helpers. test_more_time.py describes a reader.
/* global input, catalog, startStudying, setClock, work, answer, chance, currentPlan */
/* global whatWontFit, nextReview, dueName, reviewDay, byId, triesOf, questionToReview */

// Review breaks ties between questions at random.
Math.random = () => 0.5;

// A review is answered one card at a time, and each card makes its promise.
function answerCards(reader, day, item) {
  return item.topics.map((id, index) => {
    setClock(day, 11, index);
    const topic = byId(catalog.topics, id);
    const isRight = chance(`${reader.name} ${day} ${id}`) >= reader.wrong;
    answer(questionToReview(catalog, topic), isRight, { source: "review", due: true });
    const when = nextReview(catalog, topic);
    const names = [1, 2, 3, 4, 5, 6].map((days) => dueName(reviewDay() + days));
    const ahead = names.indexOf(when) + 1;
    return { id, when, ahead, tries: triesOf(catalog, topic).length };
  });
}

function followDay(reader, day) {
  setClock(day, 10);
  const plan = currentPlan(catalog);
  const log = { cards: [], done: [] };
  if (reader.readsAdvice) log.advice = whatWontFit(catalog, plan).lines;
  log.tries = Object.fromEntries(
    plan.histories.map(({ topic, tries }) => [topic.id, tries.length]),
  );
  setClock(day, 11);
  for (const item of plan.today.filter(({ done }) => !done && !reader.isIdle)) {
    const { kind, task } = item;
    if (kind === "review" && reader.readsCards) {
      log.cards = answerCards(reader, day, item);
      setClock(day, 12);
    } else if (work(reader, day, item, Infinity).done && task) {
      const topics = (task.misses ?? []).map(({ topic }) => topic.id);
      log.done.push({ kind: task.kind, topics });
    }
  }
  return log;
}

for (const reader of input.followers) {
  startStudying(reader);
  reader.failed = [];
  const days = Array.from({ length: reader.first + 1 }, (_, day) => day);
  console.log(JSON.stringify(days.map((day) => followDay(reader, day))));
}
