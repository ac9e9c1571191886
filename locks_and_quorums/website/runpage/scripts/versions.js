// A cell's methods for choosing between the reader's saved versions and the course's code.

import { codeBlock } from "./dom.js";

export const versions = {
  useCurrentModel() {
    for (const cell of this.page.cells) if (cell.yours?.querySelector(".run-outdated")) cell.clearResult();
    for (const cell of this.model.filter((each) => each.isEdited)) {
      cell.replace(cell.book, false);
      cell.tell(`This is the current code. Your version is saved below${cell.editor ? "" : ", and Edit can bring it back"}.`);
    }
    this.runButton.focus();
  },

  confirmCode() {
    this.isOutdated = false;
    this.keep(this.code, true);
    this.runButton.focus();
  },

  // The reader's own edit is set aside, because an editor's undo doesn't outlive the page.
  /** @type {(text: string, isOutdated: boolean) => void} */
  replace(text, isOutdated) {
    const edit = { book: this.book, mine: this.code, model: this.writtenFor };
    this.isOutdated = isOutdated;
    this.put(text);
    if ([text, this.book].includes(edit.mine)) return;
    this.save({ mine: text, older: [...this.saved.older.filter(({ mine }) => mine !== edit.mine), edit] });
    this.paintEdit();
    if (this.editor) this.showOlder();
  },

  // The book's cell is another one since the reader edited it: both are shown.
  showOlder() {
    const [older] = this.saved.older;
    if (!older) return;
    const decided = () => {
      this.save({ mine: this.saved.mine, older: this.saved.older.filter(({ mine }) => mine !== older.mine) });
      this.showOlder();
    };
    const isOutdated = this.isForAnotherModel(older);
    const words = older.book === this.book && !isOutdated
      ? "You also have this version of the cell."
      : `This ${isOutdated ? "model" : "cell"} has changed since you edited it. Here is the version you saved.`;
    const count = this.saved.older.length;
    this.olderNotice = this.notice(count > 1 ? `${words} It's the first of ${count}, and either button shows the next.` : words, [codeBlock(older.mine)], [
      ["Use this version", () => { this.replace(older.mine, isOutdated); decided(); }],
      ["Discard this version", decided],
    ]);
  },
};
