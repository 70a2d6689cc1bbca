import { randomUUID } from "node:crypto";
import { errorCode } from "@sordini/base";
import { newestMetadataVersion } from "@sordini/metadata";
import { type Cluster, startCluster } from "@sordini/testing";
import { type Api, apis, zeroUuid } from "@sordini/wire";
import { afterAll, beforeAll, expect, test, vi } from "vitest";
import { handlers } from "../../src/handlers/handlers.ts";
import { Conversation } from "../conversation.ts";
import { addPartitionsRequest, initProducer } from "../transactions.ts";

// Sends a simple request to every API in each of its versions.

let cluster: Cluster;
let broker: Conversation;
let topicId = zeroUuid;
const soon = { timeout: 60_000 };

beforeAll(async () => {
  cluster = await startCluster({
    brokers: 1,
    settings: { "transaction.state.log.num.partitions": "2" },
  });
  broker = await Conversation.open(cluster.bootstrap);
  const topic = { name: "plain", numPartitions: 1, replicationFactor: 1 };
  const { topics } = await broker.send(apis.createTopics, 7, {
    topics: [{ ...topic, assignments: [], configs: [] }],
  });
  topicId = topics[0]?.topicId ?? zeroUuid;
  // The topic is in the metadata before its log exists.
  await vi.waitUntil(async () => (await errorsOf(apis.fetch, 17)).length === 0, soon);
  // The first FindCoordinator request creates the offsets topic.
  await vi.waitUntil(async () => (await errorsOf(apis.findCoordinator, 5)).length === 0, soon);
  await vi.waitUntil(async () => (await errorsOf(apis.offsetFetch, 9)).length === 0, soon);
  const findTransactions = () => broker.send(apis.findCoordinator, 3, { key: "any", keyType: 1 });
  await vi.waitUntil(async () => (await findTransactions()).errorCode === 0, soon);
  await vi.waitUntil(async () => (await errorsOf(apis.listTransactions, 0)).length === 0, soon);
});
afterAll(async () => {
  broker.close();
  await cluster.close();
});

const inTopic = { name: "plain", topic: "plain" };
const offset = { partition: 0, partitionIndex: 0, index: 0 };

const settings = { resourceType: 2, resourceName: "plain" };
const group = { groupId: "group", memberId: "unknown", generationId: 1 };
const worker = { groupId: "queue", memberId: "worker" };
const idleQueue = { groupId: "idle-queue", topics: [{ topicName: "plain", partitions: [offset] }] };
const voter = { clusterId: "other-cluster", voterId: 7, voterDirectoryId: zeroUuid };

type Requests = Readonly<Record<number, () => object | Promise<object>>>;

const groupRequests: Requests = {
  8: () => ({
    groupId: "group",
    memberId: "",
    topics: [
      {
        ...inTopic,
        topicId,
        partitions: [{ ...offset, committedOffset: 0, committedMetadata: null }],
      },
    ],
  }),
  9: () => {
    const topics = [{ ...inTopic, topicId, partitionIndexes: [0] }];
    return { groupId: "group", topics, groups: [{ groupId: "group", memberId: null, topics }] };
  },
  10: () => ({ key: "group", coordinatorKeys: ["group"] }),
  11: () => ({
    ...group,
    sessionTimeoutMs: 10_000,
    protocolType: "consumer",
    protocols: [{ name: "range", metadata: new Uint8Array(0) }],
  }),
  12: () => group,
  13: () => ({ ...group, members: [{ memberId: "unknown" }] }),
  14: () => ({ ...group, protocolType: "consumer", protocolName: "range", assignments: [] }),
  15: () => ({ groups: ["group"] }),
  16: () => ({ statesFilter: [], typesFilter: [] }),
  42: () => ({ groupsNames: ["missing"] }),
  47: () => ({ groupId: "group", topics: [{ ...inTopic, partitions: [offset] }] }),
  68: () => ({
    groupId: "assigned",
    memberId: "first",
    memberEpoch: 0,
    rebalanceTimeoutMs: 10_000,
    subscribedTopicNames: ["plain"],
    topicPartitions: [],
  }),
  69: () => ({ groupIds: ["assigned"], includeAuthorizedOperations: true }),
};

const newProducer = () => initProducer(broker, randomUUID());

/** Begins a version 1 transaction that may commit the offsets of a group. */
async function newTransaction() {
  const transaction = { ...(await newProducer()), groupId: "transactional" };
  expect(await broker.send(apis.addOffsetsToTxn, 3, transaction)).toMatchObject({ errorCode: 0 });
  return transaction;
}

