// What differs between the site and Jupyter. The entry point fills it in before mounting.

/**
 * @typedef {{design: import("./review.js").Design, faults: string[], brief?: {name: string}, accept?: string[]}} Setup
 * @typedef {object} Host
 * @property {(invariant: string) => Promise<string[] | undefined>} loadDrawings
 * @property {(text: string) => Node | string} checklistLink
 * @property {(setup: Setup) => string} [linkTo] Only the site has an address to share.
 * @property {(setup: Setup | null) => void} [showInAddress]
 * @property {(dialog: HTMLDialogElement) => void} [prepareDialog]
 */

/** @type {Host} */
export const host = {};
