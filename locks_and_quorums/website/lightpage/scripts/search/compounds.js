// Names that people write both joined and apart, such as "fanout" and "back pressure".

/** @typedef {(word: string) => boolean} IsKnown Whether the course has a word. */

const SHORTEST_PART = 3; // letters
const LONGEST_COMPOUND = 30; // letters
const LONGEST_NAME = 4; // words; in a sentence, the other words find the page

/**
 * Each way to cut a word into known ones. One that is known itself stays whole.
 * @type {(word: string, isKnown: IsKnown) => string[][]}
 */
function splitsOf(word, isKnown) {
  if (isKnown(word)) return [[word]];
  const splits = [];
  for (let cut = SHORTEST_PART; cut <= word.length - SHORTEST_PART; cut++) {
    const [head, tail] = [word.slice(0, cut), word.slice(cut)];
    if (isKnown(head))
      splits.push(...splitsOf(tail, isKnown).map((rest) => [head, ...rest]));
  }
  return splits;
}

/**
 * Each way to join two of the words or to split one: all the new words, and the new term.
 * @type {(words: string[], isKnown: IsKnown) => {all: string[], term: string[]}[]}
 */
export function respacings(words, isKnown) {
  if (words.length > LONGEST_NAME) return [];
  return words.flatMap((word, at) => {
    /** @type {(count: number, term: string[]) => {all: string[], term: string[]}} */
    const replacing = (count, term) => ({
      term,
      all: [...words.slice(0, at), ...term, ...words.slice(at + count)],
    });
    const next = words[at + 1] ?? "";
    const canJoin = next.length >= SHORTEST_PART && isKnown(word + next);
    const canSplit = word.length <= LONGEST_COMPOUND && !isKnown(word);
    return [
      ...(canJoin ? [replacing(2, [word + next])] : []),
      ...(canSplit ? splitsOf(word, isKnown).map((term) => replacing(1, term)) : []),
    ];
  });
}
