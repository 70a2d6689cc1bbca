// Kafka reads setting values with Java's parsers (ConfigDef.parseType). These functions accept the
// same notations, so that a value means the same here.

/** Removes what Java's `String.trim` removes: spaces and control characters at both ends. */
export function trimValue(text: string): string {
  let start = 0;
  let end = text.length;
  while (start < end && text.charCodeAt(start) <= 0x20) start++;
  while (end > start && text.charCodeAt(end - 1) <= 0x20) end--;
  return text.slice(start, end);
}

/**
 * Parses an integer as `Long.parseLong` does: an optional sign and ASCII digits.
 * Returns null for any other text, and for more than 64 characters. The caller checks the range.
 */
export function parseInteger(text: string): bigint | null {
  const trimmed = trimValue(text);
  if (trimmed.length > integerLengthMax) return null;
  return /^[+-]?0*\d{1,19}$/.test(trimmed) ? BigInt(trimmed) : null;
}

const integerLengthMax = 64;

const decimalDouble = /^([+-]?(?:\d+(?:\.\d*)?|\.\d+)(?:e[+-]?\d+)?)[fd]?$/i;
const hexDouble = /^([+-]?)0x(?=\.?[\da-f])([\da-f]*)(?:\.([\da-f]*))?p([+-]?\d+)[fd]?$/i;

/**
 * Parses a number as `Double.parseDouble` does: `.5`, `5.`, `5e-1`, `0.5f`, `0x1p-1`, `Infinity`.
 * Returns null for any other text, and for `NaN`, which lies in no range.
 */
export function parseDouble(text: string): number | null {
  const trimmed = trimValue(text);
  if (/^[+-]?Infinity$/.test(trimmed)) return Number(trimmed);
  const decimal = decimalDouble.exec(trimmed);
  if (decimal !== null) return Number(decimal[1]);
  const hex = hexDouble.exec(trimmed);
  if (hex === null) return null;
  const [, sign, whole, fraction = "", exponent] = hex;
  const mantissa = Number.parseInt(`${whole}${fraction}`, 16);
  const value = mantissa * 2 ** (Number(exponent) - 4 * fraction.length);
  if (Number.isNaN(value)) return null;
  return sign === "-" ? -value : value;
}

/** Splits a list at its commas. Empty items are dropped, as Kafka 3 does for listeners. */
export function parseList(text: string): string[] {
  return text
    .split(",")
    .map(trimValue)
    .filter((item) => item !== "");
}
