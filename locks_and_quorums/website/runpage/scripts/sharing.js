// A cell's methods for making a link to its code, and for offering the code in a link.

import { codeBlock, make } from "./dom.js";
import { isStale } from "./staleness.js";

// What a link brought is decided about: a page that is loaded again does not offer it anew.
const leaveLink = () => history.replaceState(null, "", location.pathname + location.search);

export const sharing = {
  // `edits` maps cells to their code. A link with `others` has every edit that its cell runs
  // with, so the remaining cells need their original code to give the sender's result.
  offer(edits, { moves, model, others }) {
    this.moves = moves;
    const wanted = [...new Map([...(others ? this.program : []).map((cell) => [cell, cell.book]), ...edits])];
    const changes = wanted.filter(([cell, code]) => cell.code !== code);
    if (!changes.length) {
      this.tell("This cell already has the code from the link.");
      this.expose(this.controls);
      return;
    }
    const isOutdated = (cell) => cell.isForAnotherModel({ book: cell.book, model });
    const edited = [...edits].filter(([cell, code]) => code !== cell.book || edits.size === 1);
    const isOnlyHere = edited.every(([cell]) => cell === this);
    const hasChanged = edited.some(([cell]) => isOutdated(cell));
    const elsewhere = edited.length > 1 ? `${edited.length} cells` : "another cell, which this one runs with";
    const words = [
      `This link contains code for ${isOnlyHere ? "this cell" : elsewhere}. It hasn't been run.`,
      hasChanged && "This model has changed since the link was made, so the code may give a wrong result.",
      changes.some(([cell]) => cell.isEdited) && "It replaces your own edits, which stay saved.",
    ];
    const use = async () => {
      await this.openEditor(); // focusing it would scroll away from Run
      for (const [cell, code] of wanted) if (cell.code !== code) cell.replace(code, isOutdated(cell));
      for (const cell of this.model) if (cell.modelVersion) cell.clearResult();
      if (!this.isEdited) this.tell("Run will use the link’s code.");
      leaveLink();
    };
    const offer = this.notice(words.filter(Boolean).join(" "), [], [
      ["Use this code", use],
      [hasChanged ? "Keep the current model" : "Dismiss", leaveLink],
    ]);
    // The code follows the buttons, because it can be several screens long.
    for (const [cell, code] of edited) offer.append(isOnlyHere ? "" : make("b", {}, `Cell ${cell.number + 1}`), codeBlock(code));
    this.expose(offer);
  },

  // The address of the reader's own page stays as it is. A browser may not let us copy:
  // then the reader does.
  async copyLink() {
    const edited = this.program.filter((cell) => cell.isEdited);
    const model = (edited.find((cell) => cell.isOutdated) ?? this.program.find((cell) => cell.modelVersion))?.writtenFor;
    const others = Object.fromEntries(edited.filter((cell) => cell !== this).map(({ id, code }) => [id, code]));
    const hash = savedWork.linkToCode({ cell: this.id, code: this.code, moves: this.movesShown(), model, others });
    if (!hash) return this.tell("This code is too long for a link.");
    const link = new URL(hash, location.href).href;
    try {
      await navigator.clipboard.writeText(link);
      this.tell("Link copied.");
    } catch {
      const field = make("input", { value: link, readOnly: true, onfocus: () => field.select() });
      this.more.querySelector(".run-link")?.remove();
      this.more.append(make("label", { className: "run-link" }, "Copy this link: ", field));
      field.focus();
    }
    return undefined;
  },

  movesShown() {
    const link = this.yours?.querySelector(".xp-link:not([hidden]) a");
    return link && !isStale(this) ? link.hash.split("=")[1] : "";
  },
};
