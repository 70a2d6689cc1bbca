import { type ConsumerOptions, type Handler, RetryAfter, type RunOptions } from "@sordini/client";
import { Chance } from "@sordini/toolkit/chance";
import { expect, test } from "vitest";
import { SmallCluster } from "../cluster/small-cluster.ts";
import { GroupFixture, type Order, orders, ordersPartition, withCluster } from "./fixture.ts";

type Options = RunOptions & { consumer?: ConsumerOptions; transactionalId?: string };

function start(f: GroupFixture, handle: Handler<Order>, { consumer, ...options }: Options = {}) {
  const warnings: string[] = [];
  const warn = (_: unknown, message: string) => void warnings.push(message);
  const service = f.service({ logger: { debug() {}, info() {}, warn }, ...consumer });
  const done: number[] = [];
  const handler: Handler<Order> = async (record, context) => {
    await handle(record, context);
    done.push(Number(record.value));
  };
  const retry = { attempts: Infinity, backoffMs: 200 };
  const ran = service.consumer.run(orders, handler, {
    orderBy: "key",
    concurrency: 10,
    retry,
    ...options,
  });
  return {
    ...service,
    done,
    ran,
    close: () => Promise.all([service.consumer.close(), ran]),
    untilWarned: (text: string) => f.until(() => warnings.some((each) => each.includes(text))),
    warnings,
  };
}

function failBad({ key }: Order): void {
  if (key === "bad") throw new Error("503");
}

async function lagOf(f: GroupFixture) {
  return (await f.sdk.admin().describeGroupLag(["billing"]))[0]!.partitions[0]!;
}

/** Leaves a note in which offsets 2 and 12 are unfinished, and the other 18 are finished. */
async function leaveNote(f: GroupFixture): Promise<void> {
  await f.send(20, (n) => (n % 10 === 2 ? "bad" : `k${n % 3}`));
  const first = start(f, failBad);
  await f.until(() => first.done.length === 18);
  await first.close();
  expect(await lagOf(f)).toMatchObject({ offset: 2, frontier: 20, waitingKeys: 1 });
}

async function readRest(f: GroupFixture): Promise<number[]> {
  const last = start(f, () => {}, { consumer: { stopAtEnd: true } });
  await last.ran;
  return last.done;
}

test(
  "other keys pass a dead key, and a restart keeps their work and its attempts",
  withCluster(1, async (f) => {
    await f.send(2_400, (n) => (n % 2 === 0 ? "bad" : `k${n % 20}`));
    const attempts: number[] = [];
    const handle: Handler<Order> = async (record, { attempt }) => {
      if (record.key === "bad") attempts.push(attempt);
      failBad(record);
      await f.process.sleep(50);
    };
    const first = start(f, handle);
    await f.until(() => first.done.length === 1_200);
    await first.close();
    const count = attempts.length;
    const second = start(f, handle);
    await f.send(1, () => "new");
    await f.until(() => second.done.length > 0 && attempts.length > count);
    expect(second.done).toEqual([2_400]);
    expect(attempts).toEqual(attempts.map((_, index) => index + 1));
  }),
);

test(
  "the commits of a key's retries do not look like progress",
  withCluster(1, async (f) => {
    await f.send(3, (n) => (n === 1 ? "bad" : "other"));
    const run = start(f, failBad, { retry: { attempts: Infinity, backoffMs: 1 } });
    await f.process.sleep(20_000);
    expect((await lagOf(f)).commitAgeMs).toBeGreaterThan(15_000);
    const summaryOf = async () => (await f.sdk.admin().summarizeGroups()).groups[0];
    expect((await summaryOf())?.commitAgeMs).toBeGreaterThan(15_000);
    expect((await summaryOf())?.problems).toMatchObject([{ kind: "waitingKeys", recordOffset: 1 }]);
    await f.send(1, () => "other");
    await f.until(() => run.done.length === 3);
    await run.close();
    expect((await lagOf(f)).commitAgeMs).toBeLessThan(1_000);
  }),
);

