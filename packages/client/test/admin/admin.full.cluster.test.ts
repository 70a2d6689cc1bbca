import { isKafka, startCluster, type TestCluster } from "@sordini/compat/test-cluster";
import { afterAll, beforeAll, expect, test } from "vitest";
import { type Admin, Client } from "../../src/index.ts";
import { checkSeesAllGroups } from "../../src/internal.ts";

// Each test reads a change with its next call, which on Kafka requires that the change has spread.

let cluster: TestCluster;
let client: Client;
let admin: Admin;
const prefix = "admin";

beforeAll(async () => {
  cluster = await startCluster({ brokers: 3 });
  client = new Client(cluster.clientOptions);
  admin = client.admin();
});

afterAll(async () => {
  await client.close();
  await cluster.close();
});

async function topicWithRecords(suffix: string): Promise<string> {
  const name = `${prefix}-${suffix}`;
  await admin.createTopics([{ name, partitions: 1, replicationFactor: 1 }]);
  await using producer = client.producer();
  for (const value of ["a", "b", "c"]) await producer.send(name, { value });
  return name;
}

async function codeOf(call: Promise<unknown>): Promise<unknown> {
  return call.then(
    () => null,
    (error: { code: unknown }) => error.code,
  );
}

test("topics are created, grown and deleted, with results in request order", async () => {
  const names = ["z", "a", "m"].map((suffix) => `${prefix}-${suffix}`);
  const topics = names.map((name) => ({ name, partitions: 2, replicationFactor: 1 }));
  const validated = await admin.createTopics(topics, { validateOnly: true });
  expect(validated).toEqual(topics.map((topic) => ({ ...topic, topicId: null })));
  const created = await admin.createTopics(topics);
  expect(await admin.listTopics()).toEqual(expect.arrayContaining(created));
  expect(await codeOf(admin.createTopics(topics))).toBe("TOPIC_ALREADY_EXISTS");
  await admin.createPartitions(names.map((name, index) => ({ name, count: 3 + index })));
  const described = await admin.describeTopics(names);
  expect(described.map(({ partitions }) => partitions.length)).toEqual([3, 4, 5]);
  await admin.deleteTopics(names);
  expect(await codeOf(admin.describeTopics(names))).toBe("UNKNOWN_TOPIC_OR_PARTITION");
});

test("configs of a topic and of each broker are changed and reset", async () => {
  const topic = { type: "topic", name: await topicWithRecords("configs") } as const;
  const brokers = cluster.nodes.map(
    ({ nodeId }) => ({ type: "broker", name: `${nodeId}` }) as const,
  );
  const changes = [
    ...brokers.map((resource) => ({
      resource,
      key: "leader.replication.throttled.rate",
      value: "99999999",
    })),
    { resource: topic, key: "max.message.bytes", value: "5000" },
  ];
  const entries = async () =>
    (await admin.describeConfigs([...brokers, topic])).map((each, index) =>
      each.entries.find(({ key }) => key === changes[index]?.key),
    );
  await admin.alterConfigs(changes);
  const changed = await entries();
  expect(changed).toMatchObject(changes.map(({ resource }) => ({ source: resource.type })));
  await admin.alterConfigs(changes.map((each) => ({ ...each, value: null })));
  expect((await entries()).at(-1)).toMatchObject({
    type: "int",
    value: changed.at(-1)?.overriddenValue,
  });
});

test("the cluster, its quorum and its disks are described", async () => {
  const topic = await topicWithRecords("disks");
  const { brokers, controllerId, metadataVersion } = await admin.describeCluster();
  expect(brokers.map(({ nodeId }) => nodeId)).toEqual(cluster.nodes.map(({ nodeId }) => nodeId));
  expect(brokers.some(({ leaders }) => leaders > 0)).toBe(true);
  expect(await admin.finalizeMetadataVersion()).toBe(metadataVersion);
  const { voters } = await admin.describeQuorum();
  expect(voters.find(({ nodeId }) => nodeId === controllerId)?.lastContactMs).toBe(0);
  expect(await codeOf(admin.removeQuorumVoter({ nodeId: 99, directoryId: "x" }))).toBe(
    "VOTER_NOT_FOUND",
  );
  const directories = (await admin.describeLogDirs()).flatMap(({ logDirs }) => logDirs);
  const replica = directories
    .flatMap(({ replicas }) => replicas)
    .find((each) => each.topic === topic);
  expect(replica?.sizeBytes).toBeGreaterThan(0);
  const [election] = await admin.electLeaders({ partitions: [{ topic, partition: 0 }] });
  expect(election?.error?.code).toBe("ELECTION_NOT_NEEDED");
  const [deleted] = await admin.deleteRecords([{ topic, partition: 0, beforeOffset: 2 }]);
  expect(deleted?.lowWatermark).toBe(2);
});

