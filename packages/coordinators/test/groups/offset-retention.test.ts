import { expect, test } from "vitest";
import {
  offsetRetentionMsOf,
  plan,
  type PlanContext,
  type RecordRetention,
} from "../../src/groups/index.ts";
import { newWorld, play } from "./play.ts";
import type { World } from "./world.ts";

const dayMs = 86_400_000;
const wait = (days: number) => `wait ${days * 86_400}`;
const unset: RecordRetention = {
  cleanupPolicy: "delete",
  retentionMs: 7 * dayMs,
  segmentMs: 7 * dayMs,
  surplusMs: 30 * dayMs,
};

/** The records of `flights` have the default retention, and `trains` is compacted. */
function withoutSetting(): World {
  const world = newWorld();
  const recordRetentionOf = (topic: string): RecordRetention =>
    topic === "trains" ? { ...unset, cleanupPolicy: "compact" } : unset;
  world.coordinator.settings = { ...world.coordinator.settings, recordRetentionOf };
  return world;
}

const protocols = [
  { protocol: "classic", enter: ["join g anna old fresh", "sync g anna"], leave: "leave g anna" },
  { protocol: "consumer", enter: ["enter g anna"], leave: "exit g anna" },
];

test.each<[Partial<RecordRetention>, number]>([
  [{}, 74],
  [{ surplusMs: 0 }, 44],
  [{ surplusMs: 0, retentionMs: 365 * dayMs, segmentMs: dayMs }, 396],
  [{ surplusMs: 0, retentionMs: -1 }, Infinity],
  [{ cleanupPolicy: "compact" }, Infinity],
  [{ cleanupPolicy: "compact,delete" }, Infinity],
  [{ cleanupPolicy: "none" }, Infinity],
])("an offset in a topic with %j lasts %d days", (settings, days) => {
  expect(offsetRetentionMsOf({ ...unset, ...settings }) / dayMs).toBe(days);
});

test.each(protocols)("each offset of a $protocol group outlasts its topic's records", (each) => {
  const world = withoutSetting();
  play(world, ...each.enter, "commit g anna flights-0=1 trains-0=2", each.leave);
  play(world, wait(40), "failover", wait(33.9));
  expect(play(world, "offsets g")).toBe("flights-0 at 1\ntrains-0 at 2");
  expect(play(world, wait(0.2), "offsets g")).toBe("trains-0 at 2");
  expect(play(world, wait(1000), "offsets g")).toBe("trains-0 at 2");
});

test.each(protocols)("a commit to an empty $protocol group renews the offset", (each) => {
  const world = withoutSetting();
  play(world, ...each.enter, "commit g anna flights-0=1", each.leave, wait(70));
  expect(play(world, "commit g admin flights-0=5", wait(70), "offsets g")).toBe("flights-0 at 5");
  expect(play(world, wait(5), "list")).toBe("no groups");
});

test("a retention that is set later reaches an offset that would never have expired", () => {
  const world = withoutSetting();
  play(world, "commit g admin trains-0=2", wait(100));
  world.coordinator.settings = { ...world.coordinator.settings, recordRetentionOf: null };
  expect(play(world, wait(7), "list")).toBe("no groups");
});

function isEvicted({ coordinator }: World, changed: Partial<PlanContext> = {}): boolean {
  const context = { ...coordinator.context, offsetPortion: { used: 95, limit: 100 }, ...changed };
  const { state } = plan(coordinator.state, { kind: "evictOffsets", groupId: "g" }, context);
  expect(state.image.groups.has("g") && !state.image.offsets.has("g")).toBe(false);
  return !state.image.offsets.has("g");
}

test.each(protocols)("a $protocol group can be evicted after seven idle days", (each) => {
  const world = withoutSetting();
  play(world, ...each.enter, "commit g anna trains-0=2", each.leave, wait(6.9));
  expect(isEvicted(world)).toBe(false);
  play(world, wait(0.2));
  expect(isEvicted(world)).toBe(true);
  play(world, ...each.enter);
  expect(isEvicted(world)).toBe(false);
  play(world, each.leave);
  expect(isEvicted(world)).toBe(false);
});

test("eviction needs a shortage, a trusted clock, no chosen retention and no transaction", () => {
  const world = withoutSetting();
  play(world, "commit g admin trains-0=2", wait(8));
  const chosen = { ...world.coordinator.settings, recordRetentionOf: null };
  expect(isEvicted(world)).toBe(true);
  expect(isEvicted(world, { offsetPortion: { used: 75, limit: 100 } })).toBe(false);
  expect(isEvicted(world, { isClockSuspect: true })).toBe(false);
  expect(isEvicted(world, { settings: chosen })).toBe(false);
  play(world, "commit g admin trains-0=3 producer=7");
  expect(isEvicted(world)).toBe(false);
});
