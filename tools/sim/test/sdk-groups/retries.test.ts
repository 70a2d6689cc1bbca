import { type Consumer, json } from "@sordini/client";
import { expect, test } from "vitest";
import { type Order, orders, withCluster } from "./fixture.ts";

type Run = (consumer: Consumer, handle: (record: Order) => Promise<void>) => Promise<void>;

const retry = { attempts: Infinity, backoffMs: 20 };
const runs: Record<string, Run> = {
  "by partition": (consumer, handle) => consumer.run(orders, handle, { retry }),
  "by key": (consumer, handle) => consumer.run(orders, handle, { retry, orderBy: "key" }),
  "with transactions": (consumer, handle) =>
    consumer.run(orders, handle, { retry, transactionalId: "billing-1" }),
  "in batches": (consumer, handle) =>
    consumer.runBatches(orders, ({ records }) => handle(records[0]!), { retry, maxRecords: 1 }),
};

test.each(Object.entries(runs))("%s, a retry holds up only its own partition", (_, run) =>
  withCluster(2, async (fixture) => {
    await fixture.send(40);
    const { consumer, process } = fixture.service();
    const failedOffsets: number[] = [];
    let running = 0;
    let runningMax = 0;
    const ran = run(consumer, async ({ partition, offset, value }) => {
      runningMax = Math.max(runningMax, ++running);
      await process.sleep(10);
      running -= 1;
      if (partition === 0) throw new Error(`failure ${failedOffsets.push(offset)}`);
      fixture.seen.push(value);
    });
    await fixture.until(() => fixture.seen.length === 20 && failedOffsets.length > 2);
    await Promise.all([consumer.close(), ran]);
    expect(runningMax).toBe(1);
    expect(new Set(failedOffsets)).toEqual(new Set([0]));
    expect(await fixture.committed()).toEqual([0, 20]);
  })(),
);

test.each(["run", "runBatches"])("a retry in %s gets the value as it was stored", (method) =>
  withCluster(1, async (fixture) => {
    const prices = { ...orders, value: json<{ price: number }>() };
    await using producer = fixture.sdk.producer();
    await producer.sendMany(prices, [{ value: { price: 1 } }, { value: { price: 2 } }]);
    const { consumer } = fixture.service();
    const cents: number[] = [];
    const handle = ({ value, offset }: { value: { price: number } | null; offset: number }) => {
      value!.price *= 100;
      if (offset === 1 && cents.push(value!.price) < 3) throw new Error("the database is down");
    };
    const ran =
      method === "run"
        ? consumer.run(prices, handle, { retry })
        : consumer.runBatches(prices, ({ records }) => records.forEach(handle), { retry });
    await fixture.until(() => cents.length === 3);
    await Promise.all([consumer.close(), ran]);
    expect(cents).toEqual([200, 200, 200]);
  })(),
);

test(
  "partitions that wait for retries cannot exhaust the buffers, and do not delay close",
  withCluster(8, async (fixture) => {
    await using producer = fixture.sdk.producer({ batchBytes: 8_192 });
    const value = "x".repeat(1_000);
    const fill = (partition: number) =>
      producer.sendMany(
        orders,
        Array.from({ length: 40 }, () => ({ partition, value })),
      );
    for (let partition = 1; partition < 8; partition++) await fill(partition);
    const { consumer } = fixture.service({ fetchBytes: 16_384 });
    let failures = 0;
    const handle = (record: Order) => {
      if (record.partition > 0) throw new Error(`failure ${++failures}`);
      fixture.seen.push(record.value);
    };
    const ran = consumer.run(orders, handle, { retry: { attempts: 2, backoffMs: 3_600_000 } });
    await fixture.until(() => failures === 7);
    await fill(0);
    await fixture.until(() => fixture.seen.length === 40, 2_000);
    await Promise.all([consumer.close(), ran]);
  }),
);
