import { isFailure, type NodeId } from "@sordini/base";
import { topicByName, type TopicImage } from "@sordini/metadata";
import { FileError } from "@sordini/storage";
import { expect, test } from "vitest";
import { takeOverGraceMs } from "../src/limits.ts";
import { callFrom } from "./client.ts";
import { type MemberSession, coordinatorPartitionOf } from "../src/index.ts";
import { TestCluster } from "./cluster.ts";
import { corruptSegment } from "./corrupt-segment.ts";
import { commitOf, GroupClient, GroupMember } from "./group-member.ts";

const offsetsTopic = "__consumer_offsets";

/** Advances virtual time until the promise settles. */
async function outcome<T>(cluster: TestCluster, what: Promise<T>, msMax = 60_000): Promise<T> {
  let isOver = false;
  void what.finally(() => (isOver = true)).catch(() => undefined);
  await cluster.time.until(() => isOver, msMax);
  return what;
}

async function startWithGroup(): Promise<{ cluster: TestCluster; client: GroupClient }> {
  const cluster = await TestCluster.start([1, 2, 3]);
  await cluster.topic("flights", { replicas: [1, 2, 3] });
  return { cluster, client: new GroupClient(cluster, "readers") };
}

test("groups become available once there are enough brokers for a chosen factor", async () => {
  const cluster = await TestCluster.start([1, 2]);
  await configure(cluster, "offsets.topic.replication.factor", 3);
  const find = () => cluster.broker(1).groups.coordinatorOf("readers", callFrom("test"));
  const refused = await outcome(cluster, find());
  expect(refused).toMatchObject({ error: "COORDINATOR_NOT_AVAILABLE" });
  expect((refused as { message: string }).message).toContain("offsets.topic.replication.factor");
  await cluster.startBroker(3);
  expect(typeof (await outcome(cluster, find()))).toBe("number");
  const topic = topicByName(cluster.controller.image, offsetsTopic) as TopicImage;
  expect([topic.internal, topic.partitions.size]).toEqual([true, 50]);
  expect(topic.partitions.get(0)?.replicas.length).toBe(3);
});

test("the first request after the offsets topic is created waits instead of failing", async () => {
  const { cluster, client } = await startWithGroup();
  // Slow directory creation makes the topic known in the metadata before its logs exist.
  for (const disk of cluster.disks.values()) {
    disk.onOperation = ({ kind }) => {
      if (kind === "makeDirectory") return new Promise((done) => void cluster.time.after(50, done));
    };
  }
  const first = client.find().then((found) => client.committedAt(found, "flights"));
  expect(await outcome(cluster, first)).toBeNull();
});

test("clients can read the offsets topic but cannot change it", async () => {
  const { cluster, client } = await startWithGroup();
  const leader = await outcome(cluster, client.find());
  const { topicId, partitions } = topicByName(cluster.controller.image, offsetsTopic) as TopicImage;
  const { partition } = partitions.values().find((each) => each.leader === leader)!;
  const ref = { topicId, partition };
  const refused = { error: "INVALID_TOPIC_EXCEPTION" };
  expect(await cluster.at(leader).produce(ref, ["x"])).toMatchObject(refused);
  const request = { ...ref, leaderEpoch: -1, beforeOffset: -1 };
  const deleted = cluster.at(leader).deleteRecords([request], callFrom("test"));
  expect(await outcome(cluster, deleted)).toMatchObject([refused]);
  const names = { names: [offsetsTopic], topicIds: [] };
  const reply = cluster.controller.run({ kind: "deleteTopics", ...names });
  expect(reply.topics).toMatchObject([refused]);
  expect(await cluster.at(leader).read(ref)).toEqual([]);
});

