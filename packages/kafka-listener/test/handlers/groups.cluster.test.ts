import { errorName } from "@sordini/base";
import { Client } from "@sordini/client";
import { type Cluster, startCluster } from "@sordini/testing";
import { apis, zeroUuid } from "@sordini/wire";
import { afterAll, beforeAll, expect, test, vi } from "vitest";
import { Conversation } from "../conversation.ts";

// Sends raw group requests, and checks the details that clients rely on.

let cluster: Cluster;
let broker: Conversation;
let topicId = zeroUuid;
const topic = "flights";

beforeAll(async () => {
  cluster = await startCluster({ brokers: 1 });
  broker = await Conversation.open(cluster.bootstrap);
  await using client = new Client({ bootstrap: cluster.bootstrap });
  const admin = client.admin();
  await admin.createTopics([{ name: topic, partitions: 2 }]);
  const { topics } = await broker.send(apis.metadata, 12, { topics: [{ name: topic }] });
  topicId = topics[0]?.topicId ?? zeroUuid;
  const isReady = async (): Promise<boolean> => {
    const found = await broker.send(apis.findCoordinator, 4, {
      keyType: 0,
      coordinatorKeys: ["a"],
    });
    if (found.coordinators[0]?.errorCode !== 0) return false;
    const groups = [{ groupId: "a", memberId: null, topics: [] }];
    const fetched = await broker.send(apis.offsetFetch, 8, { groups });
    return fetched.groups[0]?.errorCode === 0;
  };
  await vi.waitUntil(isReady, { timeout: 60_000 });
});
afterAll(async () => {
  broker.close();
  await cluster.close();
});

const nameOf = (code: number | undefined) => errorName(code ?? -1);
const bytes = (text: string) => new Uint8Array(Buffer.from(text));

interface Join {
  readonly groupId: string;
  readonly version?: number;
  readonly memberId?: string;
  readonly groupInstanceId?: string;
  readonly by?: Conversation;
}

async function join({ version = 9, by = broker, memberId = "", ...fields }: Join) {
  return by.send(apis.joinGroup, version, {
    memberId,
    sessionTimeoutMs: 10_000,
    rebalanceTimeoutMs: 10_000,
    protocolType: "consumer",
    protocols: [{ name: "range", metadata: bytes("all") }],
    ...fields,
  });
}

/** Joins and syncs as the only member of a group. */
async function joinAlone(groupId: string, version = 3) {
  const { memberId, generationId } = await join({ groupId, version });
  const member = { groupId, memberId, generationId };
  const assignments = [{ memberId, assignment: bytes("everything") }];
  const synced = await broker.send(apis.syncGroup, 3, { ...member, assignments });
  expect(Buffer.from(synced.assignment).toString()).toBe("everything");
  return member;
}

interface Commit {
  readonly groupId: string;
  readonly memberId?: string;
  readonly generation?: number;
  readonly partition?: number;
}

async function commit(version: number, { memberId = "", generation = -1, ...fields }: Commit) {
  const { groupId, partition: partitionIndex = 0 } = fields;
  const partitions = [{ partitionIndex, committedOffset: 7, committedMetadata: "seven" }];
  const { topics } = await broker.send(apis.offsetCommit, version, {
    groupId,
    memberId,
    generationIdOrMemberEpoch: generation,
    topics: [{ name: topic, topicId, partitions }],
  });
  return nameOf(topics[0]?.partitions[0]?.errorCode);
}

test("a new member must rejoin with its id since v4, and joins immediately before v4", async () => {
  const old = await join({ groupId: "old", version: 3 });
  expect(old).toMatchObject({ errorCode: 0, generationId: 1, protocolName: "range" });
  expect(old.leader).toBe(old.memberId);
  const refused = await join({ groupId: "new" });
  expect(nameOf(refused.errorCode)).toBe("MEMBER_ID_REQUIRED");
  expect(refused.memberId).toMatch(/^conversation-/);
  const joined = await join({ groupId: "new", memberId: refused.memberId });
  expect(joined).toMatchObject({ errorCode: 0, generationId: 1, protocolType: "consumer" });
  expect(joined.members).toMatchObject([{ memberId: refused.memberId, metadata: bytes("all") }]);
});

