// The reader's work as a Markdown file or a printed sheet. Neither has a key point until the
// reader has scored the sheet, so both can go to a friend who plays the interviewer.

import { sheetName } from "../../quiz/scripts/study/mock-sheets.js";
import { escapeMarkdown, fenced, rowMarkdown } from "../../workbench/scripts/markdown.js";
import { printDocument, printedTable, tag } from "../../workbench/scripts/printing.js";
import { filledRows } from "../../workbench/scripts/sheet.js";
import { layoutOfRows } from "./rows.js";
import { markedPoints, scoreText } from "./scoring.js";

/**
 * @typedef {object} Transcript
 * @property {string} prompt
 * @property {string} notes
 * @property {Record<string, string>[]} rows
 * @property {{question: string, answer: string}[]} followUps
 * @property {string} score empty until the sheet is scored
 * @property {{text: string, covered: boolean}[]} points
 */

const BLANK_ROWS = 5;

/** @type {(content: import("./content.js").Content, attempt: import("./attempt.js").Attempt) => Transcript} */
export function transcriptOf(content, attempt) {
  const { notes, answers } = attempt;
  const points = markedPoints(content, attempt);
  const followUps = content.followUps.filter(({ id }) => id in answers).map(({ id, question }) => ({ question, answer: answers[id] }));
  return { prompt: content.prompt, notes, rows: filledRows(sheetName(content.page, attempt)), followUps, score: scoreText(points), points };
}

/** @type {(transcript: Transcript, title?: string) => string} */
export function transcriptMarkdown({ prompt, notes, rows, followUps, score, points }, title = "Mock interview") {
  const checks = points.map(({ text, covered }) => `- [${covered ? "x" : " "}] ${escapeMarkdown(text)}`);
  const blocks = [
    `# ${title}`, `> ${escapeMarkdown(prompt)}`,
    ...(notes.trim() ? ["## Notes", fenced(notes)] : []),
    "## Operations", rows.map((row) => rowMarkdown(layoutOfRows(row).lines(row))).join("\n"),
    ...followUps.flatMap(({ question, answer }, index) => [`## Follow-up ${index + 1}`, `> ${escapeMarkdown(question)}`, fenced(answer)]),
    ...(score ? ["## Key points", score, checks.join("\n")] : []),
  ];
  return `${blocks.filter(Boolean).join("\n\n")}\n`;
}

/** @param {Transcript} transcript */
export function printTranscript({ prompt, notes, rows, followUps, score, points }) {
  const { form } = layoutOfRows(...rows);
  const lines = rows.length ? rows : Array(BLANK_ROWS).fill({});
  printDocument("Mock interview", [
    tag("p", prompt), tag("h2", "Notes"), tag("p", notes), tag("h2", "Operations"),
    printedTable(Object.values(form).map(([label]) => label), lines.map((row) => Object.keys(form).map((field) => row[field]))),
    ...followUps.flatMap(({ question, answer }, index) => [tag("h2", `Follow-up ${index + 1}: ${question}`), tag("p", answer)]),
    ...(score ? [tag("h2", "Key points"), tag("p", score), ...points.map(({ text, covered }) => tag("p", `${covered ? "☑" : "☐"} ${text}`))] : []),
  ]);
}