test("members keep their generation and offsets when the coordinator dies", async () => {
  const { cluster } = await startWithGroup();
  const members = ["a", "b"].map((name) => new GroupMember(cluster, "readers", name));
  await outcome(cluster, Promise.all(members.map((member) => member.join())));
  expect(members.map(({ assignment }) => assignment).sort()).toEqual(["a", "b"]);
  const [first, second] = members as [GroupMember, GroupMember];
  expect(first.generation).toBe(second.generation);
  expect(await outcome(cluster, first.commit("flights", 7, first.ownIdentity))).toBeNull();

  const { coordinator } = first;
  cluster.killAndFence(coordinator);
  const beats = Promise.all(members.map((member) => member.beat()));
  expect(await outcome(cluster, beats)).toEqual([null, null]);
  expect(first.coordinator).not.toBe(coordinator);
  expect(await outcome(cluster, second.committed("flights"))).toBe(7);
  // The next generation has a higher number, and the old one is rejected (I40).
  const { generation } = first;
  const stale = { ...first.ownIdentity };
  await outcome(cluster, Promise.all([first.join(), second.join()]));
  expect(first.generation).toBeGreaterThan(generation);
  const late = await outcome(cluster, first.commit("flights", 3, stale));
  expect(late).toMatchObject({ error: "ILLEGAL_GENERATION" });
  expect(await outcome(cluster, second.committed("flights"))).toBe(7);
});

test("a deposed coordinator acknowledges no commit", async () => {
  const { cluster, client } = await startWithGroup();
  expect(await outcome(cluster, client.commit("flights", 7))).toBeNull();
  const old = client.coordinator;
  const others = [1, 2, 3].filter((id) => id !== old);
  for (const other of [...others, 101, 102]) cluster.network.cut(old, other);
  cluster.controller.fence(old);
  await cluster.time.advance(100);
  const offsets = [{ topic: "flights", partition: 0, offset: 9, leaderEpoch: -1, metadata: "" }];
  const commit = client.at(old, {
    ...commitOf("readers", { memberId: "", generation: -1 }),
    offsets,
  });
  expect(await outcome(cluster, commit)).toMatchObject({ error: "COORDINATOR_NOT_AVAILABLE" });

  cluster.network.brokers.delete(old);
  const newer = new GroupClient(cluster, "readers");
  expect(await outcome(cluster, newer.commit("flights", 8))).toBeNull();
  expect(newer.coordinator).not.toBe(old);
});

test("an isolated coordinator serves no committed offsets", async () => {
  const { cluster, client } = await startWithGroup();
  expect(await outcome(cluster, client.commit("flights", 7))).toBeNull();
  const old = client.coordinator;
  for (const other of [1, 2, 3, 101, 102]) if (other !== old) cluster.network.cut(old, other);
  let response: unknown;
  void client.committedAt(old, "flights").then((found) => (response = found));
  await cluster.time.advance(200);
  expect(response).toBeUndefined();
  await cluster.time.advance(400); // longer than the request's timeout
  expect(response).toMatchObject({ error: "COORDINATOR_NOT_AVAILABLE" });
  cluster.network.heal();
  expect(await outcome(cluster, client.committed("flights"))).toBe(7);
});

/** The log ends of all replicas of the group's partition. */
function logEnds(cluster: TestCluster, { groupId }: GroupClient): readonly unknown[] {
  const name = `${offsetsTopic}-${coordinatorPartitionOf(groupId, 50)}`;
  const replicas = [1, 2, 3].flatMap((id) => [...cluster.broker(id).replicas]);
  return replicas.filter((replica) => replica.name === name).map(({ log }) => log?.logEnd);
}

test.each([
  { unreachable: "no node", nodes: () => [] },
  { unreachable: "one follower", nodes: (followers: NodeId[]) => followers.slice(1) },
  { unreachable: "both followers", nodes: (followers: NodeId[]) => followers },
  { unreachable: "the controllers", nodes: () => [101, 102] },
])(
  "OffsetFetch responds promptly and writes nothing (unreachable: $unreachable)",
  async ({ nodes }) => {
    const { cluster, client } = await startWithGroup();
    expect(await outcome(cluster, client.commit("flights", 7))).toBeNull();
    const { coordinator } = client;
    const followers = [1, 2, 3].filter((id) => id !== coordinator);
    for (const node of nodes(followers)) cluster.network.cut(coordinator, node);
    for (let i = 0; i < 3; i++) {
      expect(await outcome(cluster, client.committedAt(coordinator, "flights"), 100)).toBe(7);
    }
    expect(logEnds(cluster, client)).toEqual([1, 1, 1]);
  },
);

