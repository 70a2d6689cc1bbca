import { operations } from "@sordini/broker";
import { objectStorageOperations } from "@sordini/object-storage/feature";
import { queueOperations } from "@sordini/queues";
import { apis } from "@sordini/wire";
import { beforeAll, beforeEach, expect, test } from "vitest";
import { permanentTopic as name } from "../../src/workload/topics.ts";
import { clientAddress, GuardedCluster } from "./guarded-cluster.ts";

let cluster: GuardedCluster;
beforeAll(async () => {
  cluster = await GuardedCluster.start();
});
beforeEach(() => {
  cluster.allows = () => true;
});

/** Returns the audit events of the latest request, one line each. */
function audited(): string[] {
  return cluster.audited.map(({ operation, resource, detail, result, error }) =>
    [operation, resource, detail, error ?? result].filter(Boolean).join(" | "),
  );
}

const newTopic = (topic: string) => ({ name: topic, numPartitions: 1, replicationFactor: 1 });

test("every operation is audited, unless it reads or is part of producing or consuming", () => {
  const reads = /^(describe|list|fetch|find|count|check|plan|get|lookUp)/;
  // TopicCreator records the topics that autoCreateTopics creates. alterReplicaLogDirs never
  // changes anything, because a broker has one log directory.
  const others = Object.entries({ ...operations, ...queueOperations, ...objectStorageOperations })
    .filter(([operation, { audit }]) => audit === undefined && !reads.test(operation))
    .map(([operation]) => operation);
  expect(others.sort()).toMatchInlineSnapshot(`
    [
      "addOffsetsToTransaction",
      "addPartitionsToTransaction",
      "alterReplicaLogDirs",
      "alterSchedule",
      "autoCreateTopics",
      "consumerHeartbeat",
      "endTransaction",
      "heartbeat",
      "initProducer",
      "initTransactions",
      "joinGroup",
      "leaveGroup",
      "openMemberSession",
      "openProducerSession",
      "produce",
      "shareFetch",
      "shareHeartbeat",
      "syncGroup",
      "useDelegationTokens",
    ]
  `);
});

test("each item of a request is recorded with its own outcome", async () => {
  cluster.allows = ({ resource }) => resource.type === "topic" && resource.name !== "private";
  const created = { ...newTopic("a"), configs: [{ name: "retention.ms", value: "5" }] };
  const topics = [newTopic("private"), created, newTopic(name)];
  await cluster.kafka(apis.createTopics, 5, { topics });
  expect(audited()).toEqual([
    "createTopics | topic:private | TOPIC_AUTHORIZATION_FAILED",
    "createTopics | topic:a | partitions=1, replication.factor=1, retention.ms=5 | success",
    `createTopics | topic:${name} | TOPIC_ALREADY_EXISTS`,
  ]);
  const caller = { type: "change", principal: "User:ANONYMOUS", address: clientAddress };
  expect(cluster.audited).toMatchObject(
    ["denied", "success", "failure"].map((result) => ({ ...caller, result })),
  );
});

test("a timeout does not record a denied item as a change that may have taken effect", async () => {
  cluster.allows = ({ resource }) => resource.name === "own";
  const deleteInHaste = (topicNames: string[]) =>
    cluster.kafka(apis.deleteTopics, 5, { topicNames, timeoutMs: 1 }).then(audited);
  expect(await deleteInHaste([name, "own"])).toEqual([
    "deleteTopics | topic:own | REQUEST_TIMED_OUT",
  ]);
  expect(await deleteInHaste([name])).toEqual([
    `deleteTopics | topic:${name} | TOPIC_AUTHORIZATION_FAILED`,
  ]);
});

test("requests that only read or validate are not recorded", async () => {
  await cluster.kafka(apis.createTopics, 5, { topics: [newTopic("b")], validateOnly: true });
  expect(audited()).toEqual([]);
  await cluster.kafka(apis.metadata, 9, { topics: [{ name }], allowAutoTopicCreation: true });
  expect(audited()).toEqual([]);
});

test("a topic that a Metadata request creates is recorded", async () => {
  const configs = [{ name: "auto.create.topics.enable", value: "true" }];
  const resources = [{ resourceType: 4, resourceName: "", configs }];
  await cluster.kafka(apis.incrementalAlterConfigs, 1, { resources });
  await cluster.kafka(apis.metadata, 9, { topics: [{ name: "c" }], allowAutoTopicCreation: true });
  expect(cluster.audited).toMatchObject([
    { operation: "autoCreateTopics", resource: "topic:c", result: "success" },
  ]);
});

test("S12: a config value is recorded only if it was accepted", async () => {
  const resources = [
    { resourceType: 2, resourceName: name, configs: [{ name: "segment.ms", value: "900000" }] },
    { resourceType: 4, resourceName: "1", configs: [{ name: "ssl.key.password", value: "x" }] },
  ];
  await cluster.kafka(apis.incrementalAlterConfigs, 1, { resources });
  expect(audited()).toEqual([
    `alterConfigs | topic:${name} | segment.ms=900000 | success`,
    expect.stringMatching(/^alterConfigs \| broker:1 \| ssl.key.password \| INVALID_/),
  ]);
});

test("a topic that is deleted by its id is recorded by its name", async () => {
  const created = await cluster.kafka(apis.createTopics, 7, { topics: [newTopic("d")] });
  await cluster.kafka(apis.deleteTopics, 6, {
    topics: [{ name: null, topicId: created?.topics[0]?.topicId }],
  });
  expect(audited()).toEqual(["deleteTopics | topic:d | success"]);
});

