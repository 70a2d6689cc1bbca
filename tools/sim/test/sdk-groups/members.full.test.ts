import { memberGraceMs } from "@sordini/broker";
import { Starts } from "@sordini/client/internal";
import { topicByName } from "@sordini/metadata";
import { describe, expect, test, vi } from "vitest";
import { sessionMs } from "../../src/cluster/shape.ts";
import { orders, ordersPartition, withCluster } from "./fixture.ts";

describe("members", () => {
  test(
    "process each record once if they join and leave cleanly",
    withCluster(4, async (fixture) => {
      await fixture.send(400);
      const first = fixture.reader({}, 5);
      await fixture.until(() => fixture.seen.length >= 50);
      const second = fixture.reader({}, 5);
      await fixture.until(() => fixture.seen.length >= 400);
      await first.consumer.close();
      expect(await fixture.untilEachHas(4, second)).toBeLessThan(memberGraceMs);
      await fixture.send(4);
      await fixture.until(() => new Set(fixture.seen).size === 404);
      await second.consumer.close();
      expect(fixture.seen).toHaveLength(404);
      expect(first.hookCalls).toEqual(["assigned 4", "revoked 2", "revoked 2"]);
      expect(await fixture.committed()).toEqual([101, 101, 101, 101]);
    }),
  );

  test(
    "take over from a crashed member after the grace period, and skip nothing",
    withCluster(2, async (fixture) => {
      const [dying, other] = [
        fixture.reader({ from: "latest" }, 10),
        fixture.reader({ from: "latest" }, 10),
      ];
      await fixture.untilEachHas(1, dying, other);
      await fixture.send(40);
      await fixture.until(() => fixture.seen.length >= 10);
      fixture.kill(dying);
      expect(await fixture.untilEachHas(2, other)).toBeLessThan(2 * memberGraceMs);
      await fixture.until(() => new Set(fixture.seen).size === 40);
    }),
  );

  test.each(["reset", "kill"] as const)(
    "keep their partitions through a %s of their coordinator",
    (fault) =>
      withCluster(2, async (fixture) => {
        const member = fixture.reader();
        await fixture.untilEachHas(2, member);
        if (fault === "kill") fixture.small.cluster.kill(fixture.coordinator);
        else fixture.small.cluster.network.reset(member.process.nodeId, fixture.coordinator.nodeId);
        await fixture.send(10);
        await fixture.process.sleep(3_000);
        expect(member.hookCalls).toEqual(["assigned 2"]);
        expect(await fixture.committed()).toEqual([5, 5]);
      })(),
  );

  test(
    "find the successor of a paused coordinator",
    withCluster(1, async (fixture) => {
      const member = fixture.reader();
      await fixture.untilEachHas(1, member);
      fixture.coordinator.process?.pause();
      await fixture.process.sleep(5_000);
      // The paused broker also led the topic, and never grants the new producer any credit.
      await fixture.send(3);
      await fixture.until(() => fixture.seen.length === 3);
    }),
  );

  test(
    "discard their fetched records and call onLost after a long pause",
    withCluster(1, async (fixture) => {
      await fixture.send(20);
      const frozen = fixture.reader({}, 10);
      await fixture.until(() => fixture.seen.length >= 2);
      frozen.process.pause();
      const other = fixture.reader();
      await fixture.until(() => fixture.seen.includes("19"));
      await other.consumer.close();
      const { length } = fixture.seen;
      frozen.process.resume();
      await fixture.until(() => frozen.hookCalls.length === 3);
      expect(frozen.hookCalls).toEqual(["assigned 1", "lost 1", "assigned 1"]);
      // Only the record that was being processed is repeated.
      expect(fixture.seen).toHaveLength(length + 1);
      expect(await fixture.committed()).toEqual([20]);
    }),
  );

  test(
    "with an instance id keep their partitions after a crash, and duplicates are rejected",
    withCluster(2, async (fixture) => {
      const [named, other] = [fixture.reader({ instanceId: "a" }), fixture.reader()];
      await fixture.untilEachHas(1, named, other);
      const before = { had: named.consumer.assignment, hookCalls: [...other.hookCalls] };
      fixture.kill(named);
      const again = fixture.reader({ instanceId: "a" });
      await fixture.untilEachHas(1, again);
      expect({ had: again.consumer.assignment, hookCalls: other.hookCalls }).toEqual(before);
      await expect(fixture.reader({ instanceId: "a" }).ended).rejects.toMatchObject({
        code: "UNRELEASED_INSTANCE_ID",
      });
    }),
  );

  test(
    "with an instance id can rejoin after crashing together with their coordinator",
    withCluster(1, async (fixture) => {
      const named = fixture.reader({ instanceId: "a" });
      await fixture.untilEachHas(1, named);
      const { cluster } = fixture.small;
      // Pausing the controllers delays the election of a new coordinator.
      const controllers = cluster.controllerIds.map((id) => cluster.node(id).process);
      for (const process of controllers) process?.pause();
      fixture.coordinator.kill();
      fixture.kill(named);
      const again = fixture.reader({ instanceId: "a" });
      await fixture.process.sleep(2_000);
      for (const process of controllers) process?.resume();
      await Promise.race([again.ended, fixture.untilEachHas(1, again)]);
    }),
  );

  test(
    "read a new topic that matches their pattern from its first record",
    withCluster(1, async (fixture) => {
      await fixture.send(3);
      const member = fixture.service({ autoCommitMs: 1_000, from: "latest" });
      const next = member.consumer.subscribe(/^ORDER/i).next();
      await fixture.untilEachHas(1, member);
      member.process.pause();
      await fixture.create("orders-eu");
      await fixture.sdk.producer().send("orders-eu", { value: "first" });
      member.process.resume();
      expect((await next).value).toMatchObject({ topic: "orders-eu", offset: 0 });
    }),
  );

  test(
    "are assigned no internal topic by a pattern that matches every name",
    withCluster(1, async (fixture) => {
      await fixture.send(1);
      const { consumer } = fixture.service({ autoCommitMs: 1_000 });
      await consumer.subscribe(/.*/).next();
      const topics = consumer.assignment.map(({ topic }) => topic);
      expect(topics).toContain(orders.name);
      expect(topics).not.toContain("__consumer_offsets");
    }),
  );

  test(
    "do not apply the offsets of a deleted topic to a recreated one",
    withCluster(1, async (fixture) => {
      await fixture.send(5);
      const member = fixture.reader({ autoCommitMs: 60_000 });
      await fixture.until(() => fixture.seen.length === 5);
      member.process.pause();
      await fixture.sdk.admin().deleteTopics([orders.name]);
      await fixture.create(orders.name);
      await fixture.send(7);
      member.process.resume();
      await fixture.until(() => fixture.seen.includes("11"));
      expect(fixture.seen).toHaveLength(12);
    }),
  );
});

