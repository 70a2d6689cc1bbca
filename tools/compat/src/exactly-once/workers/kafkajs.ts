// kafkajs predates KIP-447: the group does not fence its offsets, and it does not wait for pending
// ones. Its documentation therefore asks for one transactional id per input partition. A new owner
// of a partition first fences the old one, and only then reads the committed offset.

import { setTimeout as sleep } from "node:timers/promises";
import { type Batch, Kafka, logLevel, Partitioners, type Producer } from "kafkajs";
import { bootstrap } from "./program.ts";

const [groupId, topic] = ["copy", "input"];
const workMs = 50;
// kafkajs looks for a new coordinator only after it has used up its retries on the old one.
const retry = { initialRetryTime: 100, retries: 5 };
const kafka = new Kafka({ brokers: bootstrap.split(","), retry, logLevel: logLevel.NOTHING });
const consumer = kafka.consumer({
  groupId,
  retry,
  readUncommitted: false,
  sessionTimeout: 6_000,
  heartbeatInterval: 1_000,
  maxWaitTimeInMs: 100,
});

/** The producer of one input partition, and the offset that it committed last or started from. */
interface Copier {
  readonly producer: Producer;
  offset: number;
}

const copiers = new Map<number, Copier>();

consumer.on(consumer.events.CRASH, ({ payload: { error, restart } }) => {
  if (restart) return;
  process.stderr.write(`${error.message}\n`, () => process.exit(1));
});
await consumer.connect();
await consumer.subscribe({ topics: [topic], fromBeginning: true });
await consumer.run({
  autoCommit: false,
  eachBatchAutoResolve: false,
  partitionsConsumedConcurrently: 4,
  eachBatch: async (payload) => {
    const { batch } = payload;
    try {
      const copier = copiers.get(batch.partition) ?? (await takeOver(batch.partition));
      if (await copy(batch, copier)) payload.resolveOffset(batch.lastOffset());
      else consumer.seek({ topic, partition: batch.partition, offset: String(copier.offset) });
    } catch (error) {
      // A failed commit leaves a kafkajs producer unusable. Its successor settles the transaction,
      // and the unresolved batch is fetched again.
      process.stderr.write(`${(error as Error).message}\n`);
      await copiers.get(batch.partition)?.producer.disconnect();
      copiers.delete(batch.partition);
    }
    await payload.heartbeat();
  },
});

async function takeOver(partition: number): Promise<Copier> {
  const producer = kafka.producer({
    transactionalId: `copy-${partition}`,
    transactionTimeout: 30_000,
    idempotent: true,
    maxInFlightRequests: 1,
    createPartitioner: Partitioners.DefaultPartitioner,
    retry,
  });
  const copier = { producer, offset: 0 };
  copiers.set(partition, copier);
  await producer.connect();
  await (await producer.transaction()).abort(); // The first transaction fences the old owner.
  copier.offset = await committedOffset(partition);
  return copier;
}

async function committedOffset(partition: number): Promise<number> {
  const admin = kafka.admin({ retry });
  try {
    await admin.connect();
    const [found] = await admin.fetchOffsets({ groupId, topics: [topic] });
    const committed = found?.partitions.find((each) => each.partition === partition);
    if (committed === undefined) throw new Error(`No offset was returned for ${partition}`);
    return Math.max(0, Number(committed.offset));
  } finally {
    await admin.disconnect();
  }
}

/** Copies the batch in one transaction. Returns false if it does not start at the right offset. */
async function copy(batch: Batch, copier: Copier): Promise<boolean> {
  if (Number(batch.firstOffset()) !== copier.offset) return false;
  const { partition } = batch;
  const next = Number(batch.lastOffset()) + 1;
  const transaction = await copier.producer.transaction();
  const messages = batch.messages.map(({ value }) => ({ partition, value }));
  await transaction.send({ topic: "output", messages, acks: -1 });
  const topics = [{ topic, partitions: [{ partition, offset: String(next) }] }];
  await transaction.sendOffsets({ consumerGroupId: groupId, topics });
  await sleep(workMs);
  await transaction.commit();
  copier.offset = next;
  return true;
}
