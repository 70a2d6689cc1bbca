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
