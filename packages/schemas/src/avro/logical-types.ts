// Converts the values of logical types to and from text that people can read. As the specification
// requires, a logical type that is unknown or invalid is treated as its underlying type.
import { JsonNumber } from "../exact-json.ts";
import type { AvroType } from "./types.ts";

/** The conversions return null for a value that they cannot represent. */
export interface TimeType {
  readonly example: string;
  format(value: bigint): string | null;
  parse(text: string): bigint | null;
}

export interface DecimalType {
  readonly precision: number;
  readonly scale: number;
}

/** The most digits, and also bytes, of a decimal. Converting a huge number takes a long time. */
export const decimalSizeMax = 1_000;

const dayMs = 86_400_000;

const date: TimeType = {
  example: "2026-01-31",
  format: (days) => isoText(Number(days) * dayMs)?.slice(0, 10) ?? null,
  parse(text) {
    const ms = parseIso(`${text}T00:00:00`);
    return ms === null ? null : BigInt(ms / dayMs);
  },
};

const timestampMillis = timestamp(3, "Z");
const timeMicros = timeOfDay(6);

/** The keys are the underlying type and the logical type. */
const timeTypes = new Map<string, TimeType>([
  ["int date", date],
  ["int time-millis", timeOfDay(3)],
  ["long time-micros", timeMicros],
  ["long timestamp-millis", timestampMillis],
  ["long timestamp-micros", timestamp(6, "Z")],
  ["long timestamp-nanos", timestamp(9, "Z")],
  ["long local-timestamp-millis", timestamp(3, "")],
  ["long local-timestamp-micros", timestamp(6, "")],
  ["long local-timestamp-nanos", timestamp(9, "")],
]);

export function timeTypeOf(type: AvroType): TimeType | null {
  if (type.kind !== "int" && type.kind !== "long") return null;
  const name = type.attributes.get("logicalType");
  return typeof name === "string" ? (timeTypes.get(`${type.kind} ${name}`) ?? null) : null;
}

/** Returns the days since 1970 of an ISO 8601 date, or null if the text is not one. */
export function parseDate(text: string): number | null {
  const days = date.parse(text);
  return days === null ? null : Number(days);
}

const instant = /^(.{10})[t ](\d\d:\d\d)(?::(\d\d)(?:[.,](\d+))?)?(?:z|([+-]\d\d)(?::?(\d\d))?)$/i;

/**
 * Reads a time with a zone, as RFC 3339 or ISO 8601 spell it, or returns null. It cuts further
 * digits and a leap second to the last microsecond before them.
 */
export function parseInstant(text: string): { micros: bigint; isExact: boolean } | null {
  const match = instant.exec(text);
  if (match === null) return null;
  const [, day, minute, second = "00", fraction = "", hours = "+00", minutes = "00"] = match;
  const isLeap = second === "60";
  const ms = parseIso(`${day}T${minute}:${isLeap ? "59" : second}`, `${hours}:${minutes}`);
  if (ms === null) return null;
  const micros = isLeap ? 999_999n : BigInt(fraction.slice(0, 6).padEnd(6, "0"));
  const isExact = !isLeap && !/[1-9]/.test(fraction.slice(6));
  return { micros: BigInt(ms) * 1000n + micros, isExact };
}

/** Formats the microseconds since midnight, or returns null if they are not within a day. */
export function formatTimeOfDay(micros: bigint): string | null {
  return timeMicros.format(micros);
}

/**
 * Returns the milliseconds in one unit of a type whose JavaScript values are Dates, or else null.
 * A Date cannot hold microseconds, a time of day, or a local time.
 */
export function dateUnitMsOf(type: AvroType): number | null {
  const time = timeTypeOf(type);
  if (time === date) return dayMs;
  return time === timestampMillis ? 1 : null;
}

/** `digits` is the number of digits after the seconds. A local timestamp has no `zone`. */
function timestamp(digits: number, zone: "Z" | ""): TimeType {
  const perSecond = 10n ** BigInt(digits);
  return {
    example: `2026-01-31T12:00:00${zone}`,
    format(value) {
      const fraction = ((value % perSecond) + perSecond) % perSecond;
      const seconds = isoText(Number((value - fraction) / perSecond) * 1000);
      return seconds === null ? null : `${seconds}.${`${fraction}`.padStart(digits, "0")}${zone}`;
    },
    parse(text) {
      const match = /^(.{19})(?:\.(\d{1,9}))?(Z|[+-]\d\d:\d\d)?$/.exec(text);
      const [, seconds = "", fraction = "", offset = ""] = match ?? [];
      const ms = parseIso(seconds, offset || "Z");
      const isZoneValid = (offset === "") === (zone === "");
      if (ms === null || !isZoneValid || /[1-9]/.test(fraction.slice(digits))) return null;
      return BigInt(ms / 1000) * perSecond + BigInt(fraction.slice(0, digits).padEnd(digits, "0"));
    },
  };
}