describe("a member's loop", () => {
  test(
    "commits the finished records, but not the one at which it throws",
    withCluster(1, async (fixture) => {
      await fixture.send(5);
      const read = async () => {
        for await (const { offset } of fixture
          .service({ autoCommitMs: 1_000 })
          .consumer.subscribe(orders)) {
          if (offset === 3) throw new Error("no");
        }
      };
      await expect(read()).rejects.toThrow("no");
      await fixture.reader({ stopAtEnd: true }).ended;
      expect(fixture.seen).toEqual(["3", "4"]);
    }),
  );

  test(
    "finishes the current batch when its signal is aborted",
    withCluster(1, async (fixture) => {
      await fixture.send(100);
      const stop = new AbortController();
      const ends: number[] = [];
      const read = async () => {
        for await (const batch of fixture
          .service({ autoCommitMs: 1_000 })
          .consumer.batches(orders, { signal: stop.signal })) {
          stop.abort(new Error("enough"));
          ends.push(batch.nextOffset);
        }
      };
      await expect(read()).rejects.toThrow("enough");
      expect(await fixture.committed()).toEqual(ends);
    }),
  );

  test(
    "can commit manually, and invalid commits are rejected",
    withCluster(1, async (fixture) => {
      await fixture.send(5);
      const { consumer } = fixture.service({ autoCommitMs: false });
      const records = consumer.subscribe(orders);
      await records.next();
      expect(await consumer.lag()).toEqual([{ ...ordersPartition(0), lag: 4 }]);
      await consumer.commit();
      expect(await fixture.committed()).toEqual([1]);
      const own = { ...ordersPartition(0), offset: 2, metadata: "mine" };
      await consumer.commit([own]);
      await expect(consumer.commit([{ ...own, partition: 7 }])).rejects.toThrow(
        "orders-7: it is not assigned",
      );
      for (const metadata of ["x".repeat(5_000), "x".repeat(5_000_000)]) {
        await expect(consumer.commit([{ ...own, metadata }])).rejects.toMatchObject({
          code: "OFFSET_METADATA_TOO_LARGE",
        });
      }
      for await (const { offset } of records) if (offset === 4) break;
      expect(await consumer.committed([ordersPartition(0)])).toEqual([own]);
      await expect(consumer.commit()).rejects.toThrow("not a group member now");
    }),
  );

  test(
    "starts where onAssigned seeks to, and commits a backward seek",
    withCluster(1, async (fixture) => {
      await fixture.send(5);
      const { consumer } = fixture.service({
        autoCommitMs: 1_000,
        onAssigned: (): unknown => consumer.seek({ ...ordersPartition(0), to: 3 }),
      });
      const records = consumer.subscribe(orders);
      expect((await records.next()).value).toMatchObject({ offset: 3 });
      await consumer.seek({ ...ordersPartition(0), to: 1 });
      await consumer.close();
      expect(await fixture.committed()).toEqual([1]);
    }),
  );

  test(
    "ends with the error that a hook throws",
    withCluster(1, async (fixture) => {
      const onAssigned = () => Promise.reject(new Error("no database"));
      await expect(fixture.reader({ onAssigned }).ended).rejects.toThrow("no database");
    }),
  );

  test(
    "rejects invalid options and arguments",
    withCluster(1, async (fixture) => {
      expect(() => fixture.service({ group: "" })).toThrow(
        "group must have 1 to 10000 characters, got 0",
      );
      expect(() => fixture.service({ group: "x".repeat(40_000) })).toThrow("must have 1 to 10000");
      expect(() => fixture.sdk.consumer({ instanceId: "a" })).toThrow(
        "instanceId requires a consumer group",
      );
      expect(() => fixture.sdk.consumer().subscribe(/a/)).toThrow(
        "a RegExp requires a consumer group",
      );
      const { consumer } = fixture.service({ autoCommitMs: 1_000 });
      expect(() => consumer.subscribe(ordersPartition(0))).toThrow("cannot select partitions");
      expect(() => consumer.subscribe(new RegExp("a".repeat(10_000_000)))).toThrow("too long");
      const signal = new AbortController() as never;
      expect(() => consumer.subscribe(orders, { signal })).toThrow("must be an AbortSignal");
      expect(() => consumer.pause([{ topic: "orders" } as never])).toThrow("option partition");
      await expect(consumer.committed(["orders" as never])).rejects.toThrow("option topic");
      await expect(consumer.subscribe("nosuch").next()).rejects.toThrow("nosuch");
    }),
  );
});

