// Validators for parsed JSON. Each is typed by the value that it accepts, so a validator that
// disagrees with its TypeScript type does not compile.

/** Returns a description of the first problem with a value, or null if it is valid. */
export type Validator = (value: unknown, counts: EntryCounts) => string | null;

/** A validator that accepts exactly the values of type `T`. */
export interface Shape<T> extends Validator {
  /** Never set. It ties the validator to exactly one type. */
  readonly accepts?: (value: T) => T;
}

/** How many entries of each list have been seen so far in the whole value. */
export type EntryCounts = Map<object, number>;

export const boolean: Shape<boolean> = (value) =>
  typeof value === "boolean" ? null : "must be true or false";

/** Accepts well-formed Unicode only. JSON can express a lone surrogate, but UTF-8 cannot. */
export const text: Shape<string> = (value) =>
  typeof value === "string" && value.isWellFormed() ? null : "must be a string";

/** Accepts the integers from `min` to `max`, inclusive. */
function integer(min: number, max: number): Shape<number> {
  return (value) =>
    typeof value === "number" && Number.isInteger(value) && value >= min && value <= max
      ? null
      : `must be an integer from ${min} to ${max}`;
}

export const int32 = integer(-(2 ** 31), 2 ** 31 - 1);
export const uint32 = integer(0, 2 ** 32 - 1);

export function oneOf<const T extends string>(...allowed: readonly T[]): Shape<T> {
  return (value) => (allowed.includes(value as T) ? null : `must be ${allowed.join(" or ")}`);
}

export function nullable<T>(shape: Shape<T>): Shape<T | null> {
  return (value, counts) => (value === null ? null : shape(value, counts));
}

export function optional<T>(shape: Shape<T>): Shape<T | undefined> {
  return (value, counts) => (value === undefined ? null : shape(value, counts));
}

/** `max` limits the entries of all occurrences of this list together. */
export function list<T>(entry: Shape<T>, max: number): Shape<readonly T[]> {
  const shape: Shape<readonly T[]> = (value, counts) => {
    if (!Array.isArray(value)) return "must be a list";
    const count = (counts.get(shape) ?? 0) + value.length;
    counts.set(shape, count);
    if (count > max) return `may have at most ${max} entries in one request; send several requests`;
    for (const each of value) {
      const problem = entry(each, counts);
      if (problem !== null) return problem;
    }
    return null;
  };
  return shape;
}

/** A validator for each field of `T`, including the optional ones. */
export type Fields<T> = { readonly [Name in keyof Required<T>]: Shape<T[Name]> };

/** Refuses unknown fields: ignoring a field of a newer version could change what a command does. */
export function struct<T>(fields: Fields<T>): Shape<T> {
  const shapes = Object.entries<Validator>(fields);
  return (value, counts) => {
    if (typeof value !== "object" || value === null) return "must be an object";
    if (!Object.keys(value).every((name) => Object.hasOwn(fields, name))) {
      return "has an unknown field";
    }
    for (const [name, shape] of shapes) {
      const problem = shape((value as Record<string, unknown>)[name], counts);
      if (problem !== null) return `${name} ${problem}`;
    }
    return null;
  };
}
