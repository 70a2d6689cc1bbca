import { errorName } from "@sordini/base";
import type { TransactionResult, TransactionVersion } from "@sordini/model";
import { attributesAtByte, transactionalBit } from "@sordini/records";
import { apis } from "@sordini/wire";
import { batch } from "./batches.ts";
import {
  createProducerId,
  fetchRequest,
  type Member,
  produceRequest,
  type Topic,
} from "./fixtures.ts";
import type { Session } from "./session.ts";

// Helpers that prepare transactions for a scenario, and valid requests for scenarios to start from.

/** A transactional producer at one epoch. */
export interface Producer {
  readonly transactionalId: string;
  readonly producerId: number;
  readonly producerEpoch: number;
  readonly protocol: TransactionVersion;
}

/** One transactional record for partition 0 of a topic. */
export interface Write {
  readonly topic: Topic;
  readonly value: string;
  /** Default: 0. */
  readonly sequence?: number;
}

export const protocols: readonly TransactionVersion[] = [1, 2];
export const results: readonly TransactionResult[] = ["commit", "abort"];

/** The newest request versions of each protocol. Brokers infer the protocol from them (KIP-890). */
export const versionsOf = {
  1: { produce: 11, endTxn: 4, txnOffsetCommit: 4 },
  2: { produce: 13, endTxn: 5, txnOffsetCommit: 6 },
} as const;

/** No transaction with this timeout expires during a scenario. */
export const transactionTimeoutMs = 600_000;

/** Waits until the transaction log exists and all of its partitions are loaded. */
export async function awaitTransactionCoordinator(session: Session): Promise<void> {
  await session.until("the transaction log exists", async () => {
    const request = { keyType: 1, coordinatorKeys: ["t"] };
    const { coordinators } = await session.send(apis.findCoordinator, request);
    return coordinators[0]?.errorCode === 0;
  });
  // These ids hash to every partition of the transaction log.
  const transactionalIds = Array.from({ length: 20 }, (_, index) => `t${index}`);
  await session.until("the transaction coordinator has loaded", async () => {
    const response = await session.send(apis.describeTransactions, { transactionalIds });
    return response.transactionStates.every(({ errorCode }) => {
      return errorName(errorCode) === "TRANSACTIONAL_ID_NOT_FOUND";
    });
  });
  // This also uses up producer id 0, which a recording would show as a missing field.
  await createProducerId(session);
}

/** Initializes a new transactional id, whose epoch is then 0. */
export function createProducer(session: Session, protocol: TransactionVersion): Promise<Producer> {
  return restart(session, { transactionalId: session.names.create("txn"), protocol });
}

/** Initializes a transactional id as a new instance of its producer would. */
export async function restart(
  session: Session,
  { transactionalId, protocol }: Pick<Producer, "transactionalId" | "protocol">,
  timeoutMs = transactionTimeoutMs,
): Promise<Producer> {
  const request = { transactionalId, transactionTimeoutMs: timeoutMs };
  const { producerId, producerEpoch } = await retry(session, "InitProducerId", () => {
    return session.send(apis.initProducerId, request);
  });
  return { transactionalId, producerId, producerEpoch, protocol };
}

/** Returns the same producer with an epoch that is higher by `delta`. */
export function withEpochDelta(producer: Producer, delta: number): Producer {
  return { ...producer, producerEpoch: producer.producerEpoch + delta };
}

/** Writes a record in the producer's transaction. In version 1 it first adds the partition. */
export async function write(session: Session, producer: Producer, record: Write): Promise<void> {
  if (producer.protocol === 1) {
    await session.send(apis.addPartitionsToTxn, addPartitionsRequest(producer, record.topic));
  }
  const version = versionsOf[producer.protocol].produce;
  await session.send(apis.produce, writeRequest(producer, record), { version });
}

