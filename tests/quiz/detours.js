// Readers who leave the plan in the middle of a day. It runs after imperfect_readers.js,
// and uses its helpers. test_plan_promises.py describes a reader.
/* global input, catalog, save, follow, cardOf, setClock, startStudying, studyFor */
/* global setDate, currentPlan, isoDay, nextItem, setPlanMark, linesLeftOut */
/* global progressSoFar */

const enter = (id, value) =>
  save("setting", id, { at: Date.now(), value: String(value) });
const itemsAhead = ({ later }) => later.flatMap(({ items }) => items);
const oneOf = (list, luck) => list[Math.floor(luck * list.length)];
const moreMinutes = ({ situation }, luck) =>
  situation.minutes + oneOf([15, 30, 60], luck);

function complete(item) {
  if (!item || item.done) return;
  follow(item, [], 1);
  // Its question may have been today's review, and would then count as a retry.
  if (item.task?.kind === "section") setPlanMark(item.task.mark, true);
}

// Each takes the plan, and a number from 0 to 1 that decides the details.
const DETOURS = {
  "work ahead"({ today }, luck) {
    today.forEach(complete);
    for (let n = 0; n <= luck * 3; n++) complete(nextItem(currentPlan(catalog)));
  },
  "skip ahead"(plan, luck) {
    const tasks = itemsAhead(plan).filter(({ task }) => task?.mark && !task.mock);
    complete(oneOf(tasks, luck));
  },
  "early mock": (plan) =>
    complete(itemsAhead(plan).find(({ task }) => task?.kind === "mock")),
  review({ situation: { topics, today } }) {
    const due = topics.filter((each) => (each.due ?? Infinity) <= today);
    complete({ kind: "review", topics: due.map(({ id }) => id).filter(cardOf) });
  },
  "more minutes": (plan, luck) => enter("minutes-per-day", moreMinutes(plan, luck)),
  "fewer minutes": ({ situation }) =>
    enter("minutes-per-day", Math.max(20, situation.minutes - 15)),
  "later date"({ situation: { interview } }, luck) {
    if (interview) enter("interview-date", isoDay(interview + oneOf([1, 2, 7], luck)));
  },
  "other date": (_, luck) => setDate(oneOf([3, 5, 9], luck)),
  "no date": () => setDate(null),
  "other problems"({ situation }, luck) {
    const designs = situation.pages.filter(({ role }) => role === "design");
    const chosen = designs.filter((_, n) => Math.floor(luck * 2 ** (n + 1)) % 2);
    enter("worked-problems", chosen.map(({ page }) => page).join(", ") || "none");
  },
  "take advice"(plan, luck) {
    const lines = linesLeftOut(plan);
    const advice = /fit at (?:(\d+)\shr\s)?(?:(\d+)\smin)?/;
    const line = oneOf(
      lines.filter((each) => advice.test(each)),
      luck,
    );
    if (!line) return undefined;
    const [, hours = 0, minutes = 0] = line.match(advice);
    enter("minutes-per-day", 60 * hours + Number(minutes));
    return line;
  },
};

function snapshotOf(plan) {
  const { pages, minutes, interview } = plan.situation;
  function describe({ id, kind, page, done, minutes }) {
    const { role, value } = pages.find((each) => each.page === page) ?? {};
    return { id, kind, page, done, minutes, role, value };
  }
  const tasksIn = (items) =>
    items.flatMap(({ task, minutes }) => (task ? describe({ ...task, minutes }) : []));
  return {
    minutes,
    hasDate: interview !== null,
    covered: progressSoFar(plan).rows[0][1],
    today: tasksIn(plan.today),
    later: plan.later.map(({ items }) => tasksIn(items)),
    leftOut: plan.leftOut.map(describe),
    lines: linesLeftOut(plan, 0),
  };
}

for (const reader of input.restless) {
  startStudying(reader);
  for (let day = 0; day < reader.leavesOn; day++) studyFor(reader, day);
  setClock(reader.leavesOn, 10);
  currentPlan(catalog).today.slice(0, reader.itemsFirst).forEach(complete);
  let plan = currentPlan(catalog);
  for (const [n, [action, luck]] of reader.detours.entries()) {
    setClock(reader.leavesOn, 11 + n);
    const before = snapshotOf(plan);
    const foreseen =
      action === "more minutes" &&
      plan.leftOutAt(moreMinutes(plan, luck)).map(({ id }) => id);
    const advice = DETOURS[action](plan, luck);
    plan = currentPlan(catalog);
    const after = snapshotOf(plan);
    console.log(
      JSON.stringify({ name: reader.name, action, advice, foreseen, before, after }),
    );
  }
}
