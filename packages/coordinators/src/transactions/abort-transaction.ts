import { isFailure, retryBackoffMs } from "@sordini/base";
import type { AbortReply, AbortTransaction, ReplyTo, WakeTransaction } from "./commands.ts";
import { decideWithNewEpoch } from "./decide.ts";
import type { Draft } from "./draft.ts";
import type { TransactionMetadata } from "./image.ts";
import type { EpochBump } from "./producers.ts";
import { idNotFound } from "./replies.ts";

// What the coordinator does without a request from the producer.

const nothingAborted: AbortReply = { kind: "abort", wasOpen: false };

/** Plans an operator's abort, or the abort after a producer has lost its session. */
export function abortTransaction(
  draft: Draft,
  { transactionalId, cause }: AbortTransaction,
): ReplyTo<AbortTransaction> {
  const { metadata } = draft;
  if (cause === "operator" && metadata === undefined) return idNotFound(transactionalId);
  if (metadata?.state !== "Ongoing") return nothingAborted;
  if (cause === "operator") return abort(draft, metadata, "replaceProducer");
  return metadata.hasSession ? abort(draft, metadata, "keepProducer") : nothingAborted;
}

/** Aborts a transaction that has timed out (I33), or deletes an id that has expired. */
export function wakeTransaction(draft: Draft): ReplyTo<WakeTransaction> {
  const { metadata } = draft;
  if (metadata === undefined || !draft.isDue) return nothingAborted;
  if (metadata.state !== "Ongoing") {
    draft.delete();
    return nothingAborted;
  }
  const reply = abort(draft, metadata, "keepProducer");
  if (isFailure(reply)) draft.wakeAfter(retryBackoffMs);
  return reply;
}

function abort(
  draft: Draft,
  metadata: TransactionMetadata,
  bump: EpochBump,
): ReplyTo<AbortTransaction> {
  const aborted = decideWithNewEpoch(draft, metadata, { result: "abort", bump });
  return isFailure(aborted) ? aborted : { kind: "abort", wasOpen: true };
}
