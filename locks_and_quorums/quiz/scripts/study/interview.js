// Interview practice: the list of topics, and one topic at a time. The address names the
// topic, so that reloading, going back and links from the cheat sheet all work.

import { onStoreChange } from "../../../browser/scripts/storage.js";
import { plausibleTime } from "./clock.js";
import { dueName } from "./days.js";
import { askedLine, assessment, failedAloud, interviewCard, lastAttempt, recordInterview, scoreLine, strongAnswer, writtenAnswer } from "./interview-card.js";
import { nextInPlan } from "./plan-items.js";
import { currentPlan } from "./plan-state.js";
import { returnDay } from "./review-misses.js";
import { scheduleOf } from "./schedule.js";
import { actionRow, createStage, el, focusView, linkButton, listRow, meter, plainButton, primaryButton, sectionName, setChildren, textButton, viewTitle } from "./ui.js";

function topicList(catalog, topics) {
  return catalog.sections.map((section) => {
    const rows = topics.filter(({ id }) => id[0] === section.id).map((topic) => {
      const last = lastAttempt(topic);
      const result = last && el("span.st-pill", { "data-result": last.passed ? "correct" : "missed" }, `${last.covered} of ${last.total} points`);
      return listRow(el("a", { href: `#practice-${topic.id}` }, topic.title), result);
    });
    return rows.length > 0 && [el("h3", sectionName(section)), el("ul.st-list", rows)];
  });
}

/** @type {(catalog: object, plan: object, topic: {id: string}) => string} */
function whenItReturns(catalog, plan, topic) {
  const day = returnDay(catalog, plan, topic);
  return day ? ` This topic will come back ${dueName(day)}.` : " This topic is on your weak list, but your plan has no room for it in the days ahead.";
}

function followUpView(interview, result, returns) {
  return [
    askedLine(interview),
    scoreLine(result, !result.passed && returns),
    writtenAnswer(result.text),
    strongAnswer(interview),
    el("h3", "Follow-up questions"),
    el("p.st-muted", "Answer each one aloud, then open it to compare."),
    interview.followUps.map(([question, answer]) => el("details.st-fold", el("summary", { innerHTML: question }), el("p", { innerHTML: answer }))),
  ];
}

export function startInterview(root, catalog) {
  const stage = createStage(root);
  const pages = Object.keys(catalog.pages);
  const topics = catalog.topics.filter(({ id }) => catalog.interviews[id]).sort((one, other) => pages.indexOf(one.page) - pages.indexOf(other.page));
  const offered = new Set();
  const chosen = () => topics.find(({ id }) => location.hash === `#practice-${id}`);

  const spokenItems = (plan) => plan.today.filter(({ kind }) => kind === "rehearse" || kind === "speak");
  const spokenItem = (plan, { id }) => spokenItems(plan).find((item) => item.topics.includes(id));

  // The plan's topics come first, then missed ones, new ones and the least recently practiced.
  function next() {
    const planned = spokenItems(currentPlan(catalog)).flatMap(({ open }) => open);
    const priority = (topic) => (planned.includes(topic.id) ? planned.indexOf(topic.id) - topics.length - 1 : failedAloud(topic) || scheduleOf(catalog, topic)?.last.passed === false ? -1 : plausibleTime(lastAttempt(topic)?.at ?? 0));
    const ranked = topics.filter((topic) => !offered.has(topic)).map((topic) => [priority(topic), topic.id]).sort(([one], [other]) => one - other);
    location.hash = ranked.length ? `practice-${ranked[0][1]}` : "topics";
  }

  function drawOverview() {
    if (offered.size === topics.length) offered.clear();
    const practiced = topics.filter(lastAttempt).length;
    setChildren(stage,
      el("div.st-panel",
        viewTitle(practiced ? `${practiced} of ${topics.length} topics practiced` : `${topics.length} interview questions`),
        practiced > 0 && meter(practiced, topics.length),
        el("p", "The topics in today’s plan come first, followed by ones you’ve missed or haven’t tried. You can also pick a topic below."),
        actionRow(primaryButton("Start practicing", next))),
      topicList(catalog, topics));
  }

  function drawTopic(topic) {
    offered.add(topic);
    const interview = catalog.interviews[topic.id];
    const show = (title, ...content) => setChildren(stage, el("div.st-panel", el("div.st-heading", viewTitle(title), el("a", { href: "#topics" }, "All topics")), content));
    const item = spokenItem(currentPlan(catalog), topic);
    const position = item?.open.includes(topic.id) ? `${item.topics.length - item.open.length + 1} of ${item.topics.length}` : [...offered].indexOf(topic) + 1;
    function onScored(result) {
      const revert = recordInterview(topic, result);
      // The score stands until another replaces it, because the reader has seen the answer.
      const rescore = () => {
        show(topic.title, askedLine(interview), assessment(topic, interview, result.text, (changed) => {
          revert();
          onScored(changed);
        }));
        focusView(stage);
      };
      const plan = currentPlan(catalog);
      const endsItem = spokenItem(plan, topic)?.done;
      show(topic.title, followUpView(interview, result, whenItReturns(catalog, plan, topic)), actionRow((endsItem ? plainButton : primaryButton)("Next question", next), linkButton("Read the chapter", catalog.pages[topic.page]?.href)));
      stage.append(el("div.st-footer", textButton("Change your score", rescore)));
      if (endsItem) stage.append(el("div.st-panel.st-plan-next", nextInPlan(catalog, plan)));
      focusView(stage);
    }
    // The topic's name often gives the answer away, so it appears only afterward.
    show(`Question ${position}`, interviewCard(topic, interview, onScored, next));
  }

  const draw = () => (chosen() ? drawTopic(chosen()) : drawOverview());
  addEventListener("hashchange", () => {
    if (document.getElementById(location.hash.slice(1))) return; // such as the skip link
    draw();
    focusView(stage);
  });
  onStoreChange(() => stage.querySelector(".st-list") && drawOverview(), ["interview"]);
  draw();
}
