// A cell's methods for making a link to its code, and for offering the code in a link.

import { cellsUsedBy } from "./dependencies.js";
import { codeBlock, make } from "./dom.js";
import { isStale } from "./staleness.js";

// What a link brought is decided about: a page that is loaded again does not offer it anew.
const leaveLink = () => history.replaceState(null, "", location.pathname + location.search);

const cellNames = (cells) => `cell${cells.length > 1 ? "s" : ""} ${new Intl.ListFormat("en").format(cells.map(({ number }) => `${number + 1}`))}`;

export const sharing = {
  // The cells that this one's result depends on. A model's cells always go together.
  linkedCells(codeOf = (cell) => cell.code) { return cellsUsedBy(this.model, this.page.cells, codeOf); },

  // The cells that need their original code to give the sender's result, unless the link has
  // other code for them. Earlier releases' links had only a model's edits, or one cell's.
  coveredBy(edits, { others, complete }) {
    if (!complete) return others ? this.model : [];
    const sent = this.linkedCells((cell) => edits.get(cell) ?? cell.book);
    // One of the reader's own edits may redefine a name that those use.
    return this.linkedCells((cell) => edits.get(cell) ?? (sent.includes(cell) ? cell.book : cell.code));
  },

  // `edits` maps cells to their code.
  offer(edits, link) {
    const { moves, model } = link;
    this.moves = moves;
    const wanted = [...new Map([...this.coveredBy(edits, link).map((cell) => [cell, cell.book]), ...edits])];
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
    const replaced = changes.map(([cell]) => cell).filter((cell) => cell.isEdited);
    const where = replaced.some((cell) => cell !== this) ? ` in ${cellNames(replaced)}` : "";
    const words = [
      `This link contains code for ${isOnlyHere ? "this cell" : elsewhere}. It hasn't been run.`,
      hasChanged && "This model has changed since the link was made, so the code may give a wrong result.",
      replaced.length && `It replaces your own edits${where}, which stay saved.`,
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
    const linked = this.linkedCells();
    const edited = linked.filter((cell) => cell.isEdited);
    const model = (edited.find((cell) => cell.isOutdated) ?? linked.find((cell) => cell.modelVersion))?.writtenFor;
    const others = Object.fromEntries(edited.filter((cell) => cell !== this).map(({ id, code }) => [id, code]));
    const hash = savedWork.linkToCode({ cell: this.id, code: this.code, moves: this.movesShown(), model, others, complete: true });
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
