// Reads dates and times as people write them. Luxon knows the spellings of dates and the zones. It
// is too slow to call for every row, so its results are cached by day.
import { DateTime, Info, type Zone } from "luxon";
import { UserError } from "../errors.ts";
import { type Cell, shown } from "./input.ts";

export type DateOrder = "dmy" | "mdy";

/** A cell in the spelling of ISO 8601. */
export interface Time {
  readonly date: string;
  /** The time of day, with seconds, or null for a bare date. */
  readonly clock: string | null;
  /** "Z" or an offset such as "+01:00", or null if the cell has none. */
  readonly offset: string | null;
}

/** The ISO date that a text means in each order, or null if it is invalid in that order. */
type Readings = Readonly<Record<DateOrder, string | null>>;

const dayMs = 86_400_000;
const cachedDaysMax = 50_000;

const isoTime = /^\d{4}-\d\d-\d\dT(?:[01]\d|2[0-3]):[0-5]\d:[0-5]\d(?:\.\d{1,9})?Z$/;
const clockPattern = String.raw`(\d\d?):([0-5]\d)(?::([0-5]\d)(?:[.,](\d{1,9}))?)?\s?([AP]M)?`;
const offsetPattern = String.raw`(Z|UTC|GMT)?(?:([+-][01]\d)(?::?([0-5]\d))?)?`;
const dateAndClock = new RegExp(
  String.raw`^([^:]{6,40}?)(?:(?:T|,?\s{1,9}(?:at )?)${clockPattern}\s?${offsetPattern})?$`,
  "i",
);

/**
 * Seconds, milliseconds, microseconds or nanoseconds since 1970. Their lengths differ from 1973 to
 * 2286. Twelve digits that start with a year are more likely a date and a time without separators.
 */
const unixTime = /^(?:\d{9,10}(?:\.\d{1,9})?|(?!19|20)\d{12}|\d{13}|\d{15,16}|\d{18,19})$/;

/** The dates of one column, which share their order of day and month. */
export class DateColumn {
  /** The orders that some cell can only be read in. */
  readonly orders = new Set<DateOrder>();
  /** The first cell that each order gives another date, such as 01/02/2027. */
  ambiguous: Cell | null = null;
  /** Whether a cell is not a date. */
  hasMisfit = false;
  /** Whether a cell has a time of day. */
  hasClock = false;
  readonly #isDeclared: boolean;
  readonly #days = new Map<string, Readings>();
  /** The time field is read twice for each row: for the value, and for the timestamp. */
  #last: { readonly text: string; readonly time: Time } | null = null;

  /** Only a column that is declared to have times may have Unix times and two-digit years. */
  constructor({ isDeclared }: { readonly isDeclared: boolean }) {
    this.#isDeclared = isDeclared;
  }

  observe(cell: Cell): void {
    const parts = this.#split(cell.text);
    const { dmy = null, mdy = null } = parts === null ? {} : this.#readings(parts.date);
    if (parts?.clock) this.hasClock = true;
    if (dmy === null && mdy === null) this.hasMisfit = true;
    else if (dmy === null || mdy === null) this.orders.add(dmy === null ? "mdy" : "dmy");
    else if (dmy !== mdy) this.ambiguous ??= cell;
  }

  /** Throws a UserError if the text is not a date. */
  read(text: string, order: DateOrder): Time {
    if (this.#last?.text !== text) this.#last = { text, time: this.#read(text, order) };
    return this.#last.time;
  }

  #read(text: string, order: DateOrder): Time {
    const parts = this.#split(text);
    const readings = parts && this.#readings(parts.date);
    const date = readings?.[order];
    if (parts && date) return { date, clock: parts.clock, offset: parts.offset };
    if (readings?.dmy || readings?.mdy) {
      throw new UserError(`${shown(text)} is not in the order ${order}, as the other dates are`);
    }
    const forms = "2027-01-31T14:30:00Z, 31 Jan 2027 14:30, or Unix seconds or milliseconds";
    throw new UserError(`${shown(text)} is not a valid date or time, such as ${forms}`);
  }

  /** The date of the result is still as it was written. */
  #split(text: string): Time | null {
    if (isoTime.test(text))
      return { date: text.slice(0, 10), clock: text.slice(11, -1), offset: "Z" };
    if (this.#isDeclared && unixTime.test(text)) return this.#split(unixToIso(text));
    const match = dateAndClock.exec(text);
    if (match === null) return null;
    const [, date = "", hours, minutes, seconds = "00", fraction, half, utc, ...shift] = match;
    if (hours === undefined) return { date, clock: null, offset: null };
    let hour = Number(hours);
    if (hour > (half ? 12 : 23)) return null;
    if (half) hour = (hour % 12) + (half.toUpperCase() === "PM" ? 12 : 0);
    const clock = `${twoDigits(hour)}:${minutes}:${seconds}${fraction ? `.${fraction}` : ""}`;
    if (shift[0]) return { date, clock, offset: `${shift[0]}:${shift[1] ?? "00"}` };
    return { date, clock, offset: utc ? "Z" : null };
  }

