import { expect, test } from "vitest";
import { decodeRecord, encodeRecord } from "../../src/groups/index.ts";
import { newWorld, play } from "./play.ts";

// KIP-1251. Anna has all four partitions in epoch 1, gives two to Bob, and gets them back.

function afterHandOver() {
  const world = newWorld();
  play(world, "enter g anna", "enter g bob", "report g anna", "report g anna", "report g bob");
  return world;
}

const commit = (offsets: string, epoch: number) => `commit g anna ${offsets} generation=${epoch}`;

test.each([
  { when: "under the same coordinator", steps: [] },
  { when: "after a failover", steps: ["failover"] },
])("an earlier epoch commits only partitions owned since then, $when", ({ steps }) => {
  const world = afterHandOver();
  play(world, ...steps, "list");
  expect(play(world, commit("flights-0=1", 1))).toContain("flights-0 ok");
  expect(play(world, commit("flights-3=1", 1))).toContain("STALE_MEMBER_EPOCH");
  expect(play(world, commit("flights-0=2 flights-3=2", 1))).toContain("STALE_MEMBER_EPOCH");
  expect(play(world, commit("flights-0=3", 9))).toContain("STALE_MEMBER_EPOCH");
  expect(play(world, commit("flights-0=3", -1))).toContain("STALE_MEMBER_EPOCH");
  expect(play(world, "offsets g")).toBe("flights-0 at 1");

  play(world, "exit g bob", "report g anna", ...steps);
  expect(play(world, commit("flights-3=4", 2))).toContain("STALE_MEMBER_EPOCH");
  expect(play(world, commit("flights-0=4", 1))).toContain("flights-0 ok");
});

test("an earlier epoch commits a partition that is being revoked", () => {
  const world = newWorld();
  play(world, "enter g anna", "enter g carl topics=trains", "report g anna", "enter g bob");
  expect(play(world, "report g anna holds")).toContain("epoch 2, has flights-0,1");
  expect(play(world, commit("flights-3=1", 1))).toContain("flights-3 ok");
});

test("records without assignment epochs allow only the member's own epoch", () => {
  const world = afterHandOver();
  const { log } = world.coordinator;
  for (const [i, record] of log.map(decodeRecord).entries()) {
    if (record.kind !== "consumerGroupCurrentMemberAssignment" || record.value === null) continue;
    const assignedPartitions = record.value.assignedPartitions.map((topic) => {
      return { ...topic, assignmentEpochs: null };
    });
    log[i] = encodeRecord({ ...record, value: { ...record.value, assignedPartitions } });
  }
  expect(play(world, "failover", commit("flights-0=1", 1))).toContain("STALE_MEMBER_EPOCH");
  expect(play(world, commit("flights-0=1", 2))).toContain("flights-0 ok");
});
