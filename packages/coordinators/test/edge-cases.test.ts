import { expect, test, vi } from "vitest";
import { subscriptionPrefix } from "../src/consumer-protocol.ts";
import { encodeRecord, type Plan } from "../src/index.ts";
import { withoutTopic } from "./cluster.ts";
import { newWorld, play } from "./story.ts";

/** As a broker has it. */
const batchBytesMax = 10 * 1024 * 1024;

function bytesOf({ records }: Plan): number {
  const encoded = records.map(encodeRecord);
  return encoded.reduce((sum, { key, value }) => sum + key.length + (value?.length ?? 0), 0);
}

test("a group of static members with a rebalance timeout of 0 comes to rest", () => {
  const world = newWorld();
  const join = (name: string) => `join g ${name} instance=${name} rebalance=0`;
  play(world, join("anna"), join("bob"), join("anna"), "sync g anna", "sync g bob", "leave g bob");
  expect([...world.coordinator.pass(60_000)].length).toBeLessThan(15);
  expect(play(world, "list")).toBe("g Empty consumer");
});

test("a member with a rebalance timeout of 0 has the time to ask for its assignment", () => {
  const synced = play(newWorld(), "join g anna old rebalance=0", "wait 0.1", "sync g anna");
  expect(synced).toContain("Stable");
});

test("a replaced static member does not take its place back in a mixed group (I42)", () => {
  const world = newWorld();
  play(world, "enter g clara", "join g anna instance=a", "join g anna2 instance=a");
  expect(play(world, "join g anna instance=a")).toContain("anna: FENCED_INSTANCE_ID");
  expect(play(world, "join g anna2 instance=a")).toContain("in generation");
});

test("an offset with a retention of its own is not one of the next topic of that name", () => {
  const world = newWorld();
  const { coordinator } = world;
  play(world, "commit g anna flights-0=7 trains-0=8 retention=900000");
  coordinator.cluster = withoutTopic(coordinator.cluster, "flights");
  const offsets = play(world, "topic flights 1", "failover", "offsets g");
  expect(offsets).toBe("flights-0 at no offset\ntrains-0 at 8");
  expect(play(world, "wait 1800", "offsets g")).toBe("none");
});

// A follower has the old generations, and its leader has compacted the tombstone behind them away.
test("a group that was deleted and began anew is loaded without the tombstone in between", () => {
  const world = newWorld();
  const { log } = world.coordinator;
  play(world, "join g anna old", "leave g anna", "delete-group g");
  expect(log.pop()?.value).toBeNull();
  expect(play(world, "join g bob old", "failover")).toContain("generation=1 bob");
});

test("each revocation has a whole rebalance timeout, also right after another one", () => {
  const world = newWorld();
  play(world, "topic many 12", "enter g anna topics=many", "enter g bob topics=many");
  play(world, "tell g anna", "wait 20", "enter g clara topics=many", "tell g bob", "tell g anna");
  expect(play(world, "wait 20", "tell g anna holds")).toContain("anna: epoch 2");
  expect(play(world, "wait 11")).toContain("anna is gone");
});

test("a commit that would repeat a long group id into megabytes is refused unplanned", () => {
  const offsets = Array.from({ length: 500 }, (_, partition) => `flights-${partition}=7`);
  const commit = `commit ${"g".repeat(10_000)} anna ${offsets.join(" ")}`;
  expect(play(newWorld(), commit)).toContain("INVALID_COMMIT_OFFSET_SIZE");
});

test("so is such a deletion of offsets", () => {
  const world = newWorld();
  const groupId = "g".repeat(10_000);
  const offsets = Array.from({ length: 500 }, (_, partition) => ({ topic: "many", partition }));
  const said = offsets.map(({ partition }) => `many-${partition}=7`);
  const halves = [said.slice(0, 250), said.slice(250)];
  play(
    world,
    "topic many 500",
    ...halves.map((half) => `commit ${groupId} anna ${half.join(" ")}`),
  );
  const { plan } = world.coordinator.submit({ kind: "deleteOffsets", groupId, offsets });
  expect(plan.reply).toMatchObject({ error: "INVALID_REQUEST" });
});

test("the offsets of a group with a long id are taken back in plans that fit a batch", () => {
  const world = newWorld();
  const group = "g".repeat(10_000);
  play(world, "topic many 100");
  for (let partition = 0; partition < 100; partition++) {
    play(world, `commit ${group} anna many-${partition}=7`);
  }
  const plans = [...world.coordinator.pass(30 * 24 * 3_600_000)].map(({ plan }) => plan);
  expect(Math.max(...plans.map(({ records }) => records.length))).toBe(25);
  expect(play(world, `offsets ${group}`)).toBe("none");
});

test("an administrator removes a member of a consumer group by its instance id", () => {
  const world = newWorld();
  play(world, "enter g anna instance=a", "enter g bob");
  expect(play(world, "leave g instances=a")).toContain("anna is gone");
  expect(play(world, "leave g instances=a")).toContain("UNKNOWN_MEMBER_ID");
});

