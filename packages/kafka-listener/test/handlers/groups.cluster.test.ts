import { errorName } from "@sordini/base";
import { Client } from "@sordini/client";
import { type Cluster, startCluster } from "@sordini/testing";
import { apis, zeroUuid } from "@sordini/wire";
import { afterAll, beforeAll, expect, test, vi } from "vitest";
import { Conversation } from "../conversation.ts";

// What clients of groups lean on beyond the plain question, asked by hand. Each test has groups of
// its own.

let cluster: Cluster;
let broker: Conversation;
let topicId = zeroUuid;
const topic = "flights";

beforeAll(async () => {
  cluster = await startCluster({ brokers: 1 });
  broker = await Conversation.open(cluster.bootstrap);
  await using client = new Client({ bootstrap: cluster.bootstrap });
  await using admin = client.admin();
  await admin.createTopics([{ name: topic, partitions: 2 }]);
  const { topics } = await broker.ask(apis.metadata, 12, { topics: [{ name: topic }] });
  topicId = topics[0]?.topicId ?? zeroUuid;
  const isReady = async (): Promise<boolean> => {
    const found = await broker.ask(apis.findCoordinator, 4, { keyType: 0, coordinatorKeys: ["a"] });
    if (found.coordinators[0]?.errorCode !== 0) return false;
    const groups = [{ groupId: "a", memberId: null, topics: [] }];
    const fetched = await broker.ask(apis.offsetFetch, 8, { groups });
    return fetched.groups[0]?.errorCode === 0;
  };
  await vi.waitUntil(isReady, { timeout: 60_000 });
});
afterAll(async () => {
  broker.close();
  await cluster.close();
});

const named = (code: number | undefined) => errorName(code ?? -1);
const bytes = (text: string) => new Uint8Array(Buffer.from(text));

interface Join {
  readonly groupId: string;
  readonly version?: number;
  readonly memberId?: string;
  readonly groupInstanceId?: string;
  readonly by?: Conversation;
}

async function join({ version = 9, by = broker, memberId = "", ...asked }: Join) {
  return by.ask(apis.joinGroup, version, {
    memberId,
    sessionTimeoutMs: 10_000,
    rebalanceTimeoutMs: 10_000,
    protocolType: "consumer",
    protocols: [{ name: "range", metadata: bytes("all") }],
    ...asked,
  });
}

/** The only member of its generation, with what it was assigned. */
async function joinAlone(groupId: string, version = 3) {
  const { memberId, generationId } = await join({ groupId, version });
  const member = { groupId, memberId, generationId };
  const assignments = [{ memberId, assignment: bytes("everything") }];
  const synced = await broker.ask(apis.syncGroup, 3, { ...member, assignments });
  expect(Buffer.from(synced.assignment).toString()).toBe("everything");
  return member;
}

interface Commit {
  readonly groupId: string;
  readonly memberId?: string;
  readonly generation?: number;
  readonly partition?: number;
}

async function commit(version: number, { memberId = "", generation = -1, ...asked }: Commit) {
  const { groupId, partition: partitionIndex = 0 } = asked;
  const partitions = [{ partitionIndex, committedOffset: 7, committedMetadata: "seven" }];
  const { topics } = await broker.ask(apis.offsetCommit, version, {
    groupId,
    memberId,
    generationIdOrMemberEpoch: generation,
    topics: [{ name: topic, topicId, partitions }],
  });
  return named(topics[0]?.partitions[0]?.errorCode);
}

test("a new member is given an id first since v4, and joins at once before", async () => {
  const old = await join({ groupId: "old", version: 3 });
  expect(old).toMatchObject({ errorCode: 0, generationId: 1, protocolName: "range" });
  expect(old.leader).toBe(old.memberId);
  const refused = await join({ groupId: "new" });
  expect(named(refused.errorCode)).toBe("MEMBER_ID_REQUIRED");
  expect(refused.memberId).toMatch(/^conversation-/);
  const joined = await join({ groupId: "new", memberId: refused.memberId });
  expect(joined).toMatchObject({ errorCode: 0, generationId: 1, protocolType: "consumer" });
  expect(joined.members).toMatchObject([{ memberId: refused.memberId, metadata: bytes("all") }]);
});

