import type { Millis, Offset } from "@sordini/base";
import { type BatchHeader, deleteHorizonOf, type RecordKeys, recordKinds } from "@sordini/records";
import type { TombstoneSummary } from "../types.ts";
import type { KeyMap } from "./key-map.ts";

/** The inputs that decide which records a pass keeps. */
export interface CleaningRules {
  /** The latest offset of each key in the dirty part. */
  readonly latest: Pick<KeyMap, "latest">;
  /** The pass has not read the keys at or above this offset, so those records stay. */
  readonly end: Offset;
  /** Every replica has cleaned below this offset. Tombstones at or above it stay. */
  readonly tombstoneRemovalEnd: Offset;
  /** The current wall-clock time. */
  readonly nowMs: Millis;
  /** The topic's `delete.retention.ms`: how long a consumer has to reach a tombstone. */
  readonly deleteRetentionMs: Millis;
}

export interface RetainedRecords {
  /** Has one element per record: 1 if it is kept, and 0 if it is removed. */
  readonly isKept: Uint8Array;
  readonly count: number;
  /** The delete horizon to write into the batch, or null if it needs no new one. */
  readonly deleteHorizonMs: Millis | null;
  /** The tombstones among the kept records. */
  readonly tombstones: TombstoneSummary;
}

export const noTombstones: TombstoneSummary = { held: null, expiresAtMs: null };

/**
 * Selects the records of a batch that a compacted log keeps: the latest one of each key, and a
 * tombstone until its delete horizon (KIP-534). Records without a key are dropped, as in Kafka.
 *
 * A tombstone's retention starts when a pass first finds it below `tombstoneRemovalEnd`. Until then
 * some replica may still serve the value that it deletes, and a consumer that reads that value must
 * get the full retention time to reach the tombstone.
 */
export function retainedRecordsOf(
  header: BatchHeader,
  keys: RecordKeys,
  rules: CleaningRules,
): RetainedRecords {
  const horizonMs = deleteHorizonOf(header);
  const isCleaned = header.nextOffset <= rules.end;
  const isReleased = isCleaned && header.nextOffset <= rules.tombstoneRemovalEnd;
  const isExpired = isReleased && horizonMs !== null && rules.nowMs >= horizonMs;
  const isKept = new Uint8Array(keys.count);
  let count = 0;
  let hasTombstone = false;
  for (let i = 0; i < keys.count; i++) {
    const offset = header.baseOffset + (keys.offsetDeltas[i] as number);
    const kind = keys.kinds[i];
    if (offset < rules.end) {
      if (kind === recordKinds.keyless || rules.latest.latest(keys, i) > offset) continue;
      if (kind === recordKinds.tombstone && isExpired) continue;
    }
    isKept[i] = 1;
    count += 1;
    hasTombstone ||= kind === recordKinds.tombstone;
  }
  if (!hasTombstone || !isCleaned) {
    return { isKept, count, deleteHorizonMs: null, tombstones: noTombstones };
  }
  if (!isReleased) {
    const held = { firstEnd: header.nextOffset, lastEnd: header.nextOffset };
    return { isKept, count, deleteHorizonMs: null, tombstones: { held, expiresAtMs: null } };
  }
  const deleteHorizonMs = horizonMs === null ? horizonFor(keys, rules) : null;
  const tombstones = { held: null, expiresAtMs: horizonMs ?? deleteHorizonMs };
  return { isKept, count, deleteHorizonMs, tombstones };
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
function horizonFor({ minTimestamp }: RecordKeys, rules: CleaningRules): Millis | null {
  const horizonMs = rules.nowMs + rules.deleteRetentionMs;
  const isSafe = Number.isSafeInteger(horizonMs) && Number.isSafeInteger(minTimestamp - horizonMs);
  return isSafe ? horizonMs : null;
}
