// The last half minute of attempts and goodput.

import { CAPACITY, SECOND, clamp, mix } from "./history.js";

const WINDOW = 30 * SECOND, SAMPLE = 20;
const SWITCHES = { backoff: "backoff", budget: "budget", deadline: "deadlines", shed: "shedding" };

export function drawChart(canvas, history, now) {
  const [width, height] = canvas.begin(), left = 34, right = width - 76, top = 19, bottom = height - 20, ticks = [];
  for (let tick = Math.max(SECOND, Math.ceil((now - WINDOW) / SAMPLE) * SAMPLE); tick < now; tick += SAMPLE) ticks.push(tick);
  ticks.push(now);
  const attempts = (tick) => history.rate(tick, "attempts"), goodput = (tick) => history.rate(tick, "good");
  const scale = Math.max(330, ...ticks.map(attempts));
  const xOf = (tick) => mix(right, left, (now - tick) / clamp(now - SECOND, 1, WINDOW)), yOf = (value) => mix(bottom, top, value / scale);
  const points = (value, times = ticks) => times.flatMap((tick) => [xOf(tick), yOf(value(tick))]);

  let labelEnd = 2;
  function label(words, x, color) {
    const half = canvas.measure(words, { weight: 600 }) / 2, center = clamp(x, labelEnd + half, right + 14 - half);
    if (center + half > right + 14) return;
    canvas.text(words, center, 10, { color, align: "center", weight: 600 });
    labelEnd = center + half + 6;
  }
  const labels = [];
  ticks.forEach((tick, index) => {
    const { stalledFor } = history.at(tick);
    if (!stalledFor || (index + 1 < ticks.length && history.at(ticks[index + 1]).stalledFor)) return;
    const from = Math.max(left, xOf(tick - stalledFor));
    canvas.box(from, top, xOf(tick) - from, bottom - top);
    canvas.fill("wait", 0.16);
    labels.push(["stall", (from + xOf(tick)) / 2, "wait"]);
  });
  for (const [tick, name, value] of history.changes.filter(([tick]) => tick <= now && tick > now - WINDOW)) {
    canvas.line(xOf(tick), top, xOf(tick), bottom);
    canvas.stroke("ink", 1, 0.45);
    labels.push([SWITCHES[name] + (value ? "" : " off"), xOf(tick), "ink"]);
  }
  for (const each of labels.sort((one, other) => one[1] - other[1])) label(...each);

  for (const value of [0, CAPACITY, 300]) {
    canvas.line(left, yOf(value), right, yOf(value));
    canvas.stroke(value === CAPACITY ? "dim" : "line", 1, 1, value === CAPACITY ? [2, 4] : []);
    canvas.text(value, left - 5, yOf(value), { align: "right" });
  }
  canvas.line(...points(attempts), ...points((tick) => attempts(tick) - history.rate(tick, "retries"), [...ticks].reverse()));
  canvas.fill("bad", 0.2);
  canvas.line(...points(goodput), right, bottom, xOf(ticks[0]), bottom);
  canvas.fill("good", 0.24);
  canvas.text("Per second (dotted: capacity)", left, height - 9);

  const lower = clamp(yOf(goodput(now)), 0, height - 24), upper = clamp(yOf(attempts(now)), 14, lower - 35);
  for (const [name, value, y, color, weight] of [["on time", goodput, lower, "good", 2.6], ["attempts", attempts, upper, "ink", 1.5]]) {
    canvas.line(...points(value));
    canvas.stroke(color, weight);
    canvas.circle(right, yOf(value(now)), 3);
    canvas.fill(color);
    canvas.text(value(now), right + 12, y - 2, { color, size: 19, weight: 700 });
    canvas.text(name, right + 12, y + 13, { color });
  }
}
