// Links that carry a cell's code: "#edit=" and base64url of { cell, code, moves }. A link also
// has a model's version (`model`), and other edited cells by identity (`others`). Those are all
// that its result depends on if it is `complete`, and otherwise those of its model.

import { currentName } from "./renames.js";
import { loadMigration } from "./upgrade.js";

const PREFIX = "#edit=";
// Mail and chat programs truncate longer links.
const MAX_LENGTH = 30_000;

// Returns the fragment, or null if it would be too long.
export function linkToCode({ cell, code, moves, model, others, complete }) {
  const bytes = new TextEncoder().encode(JSON.stringify({ cell, code, ...(moves && { moves }), model, others, complete }));
  const base64 = btoa(Array.from(bytes, (byte) => String.fromCharCode(byte)).join(""));
  const hash = PREFIX + base64.replace(/\+/g, "-").replace(/\//g, "_").replace(/=+$/, "");
  return hash.length > MAX_LENGTH ? null : hash;
}

function decodeLink(hash) {
  if (!hash.startsWith(PREFIX) || hash.length > MAX_LENGTH) return null;
  try {
    const base64 = hash.slice(PREFIX.length).replace(/-/g, "+").replace(/_/g, "/");
    const bytes = Uint8Array.from(atob(base64), (character) => character.charCodeAt(0));
    return JSON.parse(new TextDecoder("utf-8", { fatal: true }).decode(bytes));
  } catch {
    return null;
  }
}

// Resolves to { cell, code, moves, model, others, complete }, or to null for a damaged link.
// An old link has the cell's position (`number`) instead of its identity.
export async function readCodeLink(hash, page) {
  const { cell, number, code, moves, model, others, complete } = decodeLink(hash) ?? {};
  const edits = Object.entries(others ?? {});
  if (typeof (others ?? {}) !== "object" || edits.some(([, text]) => typeof text !== "string")) return null;
  if (typeof code !== "string" || !(typeof cell === "string" || Number.isInteger(number))) return null;
  return {
    cell: typeof cell === "string" ? currentName(cell) : (await loadMigration())?.cellAt(page, number, code),
    code,
    moves: typeof moves === "string" ? moves : "",
    model,
    complete,
    others: others && Object.fromEntries(edits.map(([id, text]) => [currentName(id), text])),
  };
}
