import { assert, isFailure, Prng } from "@sordini/base";
import { beforeEach, describe, expect, test } from "vitest";
import {
  type GroupCommand,
  type Image,
  listGroups,
  type LoadShareState,
  memberBytesOf,
  offsetBytesOf,
  plan,
  shareBacklogOf,
  shareGroupOf,
  shareGroupsOfDeletedTopics,
  type ShareHeartbeat,
  sharePartitionsOf,
  type WriteShareState,
} from "../../src/groups/index.ts";
import { progressAt } from "../../src/groups/share/group.ts";
import { smallCluster, uuidOf, withoutTopic, withTopic } from "./cluster.ts";
import { Coordinator, isReply, load, type Request } from "./coordinator.ts";

const groupId = "jobs";
const topicId = uuidOf("trains");
const partition = { topicId, partition: 0 };
const deleteGroup = { kind: "deleteGroup", groupId } as const;
const deleteOffsets = {
  kind: "deleteShareOffsets",
  groupId,
  items: [{ topic: "trains" }],
} as const;
const client = { rackId: null, clientId: "worker", clientHost: "/10.0.0.1" };

let coordinator: Coordinator;
beforeEach(() => {
  coordinator = new Coordinator();
  coordinator.cluster = smallCluster;
});

const run = (request: Request) => coordinator.submit(request).plan.reply;
const pass = (ms: number) => [...coordinator.pass(ms)];
const page = (index: number, ...bytes: number[]) => ({ index, content: Uint8Array.from(bytes) });
const manyPages = Array.from({ length: 2_500 }, (_, index) => page(index, 1));

function summaries() {
  const group = shareGroupOf(coordinator.state.image, groupId);
  return group === undefined ? [] : sharePartitionsOf(group, coordinator.cluster);
}

function errorOf(request: Request) {
  const reply = run(request);
  return reply !== null && isFailure(reply) ? reply.error : null;
}

function heartbeat(memberEpoch: number, fields: Partial<ShareHeartbeat> = {}): ShareHeartbeat {
  const member = { ...client, groupId, memberId: "a", memberEpoch };
  const subscribedTopicNames = memberEpoch === 0 ? ["trains"] : null;
  return { kind: "shareHeartbeat", ...member, subscribedTopicNames, ...fields };
}

function loading(fields: Partial<LoadShareState> = {}): LoadShareState {
  return {
    kind: "loadShareState",
    groupId,
    partition,
    leaderEpoch: 0,
    initialOffset: 7,
    ...fields,
  };
}

function loaded(fields: Partial<LoadShareState> = {}) {
  const reply = run(loading(fields));
  assert(isReply(reply, "loadShareState"), "the load must succeed");
  return reply;
}

function write(
  { stateEpoch }: { stateEpoch: number },
  fields: Partial<WriteShareState> = {},
): WriteShareState {
  const state = { stateEpoch, sequence: 1, progress: progressAt(20), pages: [page(0, 1)] };
  return { kind: "writeShareState", groupId, partition, leaderEpoch: 0, ...state, ...fields };
}

function reset(offset: number): GroupCommand {
  return { kind: "alterShareOffsets", groupId, items: [{ topic: "trains", partition: 0, offset }] };
}

function compactedLog() {
  const { log } = coordinator;
  const latest = new Map(log.map((record) => [record.key.join(), record]));
  return log.filter((record) => record.value !== null && latest.get(record.key.join()) === record);
}