test(
  "an offset beyond the log end is out of range even with stopAtEnd",
  withCluster(1, async (fixture) => {
    await fixture.send(2);
    const beyond = { from: 99, stopAtEnd: true };
    await expect(fixture.sdk.consumer(beyond).subscribe(orders).next()).rejects.toThrow(
      "before 99",
    );
    await fixture.reader(beyond).ended;
    expect(fixture.seen).toEqual(["0", "1"]);
  }),
);

test(
  "OFFSET_OUT_OF_RANGE from a deposed leader does not reset the position (KIP-320)",
  withCluster(1, async (fixture) => {
    const { cluster } = fixture.small;
    await fixture.send(2);
    const first = fixture.reader();
    await fixture.until(() => fixture.seen.length === 2);
    const next = fixture.service({ autoCommitMs: 1_000 });
    await next.consumer
      .run(orders, () => {}, { deadLetter: "none" })
      .catch(() => "it knows the leader now");
    const leader = topicByName(cluster.image, orders.name)?.partitions.get(0)?.leader ?? -1;
    for (const { nodeId } of [...cluster.nodes(), fixture.process, first.process]) {
      cluster.network.block(leader, nodeId);
      cluster.network.block(nodeId, leader);
    }
    await fixture.send(2);
    await fixture.until(() => fixture.seen.includes("3"));
    await first.consumer.close();
    const record = next.consumer.subscribe(orders).next();
    await fixture.process.sleep(3_000);
    cluster.network.unblockAll();
    await fixture.send(1);
    expect((await record).value).toMatchObject({ offset: 4 });
  }),
);

test(
  "a member whose session expired while its join was committing rejoins",
  withCluster(1, async (fixture) => {
    await fixture.committed();
    const { cluster } = fixture.small;
    const { nodeId } = fixture.coordinator;
    const follower = cluster.brokerIds.find((id) => id !== nodeId) ?? -1;
    // The follower neither acknowledges nor can be removed from the ISR.
    const frozen = cluster.nodes().filter((node) => node.broker === null);
    for (const { process } of frozen) process?.pause();
    cluster.network.block(follower, nodeId);
    const member = fixture.reader();
    await fixture.process.sleep(sessionMs + 100);
    cluster.network.unblockAll();
    await fixture.process.sleep(300);
    for (const { process } of frozen) process?.resume();
    await Promise.race([member.ended, fixture.untilEachHas(1, member)]);
    expect(member.hookCalls).toEqual(["assigned 1"]);
  }),
);

test(
  "deleting an assigned topic does not block the other topics",
  withCluster(1, async (fixture) => {
    await fixture.create("orders-old");
    const spy = vi.spyOn(Starts.prototype, "find");
    spy.mockImplementationOnce(async function (this: Starts, context, search) {
      const early = [search.left(), search.left()];
      await fixture.sdk.admin().deleteTopics(["orders-old"]);
      await fixture.process.sleep(200);
      // The lookup started while both topics were still assigned.
      return this.find(context, { ...search, left: () => early.pop() ?? search.left() });
    });
    const member = fixture.service({ topicTimeoutMs: 10_000 });
    const running = member.consumer.run(/^orders/, () => {});
    expect(await fixture.untilEachHas(1, member)).toBeLessThan(5_000);
    spy.mockRestore();
    await member.consumer.close();
    await running;
  }),
);
