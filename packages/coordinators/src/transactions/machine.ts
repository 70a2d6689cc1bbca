import { type Millis, unreachable } from "@sordini/base";
import { abortTransaction, wakeTransaction } from "./abort-transaction.ts";
import { addPartitions, verifyPartition } from "./add-partitions.ts";
import type { ReplyTo, TransactionCommand, TransactionReply } from "./commands.ts";
import type { TransactionContext } from "./context.ts";
import { completeTransaction } from "./decide.ts";
import { Draft } from "./draft.ts";
import { endTransaction } from "./end-transaction.ts";
import type { TransactionImage } from "./image.ts";
import { initProducer } from "./init-producer.ts";
import { decodeRecord, encodeRecord, type TransactionRecord } from "./records.ts";
import { replay } from "./replay.ts";
import {
  emptyState,
  rebuild,
  type TransactionCoordinatorState,
  type TransactionPlan,
} from "./state.ts";

/** The types with which the broker's coordinator runtime runs `transactionStateMachine`. */
export interface TransactionTypes {
  readonly state: TransactionCoordinatorState;
  readonly command: TransactionCommand;
  readonly reply: TransactionReply;
  readonly record: TransactionRecord;
  readonly context: TransactionContext;
}

/** The part of a log batch that replay reads. The transaction log itself contains no markers. */
type Batch =
  | { readonly kind: "data"; readonly records: readonly { readonly record: TransactionRecord }[] }
  | { readonly kind: "marker" };

/** The transaction coordinator, keyed by transactional id, as the broker's `StateMachine`. */
export const transactionStateMachine = {
  emptyState,
  encodeRecord,
  decodeRecord,
  replay: (image: TransactionImage, batches: Iterable<Batch>) => replay(image, recordsOf(batches)),
  keysOf: ({ ids }: TransactionImage) => ids.keys(),
  keyOf: ({ transactionalId }: TransactionCommand) => transactionalId,
  rebuild,
  plan,
  wakeAt: ({ live }: TransactionCoordinatorState, transactionalId: string): Millis =>
    live.get(transactionalId)?.wakeAt ?? Number.POSITIVE_INFINITY,
  wakeCommand: (transactionalId: string): TransactionCommand => ({
    kind: "wakeTransaction",
    transactionalId,
  }),
};

function plan(
  state: TransactionCoordinatorState,
  command: TransactionCommand,
  context: TransactionContext,
): TransactionPlan {
  const draft = new Draft(state, command.transactionalId, context);
  return draft.plan(run(draft, command));
}

function run(draft: Draft, command: TransactionCommand): ReplyTo<TransactionCommand> {
  switch (command.kind) {
    case "initProducer":
      return initProducer(draft, command);
    case "addPartitions":
      return addPartitions(draft, command);
    case "verifyPartition":
      return verifyPartition(draft, command);
    case "endTransaction":
      return endTransaction(draft, command);
    case "abortTransaction":
      return abortTransaction(draft, command);
    case "completeTransaction":
      return completeTransaction(draft, command);
    case "wakeTransaction":
      return wakeTransaction(draft);
    default:
      return unreachable(command);
  }
}

function* recordsOf(batches: Iterable<Batch>): Generator<TransactionRecord> {
  for (const batch of batches) {
    if (batch.kind === "data") for (const { record } of batch.records) yield record;
  }
}
