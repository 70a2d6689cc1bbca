import type { BatchRunOptions, ConsumerOptions, PartitionRecords } from "@sordini/client";
import { expect, test } from "vitest";
import { type GroupFixture, type Order, orders, ordersPartition, withCluster } from "./fixture.ts";

const hourMs = 3_600_000;

/** Starts a member, and waits for its partitions. Batches are noted as "partition:offsets". */
async function start(fixture: GroupFixture, options: BatchRunOptions, own: ConsumerOptions = {}) {
  const service = fixture.service(own);
  const batches: string[] = [];
  const handle = ({ partition, records }: PartitionRecords<Order>) =>
    batches.push(`${partition}:${records.map(({ offset }) => offset).join()}`);
  const ran = service.consumer.runBatches(orders, handle, options);
  await fixture.until(() => service.hookCalls.length > 0);
  const stop = () => Promise.all([service.consumer.close(), ran]);
  return { ...service, batches, ran, stop };
}

async function sendTo(fixture: GroupFixture, partition: number, count: number): Promise<void> {
  for (let sent = 0; sent < count; sent++) {
    await fixture.sdk.producer().send(orders, { value: "", partition });
    await fixture.process.sleep(50);
  }
}

test(
  "a batch waits for minRecords or maxDelayMs, uncommitted, and delays no other partition",
  withCluster(2, async (fixture) => {
    const options = { minRecords: 3, maxDelayMs: 6000 };
    const { batches, stop } = await start(fixture, options, { maxProcessingMs: 1000 });
    await sendTo(fixture, 0, 1);
    await fixture.process.sleep(1000);
    await sendTo(fixture, 1, 3);
    await sendTo(fixture, 0, 1);
    await fixture.process.sleep(2000);
    expect(batches).toEqual(["1:0,1,2"]);
    expect(await fixture.committed()).toEqual([0, 3]);
    // The second record does not restart the delay.
    const waitedMs = await fixture.until(() => batches.length === 2);
    expect(waitedMs).toBeGreaterThan(2000);
    expect(waitedMs).toBeLessThan(3000);
    await stop();
    expect(batches).toEqual(["1:0,1,2", "0:0,1"]);
    expect(await fixture.committed()).toEqual([2, 3]);
  }),
);

test(
  "a batch spans many fetches, may exceed the default maxRecords, and waits a second by default",
  withCluster(1, async (fixture) => {
    const { batches, stop } = await start(fixture, { minRecords: 600 });
    for (let round = 0; round < 7; round++) await fixture.send(100);
    await fixture.until(() => batches.length === 2, 1100);
    await stop();
    expect(batches.map((batch) => batch.split(",").length)).toEqual([600, 100]);
  }),
);

test(
  "a rebalance and close do not wait for a short batch, and its next owner gets it",
  withCluster(2, async (fixture) => {
    const options = { minRecords: 10, maxDelayMs: hourMs };
    const first = await start(fixture, options);
    await fixture.send(4);
    const second = await start(fixture, options);
    await fixture.untilEachHas(1, first, second);
    await Promise.all([first.stop(), second.stop()]);
    expect(await fixture.committed()).toEqual([0, 0]);
    const third = await start(fixture, options, { stopAtEnd: true });
    await third.ran;
    expect([...first.batches, ...second.batches]).toEqual([]);
    expect(third.batches.toSorted()).toEqual(["0:0,1", "1:0,1"]);
  }),
);

test(
  "a batch spans transactions, and stopAtEnd delivers it although a marker ends the log",
  withCluster(1, async (fixture) => {
    await using producer = fixture.sdk.producer({ transactionalId: "gaps" });
    for (const end of ["commit", "abort", "commit", "abort"] as const) {
      const tx = await producer.transaction();
      await tx.send(orders, { value: end });
      await tx[end]();
    }
    await fixture.process.sleep(500);
    const options = { minRecords: 10, maxDelayMs: hourMs };
    const { batches, ran } = await start(fixture, options, { stopAtEnd: true });
    await ran;
    expect(batches).toEqual(["0:0,4"]);
    expect(await fixture.committed()).toEqual([8]);
  }),
);

test(
  "a seek discards a short batch, and a pause holds it back beyond its delay",
  withCluster(1, async (fixture) => {
    const { batches, consumer, stop } = await start(fixture, { minRecords: 9, maxDelayMs: 2000 });
    await sendTo(fixture, 0, 3);
    await consumer.seek({ ...ordersPartition(0), to: 1 });
    await fixture.process.sleep(1000);
    consumer.pause(consumer.assignment);
    await fixture.process.sleep(3000);
    expect(batches).toEqual([]);
    consumer.resume(consumer.assignment);
    await fixture.until(() => batches.length > 0, 100);
    await stop();
    expect(batches).toEqual(["0:1,2"]);
  }),
);

test(
  "a failed batch is retried unchanged, and a new leader's records start a new batch",
  withCluster(
    1,
    async (fixture) => {
      const { consumer } = fixture.service();
      const batches: string[] = [];
      const ran = consumer.runBatches(
        orders,
        ({ records, leaderEpoch }, { attempt }) => {
          batches.push(`${records.map(({ offset }) => offset).join()} of ${leaderEpoch > 0}`);
          if (attempt === 1) throw new Error("the database is down");
        },
        { minRecords: 3, maxDelayMs: hourMs, retry: { attempts: 2, backoffMs: 500 } },
      );
      await fixture.until(() => consumer.assignment.length === 1);
      await sendTo(fixture, 0, 2);
      const { cluster } = fixture.small;
      const [topic] = await fixture.sdk.admin().describeTopics([orders.name]);
      cluster.kill(cluster.node(topic?.partitions[0]?.leader ?? -1));
      await sendTo(fixture, 0, 3);
      await fixture.until(() => batches.length === 4, 60_000);
      await Promise.all([consumer.close(), ran]);
      expect(batches).toEqual(["0,1 of false", "0,1 of false", "2,3,4 of true", "2,3,4 of true"]);
    },
    120_000,
  ),
);

test(
  "short batches together hold at most fetchBytes, also after a member has lost some",
  withCluster(8, async (fixture) => {
    const options = { minRecords: 1e9, maxDelayMs: hourMs };
    const member = await start(fixture, options, { fetchBytes: 100_000 });
    const delivered = () => member.batches.join().split(",").filter(Boolean).length;
    await fixture.send(8, () => "k".repeat(10_000));
    const other = await start(fixture, options);
    await other.stop();
    await fixture.untilEachHas(8, member);
    await fixture.process.sleep(2000);
    expect(delivered()).toBe(0);
    await fixture.send(56, () => "k".repeat(10_000));
    await fixture.until(() => delivered() >= 54);
    await member.stop();
  }),
);

test(
  "invalid sizes and delays are refused",
  withCluster(1, async (fixture) => {
    const { consumer } = fixture.service();
    for (const [options, message] of [
      [{ minRecords: 0 }, "minRecords must be an integer of at least 1"],
      [{ minRecords: 5, maxRecords: 4 }, "must not exceed maxRecords, got 5 and 4"],
      [{ minRecords: 5, maxDelayMs: Infinity }, "maxDelayMs must be an integer"],
      [{ maxDelayMs: 100 }, "maxDelayMs requires minRecords"],
    ] as const) {
      await expect(consumer.runBatches(orders, () => {}, options)).rejects.toThrow(message);
    }
  }),
);
