import type { Millis, Offset } from "@sordini/base";
import { type BatchHeader, deleteHorizonOf, type RecordKeys, recordKinds } from "@sordini/records";
import type { TombstoneSummary } from "../types.ts";
import type { KeyMap, RecordRange } from "./key-map.ts";

/** The inputs that decide which records a pass keeps. */
export interface CleaningRules {
  /** The latest offset of each key in the dirty part. */
  readonly latest: KeyMap;
  /** The pass has not read the keys at or above this offset, so those records stay. */
  readonly end: Offset;
  /** Every replica has cleaned below this offset. Tombstones and markers at or above it stay. */
  readonly tombstoneRemovalEnd: Offset;
  /** The current wall-clock time. */
  readonly nowMs: Millis;
  /** The topic's `delete.retention.ms`: how long a consumer has to reach a tombstone. */
  readonly deleteRetentionMs: Millis;
}

/** What a pass decides about the tombstones or the marker that a batch keeps. */
export interface Expiry {
  /** The delete horizon to write into the batch, or null if it needs no new one. */
  readonly deleteHorizonMs: Millis | null;
  readonly tombstones: TombstoneSummary;
}

interface KeyedBatch {
  readonly header: BatchHeader;
  readonly keys: RecordKeys;
  /** Receives one element per record: 1 if it is kept, and 0 if it is removed. */
  readonly isKept: Uint8Array;
}

export const noTombstones: TombstoneSummary = { held: null, expiresAtMs: null };

const noExpiry: Expiry = { deleteHorizonMs: null, tombstones: noTombstones };

/**
 * Selects the records of a batch that a compacted log keeps: the latest one of each key, and a
 * tombstone until its delete horizon (KIP-534). Records without a key are dropped, as in Kafka.
 */
export class RetainedRecords {
  readonly #batch: KeyedBatch;
  readonly #rules: CleaningRules;
  #hasTombstone = false;
  /** The number of records that are kept so far. */
  count = 0;

  constructor(batch: KeyedBatch, rules: CleaningRules) {
    this.#batch = batch;
    this.#rules = rules;
  }

  /** Decides about the next records. */
  select(range: RecordRange): void {
    const { header, keys, isKept } = this.#batch;
    const rules = this.#rules;
    const isExpired = hasExpired(header, rules);
    rules.latest.prefetch(keys, range);
    for (let i = range.start; i < range.end; i++) {
      const offset = header.baseOffset + (keys.offsetDeltas[i] as number);
      const kind = keys.kinds[i];
      isKept[i] = 0;
      if (offset < rules.end) {
        if (kind === recordKinds.keyless || rules.latest.latest(keys, i) > offset) continue;
        if (kind === recordKinds.tombstone && isExpired) continue;
      }
      isKept[i] = 1;
      this.count += 1;
      this.#hasTombstone ||= kind === recordKinds.tombstone;
    }
  }

  /** When the kept tombstones expire. It is valid once all records are decided. */
  get expiry(): Expiry {
    const { header, keys } = this.#batch;
    return this.#hasTombstone ? expiryOf(header, keys.minTimestamp, this.#rules) : noExpiry;
  }
}

/** Returns true if the tombstones or the marker of the batch may be removed. */
export function hasExpired(header: BatchHeader, rules: CleaningRules): boolean {
  const horizonMs = deleteHorizonOf(header);
  return isReleased(header, rules) && horizonMs !== null && rules.nowMs >= horizonMs;
}

/**
 * Decides when the tombstones or the marker of a batch will expire.
 *
 * The retention starts when a pass first finds the batch below `tombstoneRemovalEnd`. Until then
 * some replica may still serve the value that a tombstone deletes, or the transaction that a marker
 * ends. A reader of those records must get the full retention time to reach this batch.
 */
export function expiryOf(header: BatchHeader, minTimestamp: Millis, rules: CleaningRules): Expiry {
  if (header.nextOffset > rules.end) return noExpiry;
  if (!isReleased(header, rules)) {
    const held = { firstEnd: header.nextOffset, lastEnd: header.nextOffset };
    return { deleteHorizonMs: null, tombstones: { held, expiresAtMs: null } };
  }
  const horizonMs = deleteHorizonOf(header);
  const deleteHorizonMs = horizonMs === null ? horizonFor(minTimestamp, rules) : null;
  return { deleteHorizonMs, tombstones: { held: null, expiresAtMs: horizonMs ?? deleteHorizonMs } };
}

/** Returns true if this pass and every replica have cleaned past the batch. */
function isReleased({ nextOffset }: BatchHeader, rules: CleaningRules): boolean {
  return nextOffset <= Math.min(rules.end, rules.tombstoneRemovalEnd);
}

/** Adds the tombstones of the `next` batch to those of the batches `before` it. */
export function mergeTombstones(
  before: TombstoneSummary,
  next: TombstoneSummary,
): TombstoneSummary {
  if (next === noTombstones) return before;
  let held = before.held ?? next.held;
  if (held !== null && next.held !== null) held = { ...held, lastEnd: next.held.lastEnd };
  const horizons = [before.expiresAtMs, next.expiresAtMs].filter((each) => each !== null);
  return { held, expiresAtMs: horizons.length === 0 ? null : Math.min(...horizons) };
}

/**
 * Returns the new delete horizon, or null if the batch cannot store it: timestamps are stored
 * relative to the horizon, and those deltas would exceed 2^53. The tombstones are then kept
 * forever, which is what a `delete.retention.ms` of Long.MAX_VALUE means.
 */
function horizonFor(minTimestamp: Millis, rules: CleaningRules): Millis | null {
  const horizonMs = rules.nowMs + rules.deleteRetentionMs;
  const isSafe = Number.isSafeInteger(horizonMs) && Number.isSafeInteger(minTimestamp - horizonMs);
  return isSafe ? horizonMs : null;
}
