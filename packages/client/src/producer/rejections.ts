import { assert } from "@sordini/base";
import { sequenceAfter } from "@sordini/model";
import type { LeaderHint } from "../cluster/metadata.ts";
import { SordiniError, TimeoutError } from "../errors.ts";
import type { Batch } from "./batch.ts";
import { type Part, splitBatch } from "./regroup.ts";

// Classifies the non-retriable errors with which a leader rejects a batch.

/** A leader's error for one batch. */
export interface ProduceFailure {
  readonly error: SordiniError;
  readonly currentLeader: LeaderHint | null;
  /**
   * Whether the leader looks for a stored copy of a batch before it rejects its records. Kafka
   * validates them first, so it can reject the retry of a batch that it has stored.
   */
  readonly checksDuplicatesFirst: boolean;
}

/** Adds advice to a topic's MESSAGE_TOO_LARGE error. That of a whole request has its own. */
export function withSizeAdvice(error: SordiniError): SordiniError {
  const { code, topic, partition } = error;
  if (code !== "MESSAGE_TOO_LARGE" || topic === undefined) return error;
  const message =
    `The record is too large for topic "${topic}": ${error.message}; send a smaller record, or ` +
    "raise that limit with alterConfigs or `sordini topic alter`";
  return new SordiniError(code, message, { topic, partition, cause: error });
}

/**
 * Returns the error for a batch whose retry was denied after an attempt without a response. It is a
 * TimeoutError, because that is how an application knows that the record may be stored (I23).
 */
export function unknownOutcomeError(denial: SordiniError): TimeoutError {
  const { topic, partition } = denial;
  const message = `${denial.message} (an earlier attempt may have stored the record)`;
  return new TimeoutError(message, { topic, partition, cause: denial });
}

/** Errors that mean the leader expected a different sequence number or epoch. */
export const sequenceErrors: ReadonlySet<string> = new Set([
  "OUT_OF_ORDER_SEQUENCE_NUMBER",
  "INVALID_PRODUCER_EPOCH",
  "UNKNOWN_PRODUCER_ID",
]);

/** Errors that are caused by the batch's size or by one of its records. */
export const recordErrors: ReadonlySet<string> = new Set([
  "MESSAGE_TOO_LARGE",
  "RECORD_LIST_TOO_LARGE",
  "INVALID_RECORD",
  "INVALID_TIMESTAMP",
]);

/** Returns the two halves of a batch, or an empty list if it cannot be split. */
export function partsOf(batch: Batch): readonly Part[] {
  try {
    return splitBatch(batch);
  } catch {
    return [];
  }
}

/**
 * Gives the parts of a batch that may be stored the sequence numbers that their records had. If it
 * is stored, the leader then refuses them instead of storing the records twice.
 */
export function inheritSequence({ stamp }: Batch, parts: readonly Part[]): void {
  assert(stamp !== null, "A batch that has been sent has a sequence number");
  let { baseSequence } = stamp;
  for (const { batch } of parts) {
    batch.stamp = { ...stamp, baseSequence };
    batch.isInDoubt = true;
    baseSequence = sequenceAfter(baseSequence, batch.count);
  }
}
