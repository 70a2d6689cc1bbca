// Option parsing that the simulator and the chaos tool share.

/** A week. */
const minutesMax = 10_080;

/** An invalid command line. The message names the option and the expected value. */
export class UsageError extends Error {
  override readonly name = "UsageError";
}

/** Throws UsageError if one of the options is set. The message is its name plus `reason`. */
export function refuse<V extends object>(
  values: V,
  { names, reason }: { readonly names: readonly (keyof V & string)[]; readonly reason: string },
): void {
  const given = names.find((name) => values[name] !== undefined);
  if (given !== undefined) throw new UsageError(`--${given} ${reason}`);
}

/** Parses the value of `--minutes`. Throws UsageError. */
export function parseMinutes(text: string): number {
  const minutes = Number(text);
  if (/^\d+(\.\d+)?$/.test(text) && minutes > 0 && minutes <= minutesMax) return minutes;
  throw new UsageError(`--minutes ${text}: expected a number above 0, up to ${minutesMax}`);
}

export interface NumberRule {
  readonly option: string;
  readonly min: number;
  readonly max: number;
}

/** Parses an integer from `min` to `max`, both inclusive. Throws UsageError. */
export function wholeNumber(text: string, { option, min, max }: NumberRule): number {
  const value = Number(text);
  if (/^\d+$/.test(text) && value >= min && value <= max) return value;
  throw new UsageError(`${option} ${text}: expected a whole number from ${min} to ${max}`);
}