test(
  "healthy keys with slow handlers read only 1,000 records ahead",
  withCluster(1, async (f) => {
    await f.send(2_000, (n) => `k${n % 3}`);
    const run = start(f, () => f.process.sleep(50));
    await f.until(() => run.done.length > 400);
    await run.close();
    const { frontier, waitingKeys } = await lagOf(f);
    expect(frontier).toBeLessThanOrEqual(run.done.length + 1_000);
    expect([waitingKeys, run.warnings]).toEqual([0, []]);
  }),
);

test(
  "a recovered key shares even a single slot, also after a restart",
  withCluster(1, async (f) => {
    await f.send(1_200, () => "limited");
    let calls = 0;
    const handle = () =>
      calls++ === 0 ? Promise.reject(new RetryAfter(500)) : f.process.sleep(50);
    for (const other of [2_300, 3_401]) {
      const run = start(f, handle, { concurrency: 1 });
      await f.until(() => run.done.length > 0);
      await f.send(1_101, (n) => (n === other ? "other" : "limited"));
      await f.until(() => run.done.includes(other), 1_000);
      await run.close();
    }
  }),
);

test(
  "a call of five seconds holds its key",
  withCluster(1, async (f) => {
    await f.send(1_101, (n) => (n < 1_100 ? "slow" : "other"));
    const run = start(f, ({ offset }) => offset === 0 && f.process.sleep(30_000));
    expect(await f.until(() => run.done.includes(1_100))).toBeGreaterThan(5_000);
  }),
);

test.each([
  ["128 of its keys", new RetryAfter(60_000), 128],
  ["as concurrency allows", new Error("503"), 10],
])("a partition stops with the warning '%s'", (warning, error, count) =>
  withCluster(1, async (f) => {
    await f.send(200, (n) => `k${n}`);
    const tried = new Set<number>();
    const run = start(f, ({ offset }) => {
      tried.add(offset);
      throw error;
    });
    await run.untilWarned(warning);
    expect(tried.size).toBe(count);
  })(),
);

test(
  "a partition that is out of memory continues when another frees some",
  withCluster(2, async (f) => {
    const fill = (partition: number) => {
      const records = Array.from({ length: 71 }, (_, n) => ({
        partition,
        key: n < 70 ? "bad" : "other",
        value: `${2 * n + partition}`,
      }));
      return f.sdk.producer().sendMany(orders, records);
    };
    let isHealed = false;
    const handle = ({ key, partition }: Order) => {
      if (key !== "bad" || (partition === 0 && isHealed)) return;
      throw new RetryAfter(partition === 0 ? 100 : 3_600_000);
    };
    const run = start(f, handle, { consumer: { fetchBytes: 25_000 } });
    await fill(0);
    await f.until(() => run.done.includes(140));
    await fill(1);
    await run.untilWarned("four times fetchBytes");
    await f.process.sleep(1_000);
    expect(run.done).not.toContain(141);
    isHealed = true;
    await f.until(() => run.done.includes(141));
  }),
);

test(
  "a reset to the same offset drops the note",
  withCluster(1, async (f) => {
    await leaveNote(f);
    const reset = await f.sdk.admin().resetGroupOffsets("billing", { to: { shiftBy: 0 } });
    expect(reset).toMatchObject([{ offset: 2, previousFrontier: 20 }]);
    expect(await readRest(f)).toHaveLength(18);
  }),
);

test(
  "a seek erases the note before any record repeats",
  withCluster(1, async (f) => {
    await leaveNote(f);
    const run = start(f, failBad, { consumer: { autoCommitMs: 60_000 } });
    await run.untilWarned("A handler failed");
    await run.consumer.seek({ ...ordersPartition(0), to: 2 });
    await f.until(() => run.done.length === 16);
    expect(await lagOf(f)).not.toHaveProperty("frontier");
  }),
);

