import { parseDouble, parseInteger, parseList, trimValue } from "./java-syntax.ts";

// The types of setting values. `check` returns either the parsed value or a problem description,
// which completes a sentence that starts with "key=value".

export type Checked<T> =
  /** Like a problem, a warning follows "key=value". It says which part has no effect. */
  { readonly value: T; readonly warning?: string } | { readonly problem: string };

export interface ConfigType<T> {
  /** The type that DescribeConfigs reports. */
  readonly type: "boolean" | "int" | "long" | "double" | "string" | "list" | "password";
  /** A description of the valid values, for the documentation. */
  readonly allowed: string;
  readonly check: (text: string) => Checked<T>;
}

/**
 * Returns the canonical notation of a valid value, as Kafka reports it: `+05` becomes `5`, and
 * `TRUE` becomes `true`. Values are stored in this form, which all tools can read.
 */
export function canonicalText({ type }: ConfigType<unknown>, text: string): string {
  const trimmed = trimValue(text);
  switch (type) {
    case "int":
    case "long":
      return String(parseInteger(trimmed) ?? trimmed);
    case "double":
      return /^\d+(\.\d+)?(E\d+)?$/.test(trimmed) ? trimmed : String(parseDouble(trimmed));
    case "boolean":
      return trimmed.toLowerCase();
    case "list":
      return parseList(trimmed).join(",");
    default:
      return trimmed;
  }
}

const intMax = 0x7fff_ffffn;
/** Java's Long.MAX_VALUE, the usual way to say "never". */
const longMax = 9_223_372_036_854_775_807n;

/**
 * An integer from `min` to `max`, which default to the limits of the Java type. A long that a
 * number cannot hold exactly becomes the largest safe integer.
 */
export function integer(
  type: "int" | "long",
  { min, max }: { readonly min?: number; readonly max?: number } = {},
): ConfigType<number> {
  const typeMax = type === "int" ? intMax : longMax;
  const lowest = BigInt(min ?? -typeMax - 1n);
  const highest = BigInt(max ?? typeMax);
  const range = describeRange(min, max);
  return {
    type,
    allowed: range,
    check(text) {
      const value = parseInteger(text);
      if (value === null || value < lowest) return { problem: `is not ${range}` };
      if (value > highest) return { problem: `is not ${range}, at most ${highest}` };
      return { value: Math.min(Number(value), Number.MAX_SAFE_INTEGER) };
    },
  };
}

function describeRange(min: number | undefined, max: number | undefined): string {
  if (min === undefined) return "an integer";
  return max === undefined ? `an integer >= ${min}` : `an integer from ${min} to ${max}`;
}

/**
 * Accepts every value of `accepted`, which is Kafka's range, but clamps it to the range that
 * Sordini supports. Use this for sizes and intervals, never for a setting that affects safety.
 */
export function clamped(
  accepted: ConfigType<number>,
  { min, max }: { readonly min?: number; readonly max?: number },
): ConfigType<number> {
  const notes = [
    ...(min === undefined ? [] : [`less than ${min} acts as ${min}`]),
    ...(max === undefined ? [] : [`more than ${max} acts as ${max}`]),
  ];
  return {
    type: accepted.type,
    allowed: `${accepted.allowed} (${notes.join(", ")})`,
    check(text) {
      const checked = accepted.check(text);
      if ("problem" in checked) return checked;
      return { value: Math.min(Math.max(checked.value, min ?? -Infinity), max ?? Infinity) };
    },
  };
}

/** Accepts any text, as Kafka does. A value that `supported` refuses acts as `fallback`. */
export function orElse<T extends string | boolean>(
  supported: ConfigType<T>,
  fallback: T,
): ConfigType<T> {
  return {
    ...supported,
    check(text) {
      const checked = supported.check(text);
      if ("value" in checked) return checked;
      const effect = fallback === "" ? "is ignored" : `acts as ${fallback}`;
      return { value: fallback, warning: `${checked.problem}, so it ${effect}` };
    },
  };
}

/** A limit, or -1 for none. As in Kafka, any negative number is treated as -1. */
export function limitOrUnlimited(bound: ConfigType<number>): ConfigType<number> {
  return {
    type: "long",
    allowed: `-1 (no limit) or ${bound.allowed}`,
    check(text) {
      const value = parseInteger(text);
      if (value !== null && value < 0n && -value <= longMax + 1n) return { value: -1 };
      const checked = bound.check(text);
      if ("value" in checked) return checked;
      return { problem: checked.problem.replace("is not", "is not -1 (no limit) or") };
    },
  };
}

/** A double from `min` to `max`. Values above Number.MAX_SAFE_INTEGER are clamped to it. */
export function double(range?: { readonly min: number; readonly max: number }): ConfigType<number> {
  const { min, max } = range ?? { min: -Infinity, max: Infinity };
  const allowed = range === undefined ? "a number" : `a number from ${min} to ${max}`;
  return {
    type: "double",
    allowed,
    check(text) {
      const value = parseDouble(text);
      if (value === null || value < min || value > max) {
        return { problem: `is not ${allowed}` };
      }
      return { value: Math.min(value, Number.MAX_SAFE_INTEGER) };
    },
  };
}

