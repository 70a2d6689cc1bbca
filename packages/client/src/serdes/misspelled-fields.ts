// No common interface lists a schema's fields, but every validator looks up each of them by name.
// So this module validates a value through proxies, which note the names that are looked up.
import { quoted } from "@sordini/base";
import { plainSpelling, isEncodingStrictly } from "@sordini/schemas/spelling";
import { SerializationError } from "../errors.ts";
import type { Fields } from "./json-comparison.ts";
import { hasToJson, isRecord } from "./json-text.ts";

type Members = Readonly<Record<string | symbol, unknown>>;

/** What the validator has done with one object that has unused fields. */
interface Observed {
  readonly unused: readonly string[];
  readonly lookedUp: Set<string | symbol>;
  /** A field that the proxy adds to the object. */
  added?: { readonly name: string; readonly value: unknown };
}

/**
 * Throws SerializationError if `validate` never looks up one of the `unused` fields of `value`, but
 * misses a field whose name differs only in case, `_` or `-`. `validate` returns the schema's
 * output, if it has one, and throws for an invalid value.
 */
export function refuseMisspelled(
  value: unknown,
  unused: readonly Fields[],
  validate: (value: unknown) => unknown,
): void {
  if (unused.length === 0 || !isEncodingStrictly()) return;
  const observed = new Map<object, Observed>();
  for (const { object, names } of unused) {
    observed.set(object, { unused: names, lookedUp: new Set() });
  }
  const run = (): unknown => {
    try {
      return validate(proxyOf(value, observed));
    } catch {
      // A function of the schema may refuse a proxy. The lookups before that still count.
      return undefined;
    }
  };
  run();
  const candidates = unused.flatMap(({ path, object }) => {
    const own = observed.get(object) as Observed;
    const found = findSimilar(object, own);
    if (found === undefined) return [];
    own.added = { name: found.missing, value: (object as Members)[found.name] };
    return [{ path, ...found }];
  });
  if (candidates.length === 0) return;
  // A lookup may come from an option of a union that does not fit. The output then lacks the field
  // even if it is spelled in the other way.
  const output = run();
  for (const { path, name, missing } of candidates) {
    const parent = path.reduce((part: unknown, step) => Object(part)[step], output);
    if (isRecord(parent) && parent[missing] === undefined) continue;
    const field = quoted([...path, name].join("."));
    throw new SerializationError(`the field ${field} must be set as ${missing}`);
  }
}

function findSimilar(
  object: object,
  { unused, lookedUp }: Observed,
): { readonly name: string; readonly missing: string } | undefined {
  for (const missing of lookedUp) {
    if (typeof missing !== "string" || missing in object) continue;
    const spelling = plainSpelling(missing);
    const name = unused.find((each) => plainSpelling(each) === spelling && !lookedUp.has(each));
    if (name !== undefined) return { name, missing };
  }
  return undefined;
}

function proxyOf(value: unknown, observed: ReadonlyMap<object, Observed>): unknown {
  if (Array.isArray(value)) return value.map((item) => proxyOf(item, observed));
  if (!isRecord(value)) return value;
  const own = observed.get(value);
  if (own === undefined && hasToJson(value)) return value;
  // The target is a copy, because a proxy of a frozen object could not return other proxies.
  const copy = { ...value };
  // A validator that copies the whole object must not count as looking up the unused fields.
  for (const name of own?.unused ?? []) Reflect.deleteProperty(copy, name);
  if (own?.added) Reflect.set(copy, own.added.name, own.added.value);
  return new Proxy(copy, {
    has(_copy, name) {
      own?.lookedUp.add(name);
      return name in value || name === own?.added?.name;
    },
    get(_copy, name) {
      own?.lookedUp.add(name);
      if (name === own?.added?.name) return own.added.value;
      return proxyOf((value as Members)[name], observed);
    },
  });
}
