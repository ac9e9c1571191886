// Remembers which versions of its records this browser got from imports. An export lists
// them, so the browser they came from can tell a later edit from a competing one.

import { readStored } from "../../../browser/scripts/storage.js";
import { canonical } from "./canonical.js";

export const LINEAGE_KEY = "imported-versions";

/**
 * A 64-bit FNV-1a hash of one version of a record.
 * @param {string} key
 * @param {unknown} record
 * @returns {string}
 */
export function fingerprint(key, record) {
  let hash = 0xcbf29ce484222325n;
  for (const byte of new TextEncoder().encode(canonical([key, record]))) hash = BigInt.asUintN(64, (hash ^ BigInt(byte)) * 0x100000001b3n);
  return hash.toString(36);
}

/**
 * A damaged list costs no work, only a few needless conflicts, so it is read leniently.
 * @param {unknown} list
 * @returns {string[]}
 */
export const fingerprintsIn = (list) => (Array.isArray(list) ? list.filter((each) => typeof each === "string") : []);

/** @returns {string[]} */
export function importedVersions() {
  try {
    return fingerprintsIn(JSON.parse(readStored(LINEAGE_KEY)));
  } catch {
    return [];
  }
}
