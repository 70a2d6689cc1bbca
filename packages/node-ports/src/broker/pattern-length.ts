// RE2 expands counted repetitions when it compiles a pattern, so ten characters can become a
// million instructions. The library reports the size only after compiling, so this module computes
// a bound first.

const character = String.raw`(?:\\x[0-9a-fA-F]{2}|\\[0-7]{1,3}|\\.|[^\]])`;
const rangeEnd = `(?:-${character})?`;
const classItem = String.raw`(?:\[:\^?[a-z]+:\]|\\[dDsSwW]|${character}${rangeEnd})`;

/** The tokens of RE2's syntax. Closing delimiters are optional, so this never backtracks far. */
const token = new RegExp(
  [
    String.raw`\\Q(?<quoted>.*?)(?:\\E|$)`,
    String.raw`(?<flags>\(\?[a-zA-Z-]*\))`,
    String.raw`\{(?<min>0|[1-9]\d*)(?:,(?<max>0|[1-9]\d*)?)?\}`,
    String.raw`\[\^?(?:\]${rangeEnd})?${classItem}*\]?`,
    character,
    ".",
  ].join("|"),
  "gs",
);

/**
 * Returns the length of an RE2 pattern with its counted repetitions expanded. A character class or
 * an escape counts as one character: `\w{1,64}` has length 64, and `(ab){3}` has length 12.
 */
export function expandedLengthOf(pattern: string): number {
  let length = 0;
  /** The length of the expression to which a repetition would apply. */
  let operandLength = 0;
  const groupStarts: number[] = [];
  for (const match of pattern.matchAll(token)) {
    const { quoted, flags, min, max } = match.groups ?? {};
    const [text] = match;
    if (min !== undefined) {
      const copies = Math.max(1, Number(max ?? min));
      length += operandLength * (copies - 1);
      operandLength *= copies;
    } else if (quoted !== undefined) {
      length += quoted.length;
      if (quoted !== "") operandLength = 1;
    } else if (flags === undefined) {
      if (text === "(") groupStarts.push(length);
      length += 1;
      if (text === ")") operandLength = length - (groupStarts.pop() ?? 0);
      else operandLength = "*+?".includes(text) ? operandLength + 1 : 1;
    }
  }
  return length;
}
