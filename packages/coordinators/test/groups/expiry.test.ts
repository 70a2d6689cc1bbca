import { expect, test } from "vitest";
import { plan } from "../../src/groups/index.ts";
import { newWorld, play } from "./play.ts";

/** Offsets are kept for 60 s and checked every 10 s. Members outlive every test. */
function shortRetention() {
  const world = newWorld();
  play(
    world,
    "settings offsetsRetentionMs=60000 offsetsRetentionCheckIntervalMs=10000",
    "settings consumerSessionTimeoutMs=1800000",
  );
  return world;
}

const join = "join g anna old session=1800000";
const commitBoth = "commit g anna flights-0=1 trains-0=2";
const protocols = [
  { protocol: "classic", enter: [join, "sync g anna"], leave: "leave g anna" },
  { protocol: "consumer", enter: ["enter g anna"], leave: "exit g anna" },
];

test.each(protocols)("an active $protocol group loses unsubscribed offsets only", ({ enter }) => {
  const world = shortRetention();
  play(world, ...enter, commitBoth);
  expect(play(world, "wait 55", "offsets g")).toBe("flights-0 at 1\ntrains-0 at 2");
  expect(play(world, "wait 15", "offsets g")).toBe("flights-0 at 1");
  expect(play(world, "wait 1000", "offsets g")).toBe("flights-0 at 1");
});

test.each(protocols)("the next check deletes an empty $protocol group without offsets", (each) => {
  const world = shortRetention();
  play(world, ...each.enter, each.leave);
  expect(play(world, "wait 9", "list")).toBe("g Empty consumer");
  expect(play(world, "wait 2", "list")).toBe("no groups");
});

test.each(protocols)("retention of a $protocol group counts from when it became empty", (each) => {
  const world = shortRetention();
  play(world, ...each.enter, "commit g anna flights-0=1", "wait 100", each.leave);
  expect(play(world, "wait 30", "failover", "wait 25", "offsets g")).toBe("flights-0 at 1");
  expect(play(world, "wait 15", "list")).toBe("no groups");
});

test("nothing expires in a classic group that is rebalancing or has another protocol type", () => {
  const world = shortRetention();
  play(world, `${join} rebalance=900000`, "sync g anna", commitBoth, "join g bob old");
  expect(play(world, "wait 200", "offsets g")).toContain("trains-0 at 2");
  play(world, "join c carl old type=connect session=1800000", "sync c carl");
  expect(play(world, "commit c carl trains-0=2", "wait 200", "offsets c")).toBe("trains-0 at 2");
});

test("a group whose last offset was deleted exists until the next check", () => {
  const world = shortRetention();
  play(world, "commit g admin flights-0=1", "delete-offsets g flights-0");
  expect(play(world, "list")).toBe("g Empty (only offsets)");
  expect(play(world, "wait 11", "list")).toBe("no groups");
  play(world, "commit g admin flights-0=1", "delete-offsets g flights-0", "delete-group g");
  expect(play(world, "list")).toBe("no groups");
});

test("a group exists from the first join, before its member has an id", () => {
  expect(play(newWorld(), "join g anna", "list")).toContain("g Empty");
});

test("a subscription that is shorter than its version declares names only its own topics", () => {
  const world = shortRetention();
  play(world, `${join} version=3`, "sync g anna", commitBoth);
  const deleted = play(world, "delete-offsets g flights-0 trains-0");
  expect(deleted).toContain("GROUP_SUBSCRIBED_TO_TOPIC");
  expect(play(world, "offsets g")).toBe("flights-0 at 1");
});

test("a pattern that is not resolved yet keeps the group's assignment and offsets", () => {
  const world = shortRetention();
  play(world, "enter g anna regex=fl.*", commitBoth, "failover");
  const { state, context } = world.coordinator;
  const later = { now: context.now + 100_000, wallMs: context.wallMs + 100_000 };
  const patterns = { ...context.patterns, topicsOf: () => null };
  const planned = plan(
    state,
    { kind: "wakeGroup", groupId: "g" },
    { ...context, ...later, patterns },
  );
  expect(planned.records).toEqual([]);
});

test("a pattern protects offsets while it is unknown which topics its member may describe", () => {
  const world = shortRetention();
  play(world, "enter g anna regex=fl.*", commitBoth, "failover");
  const { state, context } = world.coordinator;
  const offsets = [{ topic: "trains", partition: 0 }];
  const patterns = { ...context.patterns, topicsOf: () => ["flights", "trains"] };
  const visibility = { knows: () => false, filter: () => null };
  const planned = plan(
    state,
    { kind: "deleteOffsets", groupId: "g", offsets },
    { ...context, patterns, visibility },
  );
  expect(planned.records).toEqual([]);
  expect(planned.reply).toMatchObject({
    offsets: [{ failure: { error: "GROUP_SUBSCRIBED_TO_TOPIC" } }],
  });
});
