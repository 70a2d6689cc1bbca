import { type Failure, isFailure } from "@sordini/base";
import type { BatchHeader } from "@sordini/records";
import type { ProducerTable, ProducerCheckResult } from "@sordini/replication";
import { producerBatchOf } from "./producer-replay.ts";

/** How the batch that a producer sent relates to the log. */
export type SequenceCheckResult = NewBatch | DuplicateBatch;

/** The batch continues its producer's sequence. */
export interface NewBatch {
  readonly kind: "append";
  /** True if the append would add an entry to the producer state. */
  readonly isNewProducer: boolean;
}

/** The log already contains a batch with these sequence numbers. */
export type DuplicateBatch = Extract<ProducerCheckResult, { readonly kind: "duplicate" }>;

/** Checks an idempotent batch against the producer state, with the errors of `table.check`. */
export function checkSequence(
  table: Pick<ProducerTable, "check" | "has">,
  batch: BatchHeader,
): SequenceCheckResult | Failure {
  const result = table.check(producerBatchOf(batch));
  if (isFailure<ProducerCheckResult>(result) || result.kind === "duplicate") return result;
  return { kind: "append", isNewProducer: !table.has(batch.producerId) };
}

/** Returns true if `checkSequence` has found the batch in the log. */
export function isDuplicate(result: SequenceCheckResult | Failure): result is DuplicateBatch {
  return !isFailure<SequenceCheckResult>(result) && result.kind === "duplicate";
}
