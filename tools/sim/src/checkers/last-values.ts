import type { Offset } from "@sordini/base";

export interface KeyedRecord {
  readonly offset: Offset;
  readonly key: string;
  /** Null for a tombstone. */
  readonly value: string | null;
}

/**
 * Checks that an acknowledged record is missing only if a later record has its key (I44). Returns a
 * description of the first violation, or null.
 */
export function findLostKey(
  records: Iterable<KeyedRecord>,
  acknowledged: Iterable<KeyedRecord>,
): string | null {
  const last = new Map<string, Offset>();
  for (const { key, offset } of records) last.set(key, offset);
  for (const { key, value, offset } of acknowledged) {
    const found = last.get(key) ?? -1;
    if (found >= offset) continue;
    const what = `${key}=${value} was acknowledged at ${offset}`;
    return `${what}, but the key's last record is at ${found}`;
  }
  return null;
}

/** The uncertain deletions of a topic whose tombstones expire. */
export interface Deletions {
  /** The keys with an unacknowledged tombstone, which may be at any offset or at none. */
  readonly inDoubt: ReadonlySet<string>;
}

/**
 * Checks I44 for a topic whose tombstones expire: a key is missing only if its last record was a
 * tombstone, and no key has a value older than its last acknowledged record. Returns a description
 * of the first violation, or null.
 */
export function findWrongKey(
  records: Iterable<KeyedRecord>,
  acknowledged: Iterable<KeyedRecord>,
  { inDoubt }: Deletions,
): string | null {
  const shown = lastOf(records);
  for (const [key, { value, offset }] of lastOf(acknowledged)) {
    const found = shown.get(key);
    const what = `${key}=${value} was acknowledged at ${offset}`;
    if (found !== undefined && found.offset < offset) {
      return `${what}, but ${found.value} from offset ${found.offset} has reappeared`;
    }
    const isMissing = (found?.offset ?? -1) < offset;
    if (isMissing && value !== null && !inDoubt.has(key)) return `${what}, but is missing`;
  }
  return null;
}

function lastOf(records: Iterable<KeyedRecord>): ReadonlyMap<string, KeyedRecord> {
  const ascending = [...records].sort((a, b) => a.offset - b.offset);
  return new Map(ascending.map((record) => [record.key, record]));
}
