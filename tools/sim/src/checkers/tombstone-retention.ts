import type { Millis, Offset } from "@sordini/base";
import type { KeyedRecord } from "./last-values.ts";

/** A record that a consumer fetched from a compacted topic. Times are on the wall clock. */
export interface FetchedRecord extends KeyedRecord {
  /** When the fetch was sent. A replica had the record at that time or later. */
  readonly fetchedAtMs: Millis;
  /** The delete horizon of its batch; null if it has none. */
  readonly deleteHorizonMs: Millis | null;
}

/**
 * Checks that a consumer that has read a value has `delete.retention.ms` to reach the tombstone
 * that deletes it (I44). Each method returns a description of the violation, or null.
 */
export class TombstoneRetentionChecker {
  readonly #retentionMs: Millis;
  readonly #skewMs: () => Millis;
  /** By key and offset: the latest fetch of a value, or the earliest horizon of a tombstone. */
  readonly #fetches = new Map<string, Map<Offset, FetchedRecord>>();

  /** `skewMs` returns by how much errors of several clocks may shorten the retention. */
  constructor(retentionMs: Millis, skewMs: () => Millis = () => 0) {
    this.#skewMs = skewMs;
    this.#retentionMs = retentionMs;
  }

  /** Checks that no delete horizon is too close to the last fetch of a value that it covers. */
  checkFetched(fetched: FetchedRecord): string | null {
    const { key, offset, value, deleteHorizonMs } = fetched;
    const known = this.#fetches.get(key) ?? new Map<Offset, FetchedRecord>();
    this.#fetches.set(key, known);
    const earlierHorizonMs = known.get(offset)?.deleteHorizonMs ?? Number.POSITIVE_INFINITY;
    if (value === null && (deleteHorizonMs === null || deleteHorizonMs >= earlierHorizonMs)) {
      return null;
    }
    known.set(offset, fetched);
    for (const other of known.values()) {
      const violation = this.#checkPair(other, fetched) ?? this.#checkPair(fetched, other);
      if (violation !== null) return violation;
    }
    return null;
  }

  /**
   * Checks a read from the start of the log to `end`. If it took less than the retention time, it
   * must not end with a value that an acknowledged record below `end` has replaced or deleted.
   */
  checkRead(
    read: {
      readonly records: readonly KeyedRecord[];
      readonly end: Offset;
      readonly tookMs: Millis;
    },
    acknowledged: Iterable<KeyedRecord>,
  ): string | null {
    if (read.tookMs >= this.#retentionMs - this.#skewMs()) return null;
    const last = new Map(read.records.map((record) => [record.key, record]));
    for (const { key, offset } of acknowledged) {
      const found = last.get(key);
      if (found === undefined || found.value === null) continue;
      if (offset <= found.offset || offset >= read.end) continue;
      return `a read of ${read.tookMs} ms got ${key} at ${found.offset} but missed it at ${offset}`;
    }
    return null;
  }

  #checkPair(value: FetchedRecord, tombstone: FetchedRecord): string | null {
    if (value.value === null || tombstone.value !== null || tombstone.offset < value.offset) {
      return null;
    }
    const leftMs = (tombstone.deleteHorizonMs ?? Number.POSITIVE_INFINITY) - value.fetchedAtMs;
    if (leftMs >= this.#retentionMs - this.#skewMs()) return null;
    return (
      `the tombstone of ${value.key} at ${tombstone.offset} expires ${leftMs} ms after the value ` +
      `at ${value.offset} was read, but delete.retention.ms is ${this.#retentionMs}`
    );
  }
}
