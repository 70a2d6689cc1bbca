import { type Consumer, type HandlerContext, json, type RunOptions } from "@sordini/client";
import { describe, expect, test } from "vitest";
import { createSdk } from "../../src/workload/sdk-client.ts";
import { type GroupFixture, orders, ordersPartition, withCluster } from "./fixture.ts";

type Handle = (input: unknown, context: HandlerContext) => unknown;
type Options = Pick<RunOptions, "retry" | "onError">;
type Run = (consumer: Consumer, handle: Handle, options: Options) => Promise<void>;

const runs: Record<string, Run> = {
  run: (consumer, handle, options) => consumer.run(orders, handle, options),
  runBatches: (consumer, handle, options) =>
    consumer.runBatches(orders, handle, { ...options, maxRecords: 1 }),
  transactions: (consumer, handle, options) =>
    consumer.run(orders, handle, { ...options, transactionalId: "t", transactionTimeoutMs: 2_000 }),
};

function printingClient({ small: { cluster } }: GroupFixture) {
  const lines: string[] = [];
  const printWarning = (line: string) => void lines.push(line);
  return { lines, sdk: createSdk(cluster, cluster.newClient(), { printWarning }) };
}

describe.each(Object.entries(runs))("with %s", (_, run) => {
  test(
    "a pause uses no attempt, not even the last",
    withCluster(1, async (fixture) => {
      await fixture.send(2);
      const { consumer, process } = fixture.service();
      const attempts: number[] = [];
      const pause = () => consumer.pause(consumer.assignment);
      const handle: Handle = (_input, { attempt }) => {
        const call = attempts.push(attempt);
        if (call === 2 || call === 3) pause();
        if (call <= 4) throw new Error("429");
      };
      const onError = () => attempts.length === 4 && pause();
      const ran = run(consumer, handle, { retry: { attempts: 2, backoffMs: 100 }, onError });
      await fixture.until(() => attempts.length === 1);
      pause();
      for (const calls of [1, 2, 3, 4]) {
        await process.sleep(300);
        expect(attempts).toHaveLength(calls);
        consumer.resume(consumer.assignment);
      }
      await fixture.until(() => attempts.length === 6);
      await Promise.all([consumer.close(), ran]);
      expect(attempts).toEqual([1, 2, 2, 2, 2, 1]);
      expect(await fixture.committed()).toEqual([2]);
    }),
  );

  test(
    "a paused retry delays no commit, rebalance or close",
    withCluster(2, async (fixture) => {
      await fixture.send(4);
      const { consumer } = fixture.service();
      let calls = 0;
      const handle = () => {
        if (++calls === 1) return;
        consumer.pause(consumer.assignment);
        throw new Error("429");
      };
      const ran = run(consumer, handle, {});
      await fixture.until(() => calls === 2);
      fixture.reader();
      await fixture.until(() => fixture.seen.length > 0);
      await Promise.all([consumer.close({ timeoutMs: 1_000 }), ran]);
      await fixture.until(() => fixture.seen.includes("2") && fixture.seen.includes("3"));
      expect([calls, fixture.seen.length]).toEqual([2, 3]);
    }),
  );
});

test(
  "a seek ends a backoff",
  withCluster(1, async (fixture) => {
    await fixture.send(2);
    const { consumer } = fixture.service();
    const fail = () => Promise.reject(new Error(`failure ${fixture.seen.push(null)}`));
    void consumer.run(orders, fail, { retry: { attempts: 2, backoffMs: 60_000 } });
    await fixture.until(() => fixture.seen.length === 1);
    await consumer.seek({ ...ordersPartition(0), to: 1 });
    await fixture.until(() => fixture.seen.length === 2, 2_000);
  }),
);

test(
  "five attempts outlast an outage of 20 s, which each consumer and worker prints once",
  withCluster(
    1,
    async (fixture) => {
      await fixture.send(1);
      const { sdk, lines } = printingClient(fixture);
      const newHandler = () => {
        let endMs = Infinity;
        return () => {
          const { nowMs } = fixture.small.cluster;
          endMs = Math.min(endMs, nowMs + 20_000);
          if (nowMs <= endMs) throw new Error("The database is down");
          fixture.seen.push(null);
        };
      };
      const consumers = Object.entries(runs).map(([group, run]) => {
        const consumer = sdk.consumer({ group, from: "earliest", maxProcessingMs: 5_000 });
        void run(consumer, newHandler(), { retry: { attempts: 5 } });
        return consumer;
      });
      const queue = sdk.queue(orders);
      void queue.run(newHandler());
      await fixture.process.sleep(19_000);
      for (const each of [...consumers, queue]) expect(each.probe().isReady).toBe(true);
      await fixture.until(() => fixture.seen.length === 4);
      expect(lines.filter((line) => line.includes("The database is down"))).toHaveLength(4);
    },
    60_000,
  ),
);

test(
  "an invalid record is printed without its content, and not at all with onError",
  withCluster(1, async (fixture) => {
    await fixture.create("failed");
    const { sdk, lines } = printingClient(fixture);
    await sdk.producer().send(orders, { value: "secret" });
    for (const [group, options] of Object.entries({ loud: {}, quiet: { onError: () => {} } })) {
      await sdk
        .consumer({ group, from: "earliest", stopAtEnd: true })
        .run({ ...orders, value: json() }, ({ value }) => value, {
          ...options,
          deadLetter: "failed",
        });
    }
    expect(lines).toEqual([expect.stringContaining("Cannot deserialize the value of orders-0")]);
    expect(lines[0]).not.toContain("secret");
  }),
);
