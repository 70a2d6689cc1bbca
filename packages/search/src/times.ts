/** A time in a filter. A bare date is midnight in UTC. */
export interface Time {
  readonly date: Date;
  /** The nanoseconds after the date's millisecond. */
  readonly nanos: number;
  /** A local time has a clock but no zone, so it is not an instant. */
  readonly kind: "instant" | "local" | "date";
}

const isoDate = /(\d{4}-\d\d-\d\d)/.source;
const isoClock = /(\d\d:\d\d)(?:(:\d\d)(?:\.(\d{1,9}))?)?/.source;
const isoZone = /(Z|UTC)|([+-]\d\d):?(\d\d)?/.source;
const isoTime = new RegExp(`^${isoDate}(?:[T ]${isoClock} ?(?:${isoZone})?)?$`, "i");

/** The nanoseconds of the results of `timestamp`, which the library needs as plain dates. */
const nanosOfDates = new WeakMap<Date, number>();

/** Returns the time of a timestamp or of text in ISO 8601, and null for anything else. */
export function timeOf(value: unknown): Time | null {
  if (value instanceof Date) {
    return { date: value, nanos: nanosOfDates.get(value) ?? 0, kind: "instant" };
  }
  const match = typeof value === "string" ? isoTime.exec(value) : null;
  if (match === null) return null;
  const [, day = "", clock, seconds = ":00", fraction = "", utc, hours, minutes = "00"] = match;
  const digits = fraction.padEnd(9, "0");
  const zone = hours === undefined ? "Z" : `${hours}:${minutes}`;
  const date = new Date(`${day}T${clock ?? "00:00"}${seconds}.${digits.slice(0, 3)}${zone}`);
  // JavaScript reads February 30 as a day in March.
  if (Number.isNaN(date.getTime()) || new Date(day).getUTCDate() !== Number(day.slice(8))) {
    return null;
  }
  const kind = clock === undefined ? "date" : (utc ?? hours) === undefined ? "local" : "instant";
  return { date, nanos: Number(digits.slice(3)), kind };
}

/** CEL's `timestamp()`. Unlike the library's, it never assumes the machine's time zone. */
export function timestamp(value: unknown): Date {
  const isSeconds = typeof value === "bigint" && Math.abs(Number(value)) < 253_402_300_800;
  const time = timeOf(isSeconds ? new Date(Number(value) * 1000) : value);
  if (time === null || time.kind === "local") {
    throw new Error(
      'timestamp() needs Unix seconds, or a time with a time zone, such as "2026-01-31T12:00:00Z"',
    );
  }
  if (time.nanos > 0) nanosOfDates.set(time.date, time.nanos);
  return time.date;
}

/** CEL's methods of a timestamp, for a date whose fields in UTC are those of the wanted zone. */
export const timeParts: Readonly<Record<string, (date: Date) => number>> = {
  getFullYear: (date) => date.getUTCFullYear(),
  getMonth: (date) => date.getUTCMonth(),
  getDate: (date) => date.getUTCDate(),
  getDayOfMonth: (date) => date.getUTCDate() - 1,
  getDayOfWeek: (date) => date.getUTCDay(),
  getDayOfYear: (date) => Math.floor((+date - Date.UTC(date.getUTCFullYear())) / 86_400_000),
  getHours: (date) => date.getUTCHours(),
  getMinutes: (date) => date.getUTCMinutes(),
};

/** Returns a date whose fields in UTC are what a clock in `timeZone` shows. */
export function inZone(date: Date, timeZone: string): Date {
  return new Date(`${date.toLocaleString("en-US", { timeZone })} UTC`);
}
