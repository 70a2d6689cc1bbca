// Reads dates and times as people write them. Luxon knows the spellings of dates and the zones. It
// is too slow to call for every row, so its results are cached by day.
import { BoundedMap } from "@sordini/base";
import { DateTime, FixedOffsetZone, IANAZone, type Zone } from "luxon";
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
  /** The whole cell, if it is already an instant in this spelling. */
  readonly instant?: string | undefined;
}

/** The ISO date that a text means in each order, or null if it is invalid in that order. */
type Readings = Readonly<Record<DateOrder, string | null>>;

const dayMs = 86_400_000;
const cachedDaysMax = 50_000;

const isoTime = /^\d{4}-\d\d-\d\dT(?:[01]\d|2[0-3]):[0-5]\d:[0-5]\d(?:\.\d{1,9})?Z$/;
const clockPattern = String.raw`(\d\d?):([0-5]\d)(?::([0-5]\d)(?:[.,](\d{1,9}))?)?\s?([AP]M)?`;
const offsetPattern = String.raw`(Z|UTC|GMT)?(?:([+-][01]\d)(?::?([0-5]\d))?(?: [A-Z]{3,4})?)?`;
const gapPattern = String.raw`T|(?<=/\d{4}):|,?\s{1,9}(?:at )?`;
const dateAndClock = new RegExp(
  String.raw`^([^:]{6,40}?)(?:(?:${gapPattern})${clockPattern}\s?${offsetPattern})?$`,
  "i",
);

/** Seconds, milliseconds, microseconds or nanoseconds since 1970, as they are from 2001 to 2286. */
const unixTime = /^([1-9]\d{9})((?:\d{3}){0,3})(?:\.(\d{1,9}))?$/;
/** A date and an hour without separators, which is as long as a Unix time. */
const dateAndHour = /^(?:19|20)\d\d(?:0[1-9]|1[0-2])[0-3]\d[0-2]\d$/;

/** The dates of one column, which share their order of day and month. */
export class DateColumn {
  /** The order of the first cell that has only one. */
  order: DateOrder | null = null;
  /** The first cell that each order gives another date, such as 01/02/2027. */
  ambiguous: Cell | null = null;
  /** Whether a cell is not a date. */
  hasMisfit = false;
  /** Whether a cell has a time of day. */
  hasClock = false;
  readonly #isDeclared: boolean;
  #hasUnixTimes = false;
  readonly #days = new BoundedMap<string, Readings>(cachedDaysMax);
  /** The time field is read twice for each row: for the value, and for the timestamp. */
  #last: { readonly text: string; readonly time: Time } | null = null;

  /** Only a column that is declared to have times may have Unix times, 20270131 or 2027.1.31. */
  constructor({ isDeclared }: { readonly isDeclared: boolean }) {
    this.#isDeclared = isDeclared;
  }