test("a join waits for the others, and holds up nobody but its own connection", async () => {
  const groupId = "waiting";
  const first = await joinAlone(groupId);
  const other = await Conversation.open(cluster.bootstrap);
  const second = join({ groupId, version: 3, by: other });
  const beat = async () => named((await broker.ask(apis.heartbeat, 3, first)).errorCode);
  await expect.poll(beat).toBe("REBALANCE_IN_PROGRESS");
  const [again, joined] = await Promise.all([
    join({ groupId, version: 3, memberId: first.memberId }),
    second,
  ]);
  expect([again.generationId, joined.generationId]).toEqual([2, 2]);
  expect([again.members.length, joined.members.length]).toEqual([2, 0]);
  other.close();
});

test("members leave one by one before v3, and also by instance id since then", async () => {
  const groupId = "leaving";
  const { memberId } = await joinAlone(groupId);
  const one = (id: string) => broker.ask(apis.leaveGroup, 2, { groupId, memberId: id });
  expect(named((await one("nobody")).errorCode)).toBe("UNKNOWN_MEMBER_ID");
  expect(named((await one(memberId)).errorCode)).toBe("NONE");
  await join({ groupId, groupInstanceId: "static" });
  const members = ["static", "nobody"].map((groupInstanceId) => ({
    memberId: "",
    groupInstanceId,
  }));
  const left = await broker.ask(apis.leaveGroup, 5, { groupId, members });
  expect(left.errorCode).toBe(0);
  const errors = left.members.map(({ errorCode }) => named(errorCode));
  expect(errors).toEqual(["NONE", "UNKNOWN_MEMBER_ID"]);
});

test("a member syncs by the protocol of its generation", async () => {
  const member = await joinAlone("syncing");
  const sync = async (protocolName: string | null) => {
    const question = { ...member, protocolType: "consumer", protocolName, assignments: [] };
    return broker.ask(apis.syncGroup, 5, question);
  };
  expect(named((await sync(null)).errorCode)).toBe("INCONSISTENT_GROUP_PROTOCOL");
  expect(named((await sync("other")).errorCode)).toBe("INCONSISTENT_GROUP_PROTOCOL");
  expect(await sync("range")).toMatchObject({ errorCode: 0, protocolName: "range" });
});

test("offsets are committed and fetched, by topic names and by ids", async () => {
  const groupId = "committing";
  expect(await commit(2, { groupId })).toBe("NONE");
  expect(await commit(10, { groupId, partition: 1 })).toBe("NONE");
  expect(await commit(10, { groupId, partition: 2 })).toBe("UNKNOWN_TOPIC_OR_PARTITION");
  const seven = { committedOffset: 7, metadata: "seven", errorCode: 0 };
  const both = [0, 1].map((partitionIndex) => ({ partitionIndex, ...seven }));
  const old = await broker.ask(apis.offsetFetch, 7, { groupId, topics: null });
  expect(old.topics).toMatchObject([{ name: topic, partitions: both }]);
  const groups = [{ groupId, memberId: null, topics: null }];
  const fetched = await broker.ask(apis.offsetFetch, 10, { groups });
  expect(fetched.groups).toMatchObject([{ groupId, topics: [{ topicId, partitions: both }] }]);
});

test("a topic whose id nobody knows is an error of its partitions", async () => {
  const groupId = "committing";
  const unknown = Buffer.alloc(16, 7).toString("base64url");
  const partitions = [{ partitionIndex: 0, committedOffset: 7, committedMetadata: null }];
  const topics = [{ topicId: unknown, partitions }];
  const committed = await broker.ask(apis.offsetCommit, 10, { groupId, memberId: "", topics });
  const [ofCommit] = committed.topics;
  expect(ofCommit?.topicId).toBe(unknown);
  expect(named(ofCommit?.partitions[0]?.errorCode)).toBe("UNKNOWN_TOPIC_ID");
  const asked = [{ topicId: unknown, partitionIndexes: [0] }];
  const groups = [{ groupId, memberId: null, topics: asked }];
  const fetched = await broker.ask(apis.offsetFetch, 10, { groups });
  const [ofFetch] = fetched.groups[0]?.topics ?? [];
  expect(ofFetch?.topicId).toBe(unknown);
  expect(named(ofFetch?.partitions[0]?.errorCode)).toBe("UNKNOWN_TOPIC_ID");
});

