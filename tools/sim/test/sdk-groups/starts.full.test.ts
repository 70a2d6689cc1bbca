import { expect, test } from "vitest";
import { createSdk } from "../../src/workload/sdk-client.ts";
import { orders, withCluster } from "./fixture.ts";

test(
  '"latest" skips the history once, but not a partition that is added while the group is down',
  withCluster(2, async (fixture) => {
    await fixture.send(4);
    const members = [fixture.reader({ from: "latest" }), fixture.reader({ from: "latest" })];
    await fixture.untilEachHas(1, ...members);
    for (const { consumer } of members) await consumer.close();
    await fixture.sdk.admin().createPartitions([{ name: orders.name, count: 3 }]);
    await using producer = createSdk(fixture.small.cluster, fixture.process).producer();
    await producer.send(orders, { key: null, value: "added", partition: 2 });
    await fixture.reader({ from: "latest", stopAtEnd: true }).ended;
    expect(fixture.seen).toEqual(["added"]);
  }),
);

test.each([
  ["skips the history beside a manual commit", "", ["added"]],
  ["skips everything beside a commit without a note", "other client", []],
  ["skips nothing if a note has no count", 'sordini:{"offset":0,"epochs":[]}', ["1", "added"]],
])('"latest" %s', (_, metadata, expected) =>
  withCluster(2, async (fixture) => {
    const commitFirstPartition = async () => {
      const member = fixture.reader({ from: "latest", autoCommitMs: false });
      await fixture.until(() => member.consumer.assignment.length >= 2);
      await member.consumer.commit([{ topic: orders.name, partition: 0, offset: 1, metadata }]);
      await member.consumer.close();
    };
    await fixture.send(2);
    await commitFirstPartition();
    await fixture.sdk.admin().createPartitions([{ name: orders.name, count: 3 }]);
    // A commit after the growth must not erase what the group knows.
    await commitFirstPartition();
    fixture.seen.length = 0;
    await using producer = createSdk(fixture.small.cluster, fixture.process).producer();
    await producer.send(orders, { key: null, value: "added", partition: 2 });
    await fixture.reader({ from: "latest", stopAtEnd: true }).ended;
    expect(new Set(fixture.seen)).toEqual(new Set(expected));
  })(),
);
