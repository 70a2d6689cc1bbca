// A function that runs before a schema can rename, move or ignore the fields of its input, so the
// schema's structure does not say which of them are needed. Only trying the function does.
import { plainSpelling } from "@sordini/schemas/spelling";
import { findDifference, hasToJson, isRecord, storedFormOf } from "./json-text.ts";
import { copyWith, type Path } from "./edited-copy.ts";

/** A part of the input. */
interface Part {
  readonly path: Path;
  readonly value: unknown;
  /** What the function's result has under the same name, in any spelling. */
  readonly counterpart: unknown;
  readonly parent: Part | null;
}

/** Each try costs as much as the whole value, so a value with many names would take too long. */
const triesMax = 1_000;

/** Shows that a field is read even if its value happens to equal the function's fallback. */
const otherValue = "sordini: another value";

/**
 * Returns the fields of `value` that have no effect on `declaredPartOf`, apart from those that the
 * function has passed on to its `result`. `declaredPartOf` runs the function, and may throw.
 */
export function unusedFields(
  { value, result }: { readonly value: unknown; readonly result: unknown },
  declaredPartOf: (value: unknown) => unknown,
): Path[] {
  const unused: Path[] = [];
  const groups: Part[][] = [[{ path: [], value, counterpart: result, parent: null }]];
  let expected: { readonly value: unknown } | undefined;
  const hasNoEffect = (changed: unknown): boolean => {
    try {
      expected ??= { value: declaredPartOf(value) };
      // A function that reads the clock must not keep a field just because the clock has ticked.
      for (let attempt = 0; attempt < 3; attempt++) {
        if (isEqual(declaredPartOf(changed), expected.value)) return true;
        const before: unknown = expected.value;
        expected = { value: declaredPartOf(value) };
        if (isEqual(before, expected.value)) break;
      }
    } catch {
      // The function cannot do without the field.
    }
    return false;
  };
  let tries = 0;
  // The loop also visits the groups that it appends.
  for (const group of groups) {
    const members = group.flatMap(membersOf).filter((each) => each.value !== each.counterpart);
    // The items of an array are tried together, or the work would be quadratic.
    const byName = Map.groupBy(members, ({ path }) =>
      typeof path.at(-1) === "string" ? path.at(-1) : null,
    );
    for (const [name, parts] of byName) {
      if (name !== null && !parts.every(isCopied)) {
        if (++tries > triesMax) return unused;
        const paths = parts.map(({ path }) => path);
        const isUnused = [null, otherValue].every((by) =>
          hasNoEffect(copyWith(value, { paths, by })),
        );
        if (isUnused) {
          for (const path of paths) unused.push(path);
          continue;
        }
      }
      groups.push(parts);
    }
  }
  return unused;
}

function isEqual(one: unknown, other: unknown): boolean {
  return findDifference(one, other) === null && findDifference(other, one) === null;
}

function isCopied({ value, counterpart }: Part): boolean {
  return hasMembers(value) && hasMembers(counterpart);
}

function hasMembers(value: unknown): value is Record<string | number, unknown> {
  if (value instanceof Date || value instanceof Uint8Array) return false;
  return Array.isArray(value) || isRecord(value);
}

function membersOf(parent: Part): Part[] {
  const value = hasToJson(parent.value) ? storedFormOf(parent.value) : parent.value;
  if (!hasMembers(parent.value) || !hasMembers(value) || isCircular(parent)) return [];
  const other = hasMembers(parent.counterpart) ? parent.counterpart : {};
  let spellings: Map<string, string> | undefined;
  const counterpartOf = (step: string | number): unknown => {
    if (typeof step === "number" || Object.hasOwn(other, step)) return other[step];
    spellings ??= new Map(Object.keys(other).map((name) => [plainSpelling(name), name]));
    const name = spellings.get(plainSpelling(step));
    return name === undefined ? undefined : other[name];
  };
  const steps = Array.isArray(value) ? [...value.keys()] : Object.keys(value);
  return steps.flatMap((step) => {
    if (value[step] === undefined) return [];
    const path = [...parent.path, step];
    return [{ path, value: value[step], counterpart: counterpartOf(step), parent }];
  });
}

function isCircular({ value, parent }: Part): boolean {
  for (let each = parent; each !== null; each = each.parent) if (each.value === value) return true;
  return false;
}