test("a deposed coordinator serves no offset although one follower still follows it", async () => {
  const { cluster, client } = await startWithGroup();
  expect(await outcome(cluster, client.commit("flights", 7))).toBeNull();
  const old = client.coordinator;
  const [next, staleFollower] = [1, 2, 3].filter((id) => id !== old) as [NodeId, NodeId];
  for (const other of [next, 101, 102]) cluster.network.cut(old, other);
  for (const other of [next, 101, 102]) cluster.network.cut(staleFollower, other);
  for (const id of [staleFollower, old]) cluster.controller.fence(id);
  await cluster.time.advance(100);
  const fetched = await outcome(cluster, client.committedAt(old, "flights"));
  expect(fetched).toMatchObject({ error: "COORDINATOR_NOT_AVAILABLE" });
});

test("a new coordinator serves nothing until it has loaded all commits", async () => {
  const { cluster, client } = await startWithGroup();
  expect(await outcome(cluster, client.commit("flights", 7))).toBeNull();
  const old = client.coordinator;
  const [next, last] = [1, 2, 3].filter((id) => id !== old) as [NodeId, NodeId];
  // The next leader cannot commit its log until the remaining follower has connected to it.
  cluster.network.cut(next, last);
  cluster.controller.alterPartitions = "hold";
  cluster.killAndFence(old);
  await cluster.time.advance(300);
  const now = await outcome(cluster, client.find());
  const found = await outcome(cluster, client.committedAt(now, "flights"));
  expect([7, "COORDINATOR_LOAD_IN_PROGRESS"]).toContain(
    found !== null && typeof found === "object" ? found.error : found,
  );
  cluster.network.heal();
  expect(await outcome(cluster, client.committed("flights"))).toBe(7);
});

/** Restarts a follower of the group's partition, so that it must load from disk once it leads. */
async function nextCoordinator(cluster: TestCluster, client: GroupClient) {
  const { topicId, partitions } = topicByName(cluster.controller.image, offsetsTopic) as TopicImage;
  const partition = coordinatorPartitionOf(client.groupId, partitions.size);
  const ref = { topicId, partition };
  const next = cluster.state(ref).replicas.find((id) => id !== client.coordinator) as NodeId;
  await cluster.shutdown(next);
  await cluster.startBroker(next);
  await cluster.time.until(() => cluster.state(ref).isr.length === 3, 20_000);
  const lead = async () => {
    for (const id of [1, 2, 3]) if (id !== next) cluster.killAndFence(id);
    await cluster.time.until(() => cluster.state(ref).leader === next);
  };
  return { next, ref, lead };
}

test("groups recover once their log is readable again", async () => {
  const { cluster, client } = await startWithGroup();
  expect(await outcome(cluster, client.commit("flights", 7))).toBeNull();
  const { next, ref, lead } = await nextCoordinator(cluster, client);
  const disk = cluster.disks.get(next)!;
  disk.onOperation = ({ kind, path }) => {
    if (kind === "read" && path.includes(ref.topicId))
      throw new FileError("OTHER", "no descriptor");
  };
  await lead();
  await cluster.time.advance(100);
  const refused = await outcome(cluster, client.committedAt(next, "flights"));
  expect(refused).toMatchObject({ error: "COORDINATOR_NOT_AVAILABLE" });
  disk.onOperation = undefined;
  expect(await outcome(cluster, client.committed("flights"))).toBe(7);
});

test("a coordinator with a corrupt batch loads its log once that is repaired", async () => {
  const { cluster, client } = await startWithGroup();
  for (const offset of [5, 6, 7]) {
    expect(await outcome(cluster, client.commit("flights", offset))).toBeNull();
  }
  const { next, ref } = await nextCoordinator(cluster, client);
  await corruptSegment(cluster, next, ref);
  cluster.killAndFence(client.coordinator);
  const led = () => cluster.state(ref).leader;
  await cluster.time.until(() => led() === next);
  expect(await outcome(cluster, client.committed("flights"))).toBe(7);
  expect(client.coordinator).toBe(next);
  expect(await outcome(cluster, client.commit("flights", 8))).toBeNull();
  expect(await outcome(cluster, client.committed("flights"))).toBe(8);
});

