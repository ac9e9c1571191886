// Short words for the elements of a page.

import { make } from "../../../figures/scripts/dom.js";

export { make };

/** @type {(code: string) => HTMLElement} */
export const codeBlock = (code) => make("pre", { tabIndex: 0, translate: false }, code);

export const button = (words, act, properties) => make("button", { type: "button", textContent: words, onclick: act, ...properties });