test("a join waits for the other members, and blocks only its own connection", async () => {
  const groupId = "waiting";
  const first = await joinAlone(groupId);
  const other = await Conversation.open(cluster.bootstrap);
  const second = join({ groupId, version: 3, by: other });
  const beat = async () => nameOf((await broker.send(apis.heartbeat, 3, first)).errorCode);
  await expect.poll(beat).toBe("REBALANCE_IN_PROGRESS");
  const [again, joined] = await Promise.all([
    join({ groupId, version: 3, memberId: first.memberId }),
    second,
  ]);
  expect([again.generationId, joined.generationId]).toEqual([2, 2]);
  expect([again.members.length, joined.members.length]).toEqual([2, 0]);
  other.close();
});

test("members leave one at a time before v3, and also by instance id since v3", async () => {
  const groupId = "leaving";
  const { memberId } = await joinAlone(groupId);
  const one = (id: string) => broker.send(apis.leaveGroup, 2, { groupId, memberId: id });
  expect(nameOf((await one("unknown")).errorCode)).toBe("UNKNOWN_MEMBER_ID");
  expect(nameOf((await one(memberId)).errorCode)).toBe("NONE");
  await join({ groupId, groupInstanceId: "static" });
  const members = ["static", "unknown"].map((groupInstanceId) => ({
    memberId: "",
    groupInstanceId,
  }));
  const left = await broker.send(apis.leaveGroup, 5, { groupId, members });
  expect(left.errorCode).toBe(0);
  const errors = left.members.map(({ errorCode }) => nameOf(errorCode));
  expect(errors).toEqual(["NONE", "UNKNOWN_MEMBER_ID"]);
});

test("a sync must name the protocol of its generation", async () => {
  const member = await joinAlone("syncing");
  const sync = async (protocolName: string | null) => {
    const request = { ...member, protocolType: "consumer", protocolName, assignments: [] };
    return broker.send(apis.syncGroup, 5, request);
  };
  expect(nameOf((await sync(null)).errorCode)).toBe("INCONSISTENT_GROUP_PROTOCOL");
  expect(nameOf((await sync("other")).errorCode)).toBe("INCONSISTENT_GROUP_PROTOCOL");
  expect(await sync("range")).toMatchObject({ errorCode: 0, protocolName: "range" });
});

test("offsets are committed and fetched, by topic names and by ids", async () => {
  const groupId = "committing";
  expect(await commit(2, { groupId })).toBe("NONE");
  expect(await commit(10, { groupId, partition: 1 })).toBe("NONE");
  expect(await commit(10, { groupId, partition: 2 })).toBe("UNKNOWN_TOPIC_OR_PARTITION");
  const seven = { committedOffset: 7, metadata: "seven", errorCode: 0 };
  const both = [0, 1].map((partitionIndex) => ({ partitionIndex, ...seven }));
  const old = await broker.send(apis.offsetFetch, 7, { groupId, topics: null });
  expect(old.topics).toMatchObject([{ name: topic, partitions: both }]);
  const groups = [{ groupId, memberId: null, topics: null }];
  const fetched = await broker.send(apis.offsetFetch, 10, { groups });
  expect(fetched.groups).toMatchObject([{ groupId, topics: [{ topicId, partitions: both }] }]);
});

test("an unknown topic id fails the partitions of that topic", async () => {
  const groupId = "committing";
  const unknown = Buffer.alloc(16, 7).toString("base64url");
  const partitions = [{ partitionIndex: 0, committedOffset: 7, committedMetadata: null }];
  const topics = [{ topicId: unknown, partitions }];
  const committed = await broker.send(apis.offsetCommit, 10, { groupId, memberId: "", topics });
  const [ofCommit] = committed.topics;
  expect(ofCommit?.topicId).toBe(unknown);
  expect(nameOf(ofCommit?.partitions[0]?.errorCode)).toBe("UNKNOWN_TOPIC_ID");
  const fields = [{ topicId: unknown, partitionIndexes: [0] }];
  const groups = [{ groupId, memberId: null, topics: fields }];
  const fetched = await broker.send(apis.offsetFetch, 10, { groups });
  const [ofFetch] = fetched.groups[0]?.topics ?? [];
  expect(ofFetch?.topicId).toBe(unknown);
  expect(nameOf(ofFetch?.partitions[0]?.errorCode)).toBe("UNKNOWN_TOPIC_ID");
});