test("the offsets of a deleted topic are removed, even across a failover", async () => {
  const { cluster, client } = await startWithGroup();
  await cluster.topic("trains", { replicas: [1, 2, 3] });
  expect(await outcome(cluster, client.commit("flights", 7))).toBeNull();
  expect(await outcome(cluster, client.commit("trains", 8))).toBeNull();
  cluster.controller.run({ kind: "deleteTopics", names: ["flights"], topicIds: [] });
  await cluster.time.advance(100);
  expect(await outcome(cluster, client.committed("flights"))).toBeNull();
  expect(await outcome(cluster, client.committed("trains"))).toBe(8);
  cluster.killAndFence(client.coordinator);
  cluster.controller.run({ kind: "deleteTopics", names: ["trains"], topicIds: [] });
  expect(await outcome(cluster, client.committed("trains"))).toBeNull();
  const call = callFrom("test");
  const lists = await outcome(
    cluster,
    Promise.all([...cluster.network.brokers.values()].map(({ groups }) => groups.list(call))),
  );
  await cluster.time.advance(100);
  expect(lists.filter((list) => isFailure(list))).toEqual([]);
});

test("a commit for a deleted topic does not apply to a new topic with the same name", async () => {
  const { cluster, client } = await startWithGroup();
  const idOfFlights = () => cluster.controller.image.topicIds.get("flights");
  const topicPartition = { topic: "flights", partition: 0 };
  const offsets = [
    { ...topicPartition, topicId: idOfFlights(), offset: 7, leaderEpoch: -1, metadata: "" },
  ];
  cluster.controller.run({ kind: "deleteTopics", names: ["flights"], topicIds: [] });
  await cluster.topic("flights", { replicas: [1, 2, 3] });
  const late = client.send({ ...commitOf("readers", { memberId: "", generation: -1 }), offsets });
  const refused = { failure: { error: "UNKNOWN_TOPIC_ID" } };
  expect(await outcome(cluster, late)).toMatchObject({ offsets: [refused] });
  const request = {
    groupId: "readers",
    partitions: [topicPartition],
    member: null,
    requireStable: false,
  };
  const fetched = cluster
    .broker(client.coordinator)
    .groups.fetchOffsets([request], callFrom("test"));
  const nothing = { ...topicPartition, topicId: idOfFlights(), committed: null };
  expect(await outcome(cluster, fetched)).toEqual([[nothing]]);
});

test("offsets expire only in a group that has no members", async () => {
  const { cluster, client } = await startWithGroup();
  const changes = [
    { key: "offsets.retention.minutes", value: "1" },
    { key: "offsets.retention.check.interval.ms", value: "1000" },
  ].map((change) => ({ resource: { type: "cluster", name: "" } as const, ...change }));
  const altered = cluster.controller.run({ kind: "alterConfigs", changes, validateOnly: false });
  expect(altered.results.filter((result) => "error" in result)).toEqual([]);
  await cluster.time.advance(100);
  const member = new GroupMember(cluster, "travellers");
  await outcome(cluster, member.join());
  expect(await outcome(cluster, member.commit("flights", 7, member.ownIdentity))).toBeNull();
  expect(await outcome(cluster, client.commit("flights", 7))).toBeNull();
  for (let seconds = 0; seconds < 70; seconds += 5) {
    expect(await outcome(cluster, member.beat())).toBeNull();
    await cluster.time.advance(5_000);
  }
  expect(await outcome(cluster, client.committed("flights"))).toBeNull();
  expect(await outcome(cluster, member.committed("flights"))).toBe(7);
});

