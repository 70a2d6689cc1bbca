// The CLI and the console format amounts without the locale, so they look the same everywhere.

import prettyBytes from "pretty-bytes";
import prettyMs from "pretty-ms";
import { counted } from "./counted.ts";

/** Formats a size in decimal units, with up to three significant digits: `12 bytes`, `2.3 MB`. */
export function inBytes(bytes: number): string {
  // Rounding comes first, so that 999,999 bytes are 1 MB and not 1000 kB.
  const rounded = Number(Math.round(bytes).toPrecision(3));
  return Math.abs(rounded) < 1000 ? counted(rounded, "byte") : prettyBytes(rounded);
}

/** Formats a second or more in its two largest units: `2 min 5 s`, `3 h 20 min`, `7 d`. */
export function inLongTime(ms: number): string {
  const text = prettyMs(ms, { unitCount: 2, hideYear: true, secondsDecimalDigits: 0 });
  return text.replace(/[dhms]/g, (unit) => (unit === "m" ? " min" : ` ${unit}`));
}
