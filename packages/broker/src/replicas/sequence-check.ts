import { type Failure, failure, isFailure, type Offset } from "@sordini/base";
import { sequenceAfter } from "@sordini/model";
import type { BatchHeader, LocatedBatch } from "@sordini/records";
import type { ProducerTable, ProducerCheckResult } from "@sordini/replication";
import { producerBatchOf } from "./producer-replay.ts";

/** How the batches that a producer sent for one partition relate to the log. */
export type SequenceCheckResult = NewBatches | DuplicateBatches;

/** The batches continue their producer's sequence. */
export interface NewBatches {
  readonly kind: "append";
  /** True if the append would add an entry to the producer state. */
  readonly isNewProducer: boolean;
}

/** The log already contains batches with these sequence numbers, at consecutive offsets. */
export interface DuplicateBatches {
  readonly kind: "duplicate";
  readonly baseOffset: Offset;
  readonly nextOffset: Offset;
  /** The batches whose CRC differs from that of the stored copy. */
  readonly toCompare: readonly StoredCopy[];
}

export interface StoredCopy {
  /** The index of the batch among those that were sent. */
  readonly index: number;
  readonly baseOffset: Offset;
}

/**
 * Checks the batches of one idempotent producer against the producer state. They are appended
 * together or not at all (I23), so their sequence numbers must be consecutive (INVALID_RECORD).
 *
 * The response has one offset for all of them. A retry that combines stored batches with new ones,
 * or with batches that are stored elsewhere, is therefore refused with DUPLICATE_SEQUENCE_NUMBER.
 * The other errors are those of `ProducerTable.check`.
 */
export function checkSequences(
  table: Pick<ProducerTable, "check" | "has">,
  located: readonly LocatedBatch[],
): SequenceCheckResult | Failure {
  const batches = located.map(({ header }) => header);
  if (batches.some((batch, i) => i > 0 && !follows(batches[i - 1] as BatchHeader, batch))) {
    const message = "The batches for one partition must have consecutive producer sequence numbers";
    return failure("INVALID_RECORD", message);
  }
  const first = batches[0] as BatchHeader;
  const result = table.check(producerBatchOf(first));
  if (isFailure<ProducerCheckResult>(result)) return result;
  if (result.kind === "append") {
    return { kind: "append", isNewProducer: !table.has(first.producerId) };
  }
  const toCompare: StoredCopy[] = [];
  let nextOffset = result.baseOffset;
  for (const [index, batch] of batches.entries()) {
    const stored = table.check(producerBatchOf(batch));
    const isStored = !isFailure<ProducerCheckResult>(stored) && stored.kind === "duplicate";
    if (!isStored || stored.baseOffset !== nextOffset) return notConsecutive(batch);
    if (stored.crcDiffers) toCompare.push({ index, baseOffset: stored.baseOffset });
    nextOffset = stored.nextOffset;
  }
  return { kind: "duplicate", baseOffset: result.baseOffset, nextOffset, toCompare };
}

/** Returns true if `checkSequences` has found the batches in the log. */
export function isDuplicate(result: SequenceCheckResult | Failure): result is DuplicateBatches {
  return !isFailure<SequenceCheckResult>(result) && result.kind === "duplicate";
}

function notConsecutive({ producerId, baseSequence }: BatchHeader): Failure {
  return failure(
    "DUPLICATE_SEQUENCE_NUMBER",
    `Producer ${producerId} resent stored batches together with batches that are new or stored ` +
      `elsewhere, starting at sequence ${baseSequence}. Nothing was appended. ` +
      "Send each batch separately.",
  );
}

function follows(previous: BatchHeader, batch: BatchHeader): boolean {
  return (
    batch.producerId === previous.producerId &&
    batch.producerEpoch === previous.producerEpoch &&
    batch.baseSequence === sequenceAfter(previous.baseSequence, previous.lastOffsetDelta + 1)
  );
}
