import { type Failure, failure, isFailure } from "@sordini/base";
import type { ProducerIdentity } from "@sordini/model";
import type { InitProducer, ReplyTo } from "./commands.ts";
import { decideWithNewEpoch } from "./decide.ts";
import type { Draft } from "./draft.ts";
import { isPrepared, type TransactionMetadata, usageOf } from "./image.ts";
import { newIdsFractionMax } from "./limits.ts";
import { noPartitions } from "./partition-set.ts";
import {
  bumpEpoch,
  checkTransactionalId,
  fenced,
  isOneEpochBehind,
  isOwner,
  lastUsableEpoch,
  noProducerId,
} from "./producers.ts";
import { outOfMemory, producerReply, stillCompleting } from "./replies.ts";

/** Plans InitProducerId (KIP-98, KIP-360). An unfinished transaction must end first (I35). */
export function initProducer(draft: Draft, command: InitProducer): ReplyTo<InitProducer> {
  const { metadata, context } = draft;
  const { transactionalId, known } = command;
  const invalid = checkTransactionalId(transactionalId) ?? checkTimeout(draft, command);
  if (invalid !== null) return invalid;
  if (metadata === undefined) return createId(draft, command);
  if (known !== null && !isOwner(metadata, known)) {
    return fenced(metadata, { transactionalId, ...known });
  }
  if (isPrepared(metadata)) return stillCompleting(transactionalId);

  const bump = known === null ? "replaceProducer" : "keepProducer";
  if (metadata.state === "Ongoing") {
    const aborted = decideWithNewEpoch(draft, metadata, { result: "abort", bump });
    return isFailure(aborted) ? aborted : stillCompleting(transactionalId);
  }
  // A producer that is one epoch behind has never used the current epoch, so it can have that one.
  // Retries therefore use up no epochs (B51).
  const isBehind = known !== null && isOneEpochBehind(metadata, known);
  const next = isBehind ? metadata : bumpEpoch(metadata, bump, context);
  if (isFailure(next)) return next;
  const { transactionTimeoutMs, hasSession } = command;
  draft.write({ ...next, state: "Empty", transactionTimeoutMs, hasSession, startedAtMs: -1 });
  return producerReply(next);
}

function checkTimeout({ context }: Draft, { transactionTimeoutMs }: InitProducer): Failure | null {
  const { transactionTimeoutMsMax } = context.settings;
  if (transactionTimeoutMs >= 1 && transactionTimeoutMs <= transactionTimeoutMsMax) return null;
  return failure(
    "INVALID_TRANSACTION_TIMEOUT",
    `The transaction timeout is ${transactionTimeoutMs} ms, but it must be between 1 and ` +
      `${transactionTimeoutMsMax} ms (transaction.max.timeout.ms)`,
  );
}

/**
 * Creates the id. A producer whose id has expired also gets here, and starts afresh. Its old
 * identity is recorded, so that it is not fenced if it loses the response and retries.
 */
function createId(draft: Draft, command: InitProducer): ReplyTo<InitProducer> {
  const { context, transactionalId } = draft;
  const known = isPlaceholder(command.known) ? null : command.known;
  const metadata: TransactionMetadata = {
    producerId: -1,
    producerEpoch: 0,
    previousProducerId: known?.producerId ?? -1,
    previousProducerEpoch: known?.producerEpoch ?? lastUsableEpoch,
    acceptsPreviousEpoch: known !== null,
    transactionTimeoutMs: command.transactionTimeoutMs,
    hasSession: command.hasSession,
    state: "Empty",
    version: 1,
    transactionNumber: 0,
    partitions: noPartitions,
    startedAtMs: -1,
    updatedAtMs: draft.wallMs,
  };
  const bytes = context.bytesPortion.used + usageOf(transactionalId, metadata).bytes;
  if (bytes > newIdsFractionMax * context.bytesPortion.limit) {
    return outOfMemory("POLICY_VIOLATION", context);
  }
  const producerId = context.takeProducerId();
  if (producerId === null) return noProducerId();
  draft.write({ ...metadata, producerId });
  return producerReply({ producerId, producerEpoch: 0 });
}

/**
 * Every new @platformatic/kafka producer sends id 0 and epoch 0 instead of -1. If the coordinator
 * treated a second producer's request as a retry, both producers would get the same id and epoch,
 * and so share their transactions.
 */
function isPlaceholder(known: ProducerIdentity | null): boolean {
  return known?.producerId === 0 && known.producerEpoch === 0;
}
