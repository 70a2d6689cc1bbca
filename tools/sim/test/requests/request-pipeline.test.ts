import { errorCode } from "@sordini/base";
import { type Action, operations } from "@sordini/broker";
import { apis } from "@sordini/wire";
import { beforeAll, beforeEach, describe, expect, test } from "vitest";
import { permanentTopic as name } from "../../src/workload/topics.ts";
import {
  clientAddress,
  errorsIn,
  grpcMethods,
  GuardedCluster,
  oneBatch,
} from "./guarded-cluster.ts";

// Every Kafka API key and every gRPC method passes the request pipeline (docs/adr/0034). The tests
// run the production listeners and broker with an authorizer and an observer.

const topicDenied = ["TOPIC_AUTHORIZATION_FAILED"];
const groupDenied = ["GROUP_AUTHORIZATION_FAILED"];
const clusterDenied = ["CLUSTER_AUTHORIZATION_FAILED"];
const idDenied = ["TRANSACTIONAL_ID_AUTHORIZATION_FAILED"];
const noTokens = ["DELEGATION_TOKEN_REQUEST_NOT_ALLOWED"];
const groupId = "group";
const transactionalId = "worker";
const producer = { producerId: 0, producerEpoch: 0 };

let cluster: GuardedCluster;
beforeAll(async () => {
  cluster = await GuardedCluster.start();
});
beforeEach(() => {
  cluster.allows = () => true;
});

/** Allows exactly the actions that are listed as "operation type name". */
function allowOnly(...allowed: readonly string[]): void {
  cluster.allows = ({ operation, resource }: Action) =>
    allowed.includes(`${operation} ${resource.type} ${resource.name}`);
}

const partitions = [{}];
const topics = [{ name, topic: name, partitions }];
const resources = [{ resourceType: 2, resourceName: name, configs: [{ name: "k", value: "1" }] }];
const newTopic = (topic: string) => ({ name: topic, numPartitions: 1, replicationFactor: 1 });
const produceTo = (topic: string, timestampMs = 0) => ({
  name: topic,
  partitionData: [{ records: oneBatch(timestampMs) }],
});
const voter = { voterId: 7, voterDirectoryId: "AAAAAAAAAAAAAAAAAAAAAQ" };

/** A login needs no permission, and calls no operation of the broker. */
const loginApis = ["saslHandshake", "saslAuthenticate"] as const;
type GuardedApi = Exclude<keyof typeof apis, (typeof loginApis)[number]>;

