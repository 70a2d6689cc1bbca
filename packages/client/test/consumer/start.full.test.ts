import { expect, onTestFinished, test, vi } from "vitest";
import { NamedPartitions } from "../../src/consumer/named-partitions.ts";
import { Client, type ClientLogger, type ConsumerOptions } from "../../src/index.ts";
import { FakeCluster } from "../fake/fake-cluster.ts";
import { type Waiting, waitLogger } from "../fake/wait-logger.ts";

/** This is shorter than the time until a wait is first logged. */
const requestTimeoutMs = 800;

/** Creates topic `t` with one record in each of three partitions. Partition 1 has no leader. */
async function setUp(logger?: ClientLogger) {
  const cluster = await FakeCluster.start(2);
  cluster.createTopic("t", 3);
  for (const partition of [0, 1, 2]) cluster.log("t", partition).write([{ value: "x" }]);
  cluster.moveLeader("t", 1, -1);
  const client = new Client({ bootstrap: cluster.bootstrap, requestTimeoutMs, logger });
  return {
    cluster,
    client,
    [Symbol.asyncDispose]: async () => {
      await client.close({ timeoutMs: 0 });
      cluster.close();
    },
  };
}

test.each(["earliest", { timestampMs: 1 }] as const)(
  "from %j: a leaderless partition is awaited without blocking the others",
  async (from) => {
    const reports: Waiting[] = [];
    await using w = await setUp(waitLogger((waiting) => reports.push(waiting)));
    const consumer = w.client.consumer({ from });
    const records = consumer.subscribe(["t"]);
    const first = [await records.next(), await records.next()];
    expect(new Set(first.map(({ value }) => value?.partition))).toEqual(new Set([0, 2]));
    const next = records.next();
    await expect
      .poll(() => reports.at(-1), { timeout: 10_000 })
      .toMatchObject({
        topic: "t",
        partition: 1,
        partitions: 1,
        reason: expect.stringContaining("No leader is known for t-1"),
      });
    w.cluster.moveLeader("t", 1, 1);
    expect((await next).value).toMatchObject({ partition: 1, offset: 0 });
    expect(consumer.assignment).toHaveLength(3);
  },
);

test("stopAtEnd delivers the readable partitions before it fails", async () => {
  await using w = await setUp();
  const lookup = vi.spyOn(NamedPartitions.prototype, "start");
  onTestFinished(() => lookup.mockRestore());
  const options: ConsumerOptions = { from: "earliest", stopAtEnd: true };
  const records = w.client.consumer(options).subscribe(["t"]);
  const first = await records.next();
  // The lookup gives up on the leaderless partition while a record is still undelivered.
  await expect.poll(() => lookup, { timeout: 10_000 }).toHaveResolved();
  const both = [first, await records.next()];
  expect(new Set(both.map(({ value }) => value?.partition))).toEqual(new Set([0, 2]));
  await expect(records.next()).rejects.toMatchObject({
    code: "LEADER_NOT_AVAILABLE",
    message: "No leader is known for t-1",
  });
});

test("a partition that two calls wait for is counted once", async () => {
  await using w = await setUp();
  const reports = Promise.withResolvers<Waiting>();
  const client = new Client({
    bootstrap: w.cluster.bootstrap,
    logger: waitLogger(reports.resolve),
  });
  const admin = client.admin();
  const calls = [admin.listOffsets(["t"], "earliest"), admin.listOffsets(["t"], "latest")];
  const ended = Promise.allSettled(calls);
  expect(await reports.promise).toMatchObject({ partition: 1, partitions: 1 });
  await client.close();
  w.cluster.moveLeader("t", 1, 1);
  await ended;
});

test("listOffsets fails with the name of the leaderless partition", async () => {
  await using w = await setUp();
  const listed = w.client.admin().listOffsets(["t"], "latest");
  await expect(listed).rejects.toThrow(/^No leader is known for t-1$/);
});
