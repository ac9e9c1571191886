// localStorage that never throws. Whatever the browser refuses to store stays in memory
// until the page is closed.

// In Jupyter, each notebook folder has its own keys. widget.py defines COURSE_FOLDER.
export const FOLDER = typeof COURSE_FOLDER === "string" ? COURSE_FOLDER : "";
const NAMESPACE = `locks-and-quorums${FOLDER}:`;
// Each script on a page has its own copy of this module, so they share state globally.
// `pending` maps a key to the text that couldn't be written, or to null for a removal.
const shared = (globalThis[`courseStorage${FOLDER}`] ??= { pending: new Map(), blocked: false });

export function readStored(key) {
  if (shared.pending.has(key)) return shared.pending.get(key);
  try {
    return globalThis.localStorage.getItem(NAMESPACE + key);
  } catch {
    shared.blocked = true;
    return null;
  }
}

// A browser may otherwise evict the storage. Firefox asks the reader, so this waits for their own work.
/** @type {(key: string) => void} */
function askToPersist(key) {
  if (shared.hasAsked || !/^v1:(?!visit:)/.test(key) || !globalThis.navigator?.userActivation?.hasBeenActive) return;
  shared.hasAsked = true;
  navigator.storage?.persist?.().catch(() => { /* the work is stored all the same */ });
}

// Writes text, or removes the key for null. Returns whether the browser stored it.
export function writeStored(key, text) {
  try {
    if (text === null) globalThis.localStorage.removeItem(NAMESPACE + key);
    else globalThis.localStorage.setItem(NAMESPACE + key, text);
    shared.pending.delete(key);
    if (text !== null) askToPersist(key);
    return true;
  } catch {
    shared.pending.set(key, text);
    return false;
  } finally {
    // "storage" only reaches other tabs. `writer` tells this script's writes from another's.
    globalThis.dispatchEvent?.(Object.assign(new Event("course:written"), { key: NAMESPACE + key, writer: writeStored }));
  }
}

export function storedKeys() {
  const keys = new Set(shared.pending.keys());
  try {
    for (const key of Object.keys(globalThis.localStorage))
      if (key.startsWith(NAMESPACE)) keys.add(key.slice(NAMESPACE.length));
  } catch {
    shared.blocked = true;
  }
  return [...keys].filter((key) => shared.pending.get(key) !== null).sort();
}

/** @returns {Map<string, string>} The keys and texts that belong to no folder. */
export function sharedEntries() {
  const prefix = "locks-and-quorums:";
  try {
    return new Map(Object.entries(globalThis.localStorage).filter(([key]) => key.startsWith(prefix)).map(([key, text]) => [key.slice(prefix.length), text]));
  } catch {
    return new Map();
  }
}

// Whether some of the reader's work will be lost when the page closes.
export const isStorageRefused = () => shared.blocked || shared.pending.size > 0;

// Calls back when another tab or a migration has changed saved work. The argument is true
// when the page returns from the back/forward cache, where it missed any such events.
// With `kinds`, another tab's writes count only if they are to records of those kinds.
export function onStoreChange(callback, kinds, signal) {
  addEventListener("storage", ({ key }) => {
    if (key === null || (key.startsWith(NAMESPACE) && (!kinds || kinds.includes(key.split(":")[2])))) callback(false);
  }, { signal });
  addEventListener("course:stored", () => callback(false), { signal });
  addEventListener("pageshow", ({ persisted }) => persisted && callback(true), { signal });
}

export const announceStoreChange = () => dispatchEvent(new Event("course:stored"));
