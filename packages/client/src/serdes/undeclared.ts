// A record stores a schema's input, because each reader runs the schema again. So the producer must
// remove the undeclared fields from that input itself, and must not change what readers get.
import { quoted } from "@sordini/base";
import { SerializationError } from "../errors.ts";
import { findDifference, hasSameContent } from "./json-text.ts";
import type { StandardSchema } from "../types/standard-schema.ts";
import { copyWith, type Path } from "./edited-copy.ts";
import {
  refuseMisspelled,
  type UndeclaredField,
  type UndeclaredFinder,
  undeclaredFinder,
} from "./find-undeclared.ts";
import { isArkType, outputFor, structureOf } from "./structure.ts";

type Properties = Record<string | number, unknown>;

/** A schema's input, and its output for that input. */
export interface Validated {
  readonly input: unknown;
  readonly output: unknown;
}

const finders = new WeakMap<StandardSchema, UndeclaredFinder>();

/** Returns the fields that the schema does not list. It does not validate the value. */
export function findUndeclared(schema: StandardSchema, value: unknown): UndeclaredField[] {
  let find = finders.get(schema);
  if (find === undefined) {
    find = undeclaredFinder(schema, structureOf);
    finders.set(schema, find);
  }
  return find(value);
}

/**
 * Returns the fields that the schema does not declare. Throws SerializationError if one of them is
 * a misspelled declared field.
 */
export function undeclaredFieldsOf(
  schema: StandardSchema,
  { input, output }: Validated,
): readonly UndeclaredField[] {
  const found = findUndeclared(schema, input);
  if (found.length === 0) return found;
  // A received value that is sent again has the fields that a transform adds. Readers get those.
  const isPassedOn = ({ path }: UndeclaredField) => {
    const part = partAt(output, path);
    return part !== undefined && findDifference(partAt(input, path), part) === null;
  };
  const fields = isArkType(schema) ? found : found.filter((field) => !isPassedOn(field));
  refuseMisspelled(fields);
  return fields;
}

export interface Declared {
  readonly value: unknown;
  readonly removed: readonly UndeclaredField[];
  /** Whether `value` is known to be valid, and to have the same output as the whole input. */
  readonly isOutputSame: boolean;
}

/**
 * Returns a copy of the input without `fields`, in the same order, and the fields that it lacks. It
 * keeps a field on which the output depends, such as one that `z.preprocess` renames.
 */
export function withoutFields(
  schema: StandardSchema,
  { input, output }: Validated,
  fields: readonly UndeclaredField[],
): Declared {
  const without = (removed: readonly UndeclaredField[]) => {
    const copied = removed === fields ? [] : fields.map(({ path }) => path);
    return copyWith(input, { paths: removed.map(({ path }) => path), by: null, copied });
  };
  const declared = without(fields);
  if (hasOutput(schema, { input: declared, output })) {
    return { value: declared, removed: fields, isOutputSame: !isArkType(schema) };
  }
  const whole = without([]);
  const isReadAlike = (value: unknown) => {
    // A transform that reads the clock must not keep a field just because the clock has ticked.
    for (let attempt = 0; attempt < 3; attempt++) {
      const expected = outputFor(schema, whole);
      if (expected === null || hasOutput(schema, { input: value, output: expected.value })) {
        return true;
      }
    }
    return false;
  };
  if (isReadAlike(declared)) return { value: declared, removed: fields, isOutputSame: false };
  // The items of an array are tried together, or the work would be quadratic.
  const groups = Map.groupBy(fields, ({ path }) =>
    JSON.stringify(path.filter((step) => typeof step === "string")),
  );
  let removed: UndeclaredField[] = [];
  for (const group of groups.values()) {
    if (isReadAlike(without([...removed, ...group]))) removed = [...removed, ...group];
  }
  return { value: without(removed), removed, isOutputSame: false };
}

/** Throws SerializationError if a field was removed from a key. */
export function refuseChangedKey([field]: readonly UndeclaredField[]): void {
  if (field === undefined) return;
  throw new SerializationError(
    `the schema does not declare the field ${quoted(field.path.join("."))}, and leaving it out ` +
      "would change the key and its partition. Declare it to keep the key, or remove it yourself.",
  );
}

function hasOutput(schema: StandardSchema, { input, output }: Validated): boolean {
  const actual = outputFor(schema, input);
  if (actual === null) return false;
  if (hasSameContent(actual.value, output)) return true;
  if (findDifference(actual.value, output) !== null) return false;
  return isArkType(schema) || findDifference(output, actual.value) === null;
}

function partAt(value: unknown, path: Path): unknown {
  return path.reduce((parent, step) => (parent as Properties | null)?.[step], value);
}
