import { preferredPartitionsMax } from "@sordini/base";
import { expect, test } from "vitest";
import type { ConsumerHeartbeat } from "../../src/groups/index.ts";
import { uuidOf } from "./cluster.ts";
import { newWorld, play } from "./play.ts";
import type { World } from "./world.ts";

function heartbeat({ coordinator }: World, fields: Partial<ConsumerHeartbeat>) {
  return coordinator.submit({
    kind: "consumerHeartbeat",
    groupId: "g",
    memberId: "anna",
    memberEpoch: 0,
    instanceId: null,
    rackId: null,
    clientId: "",
    clientHost: "",
    rebalanceTimeoutMs: 10_000,
    subscribedTopicNames: ["flights"],
    subscribedTopicRegex: null,
    serverAssignor: "copartitioned",
    owned: [],
    ...fields,
  }).plan;
}

function preferenceOf({ coordinator }: World) {
  const live = coordinator.state.liveGroups.get("g");
  return live?.type === "consumer" ? live.preferences.get("anna") : undefined;
}

const preferred = [{ topic: "flights", partitions: [1, 2] }];

test("a preference writes no record, and its memory is counted until the member leaves", () => {
  const world = newWorld();
  heartbeat(world, {});
  const bytes = world.coordinator.context.memberPortion.used;
  const { records, reply } = heartbeat(world, { memberEpoch: 1, preferred });
  expect([records, reply]).toMatchObject([[], { memberEpoch: 1 }]);
  expect(world.coordinator.context.memberPortion.used).toBeGreaterThan(bytes);
  heartbeat(world, { memberEpoch: -1 });
  expect(world.coordinator.context.memberPortion.used).toBe(0);
});

test("partitions that do not exist or that exceed the limit are ignored", () => {
  const world = newWorld();
  heartbeat(world, {
    preferred: [
      { topic: "missing", partitions: Array(preferredPartitionsMax - 3).fill(0) },
      { topic: "flights", partitions: [-1, 4, 2, 3] },
    ],
  });
  expect(preferenceOf(world)).toEqual(new Map([[uuidOf("flights"), [2]]]));
});

test("when memory is short, the preference is dropped and the heartbeat succeeds", () => {
  const world = newWorld();
  heartbeat(world, {});
  play(world, `settings memberBytesMax=${world.coordinator.context.memberPortion.used}`);
  expect(heartbeat(world, { memberEpoch: 1, preferred }).reply).toMatchObject({ memberEpoch: 1 });
  expect(preferenceOf(world)).toBeUndefined();
});
