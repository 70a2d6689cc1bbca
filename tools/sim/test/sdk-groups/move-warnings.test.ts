// A consumer that moves its position by itself says so, with both offsets.
import type { ConsumerOptions } from "@sordini/client";
import { expect, test } from "vitest";
import { createSdk } from "../../src/workload/sdk-client.ts";
import { type GroupFixture, orders, ordersPartition, withCluster } from "./fixture.ts";

/** Starts a consumer without a logger. */
function read(fixture: GroupFixture, options: ConsumerOptions) {
  const lines: string[] = [];
  const printWarning = (line: string) => void lines.push(line);
  const sdk = createSdk(fixture.small.cluster, fixture.process, { printWarning });
  const consumer = sdk.consumer(options);
  const loop = async () => {
    for await (const { value } of consumer.subscribe(orders)) fixture.seen.push(value);
  };
  return { lines, ended: loop() };
}

test(
  "a group that retention has passed warns, unlike a new one",
  withCluster(1, async (fixture) => {
    await fixture.send(2);
    await fixture.reader({ stopAtEnd: true }).ended;
    await fixture.send(4);
    await fixture.sdk.admin().deleteRecords([{ ...ordersPartition(0), beforeOffset: 5 }]);
    const passed = read(fixture, { group: "billing", autoCommitMs: 1_000, stopAtEnd: true });
    const fresh = read(fixture, { group: "new", autoCommitMs: 1_000, stopAtEnd: true });
    await Promise.all([passed.ended, fresh.ended]);
    expect(fresh.lines).toEqual([]);
    expect(passed.lines).toEqual([
      "Records were deleted before the consumer had finished them " +
        '(group "billing" continues orders-0 at offset 5 instead of 2)',
    ]);
  }),
);

test.each([true, false])("an offset beyond the log is logged, with stopAtEnd: %s", (stopAtEnd) =>
  withCluster(1, async (fixture) => {
    await fixture.send(1);
    const warnings: unknown[] = [];
    const logger = { debug() {}, info() {}, warn: (...all: unknown[]) => warnings.push(all) };
    fixture.reader({ from: 9, stopAtEnd, logger });
    await fixture.until(() => fixture.seen.length === 1);
    const fields = { group: "billing", ...ordersPartition(0), position: 9, offset: 0 };
    expect(warnings).toEqual([[fields, "The consumer's offset is beyond the end of the log"]]);
  })(),
);

test.each([{}, { group: "billing", autoCommitMs: 1_000 }])(
  "a recreated topic is reported, with %j",
  (options) =>
    withCluster(1, async (fixture) => {
      await fixture.send(2);
      const { lines } = read(fixture, { from: "earliest", ...options });
      await fixture.until(() => fixture.seen.length === 2);
      await fixture.sdk.admin().deleteTopics([orders.name]);
      await fixture.create(orders.name);
      await fixture.until(() => lines.length > 0);
      expect(lines).toEqual([
        expect.stringMatching(/recreated.*orders-0 at offset 0 instead of 2/),
      ]);
    })(),
);

test(
  "a commit of an earlier topic with the same name is reported",
  withCluster(1, async (fixture) => {
    await fixture.send(2);
    const { clusterId } = await fixture.sdk.admin().describeCluster();
    const note = { clusterId, topicId: "earlier", offset: 1, epochs: [] };
    const metadata = `sordini:${JSON.stringify(note)}`;
    const { consumer } = fixture.service({ autoCommitMs: false, stopAtEnd: true });
    const commit = { ...ordersPartition(0), offset: 1, metadata };
    await consumer.run(orders, () => consumer.commit([commit]));
    const { lines, ended } = read(fixture, {
      group: "billing",
      autoCommitMs: 1_000,
      stopAtEnd: true,
    });
    await ended;
    expect(lines).toEqual([expect.stringMatching(/recreated.*orders-0 at offset 0 instead of 1/)]);
  }),
);
