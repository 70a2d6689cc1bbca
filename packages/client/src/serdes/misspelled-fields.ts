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
}

/**
 * Throws SerializationError if `validate` never looks up one of the `unused` fields of `value`, but
 * misses a field whose name differs only in case, `_` or `-`.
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
  try {
    validate(proxyOf(value, observed));
  } catch {
    // The value itself is valid, so a function of the schema has only refused its proxy.
    return;
  }
  for (const { path, object, names } of unused) {
    const { lookedUp } = observed.get(object) as Observed;
    for (const missing of lookedUp) {
      if (typeof missing !== "string" || missing in object) continue;
      const spelling = plainSpelling(missing);
      const name = names.find((each) => plainSpelling(each) === spelling && !lookedUp.has(each));
      if (name === undefined) continue;
      const field = quoted([...path, name].join("."));
      throw new SerializationError(`the field ${field} must be set as ${missing}`);
    }
  }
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
  return new Proxy(copy, {
    has(_copy, name) {
      own?.lookedUp.add(name);
      return name in value;
    },
    get(_copy, name) {
      own?.lookedUp.add(name);
      return proxyOf((value as Members)[name], observed);
    },
  });
}
