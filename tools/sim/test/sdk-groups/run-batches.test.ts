import type { PartitionRecords } from "@sordini/client";
import { expect, test } from "vitest";
import { type Order, orders, ordersPartition, withCluster } from "./fixture.ts";

const offsetsOf = ({ records }: PartitionRecords<Order>) => records.map(({ offset }) => offset);

test(
  "runBatches joins and splits the producer's batches, across markers and aborted records",
  withCluster(1, async (fixture) => {
    await fixture.send(4);
    await using producer = fixture.sdk.producer({ transactionalId: "gaps" });
    for (const end of ["commit", "abort", "commit", "commit", "abort"] as const) {
      const tx = await producer.transaction();
      await tx.send(orders, { value: end });
      await tx[end]();
    }
    const batches: string[] = [];
    const { consumer } = fixture.service();
    const ran = consumer.runBatches(
      orders,
      (batch) => batches.push(`${offsetsOf(batch).join()} next ${batch.nextOffset}`),
      { maxRecords: 3 },
    );
    await fixture.until(() => consumer.position(ordersPartition(0)) === 14);
    await Promise.all([consumer.close(), ran]);
    expect(batches).toEqual(["0,1,2 next 3", "3,4,8 next 9", "10 next 11"]);
    expect(await fixture.committed()).toEqual([14]);
  }),
);

test(
  "a failed batch is retried unchanged, and none of it is committed",
  withCluster(1, async (fixture) => {
    await fixture.send(6);
    const batches: string[] = [];
    const ran = fixture.service().consumer.runBatches(
      orders,
      (batch) => {
        batches.push(offsetsOf(batch).join());
        (batch.records as Order[]).length = 0; // JavaScript does not enforce `readonly`.
        if (batch.nextOffset > 2) throw new Error("the database is down");
      },
      { maxRecords: 2, retry: { attempts: 2, backoffMs: 100 } },
    );
    await expect(ran).rejects.toThrow("the database is down");
    expect(batches).toEqual(["0,1", "2,3", "2,3"]);
    expect(await fixture.committed()).toEqual([2]);
  }),
);

test(
  "endless retries outlast maxProcessingMs and allow a rebalance, and nothing repeats",
  withCluster(2, async (fixture) => {
    await fixture.send(200);
    let failures = 0;
    let isDown = true;
    const start = () => {
      const service = fixture.service({ maxProcessingMs: 1000 });
      const ran = service.consumer.runBatches(
        orders,
        ({ records }) => {
          if (isDown) throw new Error(`failure ${++failures}`);
          fixture.seen.push(...records.map(({ value }) => value));
        },
        { maxRecords: 30, concurrency: 2, retry: { attempts: Infinity, backoffMs: 500 } },
      );
      return { ...service, ran };
    };
    const first = start();
    await fixture.until(() => failures > 12);
    const second = start();
    await fixture.untilEachHas(1, first, second);
    isDown = false;
    await fixture.until(() => new Set(fixture.seen).size === 200);
    for (const { consumer, ran } of [first, second]) await Promise.all([consumer.close(), ran]);
    expect(fixture.seen).toHaveLength(200);
    expect(await fixture.committed()).toEqual([100, 100]);
  }),
);

test(
  "a seek in the handler decides where the next batch starts",
  withCluster(1, async (fixture) => {
    await fixture.send(5);
    const batches: string[] = [];
    const { consumer } = fixture.service({ stopAtEnd: true });
    const handler = async (batch: PartitionRecords<Order>) => {
      batches.push(offsetsOf(batch).join());
      if (batches.length === 1) await consumer.seek({ ...ordersPartition(0), to: 1 });
    };
    for (const option of [{ maxRecords: 0 }, { deadLetter: "failed" }, { orderBy: "key" }]) {
      const refused = consumer.runBatches(orders, handler, option);
      await expect(refused).rejects.toThrow(Object.keys(option)[0]);
    }
    await consumer.runBatches(orders, handler, { maxRecords: 3 });
    expect(batches).toEqual(["0,1,2", "1,2,3", "4"]);
  }),
);

test(
  "a batch of large records is limited by fetchBytes",
  withCluster(1, async (fixture) => {
    await fixture.send(20, () => "k".repeat(20_000));
    const sizes: number[] = [];
    const { consumer } = fixture.service({ stopAtEnd: true, fetchBytes: 200_000 });
    const options = { concurrency: 4 };
    await consumer.runBatches(orders, ({ records }) => sizes.push(records.length), options);
    expect(Math.max(...sizes)).toBe(3);
    expect(sizes.reduce((sum, size) => sum + size)).toBe(20);
  }),
);