  observe(cell: Cell): void {
    if (this.hasMisfit && !this.#isDeclared) return;
    this.#hasUnixTimes ||=
      this.#isDeclared && unixTime.test(cell.text) && !dateAndHour.test(cell.text);
    const parts = this.#split(cell.text);
    const { dmy = null, mdy = null } = parts === null ? {} : this.#readings(parts.date);
    if (parts?.clock) this.hasClock = true;
    if (dmy === null && mdy === null) this.hasMisfit = true;
    else if (dmy === null || mdy === null) this.order ??= dmy === null ? "mdy" : "dmy";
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
    if (parts && date) return date === parts.date ? parts : { ...parts, date };
    let problem =
      "is not a valid date or time, such as 2027-01-31T14:30Z, 31 Jan 2027 or 1801405800";
    if (readings?.dmy || readings?.mdy) problem = `is not in the order ${order}`;
    else if (/^\w\w?[ ./-]\w+[ ./-]\d\d\b/.test(text)) problem = "needs a year with four digits";
    throw new UserError(`${shown(text)} ${problem}`);
  }

  /** The date of the result is still as it was written. */
  #split(text: string): Time | null {
    if (isoTime.test(text))
      return { date: text.slice(0, 10), clock: text.slice(11, -1), offset: "Z", instant: text };
    if (this.#hasUnixTimes && unixTime.test(text)) return this.#split(unixToIso(text));
    const match = dateAndClock.exec(
      text.replace(/^(\d{4})(\d\d)(\d\dT\d\d)(\d\d)/, "$1-$2-$3:$4:"),
    );
    if (match === null) return null;
    const [, date = "", hours, minutes, seconds = "00", fraction, half, utc, ...shift] = match;
    if (hours === undefined) return { date, clock: null, offset: null };
    let hour = Number(hours);
    if (hour > (half ? 12 : 23)) return null;
    if (half) hour = (hour % 12) + (half.toUpperCase() === "PM" ? 12 : 0);
    const paddedHour = String(hour).padStart(2, "0");
    const clock = `${paddedHour}:${minutes}:${seconds}${fraction ? `.${fraction}` : ""}`;
    const offset = shift[0] ? `${shift[0]}:${shift[1] ?? "00"}` : utc && "Z";
    return { date, clock, offset: offset === "+00:00" ? "Z" : (offset ?? null) };
  }

  #readings(text: string): Readings {
    let readings = this.#days.get(text);
    if (readings === undefined) {
      readings = readDate(text, this.#isDeclared);
      // The key is copied, because a substring keeps its whole chunk of the file in memory.
      this.#days.set(Buffer.from(text).toString(), readings);
    }
    return readings;
  }
}

function unixToIso(text: string): string {
  const [, seconds, digits = "", decimals = ""] = unixTime.exec(text) ?? [];
  const fraction = (digits + decimals).slice(0, 9);
  return new Date(Number(seconds) * 1000).toISOString().replace(".000", fraction && `.${fraction}`);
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
  // These may also be a number and a version.
  if (!isDeclared && /^\d{8}$|^\d{4}\.(?!\d\d\.\d\d)/.test(text)) return inEitherOrder(null);
  if (/^\d{4}/.test(words)) return inEitherOrder(read("yyyy M d", "yyyyMMdd"));
  if (/^\d+ \d+ \d+$/.test(words)) return { dmy: read("d M yyyy"), mdy: read("M d yyyy") };
  return inEitherOrder(read("d MMM yyyy", "d MMMM yyyy", "MMM d yyyy", "MMMM d yyyy"));
}

/** Gives times without an offset that of `--time-zone`. */
export class TimeZone {
  readonly isChosen: boolean;
  readonly #zone: Zone;
  /** The offsets, in minutes, that are in use around each date. */
  readonly #offsets = new BoundedMap<string, readonly number[]>(cachedDaysMax);

  constructor(name: string | undefined) {
    this.isChosen = name !== undefined;
    this.#zone = IANAZone.create(name ?? "UTC");
  }

  /** Returns the instant in ISO 8601. Throws a UserError unless the time means exactly one. */
  instantOf({ date, clock, offset, instant }: Time): string {
    if (instant !== undefined) return instant;
    const local = `${date}T${clock ?? "00:00:00"}`;
    if (offset !== null) return local + offset;
    const zone = this.#zone;
    if (!this.isChosen) {
      if (clock === null) return `${local}Z`;
      throw new UserError(
        `${local} has no time zone. ` +
          `Add --time-zone, as in --time-zone UTC or --time-zone America/New_York.`,
      );
    }
    const around = this.#offsetsAround(date);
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

  #offsetsAround(date: string): readonly number[] {
    const zone = this.#zone;
    let offsets = this.#offsets.get(date);
    if (offsets === undefined) {
      const startMs = Date.parse(date);
      offsets = [...new Set([zone.offset(startMs - dayMs), zone.offset(startMs + 2 * dayMs)])];
      this.#offsets.set(date, offsets);
    }
    return offsets;
  }
}

function offsetText(minutes = 0): string {
  return minutes === 0
    ? "Z"
    : FixedOffsetZone.instance(Math.round(minutes)).formatOffset(0, "short");
}