/** For each API: a version, a request, and its errors if the caller has no permissions. */
const kafkaCases: Record<GuardedApi, [number, object, readonly string[]]> = {
  produce: [9, { acks: -1, topicData: [produceTo(name)] }, topicDenied],
  fetch: [12, { maxWaitMs: 10_000, minBytes: 1, topics }, topicDenied],
  listOffsets: [7, { topics }, topicDenied],
  metadata: [9, { topics: [{ name }] }, topicDenied],
  offsetCommit: [8, { groupId, topics }, groupDenied],
  offsetFetch: [7, { groupId, topics: null }, groupDenied],
  findCoordinator: [3, { key: groupId }, groupDenied],
  joinGroup: [5, { groupId }, groupDenied],
  heartbeat: [4, { groupId }, groupDenied],
  leaveGroup: [2, { groupId }, groupDenied],
  syncGroup: [4, { groupId }, groupDenied],
  describeGroups: [5, { groups: [groupId] }, groupDenied],
  listGroups: [4, {}, []],
  apiVersions: [2, {}, []],
  createTopics: [5, { topics: [newTopic("new")] }, topicDenied],
  deleteTopics: [5, { topicNames: [name] }, topicDenied],
  deleteRecords: [2, { topics }, topicDenied],
  initProducerId: [2, { transactionalId: null }, clusterDenied],
  offsetForLeaderEpoch: [4, { topics }, topicDenied],
  addPartitionsToTxn: [
    3,
    { v3AndBelowTransactionalId: transactionalId, v3AndBelowTopics: [{ name, partitions: [0] }] },
    idDenied,
  ],
  addOffsetsToTxn: [4, { transactionalId, groupId }, idDenied],
  endTxn: [5, { transactionalId }, idDenied],
  writeTxnMarkers: [1, { markers: [{ topics: [{ name, partitionIndexes: [0] }] }] }, clusterDenied],
  txnOffsetCommit: [3, { transactionalId, groupId, topics }, idDenied],
  describeAcls: [3, {}, clusterDenied],
  createAcls: [3, { creations: [{}] }, clusterDenied],
  deleteAcls: [3, { filters: [{}] }, clusterDenied],
  describeConfigs: [4, { resources }, topicDenied],
  alterConfigs: [2, { resources }, topicDenied],
  describeLogDirs: [4, { topics: null }, clusterDenied],
  createPartitions: [3, { topics: [{ name, count: 9, assignments: null }] }, topicDenied],
  createDelegationToken: [3, {}, noTokens],
  renewDelegationToken: [2, {}, noTokens],
  expireDelegationToken: [2, {}, noTokens],
  describeDelegationToken: [3, {}, noTokens],
  deleteGroups: [2, { groupsNames: [groupId] }, groupDenied],
  electLeaders: [2, { topicPartitions: null }, clusterDenied],
  incrementalAlterConfigs: [1, { resources }, topicDenied],
  offsetDelete: [0, { groupId, topics }, groupDenied],
  describeClientQuotas: [1, {}, clusterDenied],
  alterClientQuotas: [1, { entries: [{ entity: [{ entityType: "user" }] }] }, clusterDenied],
  describeUserScramCredentials: [0, { users: null }, clusterDenied],
  // S10: the credential is invalid, but only a caller with permission is told so.
  alterUserScramCredentials: [0, { upsertions: [{ name: "", mechanism: 9 }] }, clusterDenied],
  describeQuorum: [1, { topics: [{ topicName: "__cluster_metadata", partitions }] }, clusterDenied],
  updateFeatures: [
    1,
    { featureUpdates: [{ feature: "sordini.metadata.version", maxVersionLevel: 1 }] },
    clusterDenied,
  ],
  describeCluster: [1, {}, []],
  describeProducers: [0, { topics: [{ name, partitionIndexes: [0] }] }, topicDenied],
  unregisterBroker: [0, { brokerId: 1 }, clusterDenied],
  describeTransactions: [0, { transactionalIds: [transactionalId] }, idDenied],
  listTransactions: [2, {}, []],
  consumerGroupHeartbeat: [0, { groupId }, groupDenied],
  consumerGroupDescribe: [0, { groupIds: [groupId] }, groupDenied],
  listConfigResources: [1, {}, clusterDenied],
  describeTopicPartitions: [0, { topics: [{ name }] }, topicDenied],
  addRaftVoter: [0, { ...voter, clusterId: null }, clusterDenied],
  removeRaftVoter: [0, { ...voter, clusterId: null }, clusterDenied],
};

const partitionOf = (topicId: string) => [{ topicId, partition: 0, leaderEpoch: -1 }];
const resource = { type: "topic", name };

