import { memberGraceMs } from "@sordini/broker";
import { Starts } from "@sordini/client/internal";
import { topicByName } from "@sordini/metadata";
import { describe, expect, test, vi } from "vitest";
import { sessionMs } from "../../src/cluster/shape.ts";
import { orders, place, scene } from "./fixture.ts";

describe("members", () => {
  test(
    "that come and go in good order process each record once",
    scene(4, async (shop) => {
      await shop.send(400);
      const first = shop.reader({}, 5);
      await shop.until(() => shop.seen.length >= 50);
      const second = shop.reader({}, 5);
      await shop.until(() => shop.seen.length >= 400);
      await first.consumer.close();
      expect(await shop.untilEachHas(4, second)).toBeLessThan(memberGraceMs);
      await shop.send(4);
      await shop.until(() => new Set(shop.seen).size === 404);
      await second.consumer.close();
      expect(shop.seen).toHaveLength(404);
      expect(first.heard).toEqual(["assigned 4", "revoked 2", "revoked 2"]);
      expect(await shop.committed()).toEqual([101, 101, 101, 101]);
    }),
  );

  test(
    "replace one that crashed after the grace, and skip nothing",
    scene(2, async (shop) => {
      const [dying, other] = [
        shop.reader({ from: "latest" }, 10),
        shop.reader({ from: "latest" }, 10),
      ];
      await shop.untilEachHas(1, dying, other);
      await shop.send(40);
      await shop.until(() => shop.seen.length >= 10);
      shop.kill(dying);
      expect(await shop.untilEachHas(2, other)).toBeLessThan(2 * memberGraceMs);
      await shop.until(() => new Set(shop.seen).size === 40);
    }),
  );

  test.each(["reset", "kill"] as const)(
    "keep their partitions through a %s of their coordinator",
    (fault) =>
      scene(2, async (shop) => {
        const member = shop.reader();
        await shop.untilEachHas(2, member);
        if (fault === "kill") shop.small.cluster.kill(shop.coordinator);
        else shop.small.cluster.network.reset(member.process.nodeId, shop.coordinator.nodeId);
        await shop.send(10);
        await shop.process.sleep(3_000);
        expect(member.heard).toEqual(["assigned 2"]);
        expect(await shop.committed()).toEqual([5, 5]);
      })(),
  );

  test(
    "find the successor of a coordinator that is frozen",
    scene(1, async (shop) => {
      const member = shop.reader();
      await shop.untilEachHas(1, member);
      shop.coordinator.process?.pause();
      await shop.process.sleep(5_000);
      // It led the topic too, and never grants the new producer any credit.
      await shop.send(3);
      await shop.until(() => shop.seen.length === 3);
    }),
  );

  test(
    "that were frozen hand out nothing of what they had fetched, and are told",
    scene(1, async (shop) => {
      await shop.send(20);
      const frozen = shop.reader({}, 10);
      await shop.until(() => shop.seen.length >= 2);
      frozen.process.pause();
      const other = shop.reader();
      await shop.until(() => shop.seen.includes("19"));
      await other.consumer.close();
      const { length } = shop.seen;
      frozen.process.resume();
      await shop.until(() => frozen.heard.length === 3);
      expect(frozen.heard).toEqual(["assigned 1", "lost 1", "assigned 1"]);
      expect(shop.seen).toHaveLength(length + 1); // the one in hand
      expect(await shop.committed()).toEqual([20]);
    }),
  );

  test(
    "with a name find their partitions again after a crash; two of one name are refused",
    scene(2, async (shop) => {
      const [named, other] = [shop.reader({ instanceId: "a" }), shop.reader()];
      await shop.untilEachHas(1, named, other);
      const before = { had: named.consumer.assignment, heard: [...other.heard] };
      shop.kill(named);
      const again = shop.reader({ instanceId: "a" });
      await shop.untilEachHas(1, again);
      expect({ had: again.consumer.assignment, heard: other.heard }).toEqual(before);
      await expect(shop.reader({ instanceId: "a" }).ended).rejects.toMatchObject({
        code: "UNRELEASED_INSTANCE_ID",
      });
    }),
  );

  test(
    "with a name come back also when their last process was lost with its coordinator",
    scene(1, async (shop) => {
      const named = shop.reader({ instanceId: "a" });
      await shop.untilEachHas(1, named);
      const { cluster } = shop.small;
      // No successor is chosen for a while.
      const controllers = cluster.controllerIds.map((id) => cluster.node(id).process);
      for (const process of controllers) process?.pause();
      shop.coordinator.kill();
      shop.kill(named);
      const again = shop.reader({ instanceId: "a" });
      await shop.process.sleep(2_000);
      for (const process of controllers) process?.resume();
      await Promise.race([again.ended, shop.untilEachHas(1, again)]);
    }),
  );

  test(
    "read a topic that their pattern matches later from its first record",
    scene(1, async (shop) => {
      await shop.send(3);
      const member = shop.service({ from: "latest" });
      const next = member.consumer.subscribe(/^ORDER/i).next();
      await shop.untilEachHas(1, member);
      member.process.pause();
      await shop.create("orders-eu");
      await shop.sdk.producer().send("orders-eu", { value: "first" });
      member.process.resume();
      expect((await next).value).toMatchObject({ topic: "orders-eu", offset: 0 });
    }),
  );

  test(
    "are assigned no internal topic by a pattern that matches every name",
    scene(1, async (shop) => {
      await shop.send(1);
      const { consumer } = shop.service();
      await consumer.subscribe(/.*/).next();
      const topics = consumer.assignment.map(({ topic }) => topic);
      expect(topics).toContain(orders.name);
      expect(topics).not.toContain("__consumer_offsets");
    }),
  );

  test(
    "take no offset of a deleted topic into the next one of its name",
    scene(1, async (shop) => {
      await shop.send(5);
      const member = shop.reader({ autoCommitMs: 60_000 });
      await shop.until(() => shop.seen.length === 5);
      member.process.pause();
      await shop.sdk.admin().deleteTopics([orders.name]);
      await shop.create(orders.name);
      await shop.send(7);
      member.process.resume();
      await shop.until(() => shop.seen.includes("11"));
      expect(shop.seen).toHaveLength(12);
    }),
  );
});