test("what was never committed is no error", async () => {
  const nothing = { committedOffset: -1, committedLeaderEpoch: -1, metadata: "", errorCode: 0 };
  const topics = [{ name: topic, partitionIndexes: [0] }];
  const fetched = await broker.ask(apis.offsetFetch, 5, { groupId: "of nobody", topics });
  expect(fetched).toMatchObject({ errorCode: 0, topics: [{ partitions: [nothing] }] });
});

test("a commit of a stranger is refused in words that the version has", async () => {
  const stranger = { groupId: "of nobody", memberId: "me", generation: 3 };
  expect(await commit(8, stranger)).toBe("ILLEGAL_GENERATION");
  expect(await commit(9, stranger)).toBe("GROUP_ID_NOT_FOUND");
  const member = await joinAlone("with a member");
  const { groupId, memberId, generationId: generation } = member;
  expect(await commit(8, { groupId })).toBe("UNKNOWN_MEMBER_ID");
  expect(await commit(8, { groupId, memberId, generation: 9 })).toBe("ILLEGAL_GENERATION");
  expect(await commit(8, { groupId, memberId, generation })).toBe("NONE");
});

test("groups are listed by state and type, and described as what they are", async () => {
  const { memberId } = await joinAlone("classic");
  const heartbeat = {
    groupId: "assigned",
    memberId: "first",
    memberEpoch: 0,
    rebalanceTimeoutMs: 10_000,
    subscribedTopicNames: [topic],
    topicPartitions: [],
  };
  const told = await broker.ask(apis.consumerGroupHeartbeat, 1, heartbeat);
  const all = { topicPartitions: [{ topicId, partitions: [0, 1] }] };
  expect(told).toMatchObject({ errorCode: 0, memberId: "first", memberEpoch: 1, assignment: all });

  const list = async (statesFilter: string[], typesFilter: string[]) => {
    const { groups } = await broker.ask(apis.listGroups, 5, { statesFilter, typesFilter });
    return groups.map(({ groupId }) => groupId);
  };
  expect(await list(["stable"], ["Consumer"])).toEqual(["assigned"]);
  expect(await list(["Stable"], ["classic"])).toContain("classic");
  expect(await list([], [])).toEqual(expect.arrayContaining(["assigned", "classic"]));

  const describe = async (version: number) => {
    const groups = ["classic", "assigned", "of nobody"];
    const described = await broker.ask(apis.describeGroups, version, { groups });
    return described.groups.map((group) => [named(group.errorCode), group.groupState]);
  };
  const stable = ["NONE", "Stable"];
  expect(await describe(5)).toEqual([stable, ["NONE", "Dead"], ["NONE", "Dead"]]);
  const missing = ["GROUP_ID_NOT_FOUND", "Dead"];
  expect(await describe(6)).toEqual([stable, missing, missing]);
  const [classic] = (await broker.ask(apis.describeGroups, 6, { groups: ["classic"] })).groups;
  expect(classic).toMatchObject({ protocolType: "consumer", protocolData: "range" });
  expect(classic?.members).toMatchObject([
    { memberId, clientId: "conversation", memberAssignment: bytes("everything") },
  ]);

  const asked = { groupIds: ["assigned", "classic"], includeAuthorizedOperations: false };
  const { groups } = await broker.ask(apis.consumerGroupDescribe, 1, asked);
  const named0 = { topicPartitions: [{ topicId, topicName: topic, partitions: [0, 1] }] };
  expect(groups[0]).toMatchObject({
    errorCode: 0,
    groupState: "Stable",
    groupEpoch: 1,
    assignorName: "uniform",
    members: [{ memberId: "first", assignment: named0, targetAssignment: named0, memberType: 1 }],
  });
  expect(named(groups[1]?.errorCode)).toBe("GROUP_ID_NOT_FOUND");
});

