import { crc32c, errorName } from "@sordini/base";
import { BatchBuilder } from "@sordini/records";
import { type Cluster, startCluster } from "@sordini/testing";
import { apis, type RequestOf } from "@sordini/wire";
import { afterAll, beforeAll, describe, expect, test, vi } from "vitest";
import { Conversation } from "../conversation.ts";
import {
  addPartitionsRequest,
  initProducer,
  type Producer,
  type TopicPartitions,
} from "../transactions.ts";

// Sends raw transaction requests to one broker, and checks the details that clients rely on.

let cluster: Cluster;
let broker: Conversation;
const soon = { timeout: 60_000 };

beforeAll(async () => {
  const settings = { "transaction.state.log.num.partitions": "2" };
  cluster = await startCluster({ brokers: 1, settings });
  broker = await Conversation.open(cluster.bootstrap);
  const find = () => broker.send(apis.findCoordinator, 3, { key: "any", keyType: 1 });
  await vi.waitUntil(async () => (await find()).errorCode === 0, soon);
});
afterAll(async () => {
  broker.close();
  await cluster.close();
});

/** Creates a topic with one partition, and a producer whose transactional id is the same name. */
async function producerWithTopic(name: string): Promise<Producer> {
  const topic = { name, numPartitions: 1, replicationFactor: 1, assignments: [], configs: [] };
  await broker.send(apis.createTopics, 7, { topics: [topic] });
  await vi.waitUntil(async () => (await lastStableOffset(name)) === 0, soon);
  return initProducer(broker, name);
}

async function lastStableOffset(name: string) {
  const topics = [{ name, partitions: [{ partitionIndex: 0, timestamp: -1 }] }];
  const listed = await broker.send(apis.listOffsets, 7, {
    replicaId: -1,
    isolationLevel: 1,
    topics,
  });
  return listed.topics[0]?.partitions[0]?.offset;
}

/** Writes one transactional record to the producer's topic, and returns the error's name. */
async function produce({ transactionalId, producerId, producerEpoch }: Producer, version: number) {
  const builder = new BatchBuilder({ bytesMax: 1000 });
  builder.append({ value: "a" }, 1000);
  const producer = { id: producerId, epoch: producerEpoch, baseSequence: 0, isTransactional: true };
  const partitionData = [{ index: 0, records: builder.build({ crc32c, producer }) }];
  const topicData = [{ name: transactionalId, partitionData }];
  const request = { transactionalId, acks: -1, timeoutMs: 30_000, topicData };
  const { responses } = await broker.send(apis.produce, version, request);
  return errorName(responses[0]?.partitionResponses[0]?.errorCode ?? -1);
}

async function addPartitions(producer: Producer, topics: TopicPartitions[], version = 3) {
  const request = addPartitionsRequest(producer, topics);
  const response = await broker.send(apis.addPartitionsToTxn, version, request);
  return response.resultsByTopicV3AndBelow.map(({ resultsByPartition }) =>
    resultsByPartition.map(({ partitionErrorCode }) => errorName(partitionErrorCode)),
  );
}

async function describeIds(...transactionalIds: string[]) {
  return (await broker.send(apis.describeTransactions, 0, { transactionalIds })).transactionStates;
}

async function producersOf(name: string) {
  const request = { topics: [{ name, partitionIndexes: [0] }] };
  const { topics } = await broker.send(apis.describeProducers, 0, request);
  return topics[0]?.partitions[0]?.activeProducers;
}

describe("a fenced producer gets PRODUCER_FENCED only if its version knows it (KIP-588)", () => {
  let fenced: Producer;
  beforeAll(async () => {
    fenced = await producerWithTopic("fenced");
    await initProducer(broker, "fenced");
  });
  const byVersion = [
    [1, "INVALID_PRODUCER_EPOCH"],
    [2, "PRODUCER_FENCED"],
  ] as const;

  test.each([
    [3, "INVALID_PRODUCER_EPOCH"],
    [4, "PRODUCER_FENCED"],
  ])("InitProducerId v%i: %s", async (version, error) => {
    const request = { ...fenced, transactionTimeoutMs: 1000 };
    const { errorCode, producerId } = await broker.send(apis.initProducerId, version, request);
    expect([errorName(errorCode), producerId]).toEqual([error, -1]);
  });

  test.each(byVersion)("AddPartitionsToTxn v%i: %s", async (version, error) => {
    const topics = [{ name: "fenced", partitions: [0] }];
    expect(await addPartitions(fenced, topics, version)).toEqual([[error]]);
  });

  test.each(byVersion)("AddOffsetsToTxn v%i: %s", async (version, error) => {
    const response = await broker.send(apis.addOffsetsToTxn, version, { ...fenced, groupId: "g" });
    expect(errorName(response.errorCode)).toBe(error);
  });

  test.each(byVersion)("EndTxn v%i: %s", async (version, error) => {
    const response = await broker.send(apis.endTxn, version, { ...fenced, committed: true });
    expect(errorName(response.errorCode)).toBe(error);
  });
});

test.each([
  [10, "INVALID_TXN_STATE"],
  [11, "TRANSACTION_ABORTABLE"],
  [12, "NONE"],
])("Produce v%i to a partition that was not added gets %s (KIP-890)", async (version, error) => {
  expect(await produce(await producerWithTopic(`not-added-${version}`), version)).toBe(error);
});