const transactionRequests: Requests = {
  24: async () => addPartitionsRequest(await newProducer(), [{ name: "plain", partitions: [0] }]),
  25: async () => ({ ...(await newProducer()), groupId: "transactional" }),
  26: async () => ({ ...(await newTransaction()), committed: true }),
  27: async () => {
    const topics = [{ name: "plain", partitionIndexes: [0] }];
    const abort = { transactionResult: false, coordinatorEpoch: 0, topics };
    return { markers: [{ ...(await newProducer()), ...abort }] };
  },
  28: async () => ({
    ...(await newTransaction()),
    topics: [
      {
        ...inTopic,
        topicId,
        partitions: [{ ...offset, committedOffset: 0, committedMetadata: null }],
      },
    ],
  }),
  65: async () => ({ transactionalIds: [(await newTransaction()).transactionalId] }),
  66: () => ({ stateFilters: [], producerIdFilters: [] }),
};

const quotaRequests: Requests = {
  48: () => ({ components: [{ entityType: "user", matchType: 2, match: null }], strict: false }),
  49: () => {
    const entity = [{ entityType: "user", entityName: "alice" }];
    const ops = [{ key: "request_percentage", value: 12.5, remove: false }];
    return { entries: [{ entity, ops }], validateOnly: false };
  },
};

const hmac = new Uint8Array(4);

const userRequests: Requests = {
  38: () => ({
    ownerPrincipalType: null,
    ownerPrincipalName: null,
    renewers: [],
    maxLifetimeMs: 1,
  }),
  39: () => ({ hmac, renewPeriodMs: 1 }),
  40: () => ({ hmac, expiryTimePeriodMs: 1 }),
  41: () => ({ owners: null }),
  50: () => ({ users: null }),
  51: () => {
    const secret = { iterations: 4096, salt: hmac, saltedPassword: new Uint8Array(32) };
    return { deletions: [], upsertions: [{ name: "alice", mechanism: 1, ...secret }] };
  },
};

/** A request for each API key. */
const requests: Requests = {
  ...groupRequests,
  ...quotaRequests,
  ...transactionRequests,
  ...userRequests,
  0: () => ({
    acks: -1,
    timeoutMs: 1000,
    topicData: [{ ...inTopic, topicId, partitionData: [{ ...offset, records: null }] }],
  }),
  1: () => ({
    maxWaitMs: 0,
    minBytes: 0,
    topics: [
      {
        ...inTopic,
        topicId,
        partitions: [{ ...offset, fetchOffset: 0, partitionMaxBytes: 1000 }],
      },
    ],
  }),
  2: () => ({
    replicaId: -1,
    topics: [{ ...inTopic, partitions: [{ ...offset, timestamp: -1 }] }],
  }),
  3: () => ({ topics: [{ name: "plain" }] }),
  17: () => ({ mechanism: "PLAIN" }),
  18: () => ({ clientSoftwareName: "conversation", clientSoftwareVersion: "1" }),
  19: () => ({
    topics: [{ name: "new", numPartitions: 1, replicationFactor: 1, assignments: [], configs: [] }],
    validateOnly: true,
  }),
  20: () => ({ topicNames: ["unknown"], topics: [{ name: "unknown" }], timeoutMs: 1000 }),
  21: () => ({ topics: [{ ...inTopic, partitions: [{ ...offset, offset: 0 }] }], timeoutMs: 1000 }),
  22: () => ({ transactionalId: null, transactionTimeoutMs: 0 }),
  23: () => ({ topics: [{ ...inTopic, partitions: [{ ...offset, leaderEpoch: 0 }] }] }),
  29: () => ({ resourceNameFilter: null, principalFilter: null, hostFilter: null }),
  30: () => ({ creations: [{ resourceName: "plain" }] }),
  31: () => ({ filters: [{ resourceNameFilter: "plain" }] }),
  32: () => ({
    resources: [{ ...settings, configurationKeys: null }],
    includeSynonyms: true,
    includeDocumentation: true,
  }),
  33: () => ({ resources: [{ ...settings, configs: [] }], validateOnly: true }),
  34: () => ({ dirs: [{ path: "/elsewhere", topics: [{ ...inTopic, partitions: [0] }] }] }),
  35: () => ({ topics: null }),
  36: () => ({ authBytes: new Uint8Array(0) }),
  37: () => ({
    topics: [{ ...inTopic, count: 2, assignments: null }],
    timeoutMs: 1000,
    validateOnly: true,
  }),
  43: () => ({ topicPartitions: [{ ...inTopic, partitions: [0] }] }),
  45: () => ({ topics: [{ ...inTopic, partitions: [{ ...offset, replicas: [1] }] }] }),
  46: () => ({ topics: null }),
  44: () => ({
    resources: [
      {
        ...settings,
        configs: [{ name: "retention.ms", configOperation: 0, value: "1000" }],
      },
    ],
    validateOnly: true,
  }),
  55: () => ({ topics: [{ topicName: "__cluster_metadata", partitions: [offset] }] }),
  57: () => ({
    featureUpdates: [
      { feature: "sordini.metadata.version", maxVersionLevel: newestMetadataVersion },
    ],
  }),
  60: () => ({ includeClusterAuthorizedOperations: true }),
  61: () => ({ topics: [{ ...inTopic, partitionIndexes: [0] }] }),
  64: () => ({ brokerId: 7 }),
  74: () => ({ resourceTypes: [] }),
  75: () => ({ topics: [{ name: "plain" }] }),
  76: () => ({ ...worker, subscribedTopicNames: ["plain"] }),
  77: () => ({ groupIds: ["queue"] }),
  78: () => ({ ...worker, topics: [{ topicId, partitions: [offset] }] }),
  79: async () => {
    await errorsOf(apis.shareFetch, 1);
    return { ...worker, shareSessionEpoch: 1 };
  },
  80: () => ({ ...voter, timeoutMs: 1000, listeners: [] }),
  81: () => voter,
  90: () => ({ groups: [{ groupId: "queue", topics: null }] }),
  91: () => idleQueue,
  92: () => idleQueue,
};