test("a consumer group gets new partitions and topics that match its pattern", async () => {
  const { cluster, client } = await startWithGroup();
  let memberEpoch = 0;
  const beat = async (isJoining = false) => {
    const reply = await outcome(
      cluster,
      client.send({
        kind: "consumerHeartbeat",
        groupId: "readers",
        memberId: "me",
        memberEpoch: isJoining ? 0 : memberEpoch,
        instanceId: null,
        rackId: null,
        serverAssignor: null,
        rebalanceTimeoutMs: isJoining ? 10_000 : null,
        subscribedTopicNames: isJoining ? [] : null,
        subscribedTopicRegex: isJoining ? "fl.*" : null,
        owned: isJoining ? [] : null,
      }),
    );
    if (isFailure(reply)) throw new Error(reply.message);
    ({ memberEpoch } = reply);
    return reply.assignment?.map(({ partitions }) => partitions.length) ?? null;
  };
  expect(await beat(true)).toEqual([1]);
  expect(await beat()).toBeNull();
  const grown = { name: "flights", count: 3, assignments: [] };
  cluster.controller.run({ kind: "createPartitions", topics: [grown], validateOnly: false });
  await cluster.time.advance(100);
  expect(await beat()).toEqual([3]);
  await cluster.topic("flutes", { replicas: [1, 2, 3] });
  await cluster.time.advance(100);
  expect((await beat())?.toSorted()).toEqual([1, 3]);
});

test("a new coordinator does not remove a member that is slow to reconnect", async () => {
  const { cluster, client } = await startWithGroup();
  const { groupId } = client;
  const groups = async () => cluster.broker(await outcome(cluster, client.find())).groups;
  const events = { onUpdate: () => {}, onEnded: () => {} };
  const opened = (await groups()).openSession({ groupId, memberId: "" }, events);
  const session = (await outcome(cluster, opened)) as MemberSession;
  for (const memberId of [session.memberId, "polls"]) {
    const joined = client.send({
      kind: "consumerHeartbeat",
      groupId,
      memberId,
      memberEpoch: 0,
      instanceId: null,
      rackId: null,
      owned: [],
      subscribedTopicNames: ["flights"],
      subscribedTopicRegex: null,
      serverAssignor: null,
      rebalanceTimeoutMs: 60_000,
    });
    expect(await outcome(cluster, joined)).toMatchObject({ memberId });
  }
  cluster.killAndFence(client.coordinator);
  await cluster.time.advance(30_000);
  const described = (await groups()).describeConsumerGroups([groupId], callFrom("test"));
  expect(await outcome(cluster, described)).toMatchObject([{ members: [{}, {}] }]);
});

test.each([
  { chosen: false, left: ["plain", "slow", "static"] },
  { chosen: true, left: ["dead", "plain", "slow", "static"] },
])("a new coordinator waits less for copartitioned members: %j", async ({ chosen, left }) => {
  const { cluster, client } = await startWithGroup();
  const { groupId } = client;
  if (chosen) await configure(cluster, "group.consumer.session.timeout.ms", 45_000);
  const join = async (memberId: string) => {
    const serverAssignor = memberId === "plain" ? null : "copartitioned";
    const instanceId = memberId === "static" ? "a" : null;
    const command = { ...joining(groupId, ["flights"]), memberId, serverAssignor, instanceId };
    expect(await outcome(cluster, client.send(command))).toMatchObject({ memberId });
  };
  for (const memberId of ["dead", "plain", "slow", "static"]) await join(memberId);
  const members = async () => {
    const { groups } = cluster.broker(await outcome(cluster, client.find()));
    return outcome(cluster, groups.describeConsumerGroups([groupId], callFrom("test")));
  };
  cluster.killAndFence(client.coordinator);
  await cluster.time.advance(takeOverGraceMs - 1_000);
  expect(await members()).toMatchObject([{ members: { length: 4 } }]);
  await join("slow");
  await cluster.time.advance(3_000);
  expect(await members()).toMatchObject([{ members: left.map((memberId) => ({ memberId })) }]);
});

function configure(cluster: TestCluster, key: string, value: number): Promise<void> {
  const changes = [{ resource: { type: "cluster", name: "" } as const, key, value: `${value}` }];
  const altered = cluster.controller.run({ kind: "alterConfigs", changes, validateOnly: false });
  expect(altered.results.filter((result) => "error" in result)).toEqual([]);
  return cluster.time.advance(100);
}

function joining(groupId: string, topics: readonly string[]) {
  return {
    groupId,
    memberId: "me",
    memberEpoch: 0,
    instanceId: null,
    rackId: null,
    serverAssignor: null,
    rebalanceTimeoutMs: 10_000,
    subscribedTopicRegex: null,
    kind: "consumerHeartbeat",
    subscribedTopicNames: topics,
    owned: [],
  } as const;
}

