import { type Failure, failure, quoted } from "@sordini/base";
import type { TransactionVersion } from "@sordini/model";
import type { TopicPartition } from "@sordini/metadata";
import type { AddPartitions, ReplyTo, VerifyPartition } from "./commands.ts";
import type { Draft } from "./draft.ts";
import { isPrepared, type TransactionMetadata, usageOf } from "./image.ts";
import { partitionsPerTransactionMax } from "./limits.ts";
import { countPartitions, hasPartition, withPartitions } from "./partition-set.ts";
import { isCurrent, identityError } from "./producers.ts";
import { done, outOfMemory, stillCompleting } from "./replies.ts";
import { withAdd } from "./trust.ts";

/** Plans AddPartitionsToTxn and AddOffsetsToTxn. Either all partitions are added or none. */
export function addPartitions(draft: Draft, command: AddPartitions): ReplyTo<AddPartitions> {
  const { metadata } = draft;
  if (metadata === undefined || !isCurrent(metadata, command))
    return identityError(metadata, command);
  const refused = add(draft, metadata, { partitions: command.partitions, version: 1 });
  if (refused !== null) return refused;
  draft.setTrust(withAdd(draft.trust, command.connection));
  return done;
}

/** Plans a partition leader's check. After a success, a marker is certain to follow (KIP-890). */
export function verifyPartition(draft: Draft, command: VerifyPartition): ReplyTo<VerifyPartition> {
  const { metadata } = draft;
  const { transactionalId, partition, version } = command;
  if (metadata === undefined || !isCurrent(metadata, command)) {
    const { error, message } = identityError(metadata, command);
    return failure(error === "PRODUCER_FENCED" ? "INVALID_PRODUCER_EPOCH" : error, message);
  }
  if (metadata.state === "Ongoing" && hasPartition(metadata.partitions, partition)) return done;
  if (version === 2) return add(draft, metadata, { partitions: [partition], version }) ?? done;
  // This error is final even while markers are being written. The write belongs to the transaction
  // that has ended, and a retry could let it into the next one (B48).
  return failure(
    "TRANSACTION_ABORTABLE",
    `Partition ${partition.topic}-${partition.partition} is not part of an open transaction of ` +
      `${quoted(transactionalId)}. Add it to the transaction before writing to it.`,
  );
}

interface Addition {
  readonly partitions: readonly TopicPartition[];
  readonly version: TransactionVersion;
}

function add(draft: Draft, metadata: TransactionMetadata, addition: Addition): Failure | null {
  if (isPrepared(metadata)) return stillCompleting(draft.transactionalId);
  const isOpen = metadata.state === "Ongoing";
  const partitions = withPartitions(metadata.partitions, addition.partitions);
  if (isOpen && countPartitions(partitions) === countPartitions(metadata.partitions)) return null;
  const next = { ...(isOpen ? metadata : begin(draft, metadata, addition.version)), partitions };
  const refused = checkLimits(draft, { before: metadata, after: next });
  if (refused === null) draft.write(next);
  return refused;
}

function begin(
  draft: Draft,
  metadata: TransactionMetadata,
  version: TransactionVersion,
): TransactionMetadata {
  return {
    ...metadata,
    state: "Ongoing",
    version,
    transactionNumber: metadata.transactionNumber + 1,
    startedAtMs: draft.wallMs,
    // The producer evidently knows its epoch, so any request from the previous one is stale.
    acceptsPreviousEpoch: false,
  };
}

function checkLimits(
  { transactionalId, context }: Draft,
  { before, after }: { readonly before: TransactionMetadata; readonly after: TransactionMetadata },
): Failure | null {
  if (countPartitions(after.partitions) > partitionsPerTransactionMax) {
    return failure(
      "TRANSACTION_ABORTABLE",
      `A transaction can write to at most ${partitionsPerTransactionMax} partitions. Abort the ` +
        `transaction of ${quoted(transactionalId)} and split it into smaller ones.`,
    );
  }
  const { openPortion, bytesPortion } = context;
  if (before.state !== "Ongoing" && openPortion.used >= openPortion.limit) {
    return failure(
      "TRANSACTION_ABORTABLE",
      `Too many open transactions: the coordinator of ${quoted(transactionalId)} allows ` +
        `${openPortion.limit} for this principal (sordini.transactions.max.open). ` +
        "Abort and try again later.",
    );
  }
  const addedBytes = usageOf(transactionalId, after).bytes - usageOf(transactionalId, before).bytes;
  if (bytesPortion.used + addedBytes <= bytesPortion.limit) return null;
  return outOfMemory("TRANSACTION_ABORTABLE", context);
}