test("fetching an offset that was never committed is not an error", async () => {
  const noOffset = { committedOffset: -1, committedLeaderEpoch: -1, metadata: "", errorCode: 0 };
  const topics = [{ name: topic, partitionIndexes: [0] }];
  const fetched = await broker.send(apis.offsetFetch, 5, { groupId: "missing", topics });
  expect(fetched).toMatchObject({ errorCode: 0, topics: [{ partitions: [noOffset] }] });
});

test("a commit from a non-member is refused with an error that its version knows", async () => {
  const nonMember = { groupId: "missing", memberId: "me", generation: 3 };
  expect(await commit(8, nonMember)).toBe("ILLEGAL_GENERATION");
  expect(await commit(9, nonMember)).toBe("GROUP_ID_NOT_FOUND");
  const member = await joinAlone("with a member");
  const { groupId, memberId, generationId: generation } = member;
  expect(await commit(8, { groupId })).toBe("UNKNOWN_MEMBER_ID");
  expect(await commit(8, { groupId, memberId, generation: 9 })).toBe("ILLEGAL_GENERATION");
  expect(await commit(8, { groupId, memberId, generation })).toBe("NONE");
});

test("groups are filtered by state and type, and described by their protocol", async () => {
  const { memberId } = await joinAlone("classic");
  const heartbeat = {
    groupId: "assigned",
    memberId: "first",
    memberEpoch: 0,
    rebalanceTimeoutMs: 10_000,
    subscribedTopicNames: [topic],
    topicPartitions: [],
  };
  const response = await broker.send(apis.consumerGroupHeartbeat, 1, heartbeat);
  const all = { topicPartitions: [{ topicId, partitions: [0, 1] }] };
  expect(response).toMatchObject({
    errorCode: 0,
    memberId: "first",
    memberEpoch: 1,
    assignment: all,
  });

  const list = async (statesFilter: string[], typesFilter: string[]) => {
    const { groups } = await broker.send(apis.listGroups, 5, { statesFilter, typesFilter });
    return groups.map(({ groupId }) => groupId);
  };
  expect(await list(["stable"], ["Consumer"])).toEqual(["assigned"]);
  expect(await list(["Stable"], ["classic"])).toContain("classic");
  expect(await list([], [])).toEqual(expect.arrayContaining(["assigned", "classic"]));

  const describe = async (version: number) => {
    const groups = ["classic", "assigned", "missing"];
    const described = await broker.send(apis.describeGroups, version, { groups });
    return described.groups.map((group) => [nameOf(group.errorCode), group.groupState]);
  };
  const stable = ["NONE", "Stable"];
  expect(await describe(5)).toEqual([stable, ["NONE", "Dead"], ["NONE", "Dead"]]);
  const missing = ["GROUP_ID_NOT_FOUND", "Dead"];
  expect(await describe(6)).toEqual([stable, missing, missing]);
  const [classic] = (await broker.send(apis.describeGroups, 6, { groups: ["classic"] })).groups;
  expect(classic).toMatchObject({ protocolType: "consumer", protocolData: "range" });
  expect(classic?.members).toMatchObject([
    { memberId, clientId: "conversation", memberAssignment: bytes("everything") },
  ]);

  const fields = { groupIds: ["assigned", "classic"], includeAuthorizedOperations: false };
  const { groups } = await broker.send(apis.consumerGroupDescribe, 1, fields);
  const assignment = { topicPartitions: [{ topicId, topicName: topic, partitions: [0, 1] }] };
  expect(groups[0]).toMatchObject({
    errorCode: 0,
    groupState: "Stable",
    groupEpoch: 1,
    assignorName: "uniform",
    members: [
      { memberId: "first", assignment: assignment, targetAssignment: assignment, memberType: 1 },
    ],
  });
  expect(nameOf(groups[1]?.errorCode)).toBe("GROUP_ID_NOT_FOUND");
});

