// The ways back to the book's code, each named by what it takes away.

import { button, make } from "./dom.js";
import { codeInCourse, codeOnPage, discardEach, hasSavedCode } from "./edits.js";

const PAUSE = 1000; // ms in which a second press is no answer to the question
const cells = (count) => `${count} cell${count === 1 ? "" : "s"}`;

// The buttons that have something to discard, and no two that would do the same.
export function discards(cell) {
  const here = cell.isEdited ? 1 : 0;
  const onPage = codeOnPage().length;
  const inCourse = codeInCourse().length;
  const extentOf = (records) => (records.some(({ older }) => older.length) ? ", and the other versions that you saved" : "");
  const made = [];
  // An open editor can undo it.
  if (here && cell.editor) made.push(button("Discard my code in this cell", () => cell.discard()));
  else if (here) made.push(asking("in this cell", () => cell.discard()));
  if (onPage > here) made.push(asking(`on this page (${cells(onPage)})`, (where) => cell.discardAll(codeOnPage(), where), extentOf(codeOnPage())));
  if (inCourse > onPage) made.push(asking(`in the whole course (${cells(inCourse)})`, (where) => cell.discardAll(codeInCourse(), where), extentOf(codeInCourse())));
  return made;
}

// What can't be undone is asked about once more, in place; leaving the button calls it off.
function asking(where, discard, extent = "") {
  const name = `Discard my code ${where}`;
  const ask = make("span", { role: "status" }); // from the start, so that it is heard
  let asked = 0; // ms since the page began
  const made = button(name, () => {
    if (!asked) {
      asked = performance.now();
      made.dataset.asks = "";
      made.style.minWidth = `${made.offsetWidth}px`; // so that it stays under the finger
      made.textContent = "Yes, discard it";
      ask.textContent = ` This discards your code ${where}${extent}. Press again to confirm.`;
    } else if (performance.now() - asked > PAUSE) {
      callOff();
      discard(where);
    }
  });
  const callOff = () => {
    asked = 0;
    delete made.dataset.asks;
    made.textContent = name;
    ask.textContent = "";
  };
  made.addEventListener("blur", () => asked && callOff());
  return make("span", {}, made, ask);
}

// A cell's methods that those buttons call.
export const discarding = {
  // Only the code that the cell holds. Each version that was set aside has its own button.
  discard() {
    savedWork.discardSolution(this.id, this.code);
    this.putBook();
    this.tellDiscarded("in this cell");
  },

  discardAll(records, where) {
    for (const cell of this.page.cells) if (hasSavedCode(cell)) cell.putBook();
    discardEach(records);
    for (const cell of this.page.cells) if (!hasSavedCode(cell)) cell.olderNotice?.remove();
    savedWork.announceStoreChange();
    this.tellDiscarded(where);
  },

  putBook() {
    this.put(this.book);
    for (const cell of this.model) cell.clearResult();
    this.paintEdit();
    this.paintSolved();
    this.page.paintMores(this);
  },

  tellDiscarded(where) {
    this.page.paintMores(this);
    this.runButton.focus();
    this.tell(`Your code ${where} was discarded, and the original is restored.`);
  },
};
