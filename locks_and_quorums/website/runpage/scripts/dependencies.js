// Which cells a result depends on. The build marks that for the original code (marks.py),
// so only the names that an edit adds are left to follow, and those are read as text.

/**
 * @typedef {{place: Element, number: number, book: string, exercise?: string | null}} Cell
 * @typedef {{used: Set<string>, defined: Set<string>}} Names
 */

const NOT_CODE = /("{3}|'{3})[^]*?\1|"(?:\\.|[^"\\\n])*"|'(?:\\.|[^'\\\n])*'|#.*/g;
const WORD = /(?<![.\p{ID_Continue}])[\p{L}_]\p{ID_Continue}*/gu;
const DEFINITION = /^(?:async +)?(?:def|class) +([^\s(:[]+).*(?:\n(?:[ \t)].*)?)*/gm;
// What is imported, declared global, assigned, or starts a statement such as `a.append(1)`.
const TARGETS =
  /\b(?:import|global|del|as) +(?:\([^)]*\)|.*)|^ *for .*? in |^ *[^\s(=][^\n(=]*?(?:=(?!=)|\.\w+\()/gm;

/** @type {(code: string) => Names} */
function namesIn(code) {
  // Only an f-string's braces can hold code.
  const bare = code.replace(NOT_CODE, (text) =>
    text.startsWith("#") ? "" : `(${text.match(/\{[^{}\n]*\}/g) ?? ""})`,
  );
  const outside = bare.replace(DEFINITION, (body, name) =>
    [`${name} =`, ...(body.match(/\bglobal .*/g) ?? []), ""].join("\n"),
  );
  const targets = outside.match(TARGETS)?.join("\n") ?? "";
  return { used: new Set(bare.match(WORD)), defined: new Set(targets.match(WORD)) };
}

/** @type {Map<string, Names>} */
const knownNames = new Map();
const MAX_KNOWN = 200; // each keystroke adds one
const KEYWORDS = new Set(["import", "global", "del", "as", "for", "in", "if", "else"]);

/** @type {(code: string) => Names} */
function namesOf(code) {
  if (knownNames.size > MAX_KNOWN) knownNames.clear();
  const names = knownNames.get(code) ?? namesIn(code);
  knownNames.set(code, names);
  return names;
}

/** @type {(before: string, now: string) => Set<string>} */
function wordsOfChangedLines(before, now) {
  const [old, edited] = [before, now].map((code) => new Set(code.split("\n")));
  const lines = [...old, ...edited].filter(
    (line) => old.has(line) !== edited.has(line),
  );
  return new Set(lines.join("\n").match(WORD));
}

/** @type {(place: Element, cells: Cell[]) => Cell[]} */
export const markedUses = (place, cells) =>
  cells.filter(({ number }) => place.classList.contains(`run-uses-${number}`));

/**
 * Returns the `roots` and the cells that they depend on, in the page's order.
 * @type {(roots: Cell[], cells: Cell[], codeOf: (cell: Cell) => string) => Cell[]}
 */
export function cellsUsedBy(roots, cells, codeOf) {
  /** @type {(user: Cell, cell: Cell) => boolean} */
  function usesSinceEdit(user, cell) {
    const [now, before] = [codeOf(user), user.book].map(namesOf);
    const [offered, original] = [codeOf(cell), cell.book].map(namesOf);
    // Without a mark, a word that both had was a local name, unless an edit touched it.
    const changed = markedUses(user.place, [cell]).length
      ? new Set()
      : wordsOfChangedLines(user.book, codeOf(user));
    /** @type {(name: string) => boolean} */
    const isShared = (name) =>
      before.used.has(name) && original.defined.has(name) && !changed.has(name);
    return [...offered.defined].some((name) => {
      const isDropped =
        user.number > cell.number && before.defined.has(name) && !now.defined.has(name);
      return (
        !KEYWORDS.has(name) && (isDropped || (now.used.has(name) && !isShared(name)))
      );
    });
  }
  const last = Math.max(...roots.map(({ number }) => number));
  const above = cells.filter((cell) => cell.number < last && !cell.exercise);
  // A mark may be for one line of a cell, and the marks cover what that line needs. Of
  // an edited cell, or one that an edit uses, any line may matter.
  const whole = new Set(roots.filter((cell) => !cell.exercise));
  const found = new Set(roots);
  for (const cell of whole) {
    const marked = markedUses(cell.place, cells);
    for (const user of [cell, ...marked]) {
      found.add(user);
      if (codeOf(user) !== user.book) whole.add(user);
      above
        .filter((each) => usesSinceEdit(user, each))
        .forEach((each) => whole.add(each));
    }
  }
  return cells.filter((cell) => found.has(cell));
}
