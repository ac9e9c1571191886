// What a simulation says about the reader's current position.

import { make } from "./dom.js";

export const movesPhrase = (number) => `${number} move${number === 1 ? "" : "s"}`;

export function narrationNote(tone, lead, ...sentences) {
  return make("p", { className: `sim-note sim-${tone}` }, make("b", { textContent: lead }), ` ${sentences.filter(Boolean).join(" ")}`);
}

export function progressLabel({ stage, path, shortest, detour }) {
  if (stage.kind === "walkthrough") return path.length ? `Step ${path.length} of ${shortest.length}` : `${shortest.length} step${shortest.length === 1 ? "" : "s"}`;
  const made = path.length ? `Move ${path.length}` : "Your move";
  return stage.kind === "challenge" && !detour ? `${made} · Solvable in ${movesPhrase(shortest.length)}` : made;
}

// Returns the note for a run that is over, one way or the other.
export function outcomeNote({ stage, completed, violation, detour, deadEnd }) {
  if (detour && stage.kind === "fix") return narrationNote("wait", "The case that this fix is for is now out of reach.", `Go back ${movesPhrase(detour)} to try it.`, stage.hint);
  if (detour) return narrationNote("wait", "The goal is now out of reach.", deadEnd, `Go back ${movesPhrase(detour)} and try something else.`);
  if (!completed) return "";
  if (stage.kind === "fix") return narrationNote("good", stage.title === "Try the fix" ? "The fix holds." : "No run breaks it.", stage.conclusion, stage.coverage);
  // A challenge with another title may show a trade-off rather than a bug.
  const won = stage.title === "Break it" ? "You broke it." : "Goal reached.";
  if (violation) return narrationNote("bad", stage.kind === "challenge" ? won : "Violation:", violation, stage.conclusion);
  return stage.conclusion && narrationNote("good", "", stage.conclusion);
}
