// The reader's place in the guided sequence. It follows the same rules as guide.py.

// `onDone` is called at the guide's end, or once a reader who left it has used all of its controls.
export function createGuide(steps, apply, onDone) {
  const untried = new Set(steps.flatMap((step) => step.actions ?? []).map(([name]) => name));
  let awaited, ticksLeft, prediction, lastWord;
  const guide = {
    index: -1,
    step: undefined,
    isReady: () => Boolean(guide.step) && !awaited && ticksLeft <= 0,
    isHeld: () => guide.isReady() && -ticksLeft >= guide.step.pauses_after,
    wasLeft: () => !guide.step && guide.index < steps.length,
    isRevealed: (name) => !guide.step || !steps.some((step, index) => index > guide.index && step.reveals?.includes(name)),
    // A step that answers the reader's prediction has the verdict as its title.
    line() {
      if (!guide.step?.answer || !prediction) return guide.step ?? lastWord;
      if (prediction === guide.step.answer) return { ...guide.step, title: "As you predicted." };
      // On a green banner, a wrong prediction would look right.
      return { ...guide.step, title: "Not as you predicted.", tone: guide.step.tone === "good" ? "wait" : guide.step.tone };
    },
    next(choice) {
      if (guide.step?.choices?.length) prediction = choice;
      for (const action of guide.step?.actions ?? []) {
        apply(...action);
        untried.delete(action[0]);
      }
      lastWord = guide.step?.button || guide.step?.choices?.length ? undefined : guide.step;
      guide.step = steps[++guide.index];
      if (!guide.step && steps.length) onDone();
      awaited = guide.step?.until;
      ticksLeft = guide.step?.ticks;
      settle();
    },
    observe(events) {
      if (!guide.step) return;
      if (!awaited) ticksLeft--;
      else if (events.some((event) => Object.keys(awaited).every((key) => event[key] === awaited[key]))) awaited = null;
      settle();
    },
    // Whether this action is the one that the step's button offers.
    expects: (name, value) => guide.isReady() && String(guide.step.actions) === String([name, value]),
    // Goes to where another guide was left. `tick` advances the model.
    catchUp(other, tick) {
      while (guide.index < other.index) (guide.isReady() ? guide.next : tick)();
      prediction = other.prediction;
    },
    get prediction() { return prediction; },
    // `control` is the one that the reader used instead, if any.
    leave(control) {
      guide.step = lastWord = undefined;
      untried.delete(control);
      if (steps.length && !untried.size) onDone();
    },
  };
  function settle() {
    if (guide.isReady() && !guide.step.button && !guide.step.choices?.length) guide.next();
  }
  guide.next();
  return guide;
}