describe("a member's loop", () => {
  test(
    "commits what it has finished, and not the record at which it throws",
    scene(1, async (shop) => {
      await shop.send(5);
      const read = async () => {
        for await (const { offset } of shop.service().consumer.subscribe(orders)) {
          if (offset === 3) throw new Error("no");
        }
      };
      await expect(read()).rejects.toThrow("no");
      await shop.reader({ stopAtEnd: true }).ended;
      expect(shop.seen).toEqual(["3", "4"]);
    }),
  );

  test(
    "finishes the batch in hand when its signal is aborted",
    scene(1, async (shop) => {
      await shop.send(100);
      const stop = new AbortController();
      const ends: number[] = [];
      const read = async () => {
        for await (const batch of shop
          .service()
          .consumer.batches(orders, { signal: stop.signal })) {
          stop.abort(new Error("enough"));
          ends.push(batch.nextOffset);
        }
      };
      await expect(read()).rejects.toThrow("enough");
      expect(await shop.committed()).toEqual(ends);
    }),
  );

  test(
    "commits by hand, and is told what cannot be committed",
    scene(1, async (shop) => {
      await shop.send(5);
      const { consumer } = shop.service({ autoCommitMs: false });
      const records = consumer.subscribe(orders);
      await records.next();
      expect(await consumer.lag()).toEqual([{ ...place(0), lag: 4 }]);
      await consumer.commit();
      expect(await shop.committed()).toEqual([1]);
      const own = { ...place(0), offset: 2, metadata: "mine" };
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
      expect(await consumer.committed([place(0)])).toEqual([own]);
      await expect(consumer.commit()).rejects.toThrow("not a group member now");
    }),
  );

  test(
    "begins where onAssigned seeks to, and commits a seek backwards",
    scene(1, async (shop) => {
      await shop.send(5);
      const { consumer } = shop.service({
        onAssigned: (): unknown => consumer.seek({ ...place(0), to: 3 }),
      });
      const records = consumer.subscribe(orders);
      expect((await records.next()).value).toMatchObject({ offset: 3 });
      await consumer.seek({ ...place(0), to: 1 });
      await consumer.close();
      expect(await shop.committed()).toEqual([1]);
    }),
  );

  test(
    "ends with what a hook throws",
    scene(1, async (shop) => {
      const onAssigned = () => Promise.reject(new Error("no database"));
      await expect(shop.reader({ onAssigned }).ended).rejects.toThrow("no database");
    }),
  );

  test(
    "refuses what cannot be meant",
    scene(1, async (shop) => {
      expect(() => shop.service({ group: "" })).toThrow(
        "group must have 1 to 10000 characters, got 0",
      );
      expect(() => shop.service({ group: "x".repeat(40_000) })).toThrow("must have 1 to 10000");
      expect(() => shop.sdk.consumer({ instanceId: "a" })).toThrow(
        "instanceId requires a consumer group",
      );
      expect(() => shop.sdk.consumer().subscribe(/a/)).toThrow(
        "a RegExp requires a consumer group",
      );
      const { consumer } = shop.service();
      expect(() => consumer.subscribe(place(0))).toThrow("cannot select partitions");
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
  "an offset beyond the end is out of range also for who stops at the end",
  scene(1, async (shop) => {
    await shop.send(2);
    const beyond = { from: 99, stopAtEnd: true };
    await expect(shop.sdk.consumer(beyond).subscribe(orders).next()).rejects.toThrow("before 99");
    await shop.reader(beyond).ended;
    expect(shop.seen).toEqual(["0", "1"]);
  }),
);

test(
  "a deposed leader's word that the group's offset is out of range resets nothing (KIP-320)",
  scene(1, async (shop) => {
    const { cluster } = shop.small;
    await shop.send(2);
    const first = shop.reader();
    await shop.until(() => shop.seen.length === 2);
    const next = shop.service();
    await next.consumer
      .run(orders, () => {}, { deadLetter: "none" })
      .catch(() => "it knows the leader now");
    const leader = topicByName(cluster.image, orders.name)?.partitions.get(0)?.leader ?? -1;
    for (const { nodeId } of [...cluster.nodes(), shop.process, first.process]) {
      cluster.network.block(leader, nodeId);
      cluster.network.block(nodeId, leader);
    }
    await shop.send(2);
    await shop.until(() => shop.seen.includes("3"));
    await first.consumer.close();
    const record = next.consumer.subscribe(orders).next();
    await shop.process.sleep(3_000);
    cluster.network.unblockAll();
    await shop.send(1);
    expect((await record).value).toMatchObject({ offset: 4 });
  }),
);

test(
  "a member that was given up while its join committed joins again (seed 2333)",
  scene(1, async (shop) => {
    await shop.committed();
    const { cluster } = shop.small;
    const { nodeId } = shop.coordinator;
    const follower = cluster.brokerIds.find((id) => id !== nodeId) ?? -1;
    // Neither does it acknowledge, nor can it be taken out of the ISR.
    const frozen = cluster.nodes().filter((node) => node.broker === null);
    for (const { process } of frozen) process?.pause();
    cluster.network.block(follower, nodeId);
    const member = shop.reader();
    await shop.process.sleep(sessionMs + 100);
    cluster.network.unblockAll();
    await shop.process.sleep(300);
    for (const { process } of frozen) process?.resume();
    await Promise.race([member.ended, shop.untilEachHas(1, member)]);
    expect(member.heard).toEqual(["assigned 1"]);
  }),
);

test(
  "a topic that is deleted while it is assigned holds up no other",
  scene(1, async (shop) => {
    await shop.create("orders-old");
    const spy = vi.spyOn(Starts.prototype, "find");
    spy.mockImplementationOnce(async function (this: Starts, context, search) {
      const early = [search.left(), search.left()];
      await shop.sdk.admin().deleteTopics(["orders-old"]);
      await shop.process.sleep(200);
      // It began to look when both were assigned.
      return this.find(context, { ...search, left: () => early.pop() ?? search.left() });
    });
    const member = shop.service({ topicTimeoutMs: 10_000 });
    const running = member.consumer.run(/^orders/, () => {});
    expect(await shop.untilEachHas(1, member)).toBeLessThan(5_000);
    spy.mockRestore();
    await member.consumer.close();
    await running;
  }),
);
