// The breaker's view: it remembers recent events, and says what they amount to.

import { createCanvas } from "../../../figures/live/scripts/canvas.js";
import { drawBreaker, FLIGHT, HISTORY, SAMPLE, TICKS_PER_SECOND } from "./picture.js";

export function createView(stage, player) {
  const pen = createCanvas(stage, player);
  const state = { threads: Array(50).fill(null), breaker: { state: "off" }, hung: 0, marks: [], history: [], pages: [], rates: {} };
  let now = 0, falseAlarms = [], lastRefused = -Infinity, tuning;
  const isOpen = () => ["open", "half-open", "rejecting"].includes(state.breaker.state);

  function absorb(events, tick) {
    now = tick;
    const latest = `${player.settings.threshold} ${player.settings.errors}`;
    if (latest !== tuning) [tuning, falseAlarms] = [latest, []];
    if (tick % SAMPLE === 0) state.history = [...state.history.slice(1 - HISTORY), { full: 0, fallback: 0, error: 0 }];
    for (const event of events) {
      if (event.kind === "service") state.hung = event.hung;
      if (event.kind === "refused") lastRefused = tick;
      if (event.kind === "breaker") {
        if (event.state === "open" && state.breaker.state === "closed" && !state.hung) falseAlarms = [...falseAlarms.slice(-1), tick];
        state.breaker = { ...event, since: event.state === state.breaker.state ? state.breaker.since : tick };
      }
      if ("thread" in event) state.threads[event.thread] = event.kind === "called" ? { tick, trial: event.trial } : null;
      if (event.page) {
        state.pages.push({ tick, page: event.page });
        state.history.at(-1)[event.page]++;
      }
      if (event.page || event.kind === "called") state.marks.push({ ...event, tick });
    }
    state.history.at(-1).isOpen = isOpen();
    while (state.marks[0]?.tick < tick - FLIGHT) state.marks.shift();
    while (state.pages[0]?.tick <= tick - TICKS_PER_SECOND) state.pages.shift();
  }

  function countPages() {
    state.rates = { full: 0, fallback: 0, error: 0 };
    for (const { page } of state.pages) state.rates[page]++;
    return state.rates;
  }

  function narrate() {
    const { settings } = player, phase = state.breaker.state;
    const line = (tone, title, text) => ({ tone, title, text });
    const served = settings.fallback ? "users get the fallback" : "users get an error";
    // A recent refusal is out of date once the breaker has opened, the service is back or timeouts have emptied the pool.
    const isCrowded = 2 * state.threads.filter(Boolean).length >= state.threads.length;
    if (now - lastRefused < TICKS_PER_SECOND && state.hung && isCrowded && !isOpen()) {
      if (settings.timeout) return line("bad", "Out of threads.", "Calls time out, but new ones block the threads again.");
      return line("bad", "Out of threads.", settings.breaker ? "Without a timeout, no call fails, so the breaker has nothing to count." : "Every thread is waiting for the service.");
    }
    const isFlapping = falseAlarms.length === 2 && now - falseAlarms[0] < (2 * settings.cooldown + 15) * TICKS_PER_SECOND;
    if (isFlapping && phase !== "off" && !state.hung && settings.errors > 0 && settings.errors < 100) {
      return line("bad", "Flapping.", `The breaker keeps opening, although ${100 - settings.errors}% of calls would succeed. Try a higher threshold.`);
    }
    if (phase === "half-open") return line("wait", "Half-open.", state.hung && !settings.timeout ? "Without a timeout, the trial call never ends." : "One trial call decides whether the breaker closes.");
    if (phase === "open" || phase === "rejecting") {
      const isDown = state.hung || settings.errors === 100;
      return line("wait", "Failing fast.", isDown ? `The breaker rejects calls, so ${served}.` : `The service is up, but ${served} until a trial call succeeds.`);
    }
    if (state.hung) return line("bad", "Hung.", "Calls are piling up.");
    if (settings.errors) return line("plain", "Some errors.", `${settings.errors}% of calls fail. ${settings.breaker ? "Which threshold makes the breaker flap?" : "Try the breaker."}`);
    return line("good", "Healthy.", player.replaying ? "Every call succeeds." : "Hang the service or raise its error rate, and see what each protection does.");
  }

  return {
    absorb,
    narrate,
    draw(time) {
      countPages();
      drawBreaker(pen, state, player, time);
    },
    summary() {
      const { full, fallback, error } = countPages();
      return `The service is ${state.hung ? "hung" : "up"}, the breaker is ${state.breaker.state}, and ${state.threads.filter(Boolean).length} of 50 threads are busy. `
        + `In the last second, users got ${full} full pages, ${fallback} fallbacks and ${error} errors.`;
    },
  };
}