/** Ends a transaction and waits for its markers. Returns the producer of the next transaction. */
export async function end(
  session: Session,
  producer: Producer,
  result: TransactionResult,
): Promise<Producer> {
  const version = versionsOf[producer.protocol].endTxn;
  const { producerId, producerEpoch } = await retry(session, "EndTxn", () => {
    return session.send(apis.endTxn, endRequest(producer, result), { version });
  });
  await awaitMarkers(session, producer);
  return producer.protocol === 1 ? producer : { ...producer, producerId, producerEpoch };
}

/** Waits until the id is in no Prepare state. Both brokers write markers after they respond. */
export function awaitMarkers(session: Session, producer: Producer): Promise<void> {
  return session.until("the markers are written", async () => {
    return !(await stateOf(session, producer)).startsWith("Prepare");
  });
}

/** Returns a producer whose transaction in `topic` has been aborted because of its timeout. */
export async function createTimedOutProducer(
  session: Session,
  protocol: TransactionVersion,
  topic: Topic,
): Promise<Producer> {
  const producer = await restart(session, await createProducer(session, protocol), 1);
  await write(session, producer, { topic, value: "too slow" });
  await session.until("the transaction has timed out", async () => {
    return (await stateOf(session, producer)) === "CompleteAbort";
  });
  return producer;
}

/** Compares the coordinator's state of a transactional id, once its markers are written. */
export async function compareState(session: Session, producer: Producer, label: string) {
  await awaitMarkers(session, producer);
  const transactionalIds = [producer.transactionalId];
  await session.compare(apis.describeTransactions, label, { transactionalIds });
}

/** Adds partition 0 of a topic to a version 1 transaction. */
export function addPartitionsRequest(producer: Producer, { name }: Topic) {
  return {
    v3AndBelowTransactionalId: producer.transactionalId,
    v3AndBelowProducerId: producer.producerId,
    v3AndBelowProducerEpoch: producer.producerEpoch,
    v3AndBelowTopics: [{ name, partitions: [0] }],
  };
}

/** The Produce request of a transactional record. */
export function writeRequest(producer: Producer, { topic, value, sequence = 0 }: Write) {
  const { transactionalId, producerId: id, producerEpoch: epoch } = producer;
  const records = batch([value], {
    producer: { id, epoch, baseSequence: sequence },
    edit: (view) => view.setInt16(attributesAtByte, transactionalBit),
  });
  return { ...produceRequest(topic, records), transactionalId };
}

export function endRequest(producer: Producer, result: TransactionResult) {
  return { ...producer, committed: result === "commit" };
}

/** Commits an offset of partition 0 in the producer's transaction, as `member`. */
export function txnCommitRequest(
  producer: Producer,
  member: Member,
  { topic, offset }: { readonly topic: Topic; readonly offset: number },
) {
  const partitions = [{ partitionIndex: 0, committedOffset: offset, committedMetadata: "note" }];
  const topics = [{ name: topic.name, topicId: topic.topicId, partitions }];
  return { ...producer, ...member, generationIdOrMemberEpoch: member.generationId, topics };
}

/** Reads partition 0 with the isolation level `read_committed`. */
export function committedFetchRequest(topic: Topic, fetchOffset = 0) {
  return { ...fetchRequest(topic, fetchOffset), isolationLevel: 1 };
}

/** Repeats a request until it succeeds, as a client does after a retriable error. */
export async function retry<R extends { readonly errorCode: number }>(
  session: Session,
  name: string,
  send: () => Promise<R>,
): Promise<R> {
  let response = await send();
  await session.until(`${name} succeeds after ${errorName(response.errorCode)}`, async () => {
    if (response.errorCode !== 0) response = await send();
    return response.errorCode === 0;
  });
  return response;
}

async function stateOf(session: Session, { transactionalId }: Producer): Promise<string> {
  const request = { transactionalIds: [transactionalId] };
  const { transactionStates } = await session.send(apis.describeTransactions, request);
  return transactionStates[0]?.transactionState ?? "";
}
