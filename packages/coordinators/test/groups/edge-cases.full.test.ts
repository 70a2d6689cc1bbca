import { expect, test, vi } from "vitest";
import { subscriptionPrefix } from "../../src/groups/consumer-protocol.ts";
import { consumerGroupOf, encodeRecord, type Plan } from "../../src/groups/index.ts";
import { withoutTopic } from "./cluster.ts";
import { newWorld, play } from "./play.ts";

/** The broker's limit on one batch of group records. */
const batchBytesMax = 10 * 1024 * 1024;

function bytesOf({ records }: Plan): number {
  const encoded = records.map(encodeRecord);
  return encoded.reduce((sum, { key, value }) => sum + key.length + (value?.length ?? 0), 0);
}

test("a group of static members with a rebalance timeout of 0 stops rebalancing", () => {
  const world = newWorld();
  const join = (name: string) => `join g ${name} instance=${name} rebalance=0`;
  play(world, join("anna"), join("bob"), join("anna"), "sync g anna", "sync g bob", "leave g bob");
  expect([...world.coordinator.pass(60_000)].length).toBeLessThan(15);
  expect(play(world, "list")).toBe("g Empty consumer");
});

test("a member with a rebalance timeout of 0 has time to fetch its assignment", () => {
  const synced = play(newWorld(), "join g anna old rebalance=0", "wait 0.1", "sync g anna");
  expect(synced).toContain("Stable");
});

test("a replaced static member stays fenced in a mixed group (I42)", () => {
  const world = newWorld();
  play(world, "enter g clara", "join g anna instance=a", "join g anna2 instance=a");
  expect(play(world, "join g anna instance=a")).toContain("anna: FENCED_INSTANCE_ID");
  expect(play(world, "join g anna2 instance=a")).toContain("in generation");
});

test("an offset with its own retention does not apply to a recreated topic", () => {
  const world = newWorld();
  const { coordinator } = world;
  play(world, "commit g anna flights-0=7 trains-0=8 retention=900000");
  coordinator.cluster = withoutTopic(coordinator.cluster, "flights");
  const offsets = play(world, "topic flights 1", "failover", "offsets g");
  expect(offsets).toBe("flights-0 at no offset\ntrains-0 at 8");
  expect(play(world, "wait 1800", "offsets g")).toBe("none");
});

// A follower can hold the old generations after its leader has compacted their tombstone away.
test("a recreated group loads even if the tombstone of the old group is missing", () => {
  const world = newWorld();
  const { log } = world.coordinator;
  play(world, "join g anna old", "leave g anna", "delete-group g");
  expect(log.pop()?.value).toBeNull();
  expect(play(world, "join g bob old", "failover")).toContain("generation=1 bob");
});

test("each revocation gets a full rebalance timeout, even right after another one", () => {
  const world = newWorld();
  play(world, "topic many 12", "enter g anna topics=many", "enter g bob topics=many");
  play(
    world,
    "report g anna",
    "wait 20",
    "enter g clara topics=many",
    "report g bob",
    "report g anna",
  );
  expect(play(world, "wait 20", "report g anna holds")).toContain("anna: epoch 2");
  expect(play(world, "wait 11")).toContain("anna is gone");
});

test("a commit that would repeat a long group id over megabytes is rejected", () => {
  const offsets = Array.from({ length: 500 }, (_, partition) => `flights-${partition}=7`);
  const commit = `commit ${"g".repeat(10_000)} anna ${offsets.join(" ")}`;
  expect(play(newWorld(), commit)).toContain("INVALID_COMMIT_OFFSET_SIZE");
});

test("an offset deletion that would repeat a long group id over megabytes is rejected", () => {
  const world = newWorld();
  const groupId = "g".repeat(10_000);
  const offsets = Array.from({ length: 500 }, (_, partition) => ({ topic: "many", partition }));
  const commits = offsets.map(({ partition }) => `many-${partition}=7`);
  const halves = [commits.slice(0, 250), commits.slice(250)];
  play(
    world,
    "topic many 500",
    ...halves.map((half) => `commit ${groupId} anna ${half.join(" ")}`),
  );
  const { plan } = world.coordinator.submit({ kind: "deleteOffsets", groupId, offsets });
  expect(plan.reply).toMatchObject({ error: "INVALID_REQUEST" });
});

