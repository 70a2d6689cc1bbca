import type { ConsumerOptions, TopicPartition } from "@sordini/client";
import { expect, test } from "vitest";
import {
  type GroupFixture,
  orders,
  ordersPartition,
  type Service,
  withCluster,
} from "./fixture.ts";

/** Starts a member that reads two topics. */
function joiner(fixture: GroupFixture, options: ConsumerOptions = {}) {
  const service = fixture.service({ assignor: "copartitioned", ...options });
  return { ...service, ended: service.consumer.run([orders.name, "payments"], () => {}) };
}

function numbersOf({ consumer }: Service, topic: string): number[] {
  const ofTopic = consumer.assignment.filter((each) => each.topic === topic);
  return ofTopic.map(({ partition }) => partition).sort((a, b) => a - b);
}

test(
  "a joining member gets the partition numbers that it prefers, of both topics",
  withCluster(4, async (fixture) => {
    await fixture.create("payments", 4);
    const first = joiner(fixture);
    await fixture.untilEachHas(8, first);
    const second = joiner(fixture, { preferredPartitions: () => [0, 3].map(ordersPartition) });
    await fixture.untilEachHas(4, first, second);
    expect(numbersOf(second, "orders")).toEqual([0, 3]);
    expect(numbersOf(second, "payments")).toEqual([0, 3]);
  }),
);

test(
  "a new preference causes no rebalance, but counts at the next one, even after a failover",
  withCluster(4, async (fixture) => {
    await fixture.create("payments", 4);
    const preferred: TopicPartition[][] = [[], [], [], []];
    const members = preferred.map((list) => joiner(fixture, { preferredPartitions: () => list }));
    await fixture.untilEachHas(2, ...members);
    const [leaver, standby] = [members[0]!, members[2]!];
    await fixture.process.sleep(1_000);
    const epoch = standby.consumer.member?.epoch;
    const wanted = numbersOf(leaver, "orders");
    preferred[2]?.push(...wanted.map(ordersPartition));
    await fixture.process.sleep(1_000);
    fixture.coordinator.kill();
    await fixture.process.sleep(5_000);
    expect(standby.consumer.member?.epoch).toBe(epoch);
    fixture.kill(leaver);
    await fixture.untilEachHas(4, standby);
    expect(numbersOf(standby, "payments")).toEqual(expect.arrayContaining(wanted));
  }),
);

test(
  "an exception from preferredPartitions ends the run, and the partitions are revoked in order",
  withCluster(1, async (fixture) => {
    await fixture.create("payments", 1);
    const error = new Error("the state directory is gone");
    const member = joiner(fixture, {
      preferredPartitions: () => {
        if (member.hookCalls.length > 0) throw error;
        return [];
      },
    });
    await expect(member.ended).rejects.toBe(error);
    expect(member.hookCalls).toEqual(["assigned 2", "revoked 2"]);
  }),
);

test(
  "preferredPartitions is refused without the assignor, and if it returns something else",
  withCluster(1, async (fixture) => {
    await fixture.create("payments", 1);
    expect(() => fixture.service({ preferredPartitions: () => [] })).toThrow(
      'preferredPartitions requires assignor: "copartitioned"',
    );
    for (const result of [undefined, Promise.resolve([]), [0], [{ topic: "orders" }]]) {
      const { ended } = joiner(fixture, { preferredPartitions: () => result as never });
      await expect(ended).rejects.toThrow("must return a list of { topic, partition }");
    }
  }),
);
