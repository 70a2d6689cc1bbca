// A serde leaves out the fields that its schema does not declare, because a program may send a wide
// database row. But `discount_cents` in place of `discountCents` is a mistake that would lose data.

/** The names of an object's declared fields, by the spelling that `plainSpelling` returns. */
export type Spellings = ReadonlyMap<string, readonly string[]>;

export function spellingsOf(names: Iterable<string>): Spellings {
  return Map.groupBy(names, plainSpelling);
}

let isStrict = true;

/** Returns false while `encodeLeniently` runs. */
export function isEncodingStrictly(): boolean {
  return isStrict;
}

/**
 * Runs a synchronous encoder so that it refuses no undeclared field, even a misspelled one. That
 * suits a key or value that is already stored, which the application cannot correct.
 */
export function encodeLeniently<Result>(encode: () => Result): Result {
  const wasStrict = isStrict;
  isStrict = false;
  try {
    return encode();
  } finally {
    isStrict = wasStrict;
  }
}

/** The rows of a table repeat their names, and a lookup is much faster than a conversion. */
const plainSpellings = new Map<string, string>();
const plainSpellingsMax = 1_000;
const cachedLengthMax = 100;

/**
 * Returns a name in lower case, without `_` and `-`. Leading underscores stay, because names such
 * as `_id` and `_count` belong to a database or an ORM.
 */
export function plainSpelling(name: string): string {
  const cached = plainSpellings.get(name);
  if (cached !== undefined) return cached;
  const plain = name.replaceAll(/(?<=[^_])_+|-/g, "").toLowerCase();
  if (plainSpellings.size === plainSpellingsMax) plainSpellings.clear();
  if (name.length <= cachedLengthMax) plainSpellings.set(name, plain);
  return plain;
}