test("a KIP-848 member fetches offsets with its current epoch or with none", async () => {
  const heartbeat = {
    groupId: "epochs",
    memberId: "me",
    memberEpoch: 0,
    rebalanceTimeoutMs: 10_000,
    subscribedTopicNames: [topic],
    topicPartitions: [],
  };
  const { memberEpoch } = await broker.send(apis.consumerGroupHeartbeat, 1, heartbeat);
  const fetch = async (epoch: number) => {
    const group = { groupId: "epochs", memberId: "me", memberEpoch: epoch, topics: null };
    const { groups } = await broker.send(apis.offsetFetch, 9, { groups: [group] });
    return nameOf(groups[0]?.errorCode);
  };
  expect(await fetch(memberEpoch)).toBe("NONE");
  expect(await fetch(memberEpoch + 1)).toBe("STALE_MEMBER_EPOCH");
  expect(await fetch(-1)).toBe("NONE");
});

test("a member of a consumer group must generate its own id since v1", async () => {
  const heartbeat = {
    groupId: "ids",
    memberId: "",
    memberEpoch: 0,
    rebalanceTimeoutMs: 10_000,
    subscribedTopicNames: [topic],
    topicPartitions: [],
  };
  const refused = await broker.send(apis.consumerGroupHeartbeat, 1, heartbeat);
  expect(nameOf(refused.errorCode)).toBe("INVALID_REQUEST");
  const response = await broker.send(apis.consumerGroupHeartbeat, 0, heartbeat);
  expect(response.memberId).not.toBe("");
});

test("only an empty group can be deleted, and its offsets can be deleted separately", async () => {
  const { groupId, memberId } = await joinAlone("deleted");
  const remove = async () => {
    const { results } = await broker.send(apis.deleteGroups, 2, { groupsNames: [groupId] });
    return results.map(({ errorCode }) => nameOf(errorCode));
  };
  expect(await remove()).toEqual(["NON_EMPTY_GROUP"]);
  await broker.send(apis.leaveGroup, 0, { groupId, memberId });
  expect(await commit(2, { groupId })).toBe("NONE");
  const topics = [{ name: topic, partitions: [{ partitionIndex: 0 }] }];
  const forgotten = await broker.send(apis.offsetDelete, 0, { groupId, topics });
  expect(forgotten).toMatchObject({ errorCode: 0, topics: [{ partitions: [{ errorCode: 0 }] }] });
  const left = await broker.send(apis.offsetFetch, 7, { groupId, topics: null });
  expect(left.topics).toEqual([]);
  expect(await remove()).toEqual(["NONE"]);
  expect(await remove()).toEqual(["GROUP_ID_NOT_FOUND"]);
});

test("a request that repeats one item many times cannot inflate the response", async () => {
  const groupId = "€".repeat(10_000);
  const times = <T>(count: number, entry: T): T[] => Array.from({ length: count }, () => entry);
  const partitions = times(1_000, { partitionIndex: 0, committedOffset: 7 });
  const request = { groupId, generationIdOrMemberEpoch: -1, topics: [{ name: topic, partitions }] };
  expect(await commit(8, { groupId })).toBe("NONE");

  const topics = [{ name: topic, partitionIndexes: times(1_000, 0) }];
  const responses = [
    await broker.send(apis.offsetFetch, 8, { groups: [{ groupId, topics }] }),
    await broker.send(apis.offsetFetch, 8, {
      groups: times(1_000, { groupId: "a", topics: null }),
    }),
    await broker.send(apis.describeGroups, 5, { groups: times(1_000, "a") }),
  ];
  const errors = responses.map(({ groups }) => nameOf(groups[0]?.errorCode));
  expect.soft(errors).toEqual(times(3, "INVALID_REQUEST"));
  expect(nameOf((await broker.send(apis.offsetDelete, 0, request)).errorCode)).toBe("NONE");
});

test("an OffsetFetch pipelined behind a commit returns the committed offset", async () => {
  const groupId = "hasty";
  for (const committedOffset of [1, 2, 3]) {
    const partitions = [{ partitionIndex: 0, committedOffset, committedMetadata: "" }];
    const [, fetched] = await Promise.all([
      broker.send(apis.offsetCommit, 8, {
        groupId,
        memberId: "",
        topics: [{ name: topic, partitions }],
      }),
      broker.send(apis.offsetFetch, 7, { groupId, topics: null }),
    ]);
    expect(fetched.topics).toMatchObject([{ partitions: [{ committedOffset }] }]);
  }
});
