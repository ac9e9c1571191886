// Gives the figures of the room their controls. Without this script the results that are in
// the page can still be read.

import { all } from "./dom.js";
import { knobs } from "./knobs.js";

// Returns what shows a kernel's answer in the last of the figures, if it has knobs.
export function prepareFigures(root, tell) {
  let show;
  for (const figure of all(root, "figure.xp-figure[data-knobs]:not([data-ready])")) {
    figure.dataset.ready = "yes";
    show = knobs(figure, tell);
  }
  return show;
}
