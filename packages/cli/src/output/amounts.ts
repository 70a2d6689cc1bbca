// Formats quantities without using the locale, so that scripts see the same output everywhere.
import { counted } from "@sordini/base/counted";

export { counted };

/** Formats a size with three significant digits: `2.3 MB`. */
export function inBytes(bytes: number): string {
  if (bytes < 1000) return counted(bytes, "byte");
  const units = ["kB", "MB", "GB", "TB"];
  let amount = bytes / 1000;
  let unit = 0;
  // From 999.5, three significant digits would round up to 1000.
  while (amount >= 999.5 && unit < units.length - 1) {
    amount /= 1000;
    unit++;
  }
  return `${amount.toPrecision(3)} ${units[unit] ?? ""}`;
}

/** Formats a size without a space, so that every row of a table has the same number of fields. */
export function sizeCell(bytes: number | null): string | null {
  if (bytes === null) return null;
  return bytes < 1000 ? `${bytes}B` : inBytes(bytes).replace(" ", "");
}

/** Formats a duration: `12 ms`, `3.4 s`, `2 min 5 s`, `3 h 20 min`. */
export function inTime(ms: number): string {
  if (ms < 1000) return `${Math.round(ms)} ms`;
  if (ms < 60_000) return `${(ms / 1000).toFixed(1)} s`;
  if (ms >= 3_600_000) {
    return `${Math.floor(ms / 3_600_000)} h ${Math.floor((ms % 3_600_000) / 60_000)} min`;
  }
  return `${Math.floor(ms / 60_000)} min ${Math.floor((ms % 60_000) / 1000)} s`;
}