test(
  "a RetryAfter that follows a seek leaves no batch in memory",
  withCluster(1, async (f) => {
    const records = Array.from({ length: 20 }, (_, n) => ({
      key: n === 0 ? "a" : "b",
      value: `${n}`.padEnd(500),
    }));
    await f.sdk.producer({ compression: "none" }).sendMany(orders, records);
    const run = start(
      f,
      async ({ offset }, { attempt }) => {
        if (offset > 0) return f.process.sleep(50);
        if (attempt === 1) throw new Error("503");
        await run.consumer.seek({ ...ordersPartition(0), to: 19 });
        await f.process.sleep(100);
        throw new RetryAfter(10);
      },
      { consumer: { fetchBytes: 5_000, autoCommitMs: false } },
    );
    await f.until(() => run.done.includes(19));
    await f.process.sleep(500);
    await f.send(100, () => "c");
    await f.until(() => run.done.includes(99));
  }),
);

test(
  "the note outlasts the deletion of its first record",
  withCluster(1, async (f) => {
    await leaveNote(f);
    await f.sdk.admin().deleteRecords([{ ...ordersPartition(0), beforeOffset: 5 }]);
    expect(await readRest(f)).toEqual([12]);
  }),
);

test("the note outlasts the compaction of a waiting key's first record", async () => {
  const f = new GroupFixture(await SmallCluster.started({ cleanerBackoffMs: 300 }), 1);
  await f.runToEnd(async () => {
    await leaveNote(f);
    const resource = { type: "topic", name: orders.name } as const;
    const config = { "cleanup.policy": "compact", "max.compaction.lag.ms": "1000" };
    const changes = Object.entries(config).map(([key, value]) => ({ resource, key, value }));
    await f.sdk.admin().alterConfigs(changes);
    const firstOffset = async () => {
      const records = f.sdk.consumer({ from: "earliest" }).subscribe(orders);
      for await (const { offset } of records) return offset;
      return null;
    };
    while ((await firstOffset()) !== 12) await f.process.sleep(1_000);
    expect(await readRest(f)).toEqual([12]);
  });
});

test(
  "the next owner waits for the rest of a RetryAfter, and other keys do not",
  withCluster(1, async (f) => {
    await f.send(3, (n) => (n < 2 ? "limited" : "other"));
    const limit = ({ key }: Order) => {
      if (key === "limited") throw new RetryAfter(10_000);
    };
    const first = start(f, limit, { onError: () => expect.unreachable() });
    await f.until(() => first.done.length === 1);
    await f.process.sleep(4_000);
    await first.close();
    const attempts: number[] = [];
    const second = start(f, (_, { attempt }) => attempts.push(attempt), { concurrency: 1 });
    await f.send(1, () => "other");
    const waitedMs = await f.until(() => second.done.length === 3);
    expect(waitedMs).toBeGreaterThan(5_000);
    expect(waitedMs).toBeLessThan(7_000);
    expect(second.done).toEqual([3, 0, 1]);
    expect(attempts).toEqual([1, 1, 1]);
  }),
);

test.each<Options>([
  { orderBy: "partition" },
  { transactionalId: "billing-1" },
  { consumer: { autoCommitMs: false } },
  { consumer: { autoCommitMs: false, startAt: () => 5 } },
])("an owner with %j erases the note before its first record", (options) =>
  withCluster(1, async (f) => {
    await leaveNote(f);
    const called = Promise.withResolvers<void>();
    const run = start(
      f,
      () => {
        called.resolve();
        return new Promise(() => {});
      },
      options,
    );
    await called.promise;
    f.kill(run);
    await f.sdk.consumer({ group: "billing" }).committed([ordersPartition(0)]);
    const { offset, frontier } = await lagOf(f);
    expect([offset, frontier]).toEqual([2, undefined]);
  })(),
);

test(
  "a failure during shutdown does not count, and a fatal one resets the count",
  withCluster(1, async (f) => {
    await f.send(1, () => "bad");
    const attempts: number[] = [];
    const handle: Handler<Order> = async (record, { attempt }) => {
      attempts.push(attempt);
      await f.process.sleep(100);
      failBad(record);
    };
    const options = { retry: { attempts: 3, backoffMs: 10 } };
    const first = start(f, handle, options);
    await f.until(() => attempts.length === 2);
    await first.close();
    await expect(start(f, handle, options).ran).rejects.toThrow("503");
    await expect(start(f, handle, options).ran).rejects.toThrow("503");
    expect(attempts).toEqual([1, 2, 2, 3, 1, 2, 3]);
  }),
);

