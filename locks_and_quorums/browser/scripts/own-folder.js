// One JupyterLab window can show a chapter from two notebook folders, each with its own saved
// work. A notebook's setup cell names its folder: see edition/kernel.py.
/* global COURSE_FOLDER */

/**
 * A name that no kernel here has is left from before the folder was moved.
 * @type {(element: Element) => boolean}
 */
export function isInOwnFolder(element) {
  const folder = element
    .closest(".jp-NotebookPanel")
    ?.querySelector("[data-edition]")
    ?.getAttribute("data-folder");
  // @ts-expect-error widget.py defines it
  const own = typeof COURSE_FOLDER === "string" ? COURSE_FOLDER : "";
  const { courseFolders } = /** @type {any} */ (globalThis);
  return folder === own || !courseFolders?.has(folder);
}