describe("membership", () => {
  test("the first heartbeat assigns all partitions, and a later one writes nothing", () => {
    const assignment = [{ topicId, partitions: [0, 1] }];
    expect(run(heartbeat(0))).toMatchObject({ memberEpoch: 1, assignment });
    const second = heartbeat(0, { memberId: "b", wantsAllPartitions: true });
    expect(run(second)).toMatchObject({ assignment });
    coordinator.failOver();
    expect(coordinator.submit(heartbeat(1)).plan).toMatchObject({
      records: [],
      reply: { assignment: null },
    });
  });

  test("a member that has missed responses still gets new partitions", () => {
    run(heartbeat(0));
    for (const partitions of [
      [0, 1, 2],
      [0, 1, 2, 3],
    ]) {
      coordinator.addPartitions("trains", 1);
      run(heartbeat(1));
      expect(run(heartbeat(1))).toMatchObject({ assignment: [{ partitions }] });
    }
  });

  test("a member learns soon of a topic that did not exist when it joined", () => {
    const reply = run(heartbeat(0, { subscribedTopicNames: ["ships"] }));
    expect(reply).toMatchObject({ assignment: [], heartbeatIntervalMs: 1_000 });
    coordinator.cluster = withTopic(coordinator.cluster, "ships", { partitions: 1 });
    expect(run(heartbeat(1))).toMatchObject({ assignment: [{}], heartbeatIntervalMs: 5_000 });
  });

  test.each([
    ["FENCED_MEMBER_EPOCH", heartbeat(2)],
    ["UNKNOWN_MEMBER_ID", heartbeat(1, { memberId: "b" })],
    ["GROUP_ID_NOT_FOUND", heartbeat(1, { groupId: "other" })],
    ["GROUP_MAX_SIZE_REACHED", heartbeat(0, { memberId: "b" })],
    ["INVALID_REQUEST", heartbeat(0, { memberId: "" })],
    ["INVALID_REQUEST", heartbeat(0, { subscribedTopicNames: [] })],
    ["INVALID_REQUEST", heartbeat(-2)],
  ])("a bad heartbeat gets %s and writes nothing", (error, command) => {
    coordinator.settings = { ...coordinator.settings, shareGroupSizeMax: 1 };
    run(heartbeat(0));
    expect(coordinator.submit(command).plan).toMatchObject({ records: [], reply: { error } });
  });

  test("members prevent a reset until they expire, even after a failover", () => {
    run(heartbeat(0));
    pass(40_000);
    coordinator.failOver();
    pass(44_999);
    for (const command of [reset(0), deleteOffsets, deleteGroup])
      expect(errorOf(command)).toBe("NON_EMPTY_GROUP");
    pass(1);
    expect(errorOf(reset(0))).toBeNull();
    expect(memberBytesOf(coordinator.state, groupId)).toBe(0);
  });
});

describe("progress", () => {
  beforeEach(() => void run(heartbeat(0)));

  test("the first load fixes the start, which never expires", () => {
    loaded();
    coordinator.failOver();
    pass(365 * 86_400_000);
    expect(listGroups(coordinator.state)).toMatchObject([{ type: "share", state: "Empty" }]);
    expect(loaded({ initialOffset: 99 }).progress.start).toBe(7);
  });

  test("a partition that was added later starts at 0", () => {
    coordinator.addPartitions("trains", 1);
    run(heartbeat(1));
    expect(summaries().map(({ progress }) => progress)).toEqual([null, null, progressAt(0)]);
    expect(loaded({ partition: { topicId, partition: 2 } }).progress.start).toBe(0);
  });

  test("a delayed write changes nothing, and one that follows a lost write is fenced", () => {
    const state = loaded();
    run(write(state));
    const second = { progress: progressAt(30), pages: [page(0), page(1, 2)] };
    run(write(state, { sequence: 2, ...second }));
    expect(errorOf(write(state))).toBeNull();
    expect(errorOf(write(state, { sequence: 4 }))).toBe("FENCED_STATE_EPOCH");
    expect(loaded()).toMatchObject({ progress: { next: 30 }, pages: [page(1, 2)] });
  });

  test("a new leader fences the old one", () => {
    const old = loaded();
    loaded({ leaderEpoch: 1 });
    coordinator.failOver();
    expect(errorOf(write(old))).toBe("FENCED_STATE_EPOCH");
    expect(errorOf(loading())).toBe("FENCED_LEADER_EPOCH");
  });

  test.each([reset(7), reset(-1), deleteOffsets, deleteGroup])(
    "$kind fences the leader and discards all pages at once",
    (command) => {
      const old = loaded();
      run(write(old, { pages: manyPages }));
      run(heartbeat(-1));
      run(command);
      coordinator.failOver();
      expect(errorOf(write(old))).toBe("FENCED_STATE_EPOCH");
      const state = loaded();
      expect(state).toMatchObject({ progress: progressAt(7), pages: [] });
      run(write(state, { pages: [page(5, 9)] }));
      pass(0);
      expect(loaded().pages).toEqual([page(5, 9)]);
      expect(compactedLog()).toHaveLength(4);
    },
  );

  test("deleting the topic and then the group leaves no record", () => {
    run(write(loaded(), { pages: manyPages }));
    run(heartbeat(-1));
    coordinator.cluster = withoutTopic(coordinator.cluster, "trains");
    expect(shareGroupsOfDeletedTopics(coordinator.state.image, coordinator.cluster)).toEqual([
      groupId,
    ]);
    run({ kind: "wakeGroup", groupId });
    pass(0);
    expect(compactedLog()).toHaveLength(1);
    run(deleteGroup);
    expect([compactedLog(), listGroups(coordinator.state)]).toEqual([[], []]);
    expect(offsetBytesOf(coordinator.state.image, groupId)).toBe(0);
  });

  test("I86: the progress survives a quorum recovery that loses its topic", () => {
    run(write(loaded()));
    const { cluster } = coordinator;
    coordinator.cluster = { ...withoutTopic(cluster, "trains"), deletedTopics: [] };
    coordinator.failOver();
    run({ kind: "wakeGroup", groupId });
    coordinator.cluster = cluster;
    const expected = { progress: { next: 20 }, pages: [page(0, 1)] };
    expect(loaded({ initialOffset: 100 })).toMatchObject(expected);
  });

  test("a failed write leaves the sessions alone, and can be repeated", () => {
    const state = loaded();
    const sessions = coordinator.state.liveGroups.get(groupId);
    coordinator.submit(write(state), { commits: false });
    expect(coordinator.state.liveGroups.get(groupId)).toBe(sessions);
    run(write(state));
    expect(loaded().progress.next).toBe(20);
  });

  test("a full budget refuses new groups, members and partitions, but no write", () => {
    const state = loaded();
    const full = { used: 1, limit: 1 };
    const replyTo = (command: GroupCommand, share = "offsetPortion") =>
      plan(coordinator.state, command, { ...coordinator.context, [share]: full }).reply;
    const refused = { error: "COORDINATOR_NOT_AVAILABLE" };
    expect(replyTo(heartbeat(0, { groupId: "new" }))).toMatchObject(refused);
    expect(replyTo(heartbeat(0, { memberId: "b" }), "memberPortion")).toMatchObject(refused);
    expect(replyTo(loading({ partition: { topicId, partition: 1 } }))).toMatchObject(refused);
    for (const command of [write(state), loading(), heartbeat(1), heartbeat(-1)])
      expect(replyTo(command)).not.toHaveProperty("error");
  });

  test("the locks of a former leader count as ready, unless it was re-elected", () => {
    const progress = { ...progressAt(20), counts: { ...progressAt(0).counts, active: 3 } };
    const state = loaded({ leaderEpoch: -1 });
    run(write(state, { progress, leaderEpoch: -1 }));
    expect(summaries()[0]?.progress?.counts).toMatchObject({ ready: 3, active: 0 });
    run(write(state, { progress, sequence: 2 }));
    expect(summaries()[0]?.progress).toEqual(progress);
  });
});