test(
  "the application's metadata is kept, and brings back the limit of 1,000",
  withCluster(1, async (f) => {
    await f.send(1, () => "bad");
    const first = start(f, failBad);
    await first.untilWarned("A handler failed");
    await first.consumer.commit([{ ...ordersPartition(0), offset: 0, metadata: "mine" }]);
    await first.untilWarned("its own metadata");
    await f.send(1_100);
    for (const next of [() => first, () => start(f, failBad)]) {
      const run = next();
      await run.untilWarned("has stopped 1,000 records");
      await run.close();
      expect(run.done).toHaveLength(999);
      expect(await f.sdk.admin().listGroupOffsets("billing")).toMatchObject([{ metadata: "mine" }]);
    }
  }),
);

test(
  "a refused note brings back the limit of 1,000, and offsets are still committed",
  withCluster(1, async (f) => {
    const resource = { type: "cluster", name: "" } as const;
    await f.sdk
      .admin()
      .alterConfigs([{ resource, key: "offset.metadata.max.bytes", value: "120" }]);
    await f.send(3, (n) => (n === 1 ? "bad" : "good"));
    const run = start(f, failBad);
    await run.untilWarned("raise offset.metadata.max.bytes to 4096");
    await f.send(1_100);
    await run.untilWarned("has stopped 1,000 records");
    await run.close();
    expect([run.done.length, await f.committed()]).toEqual([1_000, [1]]);
  }),
);

test.each(["batches", "transactions"])("RetryAfter uses no attempt in %s", (mode) =>
  withCluster(1, async (f) => {
    await f.send(1);
    const { consumer } = f.service({ stopAtEnd: true });
    const attempts: number[] = [];
    const handle: Handler<unknown> = (_, { attempt }) => {
      if (attempts.push(attempt) === 1) throw new RetryAfter(3_000);
    };
    const onError = () => expect.unreachable();
    const ran =
      mode === "batches"
        ? consumer.runBatches(orders, handle, { onError })
        : consumer.run(orders, handle, { onError, transactionalId: "billing-1" });
    await f.until(() => attempts.length === 1);
    expect(await f.until(() => attempts.length === 2)).toBeGreaterThan(2_500);
    await ran;
    expect([attempts, await f.committed()]).toEqual([[1, 1], [1]]);
  })(),
);

test.each([1, 2])("failures, rebalances and crashes keep each key's order (seed %i)", (seed) =>
  withCluster(
    2,
    async (f) => {
      const chance = new Chance(seed);
      const keys = ["plumless", "buckeroo", "a", "b", "c"];
      // Records whose numbers differ by ten have the same key and partition.
      const finished = new Set<number>();
      const early: number[] = [];
      let failing: (string | null)[] = [];
      const member = () => {
        const consumer = {
          autoCommitMs: chance.pick([20, 500]),
          fetchBytes: chance.pick([2_000, 1e6]),
        };
        const run = start(
          f,
          async ({ key, value }) => {
            await run.process.sleep(chance.between(0, 20));
            if (failing.includes(key)) throw chance.pick([new Error("503"), new RetryAfter(100)]);
            const n = Number(value);
            if (n >= 10 && !finished.has(n - 10)) early.push(n);
            finished.add(n);
          },
          { consumer, concurrency: chance.pick([1, 3, 10]) },
        );
        return run;
      };
      const members = [member(), member()];
      for (let step = 0; step < 20; step++) {
        if (step % 4 === 0) failing = [chance.pick(keys), chance.pick(keys)];
        await f.send(30, (n) => keys[n % 5]!);
        await f.process.sleep(chance.pick([30, 300, 1_500]));
        const leaving = members.shift()!;
        if (chance.isHit(0.3)) f.kill(leaving);
        else await leaving.close();
        members.push(member());
      }
      failing = [];
      await f.until(() => finished.size === 600);
      expect(early).toEqual([]);
    },
    120_000,
  )(),
);
