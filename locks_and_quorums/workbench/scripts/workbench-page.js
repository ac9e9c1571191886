// The entry point of the workbench page, where a linked design lives in the address bar.

import { make } from "../../figures/scripts/dom.js";
import { host } from "./host.js";
import { DATA } from "./results.js";
import { encodeLink } from "./setups.js";
import { mountWorkbench } from "./workbench.js";

const LINK_PREFIX = "#design=";
const SCRIPT_URL = document.currentScript.src;

// A script rather than a fetch, which pages opened from disk aren't allowed.
host.loadDrawings = async (name) => {
  if (!DATA.drawings[name]) {
    const src = new URL(`${DATA.folder}/${name}.js`, SCRIPT_URL);
    await new Promise((done) => document.head.append(make("script", { src, onload: done, onerror: done })));
  }
  return DATA.drawings[name];
};
host.checklistLink = (text) => make("a", { href: "design-checklist.html#your-checklist" }, text);
host.linkTo = (setup) => new URL(LINK_PREFIX + encodeLink(setup), location.href).href;
host.showInAddress = (setup) => history.replaceState(null, "", setup ? host.linkTo(setup) : location.pathname + location.search);

const workbench = mountWorkbench(document.querySelector("[data-workbench]"));

/** @type {() => void} */
function followAddress() {
  if (location.hash.startsWith(LINK_PREFIX)) return workbench.openLink(location.hash.slice(LINK_PREFIX.length).replace(/%2F/gi, "/"));
  // Back leaves a linked design, but a jump to a heading doesn't. The two can have the same
  // address, so history entries that showed the reader's own design are marked.
  if (workbench.isLinked() && (!location.hash || history.state?.ownDesign)) workbench.closeLink();
  if (!workbench.isLinked()) history.replaceState({ ownDesign: true }, "");
}

followAddress();
addEventListener("hashchange", followAddress);