// A commit can outlast the member's session, and by then another member owns the partition.
test("a member that expires while its assignment commits does not receive it", async () => {
  const { cluster, client } = await startWithGroup();
  await configure(cluster, "group.consumer.session.timeout.ms", 100);
  expect(await outcome(cluster, client.commit("flights", 7))).toBeNull();
  const stall = client.sleep(300);
  for (const disk of cluster.disks.values()) {
    disk.onOperation = ({ kind }) => (kind === "sync" ? stall : undefined);
  }
  const reply = client.at(client.coordinator, joining("readers", ["flights"]));
  expect(await outcome(cluster, reply)).toMatchObject({ error: "UNKNOWN_MEMBER_ID" });
});

test("a group's own session timeout and heartbeat interval apply to it alone", async () => {
  const cluster = await TestCluster.start([1]);
  await configure(cluster, "offsets.topic.replication.factor", 1);
  const resource = { type: "group", name: "patient" } as const;
  const changes = [
    { resource, key: "consumer.session.timeout.ms", value: "60000" },
    { resource, key: "consumer.heartbeat.interval.ms", value: "15000" },
  ];
  cluster.controller.run({ kind: "alterConfigs", changes, validateOnly: false });
  const client = new GroupClient(cluster, "patient");
  await outcome(cluster, client.find());
  const heartbeat = (groupId: string, memberEpoch: number) =>
    outcome(cluster, client.at(1, { ...joining(groupId, ["t"]), memberEpoch }));
  expect(await heartbeat("patient", 0)).toMatchObject({ heartbeatIntervalMs: 15_000 });
  expect(await heartbeat("other", 0)).toMatchObject({ heartbeatIntervalMs: 5_000 });
  await cluster.time.advance(50_000);
  expect(await heartbeat("patient", 1)).toMatchObject({ memberEpoch: 1 });
  expect(await heartbeat("other", 1)).toMatchObject({ error: "UNKNOWN_MEMBER_ID" });
});

test("all coordinator shards of a broker share one limit on member memory", async () => {
  const cluster = await TestCluster.start([1]);
  await configure(cluster, "offsets.topic.replication.factor", 1);
  await configure(cluster, "group.consumer.session.timeout.ms", 2_000);
  await configure(cluster, "sordini.group.members.max.bytes", 1 << 20);
  const topics = Array.from({ length: 50 }, (_, i) => `${i}`.padEnd(5_000, "x"));
  const client = new GroupClient(cluster, "a");
  await outcome(cluster, client.find());
  const join = (groupId: string) => outcome(cluster, client.at(1, joining(groupId, topics)));
  expect(await join("a")).toMatchObject({ memberEpoch: 1 });
  expect(await join("b")).toMatchObject({ error: "COORDINATOR_NOT_AVAILABLE" });
  await cluster.time.advance(3_000);
  expect(await join("b")).toMatchObject({ memberEpoch: 1 });
});

test("a group keeps its members when an append fails below min.insync.replicas", async () => {
  const { cluster, client } = await startWithGroup();
  await configure(cluster, "min.insync.replicas", 3);
  const join = (memberId: string) => ({ ...joining("readers", ["flights"]), memberId });
  expect(await outcome(cluster, client.send(join("a")))).toMatchObject({ memberEpoch: 1 });
  const { coordinator } = client;
  const follower = [1, 2, 3].find((id) => id !== coordinator) as NodeId;
  cluster.killAndFence(follower);
  await cluster.time.advance(100);
  const refused = await outcome(cluster, client.at(coordinator, join("b")));
  expect(refused).toMatchObject({ error: "COORDINATOR_NOT_AVAILABLE" });
  const heartbeat = client.at(coordinator, { ...join("a"), memberEpoch: 1, owned: null });
  expect(await outcome(cluster, heartbeat)).toMatchObject({ memberEpoch: 1 });
  await cluster.startBroker(follower);
  expect(await outcome(cluster, client.send(join("b")))).toMatchObject({ memberEpoch: 2 });
});
