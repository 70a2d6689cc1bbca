import {
  type Crc32c,
  type Epoch,
  type Failure,
  failure,
  MalformedError,
  type Offset,
} from "@sordini/base";
import {
  deleteHorizonOf,
  isBatchIntact,
  iterateBatches,
  type LocatedBatch,
  readBatchHeader,
  readMarker,
} from "@sordini/records";
import type { PartitionLog } from "@sordini/storage";
import type { ReplicaPush } from "../replication-stream.ts";

/** The conditions that pushed batches must meet. */
export interface Expected {
  readonly baseOffset: Offset;
  /** No batch may have a newer epoch than the leader that pushes it. */
  readonly leaderEpoch: Epoch;
}

/** A record set of a push whose batches are valid. */
export interface PushedRecordSet {
  readonly bytes: Uint8Array;
  readonly baseOffset: Offset;
  readonly nextOffset: Offset;
  readonly batches: readonly LocatedBatch[];
}

/**
 * Validates and parses the record sets of a push. Returns CORRUPT_MESSAGE if any batch is invalid,
 * and the follower must then append none of them (I20).
 */
export function validatePushedBatches(
  recordSets: readonly Uint8Array[],
  { baseOffset, leaderEpoch }: Expected,
  crc32c: Crc32c,
): PushedRecordSet[] | Failure {
  const valid: PushedRecordSet[] = [];
  let next = baseOffset;
  for (const recordSet of recordSets) {
    const parsed = validateRecordSet(recordSet, { baseOffset: next, leaderEpoch }, crc32c);
    if ("error" in parsed) return parsed;
    valid.push(parsed);
    next = parsed.nextOffset;
  }
  return valid;
}

/**
 * Checks that the batches are complete, have valid CRCs, and ascend from `baseOffset`. Gaps are
 * allowed, because the log accepts them. `pushArrived` detects missing batches from the base
 * offset of the push.
 */
function validateRecordSet(
  recordSet: Uint8Array,
  { baseOffset, leaderEpoch }: Expected,
  crc32c: Crc32c,
): PushedRecordSet | Failure {
  const batches: LocatedBatch[] = [];
  let next = baseOffset;
  let position = 0;
  try {
    for (const batch of iterateBatches(recordSet)) {
      const { position: start, header } = batch;
      if (header.baseOffset < next || header.nextOffset <= header.baseOffset) {
        return corrupt(`Expected a batch at or after offset ${next}, but got ${header.baseOffset}`);
      }
      if (header.leaderEpoch > leaderEpoch) {
        return corrupt(
          `The batch at offset ${next} has leader epoch ${header.leaderEpoch}, ` +
            `which is newer than the leader's epoch ${leaderEpoch}`,
        );
      }
      if (!isBatchIntact(recordSet, start, crc32c)) {
        return corrupt(`The batch at offset ${next} has an invalid CRC`);
      }
      readMarker(recordSet, batch); // This throws now for a marker that could not be applied later.
      batches.push(batch);
      next = header.nextOffset;
      position = start + header.sizeBytes;
    }
  } catch (error) {
    if (error instanceof MalformedError) return corrupt(error.message);
    throw error;
  }
  if (position === recordSet.length && next > baseOffset) {
    return { bytes: recordSet, baseOffset, nextOffset: next, batches };
  }
  return corrupt(
    `Found ${recordSet.length - position} stray bytes after the batch ending at ${next}`,
  );
}

/**
 * Returns the offset at which the batches of a push start, which is normally its `baseOffset`. If
 * DeleteRecords put the leader's log start in the middle of a batch, an empty follower receives
 * that whole batch, which starts earlier. Kafka's followers do the same (KAFKA-6975).
 */
export function firstBatchOffset(
  { recordSets: [first], baseOffset }: Pick<ReplicaPush, "recordSets" | "baseOffset">,
  log: PartitionLog,
): Offset {
  if (first === undefined || log.logStart < log.logEnd) return baseOffset;
  try {
    const header = readBatchHeader(first, 0);
    const isWithin = header.baseOffset < baseOffset && baseOffset < header.nextOffset;
    return isWithin ? header.baseOffset : baseOffset;
  } catch (error) {
    if (error instanceof MalformedError) return baseOffset; // Validation reports this.
    throw error;
  }
}

/** Returns true if a batch of the valid record sets has a delete horizon (KIP-534). */
export function hasDeleteHorizon(recordSets: readonly PushedRecordSet[]): boolean {
  return recordSets.some(({ batches }) =>
    batches.some(({ header }) => deleteHorizonOf(header) !== null),
  );
}

function corrupt(message: string): Failure {
  return failure("CORRUPT_MESSAGE", message);
}
