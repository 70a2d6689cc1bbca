import {
  type Crc32c,
  type Epoch,
  type Failure,
  failure,
  MalformedError,
  type Offset,
} from "@sordini/base";
import {
  attributesAt,
  baseOffsetAt,
  checkBatchHeader,
  deleteHorizonBit,
  expectedCrcAfter,
  leaderEpochAt,
  type LocatedBatch,
  nextOffsetAt,
  readBatchHeader,
  readMarker,
} from "@sordini/records";
import type { PartitionLog } from "@sordini/storage";
import type { ReplicaPush } from "../ports/replication-stream.ts";
import { ProducerBatchSelector } from "./producer-batches.ts";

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
  /** Only the batches that the producer state depends on (see `ProducerBatchSelector`). */
  readonly producerBatches: readonly LocatedBatch[];
  /** True if any batch has a delete horizon (KIP-534). */
  readonly hasDeleteHorizon: boolean;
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
  try {
    for (const recordSet of recordSets) {
      const parsed = validateRecordSet(recordSet, { baseOffset: next, leaderEpoch }, crc32c);
      valid.push(parsed);
      next = parsed.nextOffset;
    }
  } catch (error) {
    if (error instanceof MalformedError) return failure("CORRUPT_MESSAGE", error.message);
    throw error;
  }
  return valid;
}

/**
 * Checks that the batches are complete, have valid CRCs, and ascend from `baseOffset`. Gaps are
 * allowed, because the log accepts them. `pushArrived` detects missing batches from the base
 * offset of the push. Throws MalformedError.
 *
 * A megabyte of history can hold 15,000 batches, so the loop creates no object and calls no native
 * code for a batch.
 */
function validateRecordSet(
  bytes: Uint8Array,
  { baseOffset, leaderEpoch }: Expected,
  crc32c: Crc32c,
): PushedRecordSet {
  const selector = new ProducerBatchSelector(bytes);
  let next = baseOffset;
  let expectedCrc = 0;
  let attributes = 0;
  let position = 0;
  do {
    const end = position + checkBatchHeader(bytes, position);
    if (end > bytes.length) throw new MalformedError(`The batch at offset ${next} is incomplete`);
    const batchOffset = baseOffsetAt(bytes, position);
    const nextOffset = nextOffsetAt(bytes, position);
    if (batchOffset < next || nextOffset <= batchOffset) {
      throw new MalformedError(
        `Expected a batch at or after offset ${next}, but got ${batchOffset}`,
      );
    }
    if (leaderEpochAt(bytes, position) > leaderEpoch) {
      throw new MalformedError(
        `The batch at offset ${next} has leader epoch ${leaderEpochAt(bytes, position)}, ` +
          `which is newer than the leader's epoch ${leaderEpoch}`,
      );
    }
    expectedCrc = expectedCrcAfter(bytes, position, expectedCrc);
    attributes |= attributesAt(bytes, position);
    selector.add(position);
    next = nextOffset;
    position = end;
  } while (position < bytes.length);
  if (crc32c(bytes) !== expectedCrc) {
    throw new MalformedError(
      `A batch between offsets ${baseOffsetAt(bytes, 0)} and ${next - 1} has an invalid CRC`,
    );
  }
  const producerBatches = selector.batches();
  // This throws now for a marker that could not be applied later.
  for (const batch of producerBatches) readMarker(bytes, batch);
  const hasDeleteHorizon = (attributes & deleteHorizonBit) !== 0;
  return { bytes, baseOffset, nextOffset: next, producerBatches, hasDeleteHorizon };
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