/** For each method: a request, and its errors if the caller has no permissions. */
const grpcCases: Record<keyof typeof grpcMethods, [(id: string) => object, readonly string[]]> = {
  produce: [
    (id) => ({
      requestId: 1,
      acks: -1,
      timeoutMs: 1_000,
      partitions: partitionOf(id).map((each) => ({ ...each, recordSets: [oneBatch()] })),
    }),
    topicDenied,
  ],
  consume: [(id) => ({ creditBytes: 1_000, assign: partitionOf(id) }), topicDenied],
  initProducer: [() => ({}), clusterDenied],
  getMetadata: [() => ({ topics: [name] }), topicDenied],
  listOffsets: [(id) => ({ partitions: partitionOf(id) }), topicDenied],
  deleteRecords: [(id) => ({ partitions: partitionOf(id) }), topicDenied],
  findGroupCoordinator: [() => ({ groupId }), groupDenied],
  groupSession: [() => ({ hello: { groupId } }), groupDenied],
  fetchOffsets: [() => ({ groupId }), groupDenied],
  createTopics: [() => ({ topics: [{ name: "new" }] }), topicDenied],
  deleteTopics: [(id) => ({ names: [name], topicIds: [id] }), topicDenied],
  createPartitions: [() => ({ topics: [{ name, count: 9 }] }), topicDenied],
  alterConfigs: [() => ({ changes: [{ resource, key: "retention.ms", value: "1" }] }), topicDenied],
  describeConfigs: [() => ({ resources: [resource] }), topicDenied],
  createAcls: [() => ({ acls: [{}] }), clusterDenied],
  describeAcls: [() => ({}), clusterDenied],
  deleteAcls: [() => ({ filters: [{}] }), clusterDenied],
  checkAcl: [() => ({ principal: "User:other" }), clusterDenied],
  electLeaders: [() => ({ allPartitions: true }), clusterDenied],
  unregisterBroker: [() => ({ brokerId: 1 }), clusterDenied],
  finalizeMetadataVersion: [() => ({}), clusterDenied],
  describeQuotas: [() => ({}), clusterDenied],
  alterQuotas: [() => ({}), clusterDenied],
  describeCluster: [() => ({}), []],
  describeQuorum: [() => ({}), clusterDenied],
  addQuorumVoter: [() => ({}), clusterDenied],
  removeQuorumVoter: [() => ({}), clusterDenied],
  describeLogDirs: [() => ({}), clusterDenied],
  describeUsers: [() => ({}), clusterDenied],
  setUser: [() => ({}), clusterDenied],
  deleteUser: [() => ({}), clusterDenied],
  listConnections: [() => ({}), clusterDenied],
  listGroups: [() => ({}), []],
  describeGroup: [() => ({ groupId }), groupDenied],
  deleteGroup: [() => ({ groupId }), groupDenied],
  alterGroupOffsets: [() => ({ groupId }), groupDenied],
  deleteGroupOffsets: [() => ({ groupId }), groupDenied],
  findCoordinator: [() => ({ transactionalId }), idDenied],
  initTransactions: [() => ({ transactionalId }), idDenied],
  session: [() => ({ transactionalId, producer }), idDenied],
  commitOffsets: [() => ({ transactionalId, producer, groupId }), idDenied],
  endTransaction: [() => ({ transactionalId, producer }), idDenied],
  listTransactions: [() => ({}), []],
  describeTransaction: [() => ({ transactionalId }), idDenied],
  abortTransaction: [() => ({ transactionalId }), idDenied],
};