test("AddPartitionsToTxn adds no partition if it refuses one", async () => {
  const producer = await producerWithTopic("partly");
  const errors = await addPartitions(producer, [
    { name: "partly", partitions: [0, 1] },
    { name: "__transaction_state", partitions: [0] },
  ]);
  expect(errors).toEqual([
    ["OPERATION_NOT_ATTEMPTED", "UNKNOWN_TOPIC_OR_PARTITION"],
    ["TOPIC_AUTHORIZATION_FAILED"],
  ]);
  expect(await describeIds("partly")).toMatchObject([{ transactionState: "Empty", topics: [] }]);
});

test("an open transaction shows in DescribeTransactions and DescribeProducers", async () => {
  const producer = await producerWithTopic("described");
  const { producerId, producerEpoch } = producer;
  expect(await produce(producer, 12)).toBe("NONE");
  const [open, unknown] = await describeIds("described", "unknown");
  const topics = [{ topic: "described", partitions: [0] }];
  expect(open).toMatchObject({ ...producer, transactionState: "Ongoing", topics });
  expect(errorName(unknown?.errorCode ?? 0)).toBe("TRANSACTIONAL_ID_NOT_FOUND");
  expect(await producersOf("described")).toMatchObject([
    { producerId, producerEpoch, currentTxnStartOffset: 0, coordinatorEpoch: -1 },
  ]);

  const next = { producerId, producerEpoch: producerEpoch + 1 };
  expect(await broker.send(apis.endTxn, 5, { ...producer, committed: true })).toMatchObject(next);
  await expect
    .poll(() => producersOf("described"), soon)
    .toMatchObject([{ ...next, currentTxnStartOffset: -1, coordinatorEpoch: 0 }]);
});

test("DescribeTransactions refuses a request that repeats an id many times", async () => {
  const { transactionalId } = await initProducer(broker, "repeated");
  const errorsOf = async (length: number) => {
    const described = await describeIds(...Array.from({ length }, () => transactionalId));
    return [...new Set(described.map(({ errorCode }) => errorName(errorCode)))];
  };
  expect(await errorsOf(2)).toEqual(["NONE"]);
  expect(await errorsOf(100)).toEqual(["INVALID_REQUEST"]);
});

test("ListTransactions filters by state, producer id, duration and pattern", async () => {
  const open = await producerWithTopic("listed-open");
  const idle = await initProducer(broker, "listed-idle");
  await produce(open, 12);
  const send = (filters: Partial<RequestOf<typeof apis.listTransactions>>) => {
    const all = { stateFilters: [], producerIdFilters: [], transactionalIdPattern: "listed-.*" };
    return broker.send(apis.listTransactions, 2, { ...all, ...filters });
  };
  const list = async (filters: Parameters<typeof send>[0]) =>
    (await send(filters)).transactionStates.map(({ transactionalId }) => transactionalId).sort();

  await expect.poll(() => list({}), soon).toEqual(["listed-idle", "listed-open"]);
  expect(await list({ producerIdFilters: [idle.producerId] })).toEqual(["listed-idle"]);
  expect(await send({ stateFilters: ["Ongoing", "Dead", "Open"] })).toMatchObject({
    unknownStateFilters: ["Open"],
    transactionStates: [{ producerId: open.producerId, transactionState: "Ongoing" }],
  });
  const openFor = (durationFilter: number) => list({ stateFilters: ["Ongoing"], durationFilter });
  await expect.poll(() => openFor(0), soon).toEqual(["listed-open"]);
  expect(await openFor(3_600_000)).toEqual([]);
  expect(await list({ transactionalIdPattern: "listed" })).toEqual([]);
  const malformed = await send({ transactionalIdPattern: "(" });
  expect(errorName(malformed.errorCode)).toBe("INVALID_REGULAR_EXPRESSION");
});

test("WriteTxnMarkers aborts a transaction, but refuses commits and negative ids", async () => {
  const producer = await producerWithTopic("hanging");
  await produce(producer, 12);
  const topics = [{ name: "hanging", partitionIndexes: [0] }];
  const abort = { ...producer, transactionResult: false, coordinatorEpoch: 0, topics };
  const write = async (...markers: (typeof abort)[]) => {
    const response = await broker.send(apis.writeTxnMarkers, 1, { markers });
    return response.markers.map((each) =>
      errorName(each.topics[0]?.partitions[0]?.errorCode ?? -1),
    );
  };
  const commit = { ...abort, transactionResult: true };
  const errors = await write(
    commit,
    { ...abort, topics: [{ name: "unknown", partitionIndexes: [0] }] },
    { ...abort, producerId: -1 },
    { ...abort, producerId: 777, producerEpoch: -1 },
  );
  const invalid = "INVALID_REQUEST";
  expect(errors).toEqual([invalid, "UNKNOWN_TOPIC_OR_PARTITION", invalid, invalid]);
  expect(await lastStableOffset("hanging")).toBe(0);

  expect(await write(commit, abort)).toEqual([invalid, "NONE"]);
  expect(await lastStableOffset("hanging")).toBe(2);
});

test("WriteTxnMarkers cannot fence the coordinator of a producer", async () => {
  const name = "overstated";
  const producer = await producerWithTopic(name);
  const topics = [{ name, partitionIndexes: [0] }];
  const markers = [{ ...producer, transactionResult: false, coordinatorEpoch: 1000, topics }];
  await broker.send(apis.writeTxnMarkers, 1, { markers });
  expect(await produce(producer, 12)).toBe("NONE");
  await broker.send(apis.endTxn, 5, { ...producer, committed: true });
  await expect.poll(() => lastStableOffset(name), { timeout: 10_000 }).toBe(3);
});
