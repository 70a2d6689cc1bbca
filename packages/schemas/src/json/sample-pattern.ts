const classOrEscape = /\[(?:\\.|[^\]\\])*\]|\\[pP]\{\w+\}|\\./;
const groupStart = /\((?:\?(?::|<?[=!]|<\w+>))?/;
const quantifier = /(?:[*+?]|\{\d+,?\d*\})\??/;
const token = new RegExp(
  [classOrEscape, groupStart, quantifier, /./].map(({ source }) => source).join("|"),
  "gsu",
);
const printable = Array.from({ length: 95 }, (_, index) => String.fromCharCode(32 + index));
const candidates = ["a", "A", "1", ...printable];

/**
 * Returns a text that probably matches a regular expression, with `repeats` repetitions for `+` and
 * `*`. It takes each first alternative and ignores lookarounds, so the caller must check the text.
 */
export function samplePattern(pattern: string, repeats: number): string {
  const tokens = (pattern.match(token) ?? []).values();
  const readGroup = (): string => {
    const parts: string[] = [];
    let firstAlternative: string | undefined;
    for (const each of tokens) {
      if (each === ")") break;
      if (each === "|") firstAlternative ??= parts.join("");
      else if (/^\(\?<?[=!]/.test(each)) readGroup();
      else if (each.startsWith("(")) parts.push(readGroup());
      else if (each.startsWith("?")) parts.pop();
      else if (/^(?:[*+]|\{\d)/.test(each)) {
        parts.push((parts.pop() ?? "").repeat(Number(/\d+/.exec(each)?.[0] ?? repeats)));
      } else if (!["^", "$", "\\b"].includes(each)) parts.push(characterOf(each));
    }
    return firstAlternative ?? parts.join("");
  };
  return readGroup();
}

function characterOf(atom: string): string {
  if (!/^[[\\.]/.test(atom)) return atom;
  const expression = new RegExp(atom, /\\p\{/i.test(atom) ? "u" : "");
  return candidates.find((character) => expression.test(character)) ?? "";
}