describe("a caller without permissions", () => {
  let image: object;
  beforeEach(() => {
    allowOnly();
    image = cluster.image;
  });

  function expectRefusal(response: unknown, errors: readonly string[]): void {
    expect(errorsIn(response)).toEqual(errors);
    expect(cluster.completed).not.toEqual([]);
    for (const { operation } of cluster.completed) expect(operations).toHaveProperty(operation);
    expect(cluster.image).toBe(image);
  }

  test("is tested with every API key that the listener announces", async () => {
    const response = await cluster.kafka(apis.apiVersions, 2, {});
    const tested = [...Object.keys(kafkaCases), ...loginApis].map(
      (api) => apis[api as keyof typeof apis].key,
    );
    expect(new Set(response?.apiKeys.map(({ apiKey }) => apiKey))).toEqual(new Set(tested));
  });

  test.each(Object.entries(kafkaCases))("gets Kafka's error from %s", async (api, testCase) => {
    const [version, request, errors] = testCase;
    const response = await cluster.kafka(apis[api as keyof typeof apis], version, request);
    expectRefusal(response, errors);
  });

  test.each(Object.entries(grpcCases))("gets Kafka's error from gRPC %s", async (method, each) => {
    const [requestFor, errors] = each;
    const definition = grpcMethods[method as keyof typeof grpcMethods];
    expectRefusal(await cluster.grpc(definition, requestFor(cluster.topicId)), errors);
  });

  test("cannot tell which topics and partitions exist", async () => {
    const listed = await cluster.kafka(apis.metadata, 9, { topics: null });
    expect(listed?.topics).toEqual([]);
    const missing = [
      { topic: "missing", partitions },
      { topic: name, partitions: [{ partition: 99 }] },
    ];
    expectRefusal(await cluster.kafka(apis.fetch, 12, { topics: missing }), topicDenied);
    const request = { acks: -1, topicData: [produceTo("missing")] };
    expect(errorsIn(await cluster.kafka(apis.produce, 9, request))).toEqual(topicDenied);
  });

  const invalidRecords = [{ records: new Uint8Array(3) }];
  test.each<[string, keyof typeof apis, number, (topic: string) => object]>([
    ["Produce", "produce", 9, (topic) => ({ acks: -1, topicData: [produceTo(topic)] })],
    [
      "Produce with invalid records",
      "produce",
      7,
      (topic) => ({ acks: -1, topicData: [{ name: topic, partitionData: invalidRecords }] }),
    ],
    ["Fetch", "fetch", 12, (topic) => ({ topics: [{ topic, partitions }] })],
    [
      "DescribeProducers",
      "describeProducers",
      0,
      (topic) => ({ topics: [{ name: topic, partitionIndexes: [0] }] }),
    ],
  ])("gets the same response to %s whether or not the topic exists", async (...testCase) => {
    const [, api, version, requestFor] = testCase;
    const responseFor = async (topic: string) => {
      const response = await cluster.kafka(apis[api], version, requestFor(topic));
      return JSON.stringify(response).replaceAll(topic, "<topic>");
    };
    expect(await responseFor(name)).toBe(await responseFor("missing"));
  });
});

