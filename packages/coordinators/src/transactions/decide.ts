import { type Failure, isFailure } from "@sordini/base";
import type { TransactionResult } from "@sordini/model";
import type { CompleteTransaction, DoneReply } from "./commands.ts";
import type { Draft } from "./draft.ts";
import { isPrepared, resultOf, type TransactionMetadata } from "./image.ts";
import { noPartitions } from "./partition-set.ts";
import { bumpEpoch, type EpochBump } from "./producers.ts";
import { done } from "./replies.ts";

// The two phases that end a transaction. The decision is logged before any marker is written and
// never changes (I32). The transaction is complete once every partition has its marker.

const preparedStates = { commit: "PrepareCommit", abort: "PrepareAbort" } as const;
const completeStates = { commit: "CompleteCommit", abort: "CompleteAbort" } as const;

/** Logs the decision. A transaction without partitions needs no markers, and completes at once. */
export function decide(
  draft: Draft,
  metadata: TransactionMetadata,
  result: TransactionResult,
): void {
  const states = metadata.partitions.length === 0 ? completeStates : preparedStates;
  draft.write({ ...metadata, state: states[result] });
}

/**
 * Logs the decision together with an epoch bump, so that the markers fence every request of the
 * transaction that is still on its way (I34). Returns the metadata with the new identity.
 */
export function decideWithNewEpoch(
  draft: Draft,
  metadata: TransactionMetadata,
  { result, bump }: { readonly result: TransactionResult; readonly bump: EpochBump },
): TransactionMetadata | Failure {
  const bumped = bumpEpoch(metadata, bump, draft.context);
  if (!isFailure(bumped)) decide(draft, { ...bumped, version: 2 }, result);
  return bumped;
}

/** Plans the completion of a transaction whose markers have all been written. */
export function completeTransaction(draft: Draft, command: CompleteTransaction): DoneReply {
  const { metadata } = draft;
  if (metadata?.transactionNumber !== command.transactionNumber) return done;
  const result = resultOf(metadata);
  if (result !== null && isPrepared(metadata)) {
    draft.write({ ...metadata, state: completeStates[result], partitions: noPartitions });
  }
  return done;
}
