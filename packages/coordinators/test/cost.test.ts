import { Prng } from "@sordini/base";
import { expect, test } from "vitest";
import {
  defaultSettings,
  emptyImage,
  type GroupCommand,
  plan,
  replay,
  takeOver,
} from "../src/index.ts";
import { emptyRoster, type Roster, withMember } from "../src/roster.ts";
import { smallCluster } from "./cluster.ts";
import { patternsOf } from "./coordinator.ts";

// What a command costs must follow what it changes. The number of objects that the new state does
// not share with the old one tells on any machine, however busy.

const context = {
  now: 0,
  wallMs: 0,
  rng: new Prng(1),
  settings: defaultSettings,
  cluster: smallCluster,
  patterns: patternsOf(smallCluster),
  memberBytes: 0,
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
  return takeOver(image, context);
}

/** Objects in `after` that are not in `before`; a map counts with its entries. */
function madeAnew(before: object, after: object): number {
  const known = new Set<unknown>();
  const walk = (value: unknown, visit: (value: object) => boolean): void => {
    if (typeof value !== "object" || value === null || !visit(value)) return;
    const parts = value instanceof Map ? value.values() : Object.values(value);
    for (const part of parts) walk(part, visit);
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
  expect(madeAnew(before, state)).toBeLessThan(30);
});

function consumerStateWith(members: number) {
  const key = { groupId: "g0" };
  let image = replay(emptyImage, { kind: "consumerGroupMetadata", key, value: { epoch: 1 } });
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
  const part = { memberEpoch: 1, previousMemberEpoch: 0, state: 0 };
  const nothing = { assignedPartitions: [], partitionsPendingRevocation: [] };
  for (let i = 0; i < members; i += 1) {
    const ofMember = { ...key, memberId: `m${i}` };
    image = replay(image, { kind: "consumerGroupMemberMetadata", key: ofMember, value: member });
    const value = { ...part, ...nothing };
    image = replay(image, { kind: "consumerGroupCurrentMemberAssignment", key: ofMember, value });
  }
  return takeOver(image, context);
}

test.each([4, 3_000])("so does one in a consumer group of %i members", (members) => {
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
  expect(madeAnew(before, state)).toBeLessThan(30);
});

test("a member that comes does not copy the protocols of all others", () => {
  const joined = (roster: Roster, memberId: string): Roster => {
    const protocols = [{ name: memberId, metadata: new Uint8Array(0) }];
    const identity = { memberId, instanceId: null, clientId: "", clientHost: "" };
    const times = { sessionTimeoutMs: 0, rebalanceTimeoutMs: 0, deadline: 0 };
    return withMember(roster, { ...identity, ...times, protocols });
  };
  const before = Array.from({ length: 1_000 }, (_, i) => `m${i}`).reduce(joined, emptyRoster);
  expect(madeAnew(before, joined(before, "new"))).toBeLessThan(50);
});
