// A cell's method for filling in its More menu.

import { ignoreEchoes } from "../../../browser/scripts/clicks.js";
import { discards } from "./discard.js";
import { button, make } from "./dom.js";
import { forget, keptBytes } from "./python.js";

export const menu = {
  // What is needed now and then: the way back, a link, and what the browser keeps.
  paintMore() {
    const more = this.makeMore();
    if (!this.more) {
      ignoreEchoes(more);
      more.ontoggle = () => more.open && this.paintMore(); // other cells may have been edited
    }
    this.more = more;
    if (more.querySelector("[data-asks]")) return; // the reader is about to answer
    const items = discards(this);
    if (this.linkedCells().some((cell) => cell.isEdited)) items.push(button("Copy a link to my code", () => this.copyLink()));
    const list = make("ul", {}, ...items.map((item) => make("li", {}, item)));
    more.querySelector("ul")?.remove(); // the summary stays, because it may have the focus
    more.append(list);
    // Once a cell has run, the browser may keep Python; the button for it comes when opened.
    more.hidden = !items.length && !this.yours;
    keptBytes(this.page.here).then((bytes) => {
      if (bytes === null) {
        if (!items.length) list.append(make("li", { textContent: "Nothing is saved for this page yet." }));
        return;
      }
      const size = bytes ? ` (${Math.round(bytes / 1e6)} MB)` : "";
      const drop = button(`Remove the offline copy of Python${size}`, () => forget().then(() => this.paintMore()));
      list.append(make("li", {}, drop));
      more.hidden = false;
    });
  },
};
