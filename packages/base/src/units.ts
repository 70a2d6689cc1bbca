// Converts amounts with units, such as `7d` and `1GiB`, to the plain numbers that brokers expect.

const millisecondsPer: ReadonlyMap<string, number> = new Map([
  ["ms", 1],
  ["s", 1_000],
  ["m", 60_000],
  ["h", 3_600_000],
  ["d", 86_400_000],
  ["w", 604_800_000],
]);

/** The last word of a setting's name, and the unit that it stands for. */
const timeSuffixes = { ms: "ms", seconds: "s", minutes: "m", hours: "h" } as const;

const sizeSetting = /\.bytes(\.|$)|\.buffer\.size$|\.throttled\.rate$/;

/** Parses `5000`, `5kB` or `1.5MiB` into bytes. Returns NaN for anything else, also for bits. */
export function parseBytes(text: string): number {
  const [, amount, prefix, binary] = /^(\d+(?:\.\d+)?) ?(?:([kKMGT])(i)?)?B?$/.exec(text) ?? [];
  const exponent = prefix === undefined ? 0 : "KMGT".indexOf(prefix.toUpperCase()) + 1;
  return Math.round(Number(amount) * (binary === undefined ? 1000 : 1024) ** exponent);
}

/** Parses `500ms`, `1.5h` or `7d` into milliseconds. Returns NaN for anything else. */
export function parseMilliseconds(text: string): number {
  const [, amount, unit = ""] = /^(\d+(?:\.\d+)?) ?([a-z]+)$/.exec(text) ?? [];
  return Math.round(Number(amount) * (millisecondsPer.get(unit) ?? Number.NaN));
}

/**
 * Converts a value with a unit to the unit of the setting `key`, which Kafka's setting names state.
 * Any other value is returned unchanged, for the broker to validate. If the unit does not fit the
 * setting, the result says what is expected.
 */
export function inUnitOfSetting(key: string, value: string): string | { readonly mistake: string } {
  if (!/^\d+(\.\d+)? ?[a-z]+$/i.test(value)) return value;
  if (sizeSetting.test(key)) {
    const bytes = parseBytes(value);
    if (Number.isSafeInteger(bytes)) return String(bytes);
    return { mistake: "Expected a number of bytes, or a size such as 500MB or 1GiB." };
  }
  const [suffix, unit] =
    Object.entries(timeSuffixes).find(([end]) => key.endsWith(`.${end}`)) ?? [];
  if (unit === undefined) return value;
  const amount = parseMilliseconds(value) / parseMilliseconds(`1${unit}`);
  if (Number.isSafeInteger(amount)) return String(amount);
  const expected = `a whole number of ${suffix}, or a duration that equals one, such as 12h or 7d`;
  return { mistake: `Expected ${expected}.` };
}
