import { assert, Prng } from "@sordini/base";
import { beforeEach, expect, test } from "vitest";
import { describeShareGroup, type ShareHeartbeat } from "../../src/groups/index.ts";
import { smallCluster, uuidOf, withoutTopic, withTopic } from "./cluster.ts";
import { Coordinator, isReply } from "./coordinator.ts";

const groupId = "workers";
let coordinator: Coordinator;
/** What each running member has learned from its responses. */
let members: Map<string, { request: ShareHeartbeat; partitions: string[] }>;

beforeEach(() => {
  coordinator = new Coordinator();
  const cluster = withTopic(smallCluster, "x", { partitions: 3 });
  coordinator.cluster = withTopic(cluster, "y", { partitions: 2 });
  members = new Map();
});

function join(memberId: string, fields: Partial<ShareHeartbeat> = {}): void {
  const client = { rackId: null, clientId: "worker", clientHost: "/10.0.0.1" };
  const member = { groupId, memberId, memberEpoch: 0, subscribedTopicNames: ["x"], ...fields };
  const request = { kind: "shareHeartbeat", ...client, ...member } as const;
  members.set(memberId, { request, partitions: [] });
  heartbeat(memberId);
}

function leave(memberId: string): void {
  coordinator.submit({ ...members.get(memberId)!.request, memberEpoch: -1 });
  members.delete(memberId);
}

function heartbeat(memberId: string): void {
  const member = members.get(memberId)!;
  const { reply, records } = coordinator.submit(member.request).plan;
  assert(isReply(reply, "shareHeartbeat"), "the heartbeat must succeed");
  assert(records.filter(({ kind }) => kind === "shareMember").length <= 1, "it stores one member");
  const { memberEpoch, assignment } = reply;
  member.request = { ...member.request, memberEpoch, subscribedTopicNames: null };
  if (assignment === null) return;
  member.partitions = assignment.flatMap(({ topicId, partitions }) =>
    partitions.map((partition) => `${topicId === uuidOf("x") ? "x" : "y"}${partition}`),
  );
}

/** Lets a heartbeat interval pass, and returns the partitions of each member. */
function round(): string[][] {
  Array.from(coordinator.pass(5_000));
  for (const memberId of members.keys()) heartbeat(memberId);
  return [...members.values()].map(({ partitions }) => partitions);
}

function joinThree(): string[][] {
  for (const memberId of ["a", "b", "c"]) join(memberId);
  return round();
}

test("three members get one partition each, so that none waits at an idle broker", () => {
  expect(joinThree().map(String).sort()).toEqual(["x0", "x1", "x2"]);
  const member = { assigned: [{ partitions: [expect.any(Number)] }] };
  expect(describeShareGroup(coordinator.state, groupId)).toMatchObject({
    members: [member, member, member],
  });
});

test("a member that asks for all partitions gets them, and takes none from the others", () => {
  const before = joinThree();
  join("sdk", { wantsAllPartitions: true });
  coordinator.failOver();
  expect(round()).toEqual([...before, ["x0", "x1", "x2"]]);
});

test("further members move no partition", () => {
  let before = joinThree();
  for (const memberId of ["0", "z", "1", "y", "2"]) {
    join(memberId);
    const after = round();
    expect(after.slice(0, -1)).toEqual(before);
    before = after;
  }
});

test("a silent member's partitions move on after two intervals, and it can return", () => {
  const before = joinThree();
  const silent = members.get("c")!;
  members.delete("c");
  expect(round().flat()).toHaveLength(2);
  expect(round().flat().sort()).toEqual(["x0", "x1", "x2"]);
  members.set("c", silent);
  heartbeat("c");
  expect(round()).toEqual(before);
});

test("a member gets its new partitions although a response is lost or a write fails", () => {
  joinThree();
  leave("c");
  leave("b");
  const { request } = members.get("a")!;
  coordinator.submit(request, { commits: false });
  coordinator.submit(request);
  expect(round()).toEqual([["x0", "x1", "x2"]]);
});

test("members get only the existing topics to which they subscribe", () => {
  join("a");
  join("b", { subscribedTopicNames: ["y"] });
  expect(round().map(String)).toEqual(["x0,x1,x2", "y0,y1"]);
  join("a", { subscribedTopicNames: ["y"] });
  expect(round().map(String).sort()).toEqual(["y0", "y1"]);
  coordinator.cluster = withoutTopic(coordinator.cluster, "y");
  expect(round()).toEqual([[], []]);
});

test("a heartbeat in a stable group does not run the assignor", () => {
  const targets = () => {
    const live = coordinator.state.liveGroups.get(groupId);
    return live?.type === "consumer" ? live.shareTargets?.targets : undefined;
  };
  joinThree();
  const before = targets();
  for (let i = 0; i < 5; i++) round();
  expect(before?.size).toBe(3);
  expect(targets()).toBe(before);
});

test.each([4, 12, 30])("up to %i members stay balanced, and a failover moves nothing", (size) => {
  const rng = new Prng(size);
  const spreadOf = (counts: number[]) => Math.max(...counts) - Math.min(...counts);
  const subscription = { subscribedTopicNames: ["x", "y"] };
  let partitionCount = 5;
  join("first", subscription);
  for (let step = 1; step <= 40; step++) {
    const memberId = `m${rng.uint32() % (size - 1)}`;
    if (members.has(memberId)) leave(memberId);
    else join(memberId, subscription);
    if (step % 15 === 0) {
      coordinator.addPartitions("x", 1);
      partitionCount += 1;
    }
    if (step % 4 === 0) coordinator.failOver();
    const assignments = round();
    const byPartition = [...Map.groupBy(assignments.flat(), String).values()];
    expect(byPartition).toHaveLength(partitionCount);
    expect(assignments.flat()).toHaveLength(Math.max(partitionCount, members.size));
    expect(spreadOf(assignments.map(({ length }) => length))).toBeLessThanOrEqual(1);
    expect(spreadOf(byPartition.map(({ length }) => length))).toBeLessThanOrEqual(1);
    if (step % 3 === 0) coordinator.failOver();
    expect(round()).toEqual(assignments);
  }
});