test("a partition moves, but not in a dry run", async () => {
  const partition = { topic: await topicWithRecords("moves"), partition: 0 };
  const replicasOf = async () =>
    (await admin.describeTopics([partition.topic]))[0]?.partitions[0]?.replicas ?? [];
  const from = await replicasOf();
  const to = cluster.nodes.map(({ nodeId }) => nodeId);
  const moves = [{ ...partition, replicas: to }];
  const options = { allowReplicationFactorChange: true };
  const planned = await admin.movePartitions(moves, { ...options, validateOnly: true });
  expect([planned, await replicasOf()]).toEqual([[{ ...partition, from, to }], from]);
  expect(await codeOf(admin.cancelMoves([partition]))).toBe("NO_REASSIGNMENT_IN_PROGRESS");
  expect(await codeOf(admin.movePartitions(moves))).toBe("INVALID_REPLICATION_FACTOR");
  expect(await admin.movePartitions(moves, options)).toEqual(planned);
  await admin.waitForMoves();
  expect(await replicasOf()).toEqual(to);
});

test("a group is described, and its offsets are reset and deleted", async () => {
  const topic = await topicWithRecords("group");
  const group = topic;
  const assignment = [{ topic, partition: 0 }];
  await admin.resetGroupOffsets(group, { topics: [topic], to: 1 });
  expect(await admin.listGroupOffsets(group)).toEqual([
    { topic, partition: 0, offset: 1, metadata: "" },
  ]);
  const [lag] = await admin.describeGroupLag([group]);
  expect(lag?.partitions).toMatchObject([{ lag: 2 }]);
  expect(lag?.partitions[0]?.commitAgeMs === null).toBe(isKafka);
  {
    await using consumer = client.consumer({ group, autoCommitMs: 1_000 });
    await consumer.subscribe(topic)[Symbol.asyncIterator]().next();
    const [described] = await admin.describeGroups([group]);
    expect(described).toMatchObject({
      state: "Stable",
      members: [{ host: "127.0.0.1", assignment }],
    });
    const listing = { group, state: "Stable", type: described?.type, protocolType: "consumer" };
    expect(await admin.listGroups({ states: ["Stable"] })).toContainEqual(listing);
    expect(await codeOf(admin.deleteGroups([group]))).toBe("NON_EMPTY_GROUP");
    expect(await codeOf(admin.deleteGroupOffsets(group, [topic]))).toBe(
      "GROUP_SUBSCRIBED_TO_TOPIC",
    );
  }
  await admin.deleteGroups([group]);
  expect(await codeOf(admin.describeGroups([group]))).toBe("GROUP_ID_NOT_FOUND");
  await admin.resetGroupOffsets(group, { topics: [topic], to: "latest" });
  expect(await admin.deleteGroupOffsets(group, [topic])).toEqual(assignment);
  expect(await admin.listGroupOffsets(group)).toEqual([]);
});

test("an open transaction is listed and aborted", async () => {
  const topic = await topicWithRecords("transaction");
  await using producer = client.producer({ transactionalId: topic });
  const transaction = await producer.transaction();
  await transaction.send(topic, { value: "d" });
  const described = await admin.describeTransaction(topic);
  expect(described.partitions).toEqual([{ topic, partition: 0 }]);
  expect(await admin.listTransactions({ states: ["Ongoing"] })).toContainEqual(described);
  expect(await admin.abortTransaction(topic)).toEqual({ wasOpen: true });
  expect(await codeOf(transaction.commit())).toBe("TRANSACTION_ABORTED");
  expect(await admin.abortTransaction(topic)).toEqual({ wasOpen: false });
  expect(await codeOf(admin.abortTransaction("unknown"))).toBe("TRANSACTIONAL_ID_NOT_FOUND");
});

test("a user's credentials and quotas are replaced and deleted", async () => {
  const name = `${prefix}-user`;
  await admin.setUser({ name, password: "first" });
  expect(
    (await admin.describeUsers()).find((each) => each.name === name)?.credentials,
  ).toHaveLength(2);
  await admin.setUser({ name, password: "second", mechanisms: ["SCRAM-SHA-512"] });
  expect(await admin.describeUsers([name])).toEqual([
    { name, credentials: [{ mechanism: "SCRAM-SHA-512", iterations: 4096 }] },
  ]);
  await admin.deleteUser(name);
  expect(await codeOf(admin.deleteUser(name))).toBe("RESOURCE_NOT_FOUND");
  const quota = { entity: { user: name, clientId: null }, limits: { producerByteRate: 1024 } };
  await admin.alterQuotas([quota]);
  expect(await admin.describeQuotas({ user: name })).toEqual([quota]);
  await admin.alterQuotas([{ ...quota, limits: { producerByteRate: null } }]);
  expect(await admin.describeQuotas({ user: name })).toEqual([]);
});
test("a cluster without ACLs hides no group", async () => {
  expect(await checkSeesAllGroups(admin)).toBeNull();
});
