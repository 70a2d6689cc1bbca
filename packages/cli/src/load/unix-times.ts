// Reads numbers that count from 1970. All numbers of a column have one unit.
import { UserError } from "../errors.ts";
import { type Cell, shown } from "./input.ts";

/** How many digits of each unit are below a second. */
const fractionDigits = { s: 0, ms: 3, us: 6, ns: 9 } as const;

export type TimeUnit = keyof typeof fractionDigits;

export const unixTime = /^-?(\d{1,20})(?:\.(\d{1,9}))?$/;

/** From 2001 to 2286, the number of digits shows the unit. */
const unitsByLength: Readonly<Record<number, TimeUnit>> = { 10: "s", 13: "ms", 16: "us", 19: "ns" };
/** A date without separators, which may be followed by a time of day. */
const compactDate = /^(?:19|20)\d\d(?:0[1-9]|1[0-2])[0-3]\d(?:[0-2]\d(?:[0-5]\d){0,2})?$/;
const yearSeconds = 365 * 86_400;
/** The times with years of four digits. */
const secondsMin = -62_135_596_800;
const secondsMax = 253_402_300_799;

export interface UnitSources {
  /** The unit of the field in the topic's schema. */
  readonly declared?: TimeUnit | undefined;
  /** The unit that applies in any case. */
  readonly chosen?: TimeUnit | undefined;
  /** The unit that applies if the column leaves a doubt. */
  readonly fallback?: TimeUnit | undefined;
}

/** What the numbers in a column of times show about their unit. */
export class UnixColumn {
  readonly #sources: UnitSources;
  #largest: { readonly cell: Cell; readonly size: number; readonly unit?: TimeUnit } | null = null;
  readonly #examples = new Map<TimeUnit, Cell>();
  #areCompactDates = true;

  constructor(sources: UnitSources) {
    this.#sources = sources;
  }

  /** Takes note of a cell, and returns whether it is a number. */
  observe(cell: Cell): boolean {
    const whole = unixTime.exec(cell.text)?.[1];
    if (whole === undefined) return false;
    this.#areCompactDates &&= compactDate.test(cell.text);
    const unit = unitsByLength[whole.length];
    if (unit !== undefined) this.#examples.getOrInsert(unit, cell);
    const size = Number(whole);
    if (size > (this.#largest?.size ?? -1)) this.#largest = { cell, size, ...(unit && { unit }) };
    return true;
  }

  /** Returns the unit, null if the numbers are no Unix times, or the doubt. */
  settle(): TimeUnit | null | { readonly cell: Cell; readonly problem: string } {
    const { declared, chosen, fallback } = this.#sources;
    if (chosen !== undefined) return chosen;
    if (this.#largest === null || this.#areCompactDates) return null;
    const { cell, size, unit } = this.#largest;
    if (declared !== undefined) {
      const seconds = size / 10 ** fractionDigits[declared];
      if (size === 0 || (seconds > yearSeconds && seconds <= secondsMax)) return declared;
      const when = seconds > secondsMax ? "after the year 9999" : "within a year of 1970";
      const problem =
        `${shown(cell.text)} is ${when} in the schema's unit, ${declared}. ` +
        `Add the file's unit, such as --time-unit ${unit ?? declared}. It can be s, ms, us or ns.`;
      return fallback ?? { cell, problem };
    }
    if (unit === undefined) return fallback ?? null;
    const other = this.#examples.entries().find(([each]) => each !== unit);
    if (other === undefined) return unit;
    const problem =
      `${shown(cell.text)} looks like the unit ${unit}, but ${shown(other[1].text)} on line ` +
      `${other[1].line} like ${other[0]}. If all have one unit, add --time-unit ${unit}.`;
    return fallback ?? { cell, problem };
  }
}

/** Returns the time in ISO 8601, with all its digits. Throws a UserError if it is out of range. */
export function unixToIso(text: string, unit: TimeUnit): string {
  const [, whole = "", decimals = ""] = unixTime.exec(text) ?? [];
  const padded = whole.padStart(10, "0");
  const point = padded.length - fractionDigits[unit];
  let fraction = (padded.slice(point) + decimals).slice(0, 9);
  let seconds = Number(padded.slice(0, point));
  if (text.startsWith("-")) {
    const rest = Number(fraction) > 0 ? 10 ** fraction.length - Number(fraction) : 0;
    seconds = -seconds - Math.sign(rest);
    fraction &&= `${rest}`.padStart(fraction.length, "0");
  }
  if (seconds < secondsMin || seconds > secondsMax) {
    throw new UserError(`${shown(text)} is not in the years 1 to 9999 with the unit ${unit}`);
  }
  return new Date(seconds * 1000).toISOString().replace(".000", fraction && `.${fraction}`);
}