test("a member of a consumer group who asks for offsets says its epoch, or none", async () => {
  const heartbeat = {
    groupId: "epochs",
    memberId: "me",
    memberEpoch: 0,
    rebalanceTimeoutMs: 10_000,
    subscribedTopicNames: [topic],
    topicPartitions: [],
  };
  const { memberEpoch } = await broker.ask(apis.consumerGroupHeartbeat, 1, heartbeat);
  const fetch = async (epoch: number) => {
    const group = { groupId: "epochs", memberId: "me", memberEpoch: epoch, topics: null };
    const { groups } = await broker.ask(apis.offsetFetch, 9, { groups: [group] });
    return named(groups[0]?.errorCode);
  };
  expect(await fetch(memberEpoch)).toBe("NONE");
  expect(await fetch(memberEpoch + 1)).toBe("STALE_MEMBER_EPOCH");
  expect(await fetch(-1)).toBe("NONE");
});

test("a member of a consumer group brings its own id since v1", async () => {
  const heartbeat = {
    groupId: "ids",
    memberId: "",
    memberEpoch: 0,
    rebalanceTimeoutMs: 10_000,
    subscribedTopicNames: [topic],
    topicPartitions: [],
  };
  const refused = await broker.ask(apis.consumerGroupHeartbeat, 1, heartbeat);
  expect(named(refused.errorCode)).toBe("INVALID_REQUEST");
  const told = await broker.ask(apis.consumerGroupHeartbeat, 0, heartbeat);
  expect(told.memberId).not.toBe("");
});

test("a group is deleted without members only, and its offsets where nobody reads", async () => {
  const { groupId, memberId } = await joinAlone("deleted");
  const remove = async () => {
    const { results } = await broker.ask(apis.deleteGroups, 2, { groupsNames: [groupId] });
    return results.map(({ errorCode }) => named(errorCode));
  };
  expect(await remove()).toEqual(["NON_EMPTY_GROUP"]);
  await broker.ask(apis.leaveGroup, 0, { groupId, memberId });
  expect(await commit(2, { groupId })).toBe("NONE");
  const topics = [{ name: topic, partitions: [{ partitionIndex: 0 }] }];
  const forgotten = await broker.ask(apis.offsetDelete, 0, { groupId, topics });
  expect(forgotten).toMatchObject({ errorCode: 0, topics: [{ partitions: [{ errorCode: 0 }] }] });
  const left = await broker.ask(apis.offsetFetch, 7, { groupId, topics: null });
  expect(left.topics).toEqual([]);
  expect(await remove()).toEqual(["NONE"]);
  expect(await remove()).toEqual(["GROUP_ID_NOT_FOUND"]);
});

test("a small request does not become gigabytes by naming one thing again and again", async () => {
  const groupId = "€".repeat(10_000);
  const times = <T>(count: number, entry: T): T[] => Array.from({ length: count }, () => entry);
  const partitions = times(1_000, { partitionIndex: 0, committedOffset: 7 });
  const request = { groupId, generationIdOrMemberEpoch: -1, topics: [{ name: topic, partitions }] };
  expect(await commit(8, { groupId })).toBe("NONE");

  const topics = [{ name: topic, partitionIndexes: times(1_000, 0) }];
  const answers = [
    await broker.ask(apis.offsetFetch, 8, { groups: [{ groupId, topics }] }),
    await broker.ask(apis.offsetFetch, 8, { groups: times(1_000, { groupId: "a", topics: null }) }),
    await broker.ask(apis.describeGroups, 5, { groups: times(1_000, "a") }),
  ];
  const errors = answers.map(({ groups }) => named(groups[0]?.errorCode));
  expect.soft(errors).toEqual(times(3, "INVALID_REQUEST"));
  expect(named((await broker.ask(apis.offsetDelete, 0, request)).errorCode)).toBe("NONE");
});

test("offsets that are asked for behind a commit are those of the commit", async () => {
  const groupId = "hasty";
  for (const committedOffset of [1, 2, 3]) {
    const partitions = [{ partitionIndex: 0, committedOffset, committedMetadata: "" }];
    const [, fetched] = await Promise.all([
      broker.ask(apis.offsetCommit, 8, {
        groupId,
        memberId: "",
        topics: [{ name: topic, partitions }],
      }),
      broker.ask(apis.offsetFetch, 7, { groupId, topics: null }),
    ]);
    expect(fetched.topics).toMatchObject([{ partitions: [{ committedOffset }] }]);
  }
});
