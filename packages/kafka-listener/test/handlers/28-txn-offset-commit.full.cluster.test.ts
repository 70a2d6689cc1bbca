import { errorCode } from "@sordini/base";
import { type Cluster, startCluster } from "@sordini/testing";
import { apis } from "@sordini/wire";
import { afterAll, beforeAll, expect, test, vi } from "vitest";
import { Conversation } from "../conversation.ts";

let cluster: Cluster;
let broker: Conversation;
const name = "flights";
const soon = { timeout: 60_000 };

beforeAll(async () => {
  cluster = await startCluster({ brokers: 1 });
  broker = await Conversation.open(cluster.bootstrap);
  const topic = { name, numPartitions: 2, replicationFactor: 1, assignments: [], configs: [] };
  await broker.send(apis.createTopics, 7, { topics: [topic] });
  for (const keyType of [0, 1]) {
    const find = () => broker.send(apis.findCoordinator, 3, { key: "any", keyType });
    await vi.waitUntil(async () => (await find()).errorCode === 0, soon);
  }
});
afterAll(async () => {
  broker.close();
  await cluster.close();
});

/** Initializes a producer that commits the offsets of a group with the same id. */
async function initProducer(id: string) {
  const request = { transactionalId: id, transactionTimeoutMs: 60_000 };
  const { producerId, producerEpoch } = await vi.waitUntil(async () => {
    const response = await broker.send(apis.initProducerId, 4, request);
    return response.errorCode === 0 && response;
  }, soon);
  await vi.waitUntil(async () => (await stableOffsets(id)).length > 0, soon);
  return { transactionalId: id, groupId: id, producerId, producerEpoch };
}

type Producer = Awaited<ReturnType<typeof initProducer>>;

async function commit(producer: Producer, version: number) {
  const partitions = [{ partitionIndex: 0, committedOffset: 5, committedMetadata: null }];
  const request = { ...producer, topics: [{ name, partitions }] };
  const { topics } = await broker.send(apis.txnOffsetCommit, version, request);
  return topics[0]?.partitions[0]?.errorCode;
}

/** Returns the error code and the offset of both partitions. */
async function stableOffsets(groupId: string) {
  const request = { groupId, topics: [{ name, partitionIndexes: [0, 1] }], requireStable: true };
  const { topics } = await broker.send(apis.offsetFetch, 7, request);
  return (topics[0]?.partitions ?? []).map((each) => [each.errorCode, each.committedOffset]);
}

test.each([0, 1, 2, 3, 4, 5])("v%i offsets are unstable until the commit", async (version) => {
  const producer = await initProducer(`worker-${version}`);
  if (version < 5) await broker.send(apis.addOffsetsToTxn, 3, producer);
  expect(await commit(producer, version)).toBe(0);
  const unstable = errorCode("UNSTABLE_OFFSET_COMMIT");
  expect(await stableOffsets(producer.groupId)).toEqual([
    [unstable, -1],
    [0, -1],
  ]);
  await broker.send(apis.endTxn, version, { ...producer, committed: true });
  await expect
    .poll(() => stableOffsets(producer.groupId), soon)
    .toEqual([
      [0, 5],
      [0, -1],
    ]);
});

test.each([3, 5])("I35: a fenced producer gets INVALID_PRODUCER_EPOCH in v%i", async (version) => {
  const fenced = await initProducer(`fenced-${version}`);
  await initProducer(fenced.transactionalId);
  expect(await commit(fenced, version)).toBe(errorCode("INVALID_PRODUCER_EPOCH"));
});

test.each([
  [3, "INVALID_TXN_STATE"],
  [4, "TRANSACTION_ABORTABLE"],
] as const)("v%i without AddOffsetsToTxn gets %s", async (version, error) => {
  const producer = await initProducer(`not-added-${version}`);
  expect(await commit(producer, version)).toBe(errorCode(error));
});
