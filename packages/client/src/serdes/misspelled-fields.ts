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
  /** The fields that the proxy adds to the object. */
  readonly added: Map<string | symbol, unknown>;
}

/**
 * Throws SerializationError if `validate` never looks up one of the `unused` fields of `value`, but
 * misses a field whose name differs only in case, `_` or `-`. `validate` returns the value's
 * stored form, if it changes anything, and throws for an invalid value.
 */
export function refuseMisspelled(
  value: unknown,
  unused: readonly Fields[],
  validate: (value: unknown) => unknown,
): void {
  if (unused.length === 0 || !isEncodingStrictly()) return;
  const observed = new Map<object, Observed>();
  for (const { object, names } of unused) {
    observed.set(object, { unused: names, lookedUp: new Set(), added: new Map() });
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
    return findSimilar(object, own).map(({ name, missing }) => {
      own.added.set(missing, (object as Members)[name]);
      return { path, name, missing };
    });
  });
  if (candidates.length === 0) return;
  // A lookup may come from an option of a union that does not fit. That field is then left out
  // even if the value has it in the other spelling.
  const stored = run();
  for (const { path, name, missing } of candidates) {
    const parent = path.reduce((part: unknown, step) => Object(part)[step], stored);
    if (isRecord(parent) && parent[missing] === undefined) continue;
    const field = quoted([...path, name].join("."));
    throw new SerializationError(`the field ${field} must be set as ${missing}`);
  }
}

/** Pairs each missing field with an unused one of the same spelling, if there is one. */
function findSimilar(
  object: object,
  { unused, lookedUp }: Observed,
): { readonly name: string; readonly missing: string }[] {
  return [...lookedUp].flatMap((missing) => {
    if (typeof missing !== "string" || missing in object) return [];
    const spelling = plainSpelling(missing);
    const name = unused.find((each) => plainSpelling(each) === spelling && !lookedUp.has(each));
    return name === undefined ? [] : [{ name, missing }];
  });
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
  for (const [name, part] of own?.added ?? []) Reflect.set(copy, name, part);
  return new Proxy(copy, {
    has(_copy, name) {
      own?.lookedUp.add(name);
      return name in value || own?.added.has(name) === true;
    },
    get(_copy, name) {
      own?.lookedUp.add(name);
      if (own?.added.has(name)) return own.added.get(name);
      return proxyOf((value as Members)[name], observed);
    },
  });
}
