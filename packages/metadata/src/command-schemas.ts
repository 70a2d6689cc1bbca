// The schemas for the fields of forwarded commands. Each is typed by the value that it accepts, so
// a schema that disagrees with its TypeScript type does not compile.

import * as v from "valibot";

/** A schema that accepts exactly the values of type `T`. */
export type Schema<T> = v.GenericSchema<unknown, T> & {
  /** Never set. It ties the schema to exactly one type. */
  readonly accepts?: (value: T) => T;
};

/** A schema for each field of `T`, including the optional ones. */
export type Fields<T> = { readonly [Name in keyof Required<T>]: Schema<T[Name]> };

/** How many entries of each list the current call of `findProblem` has seen. */
const entryCounts = new Map<object, number>();

/** Describes the first problem with a value, or returns null. It never quotes the value. */
export function findProblem(schema: v.GenericSchema, value: unknown): string | null {
  entryCounts.clear();
  const [issue] = v.safeParse(schema, value, { abortEarly: true }).issues ?? [];
  if (issue === undefined) return null;
  const names = (issue.path ?? []).map(({ key }) => key).filter((key) => typeof key === "string");
  if (issue.expected === "never") return [...names.slice(0, -1), "has an unknown field"].join(" ");
  return [...names, issue.input === undefined ? "is missing" : issue.message].join(" ");
}

export const boolean: Schema<boolean> = v.boolean("must be true or false");

/** Accepts well-formed Unicode only. JSON can express a lone surrogate, but UTF-8 cannot. */
export const text: Schema<string> = v.pipe(
  v.string("must be a string"),
  v.check((value) => value.isWellFormed(), "must be well-formed Unicode"),
);

export const int32 = integer(-(2 ** 31), 2 ** 31 - 1);
export const uint32 = integer(0, 2 ** 32 - 1);

function integer(min: number, max: number): Schema<number> {
  const message = `must be an integer from ${min} to ${max}`;
  return v.pipe(
    v.number(message),
    v.integer(message),
    v.check((value) => value >= min && value <= max, message),
  );
}

export function oneOf<const T extends string>(...allowed: readonly T[]): Schema<T> {
  return v.picklist(allowed, `must be ${allowed.join(" or ")}`);
}

/** `max` limits the entries of all occurrences of this list together, before any is validated. */
export function list<T>(entry: Schema<T>, max: number): Schema<readonly T[]> {
  const entries = v.array(entry);
  const fits = ({ length }: unknown[]): boolean => {
    const count = (entryCounts.get(entries) ?? 0) + length;
    entryCounts.set(entries, count);
    return count <= max;
  };
  return v.pipe(
    v.custom<unknown[]>(Array.isArray, "must be a list"),
    v.check(fits, `may have at most ${max} entries in one request; send several requests`),
    entries,
  );
}

/** Refuses unknown fields: ignoring a field of a newer version could change what a command does. */
export function struct<T>(fields: Fields<T>): Schema<T> {
  return v.strictObject(
    fields as v.ObjectEntries,
    "must be an object",
  ) as v.GenericSchema as Schema<T>;
}