/** The error that each request is expected to get, if any. */
const expected: Readonly<Record<number, number>> = {
  0: errorCode("INVALID_RECORD"),
  11: errorCode("UNKNOWN_MEMBER_ID"),
  12: errorCode("UNKNOWN_MEMBER_ID"),
  13: errorCode("UNKNOWN_MEMBER_ID"),
  14: errorCode("UNKNOWN_MEMBER_ID"),
  17: errorCode("ILLEGAL_SASL_STATE"),
  20: errorCode("UNKNOWN_TOPIC_OR_PARTITION"),
  38: errorCode("DELEGATION_TOKEN_REQUEST_NOT_ALLOWED"),
  39: errorCode("DELEGATION_TOKEN_REQUEST_NOT_ALLOWED"),
  40: errorCode("DELEGATION_TOKEN_REQUEST_NOT_ALLOWED"),
  41: errorCode("DELEGATION_TOKEN_REQUEST_NOT_ALLOWED"),
  29: errorCode("SECURITY_DISABLED"),
  30: errorCode("SECURITY_DISABLED"),
  31: errorCode("SECURITY_DISABLED"),
  34: errorCode("LOG_DIR_NOT_FOUND"),
  36: errorCode("ILLEGAL_SASL_STATE"),
  42: errorCode("GROUP_ID_NOT_FOUND"),
  43: errorCode("ELECTION_NOT_NEEDED"),
  64: errorCode("BROKER_ID_NOT_REGISTERED"),
  80: errorCode("INCONSISTENT_CLUSTER_ID"),
  81: errorCode("INCONSISTENT_CLUSTER_ID"),
};

const served = [...handlers.values()].flatMap(({ api, versions: [first, last] }) =>
  Array.from({ length: last - first + 1 }, (_, i) => [api.name, first + i, api] as const),
);

test.each(served)("%s v%i is served", async (_, version, api: Api) => {
  expect(requests, `a request for ${api.name}`).toHaveProperty(String(api.key));
  expect(await errorsOf(api, version)).toEqual(api.key in expected ? [expected[api.key]] : []);
});

async function errorsOf(api: Api, version: number): Promise<readonly number[]> {
  const response = await broker.send(api, version, (await requests[api.key]?.()) as never);
  return [...errorCodesIn(response)].filter((code) => code !== 0);
}

function* errorCodesIn(value: unknown): Generator<number> {
  if (value === null || typeof value !== "object" || value instanceof Uint8Array) return;
  for (const [name, inner] of Object.entries(value)) {
    if (name === "errorCode" || name === "partitionErrorCode") yield inner as number;
    else yield* errorCodesIn(inner);
  }
}
