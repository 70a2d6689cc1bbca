import { type Failure, failure, quoted } from "@sordini/base";
import type { ProducerIdentity } from "@sordini/model";
import type { DoneReply, ProducerReply } from "./commands.ts";
import type { TransactionContext } from "./context.ts";

// Replies that several commands return.

export const done: DoneReply = { kind: "done" };

export function producerReply({ producerId, producerEpoch }: ProducerIdentity): ProducerReply {
  return { kind: "producer", producerId, producerEpoch };
}

/** Returns the error for a request that must wait for the previous transaction's markers. */
export function stillCompleting(transactionalId: string): Failure {
  const message = `The previous transaction of ${quoted(transactionalId)} is completing; retry`;
  return failure("CONCURRENT_TRANSACTIONS", message);
}

export function idNotFound(transactionalId: string): Failure {
  const message = `Transactional id ${quoted(transactionalId)} not found`;
  return failure("TRANSACTIONAL_ID_NOT_FOUND", message);
}

/** Returns `error` with the message for a coordinator at its memory limit. */
export function outOfMemory(
  error: Failure["error"],
  { bytesPortion }: TransactionContext,
): Failure {
  return failure(
    error,
    "The coordinator has no memory left for transactional ids. Reuse ids, lower " +
      "transactional.id.expiration.ms, or raise sordini.transactional.ids.max.bytes " +
      `(this principal's portion is ${bytesPortion.limit}).`,
  );
}
