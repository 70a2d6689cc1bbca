// A total is unknown (null) if any of its values is, because a partial total would be too low.

type Values = readonly (number | null)[];

/** Returns the sum, which is 0 for no values. */
export function sumOf(values: Values): number | null {
  return areKnown(values) ? values.reduce((sum, value) => sum + value, 0) : null;
}

/** Returns the largest of values that are not negative, or 0 if there are none. */
export function maxOf(values: Values): number | null {
  return areKnown(values) ? values.reduce((max, value) => Math.max(max, value), 0) : null;
}

function areKnown(values: Values): values is readonly number[] {
  return !values.includes(null);
}
