// Recognize an error message in a query, whatever a log or a driver has put around it.

import { lowerWords } from "./words.js";

// A message's parts lie between its prefixes ("ERROR:") and its variable parts ("…").
const SEPARATOR = /[:;…]/;

// The index lists a section's messages among its terms, in backticks.
export function isMessage(term) {
  return term.startsWith("`");
}

// Word for word, because "requests timing out" describes a symptom and quotes no message.
const spelled = (words) => ` ${words.join(" ")} `;

// Whether the words include a part of one of the messages, or are three or more of its words.
export function quotesMessage(words, messages) {
  if (messages.length === 0) return false;
  const typed = spelled(words);
  return messages
    .map((message) => message.split(SEPARATOR).map(lowerWords))
    // A single word is only a prefix, unless it's the whole message.
    .flatMap((parts) => parts.filter((part) => part.length > 1 || parts.length === 1))
    .some((part) => typed.includes(spelled(part)) || (words.length > 2 && spelled(part).includes(typed)));
}
