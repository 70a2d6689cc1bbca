// What a configuration value may be. A check returns the value as the program uses it, or says what
// is wrong as the end of a sentence that begins with the key and the value.

export type Checked<T> = { readonly value: T } | { readonly wrong: string };

export interface ConfigType<T> {
  /** As DescribeConfigs names it. */
  readonly type: "boolean" | "int" | "long" | "double" | "string" | "list";
  /** For the manual: what may stand there. */
  readonly allowed: string;
  readonly check: (text: string) => Checked<T>;
  /** Where a change while servers run is held to more than a file, or what is stored already. */
  readonly checkChange?: (text: string) => Checked<T>;
}

/** Java's Long.MAX_VALUE, the usual way to say "never"; as a number it is safely "very large". */
const longMax = 9_223_372_036_854_775_807n;

/**
 * A whole number from `min` to `max`; without `max`, to the largest of its type. A long beyond what
 * a number holds exactly (docs/adr/0003) is taken for the largest that one does.
 */
export function integer(
  type: "int" | "long",
  { min, max }: { min: number; max?: number },
): ConfigType<number> {
  const limit = BigInt(max ?? (type === "int" ? 0x7fff_ffff : longMax));
  const range = max === undefined ? `an integer >= ${min}` : `an integer from ${min} to ${max}`;
  return {
    type,
    allowed: range,
    check(text) {
      const trimmed = text.trim();
      if (!/^-?\d{1,19}$/.test(trimmed)) return { wrong: `is not ${range}` };
      const value = BigInt(trimmed);
      if (value > limit) return { wrong: `is not ${range}, at most ${limit}` };
      if (value < min) return { wrong: `is not ${range}` };
      return { value: Math.min(Number(value), Number.MAX_SAFE_INTEGER) };
    },
  };
}

/**
 * A bound, or -1 for none. Kafka takes every negative number for -1, and its files must keep
 * working; in a change, -5 is a slip that would lift the bound in silence.
 */
export function boundOrNone({ min }: { readonly min: number }): ConfigType<number> {
  const { check, allowed } = integer("long", { min });
  const checkChange = (text: string): Checked<number> => {
    const checked = text.trim() === "-1" ? { value: -1 } : check(text);
    if ("value" in checked) return checked;
    return { wrong: checked.wrong.replace("is not", "is not -1 (no limit) or") };
  };
  return {
    type: "long",
    allowed: `-1 (no limit) or ${allowed}`,
    check(text) {
      const isNegative = /^\s*-\d{1,19}\s*$/.test(text) && -BigInt(text) <= longMax + 1n;
      return isNegative ? { value: -1 } : checkChange(text);
    },
    checkChange,
  };
}

export function ratio(): ConfigType<number> {
  return {
    type: "double",
    allowed: "a number from 0 to 1",
    check(text) {
      const value = Number(text);
      const good = /^\s*(\d*\.)?\d+\s*$/.test(text) && value <= 1;
      return good ? { value } : { wrong: "is not a number from 0 to 1" };
    },
  };
}

export function boolean(): ConfigType<boolean> {
  return {
    type: "boolean",
    allowed: "true or false",
    check(text) {
      const lower = text.trim().toLowerCase();
      if (lower === "true" || lower === "false") return { value: lower === "true" };
      return { wrong: "is neither true nor false" };
    },
  };
}

/**
 * One of `allowed`. `later` are values that Kafka knows and Sordini does not do: to accept them in
 * silence would promise what does not happen.
 */
export function oneOf<const T extends string>(
  allowed: readonly T[],
  later: readonly string[] = [],
): ConfigType<T> {
  const choices = allowed.join(" or ");
  return {
    type: "string",
    allowed: choices,
    check(text) {
      const value = allowed.find((each) => each === text.trim());
      if (value !== undefined) return { value };
      return later.includes(text.trim())
        ? { wrong: `is not supported yet: only ${choices} is` }
        : { wrong: `is not ${choices}` };
    },
  };
}

export type CleanupPolicy = "delete" | "compact" | "compact,delete";

/** `cleanup.policy`: a list in Kafka, in any order. */
export function cleanupPolicy(): ConfigType<CleanupPolicy> {
  const allowed = "delete or compact or both";
  return {
    type: "list",
    allowed,
    check(text) {
      const items = new Set(text.split(",").map((item) => item.trim()));
      const strangers = [...items].filter((item) => item !== "delete" && item !== "compact");
      if (strangers.length > 0) return { wrong: `is not ${allowed}` };
      if (items.size === 2) return { value: "compact,delete" };
      return { value: items.has("compact") ? "compact" : "delete" };
    },
  };
}

/** A number of at least `min`, as Java writes a double. */
export function amount({ min }: { readonly min: number }): ConfigType<number> {
  const allowed = `a number >= ${min}`;
  return {
    type: "double",
    allowed,
    check(text) {
      const value = Number(text);
      const good = /^\s*\d+(\.\d+)?([eE]\+?\d{1,3})?\s*$/.test(text) && value >= min;
      return good
        ? { value: Math.min(value, Number.MAX_SAFE_INTEGER) }
        : { wrong: `is not ${allowed}` };
    },
  };
}

/** A list of which each item is one of `allowed`. */
export function listOf(allowed: readonly string[]): ConfigType<readonly string[]> {
  return {
    type: "list",
    allowed: `a list of ${allowed.join(" and ")}`,
    check(text) {
      const items = text.split(",").map((item) => item.trim());
      const stranger = items.find((item) => !allowed.includes(item));
      if (stranger === undefined) return { value: items };
      return { wrong: `is not a list of ${allowed.join(" and ")}` };
    },
  };
}

export function anyText(type: "string" | "list"): ConfigType<string> {
  return { type, allowed: "any text", check: (text) => ({ value: text }) };
}
