import type { Offset } from "@sordini/base";

export interface KeyedRecord {
  readonly offset: Offset;
  readonly key: string;
  /** Null: a tombstone. */
  readonly value: string | null;
}

/**
 * I44: of what was acknowledged only that may be missing which has a later record of its key. A
 * sentence names one that has none; null: all is well.
 */
export function whyKeyIsLost(
  records: Iterable<KeyedRecord>,
  acknowledged: Iterable<KeyedRecord>,
): string | null {
  const last = new Map<string, Offset>();
  for (const { key, offset } of records) last.set(key, offset);
  for (const { key, value, offset } of acknowledged) {
    const found = last.get(key) ?? -1;
    if (found >= offset) continue;
    const what = `${key}=${value ?? "nothing"} was acknowledged at ${offset}`;
    return `${what}, its last record is at ${found}`;
  }
  return null;
}

/** What may have happened where tombstones go. */
export interface Deletions {
  /** Keys of which a tombstone got no answer: it may stand anywhere, or nowhere. */
  readonly inDoubt: ReadonlySet<string>;
}

/**
 * I44 where tombstones go: a key is gone only if it was deleted last, and none shows what stood
 * before an acknowledged record. A sentence names one that does; null: all is well.
 */
export function whyKeyIsWrong(
  records: Iterable<KeyedRecord>,
  acknowledged: Iterable<KeyedRecord>,
  { inDoubt }: Deletions,
): string | null {
  const shown = lastOf(records);
  for (const [key, { value, offset }] of lastOf(acknowledged)) {
    const found = shown.get(key);
    const what = `${key}=${value ?? "nothing"} was acknowledged at ${offset}`;
    if (found !== undefined && found.offset < offset) {
      return `${what}, and ${found.value ?? "nothing"} of ${found.offset} is back`;
    }
    const isMissing = (found?.offset ?? -1) < offset;
    if (isMissing && value !== null && !inDoubt.has(key)) return `${what}, and is gone`;
  }
  return null;
}

function lastOf(records: Iterable<KeyedRecord>): ReadonlyMap<string, KeyedRecord> {
  const ascending = [...records].sort((a, b) => a.offset - b.offset);
  return new Map(ascending.map((record) => [record.key, record]));
}