describe("a caller with some permissions", () => {
  const denied = errorCode("TOPIC_AUTHORIZATION_FAILED");
  const codesOf = (results: readonly { readonly errorCode: number }[] = []) =>
    results.map((result) => result.errorCode);

  test("creates topics with Create on the topic or on the cluster", async () => {
    const request = { topics: ["a", "b", "c"].map(newTopic) };
    allowOnly("create topic b");
    const some = await cluster.kafka(apis.createTopics, 5, request);
    expect(codesOf(some?.topics)).toEqual([denied, 0, denied]);
    expect(some?.topics[1]).toMatchObject({ topicConfigErrorCode: denied, configs: [] });
    allowOnly("create cluster kafka-cluster");
    const all = await cluster.kafka(apis.createTopics, 5, request);
    expect(codesOf(all?.topics)).toEqual([0, errorCode("TOPIC_ALREADY_EXISTS"), 0]);
  });

  test("writes to and reads from only the allowed topics of a request", async () => {
    await cluster.kafka(apis.createTopics, 5, { topics: [newTopic("open")] });
    allowOnly("write topic open", "read topic open");
    const topicData = [produceTo(name), produceTo("open", cluster.wallMs)];
    const request = { acks: -1, timeoutMs: 5_000, topicData };
    const produced = await cluster.kafka(apis.produce, 9, request);
    expect(codesOf(produced?.responses.flatMap((each) => each.partitionResponses))).toEqual([
      denied,
      0,
    ]);
    const both = [name, "open"].map((topic) => ({
      topic,
      partitions: [{ partitionMaxBytes: 999 }],
    }));
    const fetched = await cluster.kafka(apis.fetch, 12, { topics: both });
    const results = fetched?.responses.flatMap((each) => each.partitions);
    // As in Kafka, the denied partitions come last.
    expect(codesOf(results)).toEqual([0, denied]);
    expect(results?.map(({ records }) => records?.length !== 0)).toEqual([true, false]);
  });

  test("cannot read a topic by assigning it to a consume stream that is waiting", async () => {
    const request = { topics: ["idle", "private"].map(newTopic) };
    const created = await cluster.kafka(apis.createTopics, 7, request);
    const [idleId = "", privateId = ""] = created?.topics.map(({ topicId }) => topicId) ?? [];
    const topicData = [produceTo("private", cluster.wallMs)];
    const produced = await cluster.kafka(apis.produce, 9, {
      acks: -1,
      timeoutMs: 5_000,
      topicData,
    });
    expect(errorsIn(produced)).toEqual([]);
    allowOnly("read topic idle");
    const response = await cluster.grpc(
      grpcMethods.consume,
      { creditBytes: 1_000, maxWaitMs: 10_000, assign: partitionOf(idleId) },
      { assign: partitionOf(privateId) },
    );
    expect(response).toMatchObject({
      partitions: [{ topicId: privateId, errorCode: denied, highWatermark: -1, recordSets: [] }],
    });
  });

  test("gets no records if it loses Read while its fetch waits", async () => {
    await cluster.kafka(apis.createTopics, 5, { topics: [newTopic("revoked")] });
    const topicData = [produceTo("revoked", cluster.wallMs)];
    await cluster.kafka(apis.produce, 9, { acks: -1, timeoutMs: 5_000, topicData });
    const revokedAtMs = cluster.wallMs + 1_000;
    cluster.allows = () => cluster.wallMs < revokedAtMs;
    const response = await cluster.kafka(apis.fetch, 12, {
      maxWaitMs: 2_000,
      minBytes: 999,
      topics: [{ topic: "revoked", partitions: [{ partitionMaxBytes: 999 }] }],
    });
    expect(cluster.completed[0]?.durationMs).toBeGreaterThan(1_000);
    expect(response?.responses[0]?.partitions).toMatchObject([
      { errorCode: denied, highWatermark: -1, records: { length: 0 } },
    ]);
  });

  test("does not gain the permissions of a client whose fetch session it continues", async () => {
    const body = { sessionEpoch: 0, topics };
    const opened = await cluster.kafkaFrom("other:1", { api: apis.fetch, version: 12, body });
    allowOnly();
    const response = await cluster.kafka(apis.fetch, 12, {
      sessionId: opened?.sessionId,
      sessionEpoch: 1,
      topics: [{ topic: "missing", partitions }],
    });
    expect(errorsIn(response)).toEqual(topicDenied);
  });

  test("does not learn a topic's name by committing an offset for its id", async () => {
    await cluster.kafka(apis.findCoordinator, 3, { key: "by-id" });
    allowOnly("read group by-id");
    const commit = () =>
      cluster.grpc(
        grpcMethods.groupSession,
        { hello: { groupId: "by-id" } },
        { commit: { offsets: partitionOf(cluster.topicId) } },
      );
    await expect.poll(commit, { timeout: 10_000 }).toMatchObject({ errorCode: denied });
    expect(JSON.stringify(await commit())).not.toContain(name);
  });

  test("sees only the topics that it may describe, and its own permissions on them", async () => {
    allowOnly(`describe topic ${name}`, `read topic ${name}`);
    const request = { topics: null, includeTopicAuthorizedOperations: true };
    const { topics: listed } = (await cluster.kafka(apis.metadata, 9, request)) ?? {};
    expect(listed).toMatchObject([{ name, topicAuthorizedOperations: (1 << 3) | (1 << 8) }]);
    const described = await cluster.grpc(grpcMethods.getMetadata, { allTopics: true });
    expect(described).toMatchObject({ topics: [{ name }] });
  });

  test("commits and reads offsets only for the allowed topics", async () => {
    await cluster.kafka(apis.createTopics, 5, { topics: [newTopic("secret")] });
    await cluster.kafka(apis.findCoordinator, 3, { key: groupId });
    const request = {
      groupId,
      topics: [
        { name: "secret", partitions },
        { name, partitions },
      ],
    };
    await cluster.kafka(apis.offsetCommit, 8, request);
    allowOnly(
      "read group group",
      "describe group group",
      `read topic ${name}`,
      `describe topic ${name}`,
    );
    const committed = await cluster.kafka(apis.offsetCommit, 8, request);
    expect(codesOf(committed?.topics.flatMap((each) => each.partitions))).toEqual([denied, 0]);
    const all = await cluster.kafka(apis.offsetFetch, 7, { groupId, topics: null });
    expect(all?.topics).toMatchObject([{ name }]);
    const secret = [{ name: "secret", partitionIndexes: [0] }];
    const named = await cluster.kafka(apis.offsetFetch, 7, { groupId, topics: secret });
    expect(named?.topics[0]?.partitions).toMatchObject([
      { errorCode: denied, committedOffset: -1 },
    ]);
    expect((await cluster.kafka(apis.listGroups, 4, {}))?.groups).toMatchObject([{ groupId }]);
    allowOnly();
    expect((await cluster.kafka(apis.listGroups, 4, {}))?.groups).toEqual([]);
  });

  test("gets UNKNOWN_TOPIC_ID when it reads the offsets of an unknown topic id", async () => {
    allowOnly("describe group group");
    const unknown = [{ topicId: "AAAAAAAAAAAAAAAAAAAAAg", partitionIndexes: [0] }];
    const request = { groups: [{ groupId, memberEpoch: -1, topics: unknown }] };
    const response = await cluster.kafka(apis.offsetFetch, 10, request);
    expect(errorsIn(response)).toEqual(["UNKNOWN_TOPIC_ID"]);
  });

  test("sees only the topics that it may describe when it subscribes by a pattern", async () => {
    await cluster.kafka(apis.createTopics, 5, { topics: [newTopic("hidden")] });
    await cluster.kafka(apis.findCoordinator, 3, { key: "pattern" });
    allowOnly("read group pattern", `describe topic ${name}`);
    const join = {
      groupId: "pattern",
      memberId: "member",
      rebalanceTimeoutMs: 10_000,
      subscribedTopicNames: [],
      subscribedTopicRegex: `${name}|hidden`,
      topicPartitions: [],
    };
    const assignedTopicIds = async () => {
      const response = await cluster.kafka(apis.consumerGroupHeartbeat, 1, join);
      return response?.assignment?.topicPartitions.map(({ topicId }) => topicId) ?? [];
    };
    await expect.poll(assignedTopicIds, { timeout: 10_000 }).not.toEqual([]);
    expect(await assignedTopicIds()).toEqual([cluster.topicId]);

    // The other topic is not assigned at all, so the group does not reveal that it exists.
    allowOnly("read group pattern", "describe group pattern", `describe topic ${name}`);
    const described = await cluster.kafka(apis.consumerGroupDescribe, 0, { groupIds: ["pattern"] });
    expect(errorsIn(described)).toEqual([]);

    allowOnly("read group pattern", `describe topic ${name}`, "describe topic hidden");
    await expect.poll(assignedTopicIds, { timeout: 10_000 }).toHaveLength(2);
  });

  test("gets a producer id with Write on any topic", async () => {
    allowOnly("write topic *");
    const response = await cluster.kafka(apis.initProducerId, 2, { transactionalId: null });
    expect(errorsIn(response)).toEqual([]);
  });
});

test("the observer gets the operation, the caller, the duration and the error", async () => {
  await cluster.kafka(apis.createTopics, 5, { topics: [newTopic("observed")] });
  const caller = { address: clientAddress, clientId: "simulated" };
  expect(cluster.completed).toMatchObject([{ operation: "createTopics", caller, error: null }]);
  expect(cluster.completed[0]?.durationMs).toBeGreaterThan(0);
  allowOnly();
  await cluster.grpc(grpcMethods.describeLogDirs, {});
  const error = "CLUSTER_AUTHORIZATION_FAILED";
  expect(cluster.completed).toMatchObject([{ operation: "describeLogDirs", error }]);
});
