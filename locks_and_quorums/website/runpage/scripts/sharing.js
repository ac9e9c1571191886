// A cell's methods for making a link to its code, and for offering the code in a link.

import { codeBlock, make } from "./dom.js";
import { isStale } from "./staleness.js";

// What a link brought is decided about: a page that is loaded again does not offer it anew.
const leaveLink = () => history.replaceState(null, "", location.pathname + location.search);

export const sharing = {
  // `edits` maps cells to their code. A link with `others` has all of its model's edits, so
  // the remaining cells need their original code to give the sender's result.
  offer(edits, { moves, model, others }) {
    this.moves = moves;
    const wanted = [...new Map([...(others ? this.model : []).map((cell) => [cell, cell.book]), ...edits])];
    const changes = wanted.filter(([cell, code]) => cell.code !== code);
    const isOutdated = (cell) => cell.isForAnotherModel({ book: cell.book, model });
    const words = [
      `This link contains code for ${edits.size > 1 ? `${edits.size} cells of this model` : "this cell"}. It hasn't been run.`,
      isOutdated(this) && "This model has changed since the link was made, so the code may give a wrong result.",
      changes.some(([cell]) => cell.isEdited) && "It replaces your own edits, which stay saved.",
    ];
    const blocks = [...edits].flatMap(([cell, code]) => [...(edits.size > 1 ? [make("b", {}, `Cell ${cell.number + 1}`)] : []), codeBlock(code)]);
    const use = async () => {
      await this.edit();
      for (const [cell, code] of wanted) if (cell.code !== code) cell.replace(code, isOutdated(cell));
      for (const cell of this.model) if (cell.modelVersion) cell.clearResult();
      leaveLink();
    };
    if (!changes.length) this.tell("This cell already has the code from the link.");
    else this.notice(words.filter(Boolean).join(" "), blocks, [
      ["Use this code", use],
      [isOutdated(this) ? "Keep the current model" : "Dismiss", leaveLink],
    ]);
    this.expose();
  },

  // The address of the reader's own page stays as it is. A browser may not let us copy:
  // then the reader does.
  async copyLink() {
    const edited = this.model.filter((cell) => cell.isEdited);
    const [first, ...rest] = this.isEdited || !edited.length ? new Set([this, ...edited]) : edited;
    const ofModel = this.modelVersion && {
      model: (edited.find((cell) => cell.isOutdated) ?? this).writtenFor,
      others: Object.fromEntries(rest.map(({ id, code }) => [id, code])),
    };
    const hash = savedWork.linkToCode({ cell: first.id, code: first.code, moves: this.movesShown(), ...ofModel });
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
