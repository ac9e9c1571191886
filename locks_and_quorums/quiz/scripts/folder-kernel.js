// Keeps the browser's saved work in step with progress.json, which edition/folder_sync.py
// reads and replaces. A write names the version that it was merged with, and is refused if
// another notebook has written since, so the merge is repeated until one goes through.

import { FOLDER, announceStoreChange, readStored, storedKeys } from "../../browser/scripts/storage.js";
import { upgradeFromKernel } from "../../browser/scripts/upgrade.js";
import { createFolderNote } from "./folder-note.js";
import { offerPassedCode } from "./folder-solutions.js";
import { watchUnsavedWork } from "./folder-waiting.js";
import { adopt, earlierWork } from "./study/earlier-work.js";
import { baseVersion, hasUnsavedWork, nextFile, pull } from "./study/folder-merge.js";
import { SYNC_KEY, parseFile } from "./study/progress-file.js";

/**
 * @typedef {import("./study/folder-merge.js").Progress} Progress
 * @typedef {{version: string, text?: string | null, isSaved?: boolean, unusable?: string, failure?: string}} Reply
 */

const WRITE_GAP_MS = 500; // typing saves a draft on every key
const STAND_IN_MS = 3000; // how long other notebooks leave the saving to the one in use
const READ_GAP_MS = 10_000;
const PART_BYTES = 4_000_000; // Jupyter closes the connection on a message of 10 MiB
/** @type {Map<string, object>} For each folder whose progress has arrived, its notebook in use. glue.js waits for it. */
const notebooksInUse = (/** @type {any} */ (globalThis).courseFolders ??= new Map());

/** @type {(reason: string) => Error} */
const unusableFile = (reason) => new Error(`The progress.json in your notebook folder ${reason}, so it has been left as it is. Rename it to start a new one.`);

/** @type {(text: string | null) => Progress} */
function parseSaved(text) {
  if (text === null) return { records: [], raw: [] };
  try {
    return parseFile(text);
  } catch (error) {
    if (/** @type {Error} */ (error).cause !== "newer") throw unusableFile("is damaged or isn’t a progress file");
    throw new Error("The progress.json in your notebook folder is from a newer edition of the course, so it has been left as it is. Update the course to use it.", { cause: error });
  }
}

/** @type {() => string} */
const storedWork = () => JSON.stringify(storedKeys().filter((key) => key !== SYNC_KEY).map((key) => [key, readStored(key)]));

/**
 * Returns `start`, which merges the file as it was at setup, and `sync`.
 * @param {any} model
 * @param {() => void} onChange Called when a merge has changed the browser's copy.
 */
function connectToFile(model, onChange) {
  /** @type {{version?: string, file: Progress}} */
  let known = { file: { records: [], raw: [] } };
  /** @type {Map<number, (reply: Reply) => void>} */
  const waiting = new Map();
  // Every tab that shows this notebook gets every reply.
  model.on("msg:custom", (/** @type {Reply & {id: number}} */ reply) => {
    waiting.get(reply.id)?.(reply);
    waiting.delete(reply.id);
  });

  /** @type {(file?: Progress) => Promise<Reply>} */
  const ask = (file) => new Promise((resolve) => {
    const id = Math.random();
    waiting.set(id, resolve);
    try {
      const bytes = new TextEncoder().encode(file && JSON.stringify(file));
      for (let at = 0; at < bytes.length; at += PART_BYTES) model.send({ id }, undefined, [bytes.slice(at, at + PART_BYTES).buffer]);
      model.send({ id, version: known.version, size: bytes.length });
    } catch {
      waiting.delete(id); // the kernel is gone, which folder-waiting.js reports like any silence
    }
  });

  /** @type {(reply: Reply, isCurrent: boolean, sent?: Progress) => boolean} */
  function receive({ version, text, isSaved, unusable, failure }, isCurrent, sent) {
    if (unusable) throw unusableFile(unusable);
    if (failure) throw new Error(`Your progress can’t be saved to progress.json in your notebook folder: ${failure}. Fix that, and try again.`);
    known = { version, file: isSaved && sent ? sent : text === undefined ? known.file : parseSaved(text) };
    const before = storedWork();
    const isMerged = pull(known.file, version, isCurrent);
    if (storedWork() !== before) onChange();
    return isMerged;
  }

  /** @param {() => boolean} isAbandoned */
  async function sync(isAbandoned) {
    /** @type {Progress | undefined} */
    let next;
    for (;;) {
      const base = baseVersion();
      const reply = await ask(next);
      if (isAbandoned()) return;
      const isMerged = receive(reply, base === baseVersion(), next);
      if (isMerged && !hasUnsavedWork()) return;
      if (next && reply.isSaved && isMerged) return; // later changes have scheduled their own turn
      next = isMerged ? nextFile(known.file) : undefined;
    }
  }

  return { sync, start: () => receive(model.get("first"), false) };
}

