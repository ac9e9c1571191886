// Readers who make mistakes and miss days. It runs after follow_plan.js, and uses its
// helpers. test_plan_promises.py describes a reader.
/* global input, catalog, save, append, answer, cardOf, takeQuiz, follow */
/* global isoDay, currentDay, currentPlan, progressSoFar, byId, makePlan */

// A hash, so that the same answer on the same day goes wrong under any planner.
function chance(text) {
  let hash = 2166136261;
  for (const letter of text) {
    hash = Math.imul(hash ^ letter.charCodeAt(0), 16777619);
    hash ^= hash >>> 15;
  }
  return (Math.imul(hash, 2654435761) >>> 0) / 2 ** 32;
}

function setClock(day, hour, minute = 0) {
  const now = new Date(2027, 0, 4 + day, hour, minute).getTime();
  Date.now = () => now;
}

const rowOf = ({ kind, minutes, task }) => ({
  kind: task?.kind ?? kind,
  page: task?.page,
  id: task?.id,
  minutes,
});

// The tasks on a page that nobody asked for.
function optionalOn({ role, value, whole, practice, change }) {
  if (role === "mock") return [];
  const isExtra = role === "other" || (role === "design" && value < 1);
  return [isExtra && whole, role !== "design" && practice, change].filter(Boolean);
}

const withoutOptional = (page) =>
  Object.fromEntries(
    Object.entries(page).filter(([, each]) => !optionalOn(page).includes(each)),
  );

// The kinds of task on each day, and the same if there were no optional work to choose.
function kindsByDay({ situation, today, later }) {
  const optional = situation.pages.flatMap(optionalOn);
  const kindOf = ({ task }) => (optional.includes(task) ? "optional" : task?.kind);
  const kinds = (days) => days.map(({ items }) => items.map(kindOf));
  const plan = kinds([{ items: today }, ...later]);
  if (!plan.flat().includes("optional")) return {};
  const pages = situation.pages.map(withoutOptional);
  return { plan, bare: kinds(makePlan({ ...situation, pages }).days) };
}

// The missed sections that don't fit, and the same if there were no lesson or paper.
function missesLeftOut({ situation }) {
  const missesOf = (each) =>
    makePlan(each).leftOut.flatMap(({ kind, id }) => (kind === "section" ? id : []));
  const pages = situation.pages.map((page) =>
    page.brief ? { ...page, whole: undefined } : page,
  );
  const bare = { ...situation, pages, paper: undefined };
  return { missesLeftOut: [situation, bare].map(missesOf) };
}

function recall(reader, day, { kind, topics, minutes }, spent) {
  const { name, wrong, wrongAloud } = reader;
  for (const id of topics.slice(0, (topics.length * spent) / minutes)) {
    const luck = chance(`${name} ${day} ${id}`);
    const passed = luck >= wrongAloud;
    const attempt = { covered: passed ? 4 : 1, total: 4, passed, text: "" };
    if (kind !== "review") append("interview", id, "attempts", attempt);
    else answer(cardOf(id), luck >= wrong, { source: "review", due: true });
    if (luck < (kind === "review" ? wrong : wrongAloud))
      reader.failed.push({ kind, page: byId(catalog.topics, id).page });
  }
}

function finishTask(reader, item) {
  if (item.task.kind !== "paper") return follow(item, [], reader.covered);
  const topics = catalog.topics.filter(
    ({ id }) => chance(`${reader.name} paper ${id}`) < reader.wrong,
  );
  takeQuiz(topics.map(({ id }) => id));
  reader.failed.push(...topics.map(({ page }) => ({ kind: "paper", page })));
}

// Work on a page can be continued another day, but a mock interview is one sitting.
function workOnPage(reader, item, room) {
  const { id, kind, minutes } = item.task;
  const needed = minutes - (reader.begun[id] ?? 0);
  if (kind === "mock" && room < needed) return { spent: 0, done: false };
  const spent = Math.min(needed, item.minutes, room);
  const done = spent >= needed && room > 0;
  reader.begun[id] = done ? 0 : minutes - needed + spent;
  if (done) finishTask(reader, item);
  return { spent, done };
}

function work(reader, day, item, room) {
  if (item.done) return { spent: 0, done: true };
  if (item.task) return workOnPage(reader, item, room);
  const spent = Math.min(item.minutes, room);
  if (item.topics) recall(reader, day, item, spent);
  return { spent, done: spent === item.minutes };
}

function studyFor(reader, day) {
  setClock(day, 10);
  const plan = currentPlan(catalog);
  setClock(day, 11);
  reader.failed = [];
  const effort = reader.effort[day];
  let room = effort === 1 ? Infinity : effort * reader.minutes;
  const items = plan.today.filter(({ kind }) => kind !== "quiz");
  const rows = items.map((item) => {
    const result = work(reader, day, item, room);
    room -= result.spent;
    return { ...rowOf(item), ...result };
  });
  // A score changes the days ahead at once.
  const isScored = rows.some(({ kind }) => kind === "mock" || kind === "paper");
  const shown = isScored ? currentPlan(catalog) : plan;
  const tomorrow = shown.later[0].items.map(rowOf);
  const counts = [plan, shown].flatMap((each) => progressSoFar(each).rows);
  const leftOut = plan.leftOut.map((task) => rowOf({ task }));
  const isShort = leftOut.some(({ kind }) => kind === "section");
  const more = { ...kindsByDay(plan), ...(isShort && missesLeftOut(plan)) };
  const later = plan.later.flatMap(({ items }) =>
    items.flatMap(({ task }) => (task?.misses?.length ? task.page : [])),
  );
  return { rows, tomorrow, later, leftOut, counts, failed: reader.failed, ...more };
}

function setDate(days) {
  const value = days === null ? "" : isoDay(currentDay() + days);
  save("setting", "interview-date", { at: Date.now(), value });
}

function startStudying(reader) {
  localStorage.clear();
  reader.begun = {};
  setClock(0, 9);
  save("setting", "minutes-per-day", { at: 1, value: String(reader.minutes) });
  setDate(reader.first);
  if (reader.missed) takeQuiz(reader.missed);
}

for (const reader of input.imperfect) {
  startStudying(reader);
  const log = reader.effort.map((_, day) => {
    setClock(day, 9);
    if (day === reader.changeOn) setDate(reader.days - day);
    return studyFor(reader, day);
  });
  console.log(JSON.stringify(log));
}
