// What a reader can do with a mock interview in one browser, without its page.

import {
  readRecord,
  stamp,
  updateRecord,
} from "../../locks_and_quorums/browser/scripts/store.js";
import {
  beginAttempt,
  continueAttempt,
  deleteEarlierAttempt,
  earlierAttempts,
  readAttempt,
  saveAttempt,
  startRetake,
} from "../../locks_and_quorums/interviews/scripts/attempt.js";
import { sheetName } from "../../locks_and_quorums/quiz/scripts/study/mock-sheets.js";
import {
  collectProgress,
  mergeProgress,
  restoreConflict,
  savedConflicts,
} from "../../locks_and_quorums/quiz/scripts/study/progress-file.js";
import { rowsOfSheet } from "../../locks_and_quorums/workbench/scripts/sheet.js";

const MOCK = "design-auction";
const NO_TEXTS = { invariant: "", level: "", reason: "", technology: "", tradeoff: "" };

/** @param {import("../../locks_and_quorums/interviews/scripts/attempt.js").Attempt} each */
const withRows = (each) => ({
  ...each,
  rows: rowsOfSheet(sheetName(MOCK, each)).map(([, row]) => row.operation),
});

/** @type {Record<string, (value: any) => unknown>} */
export const mockDevice = {
  ask: (id) => saveAttempt(MOCK, { asked: [...(readAttempt(MOCK).asked ?? []), id] }),
  time: () => saveAttempt(MOCK, { deadline: Date.now() + 60_000, paused: null }),
  write: (notes) => saveAttempt(MOCK, { notes }),
  score: () => saveAttempt(MOCK, { scored: true, scoredAt: Date.now() }),
  add(operation) {
    beginAttempt(MOCK);
    const { id, at } = stamp();
    const sheet = sheetName(MOCK, readAttempt(MOCK));
    const row = { ...NO_TEXTS, operation, sheet, at, order: at };
    updateRecord("checklist", id, () => row);
    saveAttempt(MOCK, {});
  },
  retake: () => startRetake(MOCK),
  open: (index) => continueAttempt(MOCK, earlierAttempts(MOCK)[index]),
  remove: (index) => deleteEarlierAttempt(MOCK, earlierAttempts(MOCK)[index]),
  restore: () => restoreConflict(savedConflicts()[0]),
  store: (record) => updateRecord("mock", MOCK, () => record),
  record: () => readRecord("mock", MOCK),
  file: () => JSON.parse(JSON.stringify(collectProgress())),
  take: (file) => mergeProgress(file),
  attempts: () => [readAttempt(MOCK), ...earlierAttempts(MOCK)].map(withRows),
  conflicts: () =>
    savedConflicts().map((/** @type {any} */ each) => withRows(each.record)),
};
