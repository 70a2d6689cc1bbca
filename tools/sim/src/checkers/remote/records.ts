import type { Millis, Offset } from "@sordini/base";
import type { NumberedRecord } from "../committed-log.ts";

export interface PlainRecord {
  readonly offset: Offset;
  readonly timestamp: Millis;
  readonly key: string | null;
  readonly value: string | null;
}

/** The committed records that a reader found from `from` up to, but excluding, `to`. */
export interface RecordRange {
  readonly from: Offset;
  readonly to: Offset;
  readonly records: readonly PlainRecord[];
}

/**
 * Which committed records a range must have:
 * - `all`: every one.
 * - `last values`: those that give each key the value, or the absence, that it had at the end.
 * - `none`: the range is only a part of a compacted log.
 */
export type Required = "all" | "last values" | "none";

export function plainRecordOf(record: Pick<NumberedRecord, keyof PlainRecord>): PlainRecord {
  const { offset, timestamp, key, value } = record;
  const textOf = (bytes: Uint8Array | null) => bytes && Buffer.from(bytes).toString("latin1");
  return { offset, timestamp, key: textOf(key), value: textOf(value) };
}

/** Says how a range differs from all records that have ever committed, or returns null. */
export function findDifference(
  { from, to, records }: RecordRange,
  committed: readonly PlainRecord[],
  required: Required,
): string | null {
  const expected = committed.filter(({ offset }) => offset >= from && offset < to);
  const unseen = new Map(expected.map((record) => [record.offset, record]));
  let previous = -1;
  for (const { offset, timestamp, key, value } of records) {
    if (offset <= previous) return `has offset ${offset} after ${previous}`;
    const original = unseen.get(offset);
    if (original === undefined) return `has an aborted or uncommitted record at offset ${offset}`;
    if (original.key !== key || original.value !== value || original.timestamp !== timestamp) {
      return `has a changed record at offset ${offset}`;
    }
    unseen.delete(offset);
    previous = offset;
  }
  const [missing] = unseen.keys();
  if (missing === undefined || required === "none") return null;
  if (required === "all") return `lacks the committed record at offset ${missing}`;
  const found = new Map(records.map(({ key, value }) => [key, value]));
  for (const [key, { offset, value }] of new Map(expected.map((each) => [each.key, each]))) {
    if ((found.get(key) ?? null) === value) continue;
    return value === null
      ? `brings back the key "${key}", which was deleted at offset ${offset}`
      : `lacks the last value of the key "${key}", at offset ${offset}`;
  }
  return null;
}