/** @type {(context: {model: any}) => () => void} */
export function syncWithFolder({ model }) {
  const lifetime = new AbortController();
  const options = { capture: true, passive: true, signal: lifetime.signal };
  const isOnHub = model.get("is_on_hub");
  const note = createFolderNote({ retry: sync, onAdopted: announce });
  const connection = connectToFile(model, announce);
  const checkUnsaved = watchUnsavedWork(note.reportWaiting, lifetime.signal);
  const isInUse = () => notebooksInUse.get(FOLDER) === note;
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  let timer;
  /** @type {Element | null | undefined} */
  let panel;
  let [turn, startedAt, isBusy] = [0, -Infinity, false];

  function announce() {
    upgradeFromKernel(model);
    announceStoreChange();
  }

  async function sync() {
    const ownTurn = ++turn;
    const isAbandoned = () => ownTurn !== turn || lifetime.signal.aborted;
    [startedAt, isBusy] = [performance.now(), true];
    let problem = "";
    try {
      await connection.sync(isAbandoned);
    } catch (error) {
      problem = /** @type {Error} */ (error).message;
    }
    if (isAbandoned()) return;
    isBusy = false;
    note.report(problem);
    checkUnsaved();
    if (isOnHub) note.refreshOffer();
    if (!problem && hasUnsavedWork()) saveSoon();
  }

  // A message keeps a kernel from being stopped as idle, so a notebook that isn't in use
  // sends one only if the work is still unsaved, as when the other's kernel is gone.
  function saveSoon(isOwnWork = isInUse()) {
    clearTimeout(timer);
    const delay = isOwnWork ? startedAt + WRITE_GAP_MS - performance.now() : STAND_IN_MS;
    timer = setTimeout(() => {
      // A reply is lost if the connection drops, so a turn isn't awaited forever.
      const isWaiting = isBusy && performance.now() - startedAt < READ_GAP_MS;
      if (lifetime.signal.aborted || !hasUnsavedWork()) return;
      if (isWaiting) saveSoon(false);
      else sync();
    }, delay);
  }

  // The reader may have worked on another computer in the meantime.
  function use() {
    if (!isInUse()) {
      notebooksInUse.set(FOLDER, note);
      saveSoon();
    }
    if (performance.now() - startedAt > READ_GAP_MS) sync();
  }

  function placeNotes() {
    const marker = note.banner.isConnected || panel ? null : document.querySelector(`[data-edition="${model.get("marker")}"]`);
    if (marker) {
      panel = marker.closest(".jp-NotebookPanel");
      // After a restart, the previous kernel's model is still here, and gets no replies.
      panel?.dispatchEvent(new Event("course:folder-connected"));
      panel?.addEventListener("course:folder-connected", stop, options);
      (panel ?? marker).append(note.banner);
      for (const type of ["pointerdown", "keydown", "focusin"]) (panel ?? document).addEventListener(type, use, options);
    }
    if (isOnHub) panel?.querySelector("[data-earlier-work]:empty")?.append(note.offer);
    if (panel) offerPassedCode(panel);
  }

  function stop() {
    lifetime.abort();
    observer.disconnect();
    note.banner.remove();
    note.offer.remove();
  }

  try {
    connection.start();
  } catch { /* the sync below finds and reports the same problem */ }
  notebooksInUse.set(FOLDER, note);
  const earlier = isOnHub ? null : earlierWork();
  if (earlier) adopt(earlier);
  announce();

  addEventListener("course:written", (event) => /** @type {any} */ (event).key.endsWith(SYNC_KEY) || saveSoon(), options);
  // Another browser tab's kernel may be busy or gone.
  addEventListener("storage", ({ key }) => key?.includes(`${FOLDER}:v`) && saveSoon(false), options);
  document.addEventListener("visibilitychange", () => {
    if (!isInUse()) return;
    if (!document.hidden) use();
    else if (!isBusy && hasUnsavedWork()) sync();
  }, options);
  const observer = new MutationObserver(placeNotes);
  observer.observe(document, { childList: true, subtree: true });
  placeNotes();
  sync();
  return stop;
}