function timeOfDay(digits: number): TimeType {
  const firstDay = "1970-01-01T";
  const sinceEpoch = timestamp(digits, "");
  return {
    example: "12:00:00",
    format(value) {
      const text = sinceEpoch.format(value);
      return text?.startsWith(firstDay) ? text.slice(firstDay.length) : null;
    },
    parse: (text) => sinceEpoch.parse(firstDay + text),
  };
}

/** Formats a time down to its seconds, if its year has four digits. */
function isoText(ms: number): string | null {
  const time = new Date(ms);
  const year = time.getUTCFullYear();
  return year >= 0 && year <= 9999 ? time.toISOString().slice(0, 19) : null;
}

function parseIso(text: string, offset = "Z"): number | null {
  // Date.parse alone would accept other formats, and days such as February 30.
  if (!/^\d{4}-\d\d-\d\dT(?:[01]\d|2[0-3]):\d\d:\d\d$/.test(text)) return null;
  const day = Number(text.slice(8, 10));
  if (day > 28 && new Date(`${text}Z`).getUTCDate() !== day) return null;
  const ms = Date.parse(text + offset);
  return Number.isNaN(ms) ? null : ms;
}

export function isUuid(type: AvroType): boolean {
  return type.kind === "fixed" && type.size === 16 && type.attributes.get("logicalType") === "uuid";
}

export function decimalTypeOf(type: AvroType): DecimalType | null {
  if (type.kind !== "bytes" && type.kind !== "fixed") return null;
  if (type.attributes.get("logicalType") !== "decimal") return null;
  if (type.kind === "fixed" && (type.size === 0 || type.size > decimalSizeMax)) return null;
  const [precision = 0, scale = 0] = ["precision", "scale"].map((key) => {
    const value = type.attributes.get(key) ?? new JsonNumber("0");
    return value instanceof JsonNumber && /^\d+$/.test(value.text) ? Number(value.text) : NaN;
  });
  const isValid = precision > 0 && precision <= decimalSizeMax && scale <= precision;
  return isValid ? { precision, scale } : null;
}

/** Formats a big-endian two's complement number that has `scale` digits after the point. */
export function formatDecimal(bytes: Buffer, { scale }: Pick<DecimalType, "scale">): string {
  const unscaled = unscaledOf(bytes);
  const digits = `${unscaled < 0n ? -unscaled : unscaled}`.padStart(scale + 1, "0");
  const point = digits.length - scale;
  const fraction = scale === 0 ? "" : `.${digits.slice(point)}`;
  return `${unscaled < 0n ? "-" : ""}${digits.slice(0, point)}${fraction}`;
}

/** Reads a big-endian two's complement number. */
export function unscaledOf(bytes: Buffer): bigint {
  if (bytes.length > 0 && bytes.length <= 6) return BigInt(bytes.readIntBE(0, bytes.length));
  return BigInt.asIntN(bytes.length * 8, BigInt(`0x0${bytes.toString("hex")}`));
}

/** Returns the number multiplied by 10^scale, or null if that would round it or is too large. */
export function parseScaled(text: string, { precision, scale }: DecimalType): bigint | null {
  // Up to 15 digits are exact in a number, and arithmetic on bigints is slow.
  if (text.length + scale <= 15 && /^-?\d+(?:\.\d+)?$/.test(text)) {
    const small = Math.round(Number(text) * 10 ** scale);
    const fits = small / 10 ** scale === Number(text) && Math.abs(small) < 10 ** precision;
    return fits ? BigInt(small) : null;
  }
  const match = /^(-?\d{1,1000})(?:\.(\d{1,1000}))?(?:[eE]([+-]?\d{1,3}))?$/.exec(text);
  if (match === null) return null;
  const [, whole = "", fraction = "", exponent = "0"] = match;
  const shift = scale + Number(exponent) - fraction.length;
  const digits = BigInt(whole + fraction);
  const factor = 10n ** BigInt(Math.abs(shift));
  if (shift < 0 && digits % factor !== 0n) return null;
  const unscaled = shift < 0 ? digits / factor : digits * factor;
  const limit = 10n ** BigInt(precision);
  return -limit < unscaled && unscaled < limit ? unscaled : null;
}

/** Returns big-endian two's complement in `size` bytes, or in as few bytes as the value needs. */
export function twosComplement(value: bigint, size = 1): Buffer {
  let length = size;
  while (BigInt.asIntN(length * 8, value) !== value) length++;
  if (length <= 6) {
    const bytes = Buffer.alloc(length);
    bytes.writeIntBE(Number(value), 0, length);
    return bytes;
  }
  const hex = BigInt.asUintN(length * 8, value).toString(16);
  return Buffer.from(hex.padStart(length * 2, "0"), "hex");
}
