import { Prng } from "@sordini/base";
import { expect, test } from "vitest";
import {
  emptyImage,
  emptyState,
  type GroupCommand,
  groupIdsOf,
  plan,
  replay,
  rebuild,
} from "../../src/groups/index.ts";
import {
  emptyMembership,
  type ClassicMembership,
  withMember,
} from "../../src/groups/live-group.ts";
import { smallCluster } from "./cluster.ts";
import { patternsOf } from "./coordinator.ts";
import { defaultSettings } from "./default-settings.ts";

// The cost of a command must be proportional to what it changes. These tests count the objects that
// the new state does not share with the old one, which is independent of machine load.

const context = {
  now: 0,
  wallMs: 0,
  rng: new Prng(1),
  settings: defaultSettings,
  cluster: smallCluster,
  patterns: patternsOf(smallCluster),
  memberPortion: { used: 0, limit: 256 << 20 },
};

function stateWith({ groups, members }: { groups: number; members: number }) {
  let image = emptyImage;
  for (let group = 0; group < groups; group += 1) {
    const value = {
      protocolType: "consumer",
      generation: 1,
      protocol: "range",
      leader: "m0",
      currentStateTimestamp: 0,
      members: Array.from({ length: members }, (_, i) => ({
        memberId: `m${i}`,
        groupInstanceId: null,
        clientId: "c",
        clientHost: "/",
        rebalanceTimeout: 60_000,
        sessionTimeout: 45_000,
        subscription: new Uint8Array(0),
        assignment: new Uint8Array(0),
      })),
    };
    image = replay(image, { kind: "groupMetadata", key: { group: `g${group}` }, value });
  }
  return rebuild({ ...emptyState, image }, groupIdsOf(image), context);
}

/** Counts the objects in `after` that are not in `before`. A Map counts once for each entry. */
function newObjects(before: object, after: object): number {
  const known = new Set<unknown>();
  const walk = (value: unknown, visit: (value: object) => boolean): void => {
    if (typeof value !== "object" || value === null || !visit(value)) return;
    const children = value instanceof Map ? value.values() : Object.values(value);
    for (const child of children) walk(child, visit);
  };
  walk(before, (value) => !known.has(value) && known.add(value) !== undefined);
  let count = 0;
  walk(after, (value) => {
    if (known.has(value)) return false;
    known.add(value);
    count += value instanceof Map ? value.size : 1;
    return true;
  });
  return count;
}

test.each([
  { groups: 1, members: 4 },
  { groups: 1, members: 3_000 },
  { groups: 3_000, members: 1 },
])("a heartbeat costs the same with $groups groups of $members members", (size) => {
  const before = stateWith(size);
  const heartbeat: GroupCommand = {
    kind: "heartbeat",
    groupId: "g0",
    memberId: "m0",
    instanceId: null,
    generation: 1,
  };
  const { state, reply, records } = plan(before, heartbeat, { ...context, now: 5 });
  expect([reply, records]).toEqual([{ kind: "done" }, []]);
  expect(newObjects(before, state)).toBeLessThan(30);
});

function consumerStateWith(members: number) {
  const key = { groupId: "g0" };
  let image = replay(emptyImage, {
    kind: "consumerGroupMetadata",
    key,
    value: { epoch: 1 },
  });
  const member = {
    instanceId: null,
    rackId: null,
    clientId: "c",
    clientHost: "/",
    subscribedTopicNames: ["flights"],
    subscribedTopicRegex: null,
    rebalanceTimeoutMs: 60_000,
    serverAssignor: null,
    classicMemberMetadata: null,
  };
  const child = { memberEpoch: 1, previousMemberEpoch: 0, state: 0 };
  const nothing = { assignedPartitions: [], partitionsPendingRevocation: [] };
  for (let i = 0; i < members; i += 1) {
    const ofMember = { ...key, memberId: `m${i}` };
    image = replay(image, { kind: "consumerGroupMemberMetadata", key: ofMember, value: member });
    const value = { ...child, ...nothing };
    image = replay(image, { kind: "consumerGroupCurrentMemberAssignment", key: ofMember, value });
  }
  return rebuild({ ...emptyState, image }, groupIdsOf(image), context);
}

test.each([4, 3_000])("a heartbeat costs the same in a consumer group of %i members", (members) => {
  const before = consumerStateWith(members);
  const heartbeat: GroupCommand = {
    kind: "consumerHeartbeat",
    groupId: "g0",
    memberId: "m0",
    memberEpoch: 1,
    instanceId: null,
    rackId: null,
    clientId: "c",
    clientHost: "/",
    rebalanceTimeoutMs: null,
    subscribedTopicNames: null,
    subscribedTopicRegex: null,
    serverAssignor: null,
    owned: null,
  };
  const { state, reply, records } = plan(before, heartbeat, context);
  expect([reply, records]).toMatchObject([{ memberEpoch: 1, assignment: null }, []]);
  expect(newObjects(before, state)).toBeLessThan(30);
});

test("a new member does not copy the protocols of all other members", () => {
  const joined = (membership: ClassicMembership, memberId: string): ClassicMembership => {
    const protocols = [{ name: memberId, metadata: new Uint8Array(0) }];
    const identity = { memberId, instanceId: null, clientId: "", clientHost: "" };
    const times = { sessionTimeoutMs: 0, rebalanceTimeoutMs: 0, deadline: 0 };
    return withMember(membership, { ...identity, ...times, protocols });
  };
  const before = Array.from({ length: 1_000 }, (_, i) => `m${i}`).reduce(joined, emptyMembership);
  expect(newObjects(before, joined(before, "new"))).toBeLessThan(50);
});
