import { MalformedError } from "@sordini/base";
import type { TransactionState } from "@sordini/model";
import { array, bool, data, int8, int16, int32, int64, string } from "@sordini/wire/data";
import type { TransactionMetadata } from "./image.ts";
import { noPartitions } from "./partition-set.ts";
import { lastUsableEpoch, markerIdentityOf } from "./producers.ts";

// The records of `__transaction_state`, field by field as in Kafka's public definitions, so that
// Kafka's tools can read the topic. Each record holds the whole state of one id, so the topic can
// be compacted.

/** A decoded record. Null metadata is a tombstone. */
export interface TransactionRecord {
  readonly transactionalId: string;
  readonly metadata: TransactionMetadata | null;
}

interface EncodedRecord {
  readonly key: Uint8Array;
  readonly value: Uint8Array | null;
}

const transactionLogKey = data({
  name: "TransactionLogKey",
  versions: [0, 0],
  flexibleSince: null,
  fields: { transactionalId: string() },
});

const transactionLogValue = data({
  name: "TransactionLogValue",
  versions: [0, 1],
  flexibleSince: 1,
  fields: {
    producerId: int64(),
    producerEpoch: int16(),
    transactionTimeoutMs: int32(),
    transactionStatus: int8(),
    transactionPartitions: array(
      { topic: string(), partitionIds: array(int32) },
      { nullable: true },
    ),
    transactionLastUpdateTimestampMs: int64(),
    transactionStartTimestampMs: int64(),
    previousProducerId: int64({ since: 1, tag: 0, default: -1 }),
    nextProducerId: int64({ since: 1, tag: 1, default: -1 }),
    clientTransactionVersion: int16({ since: 1, tag: 2, default: 0 }),
    nextProducerEpoch: int16({ since: 1, tag: 3, default: -1 }),
    // Sordini's own tags, which Kafka's tools skip.
    hasSession: bool({ since: 1, tag: 10_000, default: false }),
    acceptsPreviousEpoch: bool({ since: 1, tag: 10_001, default: false }),
    transactionNumber: int64({ since: 1, tag: 10_002, default: 0 }),
    previousProducerEpoch: int16({ since: 1, tag: 10_003, default: lastUsableEpoch }),
  },
});

/** The states by status code. Kafka's other two, Dead and PrepareEpochFence, are never logged. */
const states: readonly TransactionState[] = [
  "Empty",
  "Ongoing",
  "PrepareCommit",
  "PrepareAbort",
  "CompleteCommit",
  "CompleteAbort",
];

/** Encodes a record in Kafka's format, with a value of version 1. */
export function encodeRecord({ transactionalId, metadata }: TransactionRecord): EncodedRecord {
  return {
    key: transactionLogKey.encode({ transactionalId }),
    value: metadata === null ? null : encodeValue(metadata),
  };
}

/**
 * Decodes a record that `encodeRecord` or Kafka wrote. Throws MalformedError for corrupt data and
 * for unknown versions and states, because skipping a record could lose a decision.
 */
export function decodeRecord({ key, value }: EncodedRecord): TransactionRecord {
  const { transactionalId } = transactionLogKey.decode(key);
  return { transactionalId, metadata: value === null ? null : decodeValue(value) };
}

function encodeValue(metadata: TransactionMetadata): Uint8Array {
  const { producerId, producerEpoch } = markerIdentityOf(metadata);
  const hasNextId = producerId !== metadata.producerId;
  const value = {
    producerId,
    producerEpoch,
    transactionTimeoutMs: metadata.transactionTimeoutMs,
    transactionStatus: states.indexOf(metadata.state),
    transactionPartitions: metadata.state === "Empty" ? null : metadata.partitions,
    transactionLastUpdateTimestampMs: metadata.updatedAtMs,
    transactionStartTimestampMs: metadata.startedAtMs,
    previousProducerId: hasNextId ? -1 : metadata.previousProducerId,
    nextProducerId: hasNextId ? metadata.producerId : -1,
    clientTransactionVersion: metadata.version,
    nextProducerEpoch: hasNextId ? metadata.producerEpoch : -1,
    hasSession: metadata.hasSession,
    acceptsPreviousEpoch: metadata.acceptsPreviousEpoch,
    transactionNumber: metadata.transactionNumber,
    previousProducerEpoch: metadata.previousProducerEpoch,
  };
  return transactionLogValue.encode(value, 1);
}

function decodeValue(bytes: Uint8Array): TransactionMetadata {
  const value = transactionLogValue.decode(bytes, { isOwn: true });
  const state = states[value.transactionStatus];
  if (state === undefined) {
    throw new MalformedError(`Unknown transaction status ${value.transactionStatus}`);
  }
  const hasNextId = value.nextProducerId !== -1;
  const partitions = value.transactionPartitions ?? noPartitions;
  return {
    producerId: hasNextId ? value.nextProducerId : value.producerId,
    producerEpoch: hasNextId ? 0 : value.producerEpoch,
    previousProducerId: hasNextId ? value.producerId : value.previousProducerId,
    previousProducerEpoch: value.previousProducerEpoch,
    acceptsPreviousEpoch: value.acceptsPreviousEpoch,
    transactionTimeoutMs: value.transactionTimeoutMs,
    hasSession: value.hasSession,
    state,
    version: value.clientTransactionVersion >= 2 ? 2 : 1,
    transactionNumber: value.transactionNumber,
    partitions: partitions.length === 0 ? noPartitions : partitions,
    startedAtMs: value.transactionStartTimestampMs,
    updatedAtMs: value.transactionLastUpdateTimestampMs,
  };
}
