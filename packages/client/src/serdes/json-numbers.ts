// JSON.parse gives the digits of a number only to a reviver, which makes it seven times as slow.
// So this module finds the digits in the text, and the property of each number in the parsed value.

type Members = Record<string | number, unknown>;

/** A number beyond 2^53 - 1, which is stored as `parent[key]`. */
export interface LargeNumber {
  readonly parent: Members;
  readonly key: string | number;
  /** The number as it is written. */
  readonly source: string;
}

/** An object or array whose text is being scanned. */
interface Level {
  readonly outer: Level | null;
  /** It is null if the parsed value lacks this part, because a repeated key has replaced it. */
  readonly parsed: Members | null;
  readonly isArray: boolean;
  /** The index of the current item. */
  index: number;
  /** The position of the current key's opening quote, or -1 before that key. */
  keyStart: number;
}

const [quote, backslash, comma, minus] = [0x22, 0x5c, 0x2c, 0x2d];
const [openBrace, closeBrace, openBracket, closeBracket] = [0x7b, 0x7d, 0x5b, 0x5d];

/** An integer with fewer digits is below 2^53. */
const largeDigitsMin = 16;

/**
 * Lists the large numbers of valid JSON in the order of the text. The only item of `root` is the
 * result of JSON.parse. If a key is repeated, so may a property be, and then its last entry counts.
 */
export function findLargeNumbers(text: string, root: [unknown]): LargeNumber[] {
  const found: LargeNumber[] = [];
  const parsed = root as unknown as Members;
  let level: Level = { outer: null, parsed, isArray: true, index: 0, keyStart: -1 };
  for (let position = 0; position < text.length; position++) {
    const code = text.charCodeAt(position);
    if (code === quote) {
      if (level.keyStart < 0) level.keyStart = position;
      position = closingQuoteOf(text, position);
    } else if (code === comma) {
      level.index++;
      level.keyStart = -1;
    } else if (code === openBrace || code === openBracket) {
      const member = memberOf(level, keyOf(level, text));
      const inner = typeof member === "object" ? (member as Members | null) : null;
      const isArray = code === openBracket;
      level = { outer: level, parsed: inner, isArray, index: 0, keyStart: -1 };
    } else if (code === closeBrace || code === closeBracket) {
      level = level.outer as Level;
    } else if (isDigit(code) || code === minus) {
      const start = position;
      let hasExponent = false;
      for (; continuesNumber(text, position + 1); position++) {
        hasExponent ||= isExponent(text.charCodeAt(position + 1));
      }
      if (!hasExponent && position + 1 - start < largeDigitsMin) continue;
      const key = keyOf(level, text);
      if (!isLargeNumber(memberOf(level, key))) continue;
      found.push({ parent: level.parsed as Members, key, source: text.slice(start, position + 1) });
    }
  }
  return found;
}

/** Returns whether a value is a number beyond 2^53 - 1, which may have been rounded. */
export function isLargeNumber(value: unknown): value is number {
  return typeof value === "number" && Math.abs(value) > Number.MAX_SAFE_INTEGER;
}

function closingQuoteOf(text: string, start: number): number {
  for (let end = text.indexOf('"', start + 1); ; end = text.indexOf('"', end + 1)) {
    let backslashes = 0;
    while (text.charCodeAt(end - 1 - backslashes) === backslash) backslashes++;
    if (backslashes % 2 === 0) return end;
  }
}

function keyOf({ isArray, index, keyStart }: Level, text: string): string | number {
  if (isArray) return index;
  const key = text.slice(keyStart + 1, closingQuoteOf(text, keyStart));
  return key.includes("\\") ? (JSON.parse(`"${key}"`) as string) : key;
}

function memberOf({ parsed }: Level, key: string | number): unknown {
  return parsed !== null && Object.hasOwn(parsed, key) ? parsed[key] : undefined;
}

function continuesNumber(text: string, position: number): boolean {
  if (position === text.length) return false;
  const code = text.charCodeAt(position);
  // The codes from "+" to "9" include "-" and ".". Of the others, only "," can follow a number.
  return (code >= 0x2b && code <= 0x39 && code !== comma) || isExponent(code);
}

function isDigit(code: number): boolean {
  return code >= 0x30 && code <= 0x39;
}

function isExponent(code: number): boolean {
  return code === 0x65 || code === 0x45;
}
