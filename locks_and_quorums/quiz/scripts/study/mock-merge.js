// Joins two copies of a mock interview's record, attempt by attempt.

import { canonical } from "./canonical.js";
import {
  attemptsOf,
  editOf,
  isWritten,
  lastUse,
  supersedes,
  writtenWork,
} from "./mock-versions.js";

/** @typedef {import("./mock-versions.js").Version} Version */

/** @type {(version: Version) => string} */
const attemptId = ({ attempt }) => attempt ?? "";
/** @type {(one: Version) => (other: Version) => boolean} */
const isVersionOf = (one) => (other) => attemptId(one) === attemptId(other);
/** @type {(version: Version) => string} */
const retakeId = (version) => `${attemptId(version)}-${version.at}`;

/** @type {(attempts: Version[], version: Version) => boolean} */
export const hasVersion = (attempts, version) =>
  attempts
    .filter(isVersionOf(version))
    .some((each) => writtenWork(each) === writtenWork(version));

/** @type {(one: Version, other: Version) => number} */
const latestFirst = (one, other) =>
  lastUse(other) - lastUse(one) || (canonical(one) < canonical(other) ? -1 : 1);

/** @type {(one: Version, other: Version) => number} */
const bestFirst = (one, other) =>
  +!one.scored - +!other.scored ||
  +isWritten(other) - +isWritten(one) ||
  other.at - one.at ||
  latestFirst(one, other);

/**
 * Picks one of an attempt's versions. Those that went another way are its rivals.
 * @type {(versions: Version[]) => {kept: Version, rivals: Version[]}}
 */
function chooseVersion(versions) {
  const [best, ...others] = versions
    .filter((each) => !versions.some((later) => supersedes(later, each)))
    .sort(bestFirst);
  const rivals = others.filter(
    (each, index) =>
      isWritten(each) && !hasVersion([best, ...others.slice(0, index)], each),
  );
  const asked = [...new Set([best, ...versions].flatMap((each) => each.asked ?? []))];
  const kept = best.scored || !best.asked ? best : { ...best, asked };
  return { kept, rivals };
}

/**
 * The attempt that was used last is open, unless it has no work and would hide some. A
 * retake hides nothing that the reader hadn't put aside.
 * @type {(sides: Version[][], kept: Version[], hasWork: (version: Version) => boolean) => Version}
 */
function openAttemptOf(sides, kept, hasWork) {
  const [later, other] = sides
    .map(([current, ...earlier]) => ({
      version: kept.filter(isVersionOf(current))[0],
      earlier,
    }))
    .sort((one, two) => latestFirst(one.version, two.version));
  const wouldHide =
    !hasWork(later.version) &&
    hasWork(other.version) &&
    !hasVersion(later.earlier, other.version);
  return (wouldHide ? other : later).version;
}

/**
 * `hasRows` says whether an attempt's sheet has an operation.
 * @type {(one: Version, other: Version, hasRows?: (version: Version) => boolean) => {record: Version, rivals: Version[]}}
 */
export function combineMocks(one, other, hasRows = () => true) {
  const sides = [one, other].map(attemptsOf);
  const versions = sides.flat();
  const choices = [...new Set(versions.map(attemptId))]
    .sort()
    .map((id) => chooseVersion(versions.filter((each) => attemptId(each) === id)));
  const kept = choices.map((each) => each.kept);
  /** @type {(version: Version) => boolean} */
  const hasWork = (version) => isWritten(version) || hasRows(version);
  const current = openAttemptOf(sides, kept, hasWork);
  const listed = sides.flatMap((attempts) => attempts.slice(1));
  // A glance at the interview is no sitting.
  const earlier = kept
    .filter((each) => hasWork(each) || each.edits || listed.some(isVersionOf(each)))
    .filter((each) => each !== current)
    .sort((first, second) => first.at - second.at);
  const rivals = choices
    .flatMap((each) => each.rivals)
    .filter((rival) => !kept.some(({ attempt }) => attempt === retakeId(rival)))
    .map((rival) => ({ ...rival, usedAt: null })); // or each use would add a copy
  const isListed = earlier.length || one.earlier || other.earlier;
  return { record: { ...current, ...(isListed && { earlier }) }, rivals };
}

/**
 * Makes a displaced version the latest. A score is never replaced, so an unscored version
 * of a scored attempt goes on as a retake.
 * @type {(chosen: Version, record: Version, stamp: {id: string, at: number}) => Version}
 */
export function asChosenAttempt(chosen, record, { id, at }) {
  const attempts = attemptsOf(record);
  const isRetake =
    !chosen.scored && attempts.filter(isVersionOf(chosen)).some(({ scored }) => scored);
  const now = Math.max(at, ...attempts.map((each) => lastUse(each) + 1));
  const attempt = isRetake ? retakeId(chosen) : chosen.attempt;
  return { ...chosen, attempt, ...editOf(chosen, id, now) };
}