test("a subscription of as many topics as a request may name is loaded again", () => {
  const world = newWorld();
  const topics = `flights${",t".repeat(249_999)}`;
  play(world, `join g anna old topics=${topics}`, "sync g anna anna=flights-0", "enter g bob");
  expect(play(world, "failover")).toContain("anna");
});

test("a static member that was taken for away is not told that its epoch is -2", () => {
  const world = newWorld();
  play(world, "enter g anna", "enter g bob instance=b", "tell g anna", "tell g anna", "tell g bob");
  // Its coordinator says so for a member whose stream broke.
  play(world, "tell g bob", "pause g bob", "enter g clara", "enter g dora");
  expect(play(world, "tell g bob epoch=2")).toContain("bob: FENCED_MEMBER_EPOCH");
});

test("an upgrade by a static member that takes its own place shares out", () => {
  const world = newWorld();
  play(world, "join g anna instance=a", "sync g anna anna=flights-0,1");
  expect(play(world, "enter g anna2 instance=a")).toContain("anna2: epoch 2, has flights-0,1,2,3");
});

test("an upgrade hands on nothing that a cooperative member has yet to let go of (I39)", () => {
  const world = newWorld();
  play(world, "join g anna old owned=flights-0,1,2,3", "sync g anna anna=flights-0,1");
  expect(play(world, "enter g bob")).toContain("bob: epoch 2, has nothing");
  play(world, "join g anna owned=flights-0,1");
  expect(play(world, "tell g bob")).toContain("bob: epoch 2, has flights-2,3");
});

test("a wide deletion of offsets reads the subscriptions once, not for each partition", () => {
  const world = newWorld();
  const topics = Array.from({ length: 5_000 }, (_, i) => `topic${i}`);
  play(world, `join g anna old topics=${topics.join()}`);
  const offsets = Array.from({ length: 2_000 }, (_, partition) => ({ topic: "trains", partition }));
  const decode = vi.spyOn(subscriptionPrefix, "decode");
  world.coordinator.submit({ kind: "deleteOffsets", groupId: "g", offsets });
  expect(decode.mock.calls.length).toBe(1);
  decode.mockRestore();
});

test("a group has no more members with long ids than one batch can take back", () => {
  const { coordinator } = newWorld();
  const joins = Array.from({ length: 65 }, (_, i) => {
    return coordinator.submit({
      ...{ kind: "consumerHeartbeat", groupId: "€".repeat(10_000), memberEpoch: 0, owned: [] },
      ...{ memberId: `${i}`.padEnd(10_000, "€"), instanceId: null, rackId: null },
      ...{ clientId: "", clientHost: "", rebalanceTimeoutMs: 1_000, serverAssignor: null },
      ...{ subscribedTopicNames: [], subscribedTopicRegex: null },
    });
  });
  coordinator.failOver();
  const plans = [...coordinator.pass(60_000)].map(({ plan }) => plan);
  expect(Math.max(...plans.map(bytesOf))).toBeLessThan(batchBytesMax);
  expect(joins.at(-1)?.plan.reply).toMatchObject({ error: "GROUP_MAX_SIZE_REACHED" });
});

test("an upgrade that would repeat a long group id into megabytes is refused", () => {
  const world = newWorld();
  const group = "€".repeat(10_000);
  play(world, ...Array.from({ length: 60 }, (_, i) => `join ${group} m${i} old`));
  expect(play(world, `enter ${group} bob`).includes("bob: GROUP_MAX_SIZE_REACHED")).toBe(true);
});

test("the last member of KIP-848 can leave classic ones that no generation has room for", () => {
  const world = newWorld();
  const topics = Array.from({ length: 40 }, (_, i) => `${i}`.padEnd(30_000, "t")).join();
  play(world, "enter g bob");
  for (let i = 0; i < 9; i++) play(world, `join g m${i} old session=60000 topics=${topics}`);
  const plans = [...world.coordinator.pass(50_000)].map(({ plan }) => plan);
  expect(Math.max(...plans.map(bytesOf))).toBeLessThan(batchBytesMax);
  expect(play(world, "join g m0 old")).toContain("in generation");
});

test("nothing is kept of a group whose commit was refused, or that was deleted", () => {
  const world = newWorld();
  play(world, "commit g anna nowhere-0=7", "commit h anna flights-0=7", "delete-group h", "wait 1");
  expect(world.coordinator.state.rosters.keys()).toEqual([]);
});

test("an upgrade takes over no partitions that there are not", () => {
  const world = newWorld();
  play(world, "join g anna old owned=flights-8,9", "sync g anna anna=flights-0,4,5", "enter g bob");
  expect(world.coordinator.state.image.consumerGroups.get("g")?.owners.size).toBe(3);
});

test("a pattern that is too long for a record is rejected even if the matcher accepts it", () => {
  const world = newWorld();
  const rejected = play(world, `enter g anna regex=${"x".repeat(40_000)}`);
  expect(rejected).toContain("INVALID_REGULAR_EXPRESSION");
  expect(world.coordinator.log).toEqual([]);

  // The longest accepted pattern fits even if each character takes three bytes.
  expect(play(world, `enter g anna regex=${"€".repeat(10_000)}`)).toContain("anna: epoch");
});
