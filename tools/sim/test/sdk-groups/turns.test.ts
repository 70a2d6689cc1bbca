import { runInNewContext } from "node:vm";
import { expect, test } from "vitest";
import { orders, ordersPartition, withCluster } from "./fixture.ts";

test(
  "a handler's result is awaited even if it is no instance of Promise",
  withCluster(1, async (fixture) => {
    await fixture.send(3);
    const { consumer, process } = fixture.service({ stopAtEnd: true });
    const positions: unknown[] = [];
    const foreign = runInNewContext("Promise") as PromiseConstructor;
    const query = async (): Promise<void> => {
      await process.sleep(10);
      positions.push(consumer.position(ordersPartition(0)));
    };
    await consumer.run(orders, () => foreign.resolve(query()));
    expect(positions).toEqual([0, 1, 2]);
  }),
);

test(
  "a pause, a seek and a close in a synchronous handler apply to the very next record",
  withCluster(1, async (fixture) => {
    await fixture.send(10);
    const { consumer, process } = fixture.service();
    const ran = consumer.run(orders, (record) => {
      fixture.seen.push(record.value);
      if (record.offset === 1) consumer.pause([record]);
      if (record.offset === 2) void consumer.seek({ ...ordersPartition(0), to: 6 });
      if (record.offset === 7) void consumer.close();
    });
    await fixture.until(() => fixture.seen.length > 0);
    await process.sleep(1_000);
    expect(fixture.seen).toEqual(["0", "1"]);
    consumer.resume([ordersPartition(0)]);
    await ran;
    expect(fixture.seen).toEqual(["0", "1", "2", "6", "7"]);
    expect(await fixture.committed()).toEqual([8]);
  }),
);

test(
  "slow handlers change the partition after each record",
  withCluster(2, async (fixture) => {
    await fixture.send(8);
    const { consumer, process } = fixture.service({ stopAtEnd: true });
    const partitions: number[] = [];
    await consumer.run(orders, async ({ partition }) => {
      partitions.push(partition);
      await process.sleep(1_000);
    });
    expect(partitions.join("")).toMatch(/^(01){4}|(10){4}$/);
  }),
);