test("changes to users are recorded without their credentials", async () => {
  const secret = { iterations: 4096, salt: Uint8Array.of(1), saltedPassword: new Uint8Array(32) };
  await cluster.kafka(apis.alterUserScramCredentials, 0, {
    deletions: [{ name: "bob", mechanism: 2 }],
    upsertions: [
      { name: "alice", mechanism: 1, ...secret },
      { name: "carol", mechanism: 2, ...secret },
      { name: "dave", mechanism: 3, ...secret },
    ],
  });
  expect(audited()).toEqual([
    "alterUsers | user:bob | remove SCRAM-SHA-512 | RESOURCE_NOT_FOUND",
    "alterUsers | user:alice | set SCRAM-SHA-256 | success",
    "alterUsers | user:carol | set SCRAM-SHA-512 | UNACCEPTABLE_CREDENTIAL",
    "alterUsers | user:dave | set UNKNOWN | UNSUPPORTED_SASL_MECHANISM",
  ]);
  const users = ["alice", "bob", "carol", "carol"].map((user) => ({ name: user }));
  const described = await cluster.kafka(apis.describeUserScramCredentials, 0, { users });
  expect(described?.results).toMatchObject([
    { user: "alice", errorCode: 0, credentialInfos: [{ mechanism: 1, iterations: 4096 }] },
    { user: "bob", errorCode: 91 },
    { user: "carol", errorCode: 92 },
  ]);
  await cluster.kafka(apis.alterUserScramCredentials, 0, {
    deletions: [{ name: "alice", mechanism: 1 }],
  });
  expect(audited()).toEqual(["alterUsers | user:alice | remove SCRAM-SHA-256 | success"]);
});

test("changes to ACLs and quotas are recorded", async () => {
  const acl = { resourceType: 2, resourceName: "e", principal: "User:a", host: "*" };
  const creations = [{ ...acl, resourcePatternType: 3, operation: 3, permissionType: 3 }];
  await cluster.kafka(apis.createAcls, 3, { creations });
  const description = "topic:e | allow User:a to read topic:e from host * | success";
  expect(audited()).toEqual([`createAcls | ${description}`]);
  const names = { resourceNameFilter: null, principalFilter: null, hostFilter: null };
  const any = { resourceTypeFilter: 1, patternTypeFilter: 1, operation: 1, permissionType: 1 };
  await cluster.kafka(apis.deleteAcls, 3, { filters: [{ ...names, ...any }] });
  expect(audited()).toEqual([`deleteAcls | ${description}`]);

  const entity = [{ entityType: "user", entityName: "a" }];
  const ops = [{ key: "producer_byte_rate", value: 1024 }];
  await cluster.kafka(apis.alterClientQuotas, 1, { entries: [{ entity, ops }] });
  expect(audited()).toEqual(["alterClientQuotas | user:a | producer_byte_rate=1024 | success"]);
});

test("changes to a group are recorded, except the commits of its members", async () => {
  const groupId = "g";
  const topics = [{ name, partitions: [{}] }];
  await cluster.kafka(apis.findCoordinator, 3, { key: groupId });
  const reset = () => cluster.kafka(apis.offsetCommit, 8, { groupId, topics }).then(audited);
  await expect.poll(reset).toEqual([`commitOffsets | group:g | topic ${name} | success`]);
  await cluster.kafka(apis.offsetCommit, 8, { groupId, topics, generationIdOrMemberEpoch: 1 });
  expect(audited()).toEqual([]);
  await cluster.kafka(apis.offsetDelete, 0, { groupId, topics });
  expect(audited()).toEqual([`deleteOffsets | group:g | topic ${name}, partition 0 | success`]);
});

const wholeCluster = "cluster:kafka-cluster";

test.each<[keyof typeof apis, object, string]>([
  [
    "createPartitions",
    { topics: [{ name, count: 9, assignments: null }] },
    `topic:${name} | partitions=9`,
  ],
  ["electLeaders", { topicPartitions: null }, `${wholeCluster} | preferred election`],
  ["unregisterBroker", { brokerId: 2 }, "broker:2"],
  ["deleteGroups", { groupsNames: ["g"] }, "group:g"],
])("a denied %s is recorded", async (api, request, description) => {
  cluster.allows = () => false;
  await cluster.kafka(apis[api], apis[api].versions[1], request);
  expect(audited()).toEqual([expect.stringContaining(description)]);
  expect(cluster.audited).toMatchObject([{ result: "denied" }]);
});

test("a denied abortTransaction is recorded", async () => {
  cluster.allows = () => false;
  await cluster.call("abortTransaction", { transactionalId: "t" });
  expect(cluster.audited).toMatchObject([{ resource: "transactionalId:t", result: "denied" }]);
});

const featureUpdates = [{ feature: "transaction.version", maxVersionLevel: 1, upgradeType: 2 }];
const voter = { clusterId: null, voterId: 2, voterDirectoryId: "AAAAAAAAAAAAAAAAAAAAAg" };

test("a denied change of a feature or of the voters is recorded with its details", async () => {
  cluster.allows = () => false;
  await cluster.kafka(apis.updateFeatures, 2, { featureUpdates });
  expect(cluster.audited).toMatchObject([{ detail: "transaction.version=1", result: "denied" }]);
  await cluster.kafka(apis.removeRaftVoter, 0, voter);
  expect(cluster.audited).toMatchObject([{ detail: "remove voter 2", result: "denied" }]);
});

test.each<[keyof typeof apis, object, string]>([
  ["deleteRecords", { topics: [{ name, partitions: [{ offset: 7 }] }] }, "partition 0, before 7"],
  ["updateFeatures", { featureUpdates }, "transaction.version=1"],
  ["removeRaftVoter", voter, `${wholeCluster} | remove voter 2`],
])("an allowed %s is recorded", async (api, request, description) => {
  await cluster.kafka(apis[api], apis[api].versions[1], request);
  expect(audited()).toEqual([expect.stringContaining(description)]);
});