test.each([
  [0, 30, { start: 10, lag: 15, counts: { ready: 12, active: 3, expired: 0 } }],
  [0, 15, { start: 10, lag: 5 }],
  [19, 30, { start: 19, lag: 11, counts: { expired: 4 } }],
  [25, 30, { start: 25, lag: 5, counts: { ready: 5, active: 0, expired: 10 } }],
])("the backlog respects a log from %i to %i", (logStart, highWatermark, expected) => {
  const counts = { ...progressAt(0).counts, ready: 2, active: 3 };
  const progress = { ...progressAt(20), start: 10, counts };
  expect(shareBacklogOf(progress, { logStart, highWatermark })).toMatchObject(expected);
});

test("a new coordinator computes the planned image, however far the log is compacted", () => {
  const rng = new Prng(3);
  const below = (count: number) => rng.uint32() % count;
  const writeNext = () => {
    const [stored] = shareGroupOf(coordinator.state.image, groupId)?.partitions.values() ?? [];
    const pages = [page(below(3), below(9)), page(3 + below(2), 1), page(5 - below(2) * 5)];
    if (stored?.state) run(write(stored.state, { sequence: stored.state.sequence + 1, pages }));
  };
  const commands = [
    heartbeat(0),
    heartbeat(-1),
    loading(),
    loading(),
    reset(3),
    deleteOffsets,
    deleteGroup,
  ];
  const steps = [
    ...commands.map((each) => () => run(each)),
    writeNext,
    writeNext,
    () => pass(30_000),
  ];
  for (let step = 0; step < 200; step += 1) {
    steps[below(steps.length)]?.();
    const live = new Set(compactedLog());
    const cleanEnd = below(coordinator.log.length + 1);
    const partly = coordinator.log.filter((record, index) => index >= cleanEnd || live.has(record));
    const expected = contentOf(coordinator.state.image);
    expect(contentOf(load(partly))).toEqual(expected);
    expect(contentOf(load([...live]))).toEqual(expected);
  }
});

/** Converts the maps to objects, because the shape of a PersistentMap depends on its history. */
function contentOf({ groups }: Image): unknown {
  const replacer = (_: string, value: object | null) =>
    value instanceof groups.constructor ? Object.fromEntries(value as typeof groups) : value;
  return JSON.parse(JSON.stringify(groups, replacer));
}