  #readings(text: string): Readings {
    let readings = this.#days.get(text);
    if (readings === undefined) {
      readings = readDate(text, this.#isDeclared);
      if (this.#days.size === cachedDaysMax) this.#days.clear();
      // The key is copied, because a substring keeps its whole chunk of the file in memory.
      this.#days.set(Buffer.from(text).toString(), readings);
    }
    return readings;
  }
}

function unixToIso(text: string): string {
  const [whole = "", decimals = ""] = text.split(".");
  const secondsLength = whole.length % 3 === 0 ? 9 : 10;
  const fraction = whole.slice(secondsLength) + decimals;
  const seconds = new Date(Number(whole.slice(0, secondsLength)) * 1000).toISOString().slice(0, 19);
  return `${seconds}${fraction === "" ? "" : `.${fraction}`}Z`;
}

function readDate(text: string, isDeclared: boolean): Readings {
  const words = text
    .replace(/^(?:mon|tue|wed|thu|fri|sat|sun)[a-z]*,? /i, "")
    .replace(/(?<=\d)(?:st|nd|rd|th)\b/i, "")
    .replaceAll(/[\s.,/-]+/g, " ");
  const read = (...formats: string[]): string | null => {
    const dates = formats.map((format) =>
      DateTime.fromFormat(words, format, { zone: "utc", locale: "en-US" }),
    );
    return dates.find(({ isValid }) => isValid)?.toISODate() ?? null;
  };
  const inEitherOrder = (date: string | null) => ({ dmy: date, mdy: date });
  if (/^\d{4} \d/.test(words)) return inEitherOrder(read("yyyy M d"));
  if (/^\d{8}$/.test(words)) return inEitherOrder(isDeclared ? read("yyyyMMdd") : null);
  // In 27-01-04, the year may also come first.
  const year = isDeclared && / \d\d$/.test(words) && !/^\d+-\d+-/.test(text) ? "yy" : "yyyy";
  if (/^\d/.test(words) && /[a-z]/i.test(words))
    return inEitherOrder(read(`d MMM ${year}`, `d MMMM ${year}`));
  if (/^[a-z]+ \d/i.test(words)) return inEitherOrder(read(`MMM d ${year}`, `MMMM d ${year}`));
  if (!/^\d+ \d+ \d+$/.test(words)) return inEitherOrder(null);
  return { dmy: read(`d M ${year}`), mdy: read(`M d ${year}`) };
}

/** Gives times without an offset that of `--time-zone`. */
export class TimeZone {
  readonly #zone: Zone | null;
  /** The offsets, in minutes, that are in use around each date. */
  readonly #offsets = new Map<string, readonly number[]>();

  constructor(name: string | undefined) {
    // Abbreviations are refused, because EST ignores summer time, and IST names three zones.
    const isClear = name === undefined || /\/|^(?:UTC|GMT)$|^(?:UTC)?[+-]\d/i.test(name);
    this.#zone = name === undefined ? null : Info.normalizeZone(name.replace(/^[+-]/, "UTC$&"));
    if (isClear && this.#zone?.isValid !== false) return;
    const examples = "America/New_York, UTC or +01:00";
    throw new UserError(`--time-zone ${shown(name ?? "")} is not a zone, such as ${examples}`);
  }

  /** Returns the instant in ISO 8601. Throws a UserError unless the time means exactly one. */
  instantOf({ date, clock, offset }: Time): string {
    const local = `${date}T${clock ?? "00:00:00"}`;
    if (offset !== null) return local + offset;
    const zone = this.#zone;
    if (zone === null) {
      if (clock === null) return `${local}Z`;
      throw new UserError(
        `${local} has no time zone. ` +
          `Add --time-zone, as in --time-zone UTC or --time-zone America/New_York.`,
      );
    }
    const around = this.#offsetsAround(date, zone);
    const fits = (minutes: number) =>
      zone.offset(Date.parse(`${local}Z`) - minutes * 60_000) === minutes;
    const offsets = around.length === 1 ? around : around.filter(fits);
    // A day starts only once, even if the clocks change at midnight.
    if (offsets.length === 1 || clock === null) return local + offsetText(offsets[0] ?? around[0]);
    if (offsets.length === 0) {
      throw new UserError(
        `${local} does not exist in ${zone.name}, where the clocks skipped it. ` +
          `Is that the file's zone?`,
      );
    }
    const choices = offsets.map(offsetText).join(" or ");
    throw new UserError(
      `${local} occurred twice in ${zone.name}, when the clocks went back. ` +
        `Add the offset to the time: ${choices}.`,
    );
  }

  #offsetsAround(date: string, zone: Zone): readonly number[] {
    let offsets = this.#offsets.get(date);
    if (offsets === undefined) {
      const startMs = Date.parse(date);
      offsets = [...new Set([zone.offset(startMs - dayMs), zone.offset(startMs + 2 * dayMs)])];
      if (this.#offsets.size === cachedDaysMax) this.#offsets.clear();
      this.#offsets.set(date, offsets);
    }
    return offsets;
  }
}

function offsetText(minutes = 0): string {
  if (minutes === 0) return "Z";
  const size = Math.round(Math.abs(minutes));
  return `${minutes < 0 ? "-" : "+"}${twoDigits(Math.floor(size / 60))}:${twoDigits(size % 60)}`;
}

function twoDigits(part: number): string {
  return `${part}`.padStart(2, "0");
}