/** A rate. Less than 1 means no limit, because the work would otherwise never finish. */
export function rateOrUnlimited(): ConfigType<number> {
  const { check } = double();
  return {
    type: "double",
    allowed: "a number (less than 1 means no limit)",
    check(text) {
      const checked = check(text);
      return "value" in checked && checked.value < 1 ? { value: Number.MAX_SAFE_INTEGER } : checked;
    },
  };
}

/** `true` or `false`, in any case. */
export function boolean(): ConfigType<boolean> {
  return {
    type: "boolean",
    allowed: "true or false",
    check(text) {
      const lower = trimValue(text).toLowerCase();
      if (lower === "true" || lower === "false") return { value: lower === "true" };
      return { problem: "is neither true nor false" };
    },
  };
}

/** The broker default of a flag that only a topic may enable. */
export function alwaysFalse(): ConfigType<boolean> {
  const { check } = boolean();
  return {
    type: "boolean",
    allowed: "false",
    check(text) {
      const checked = check(text);
      if ("problem" in checked || !checked.value) return checked;
      return { problem: "cannot be the default for all topics: enable it on each topic" };
    },
  };
}

/** One of the strings in `allowed`. */
export function oneOf<const T extends string>(allowed: readonly T[]): ConfigType<T> {
  const choices = allowed.join(" or ");
  return {
    type: "string",
    allowed: choices,
    check(text) {
      const value = allowed.find((each) => each === trimValue(text));
      return value === undefined ? { problem: `is not ${choices}` } : { value };
    },
  };
}

/** `none` stands for the empty list, which in Kafka means that every record is kept. */
export type CleanupPolicy = "delete" | "compact" | "compact,delete" | "none";

/** `cleanup.policy`: a list in any order, which may be empty. */
export function cleanupPolicy(): ConfigType<CleanupPolicy> {
  const allowed = "delete or compact or both";
  return {
    type: "list",
    allowed: `${allowed}, or empty`,
    check(text) {
      const items = new Set(parseList(text));
      if ([...items].some((item) => item !== "delete" && item !== "compact")) {
        return { problem: `is not ${allowed}` };
      }
      if (items.size === 0) return { value: "none" };
      if (items.size === 2) return { value: "compact,delete" };
      return { value: items.has("compact") ? "compact" : "delete" };
    },
  };
}

/** A list of at least one item, each of which is one of `allowed`. */
export function listOf(allowed: readonly string[]): ConfigType<readonly string[]> {
  const description = `a list of ${allowed.join(" and ")}`;
  return {
    type: "list",
    allowed: description,
    check(text) {
      const items = parseList(text);
      if (items.length > 0 && items.every((item) => allowed.includes(item))) {
        return { value: items };
      }
      return { problem: `is not ${description}` };
    },
  };
}

/** The replicas that a replication throttle applies to (KIP-73). */
export function throttledReplicas(): ConfigType<string> {
  const allowed = "`*` or a list of PARTITION:BROKER";
  return {
    type: "list",
    allowed,
    check(text) {
      const items = parseList(text);
      const isValid = items.join(",") === "*" || items.every((item) => /^(\d+:\d+)?$/.test(item));
      return isValid ? { value: text } : { problem: `is not ${allowed}` };
    },
  };
}

/** The connection limit of each host name or IP address. */
export function limitsByHost(): ConfigType<ReadonlyMap<string, number>> {
  const allowed = "a list of HOST:COUNT";
  return {
    type: "string",
    allowed,
    check(text) {
      const value = new Map<string, number>();
      for (const item of parseList(text)) {
        const colon = item.lastIndexOf(":");
        const count = parseInteger(item.slice(colon + 1));
        if (colon < 1 || count === null) return { problem: `is not ${allowed}` };
        value.set(trimValue(item.slice(0, colon)).replace(/^\[|\]$/g, ""), Number(count));
      }
      return { value };
    },
  };
}

/** A gzip level from 1 to 9, or -1 for zlib's default. */
export function gzipLevel(): ConfigType<number> {
  const range = integer("int", { min: -1, max: 9 });
  const allowed = "-1 or an integer from 1 to 9";
  return {
    type: "int",
    allowed,
    check(text) {
      const checked = range.check(text);
      return "value" in checked && checked.value !== 0 ? checked : { problem: `is not ${allowed}` };
    },
  };
}

/** Text that is not checked here. */
export function anyText(type: "string" | "list"): ConfigType<string> {
  return { type, allowed: "any text", check: (text) => ({ value: text }) };
}

/** A secret. Its value never appears in an error, a log or a description of the settings. */
export function password(): ConfigType<string> {
  return { type: "password", allowed: "any text", check: (text) => ({ value: text }) };
}