test("the offsets of a group with a long id expire in plans that each fit a batch", () => {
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

test("a subscription with the maximum number of topics survives a failover", () => {
  const world = newWorld();
  const topics = `flights${",t".repeat(249_999)}`;
  play(world, `join g anna old topics=${topics}`, "sync g anna anna=flights-0", "enter g bob");
  expect(play(world, "failover")).toContain("anna");
});

test("a static member that was marked as temporarily gone is fenced, not given epoch -2", () => {
  const world = newWorld();
  play(
    world,
    "enter g anna",
    "enter g bob instance=b",
    "report g anna",
    "report g anna",
    "report g bob",
  );
  // The coordinator sends this heartbeat on behalf of a member whose stream broke.
  play(world, "report g bob", "pause g bob", "enter g clara", "enter g dora");
  expect(play(world, "report g bob epoch=2")).toContain("bob: FENCED_MEMBER_EPOCH");
});

test("an upgrade by a returning static member computes a target assignment", () => {
  const world = newWorld();
  play(world, "join g anna instance=a", "sync g anna anna=flights-0,1");
  expect(play(world, "enter g anna2 instance=a")).toContain("anna2: epoch 2, has flights-0,1,2,3");
});

test("an upgrade does not reassign partitions that a cooperative member still owns (I39)", () => {
  const world = newWorld();
  play(world, "join g anna old owned=flights-0,1,2,3", "sync g anna anna=flights-0,1");
  expect(play(world, "enter g bob")).toContain("bob: epoch 2, has nothing");
  play(world, "join g anna owned=flights-0,1");
  expect(play(world, "report g bob")).toContain("bob: epoch 2, has flights-2,3");
});

test("a large offset deletion parses the subscriptions only once", () => {
  const world = newWorld();
  const topics = Array.from({ length: 5_000 }, (_, i) => `topic${i}`);
  play(world, `join g anna old topics=${topics.join()}`);
  const offsets = Array.from({ length: 2_000 }, (_, partition) => ({ topic: "trains", partition }));
  const decode = vi.spyOn(subscriptionPrefix, "decode");
  world.coordinator.submit({ kind: "deleteOffsets", groupId: "g", offsets });
  expect(decode.mock.calls.length).toBe(1);
  decode.mockRestore();
});

test("a group rejects members once their tombstones would no longer fit in one batch", () => {
  const { coordinator } = newWorld();
  const joins = Array.from({ length: 65 }, (_, i) => {
    return coordinator.submit({
      kind: "consumerHeartbeat",
      groupId: "€".repeat(10_000),
      memberEpoch: 0,
      owned: [],
      memberId: `${i}`.padEnd(10_000, "€"),
      instanceId: null,
      rackId: null,
      clientId: "",
      clientHost: "",
      rebalanceTimeoutMs: 1_000,
      serverAssignor: null,
      subscribedTopicNames: [],
      subscribedTopicRegex: null,
    });
  });
  coordinator.failOver();
  const plans = [...coordinator.pass(60_000)].map(({ plan }) => plan);
  expect(Math.max(...plans.map(bytesOf))).toBeLessThan(batchBytesMax);
  expect(joins.at(-1)?.plan.reply).toMatchObject({ error: "GROUP_MAX_SIZE_REACHED" });
});

test("an upgrade that would repeat a long group id over megabytes is rejected", () => {
  const world = newWorld();
  const group = "€".repeat(10_000);
  play(world, ...Array.from({ length: 60 }, (_, i) => `join ${group} m${i} old`));
  expect(play(world, `enter ${group} bob`).includes("bob: GROUP_MAX_SIZE_REACHED")).toBe(true);
});

test("the last KIP-848 member can leave a group that is too large to downgrade", () => {
  const world = newWorld();
  const topics = Array.from({ length: 40 }, (_, i) => `${i}`.padEnd(30_000, "t")).join();
  play(world, "enter g bob");
  for (let i = 0; i < 9; i++) play(world, `join g m${i} old session=60000 topics=${topics}`);
  const plans = [...world.coordinator.pass(50_000)].map(({ plan }) => plan);
  expect(Math.max(...plans.map(bytesOf))).toBeLessThan(batchBytesMax);
  expect(play(world, "join g m0 old")).toContain("in generation");
});

test("no state remains of a group whose commit was rejected or that was deleted", () => {
  const world = newWorld();
  play(world, "commit g anna nowhere-0=7", "commit h anna flights-0=7", "delete-group h", "wait 1");
  expect(world.coordinator.state.liveGroups.keys()).toEqual([]);
});

test("an upgrade ignores partitions that do not exist", () => {
  const world = newWorld();
  play(world, "join g anna old owned=flights-8,9", "sync g anna anna=flights-0,4,5", "enter g bob");
  expect(consumerGroupOf(world.coordinator.state.image, "g")?.owners.size).toBe(3);
});

test("a failed append rebuilds only its own group, as a takeover would", () => {
  const world = newWorld();
  play(world, "join g anna old", "sync g anna", "join h carl old", "join h dora old");
  const { coordinator } = world;
  const other = coordinator.state.liveGroups.get("h");
  play(world, "join g bob old", "join g anna commits=no");
  const rebuilt = coordinator.state.liveGroups.get("g");
  expect(coordinator.state.liveGroups.get("h")).toBe(other);
  coordinator.failOver();
  expect(coordinator.state.liveGroups.get("g")).toEqual(rebuilt);
});

test("a failed offset commit does not abort a rebalance", () => {
  const world = newWorld();
  play(world, "join g anna old", "sync g anna", "join g bob old");
  expect(play(world, "commit g anna flights-0=1 commits=no")).toContain("PreparingRebalance");
  expect(play(world, "join g anna")).toContain("bob: is bob.1 in generation 2");
});

test("an empty group keeps its generation when it changes type (I40)", () => {
  const world = newWorld();
  play(world, "join g anna old", "leave g anna");
  expect(play(world, "enter g bob")).toContain("bob: epoch 3");
  expect(play(world, "exit g bob", "join g carl old")).toContain("in generation 5");
});

test("a classic tombstone that follows the records of a consumer group does not delete it", () => {
  const world = newWorld();
  play(world, "enter g anna");
  world.coordinator.log.push(
    encodeRecord({ kind: "groupMetadata", key: { group: "g" }, value: null }),
  );
  expect(play(world, "failover")).toContain("g Stable epoch=1 anna");
});

test("a pattern that is too long for a record is rejected even if the matcher accepts it", () => {
  const world = newWorld();
  const rejected = play(world, `enter g anna regex=${"x".repeat(40_000)}`);
  expect(rejected).toContain("INVALID_REGULAR_EXPRESSION");
  expect(world.coordinator.log).toEqual([]);

  // The longest accepted pattern fits even if each character takes three bytes.
  expect(play(world, `enter g anna regex=${"€".repeat(10_000)}`)).toContain("anna: epoch");
});
