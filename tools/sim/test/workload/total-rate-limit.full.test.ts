import type { RateLimit } from "@sordini/client";
import { expect, test } from "vitest";
import { type Fleet, once, withJobs } from "./fleet.ts";

function expectWithin({ startTimes }: Fleet, { max, durationMs }: RateLimit): void {
  const spans = startTimes.slice(max).map((atMs, index) => atMs - (startTimes[index] as number));
  expect(spans).not.toEqual([]);
  expect(Math.min(...spans)).toBeGreaterThanOrEqual(durationMs);
}

/** Returns the part of the limit that the workers use in the given time. */
async function usage(fleet: Fleet, { max, durationMs }: RateLimit, forMs: number) {
  const before = fleet.starts.length;
  await fleet.world.process.sleep(forMs);
  return (fleet.starts.length - before) / ((max * forMs) / durationMs);
}

test.each([
  [10, 1],
  [10, 3],
  [3, 20],
])("%i workers share a limit of %i a second", (workers, max) =>
  withJobs(40 * max, async (fleet, world) => {
    const totalRateLimit = { max, durationMs: 1_000 };
    const users = new Set<unknown>();
    for (let i = 0; i < workers; i++) {
      fleet.start((_, process) => users.add(process), { totalRateLimit, concurrency: 4, ...once });
    }
    await fleet.started(1);
    await world.process.sleep(2_000);
    expect(await usage(fleet, totalRateLimit, 30_000)).toBeGreaterThanOrEqual(0.9);
    expect(await fleet.drained()).toEqual({ starts: 40 * max, dead: 0 });
    expect(users.size).toBe(workers);
    expectWithin(fleet, totalRateLimit);
  }),
);

test.each([1, 7])("a limit of %i holds through faults, and the rate recovers", (max) =>
  withJobs(250 * max, async (fleet, { chance, process: clock, small: { cluster } }) => {
    const totalRateLimit = { max, durationMs: 1_000 };
    const start = () => {
      const worker = fleet.start(() => {}, { totalRateLimit, concurrency: 4 });
      worker.process.clock = { rate: 1, wallOffsetMs: chance.between(0, 20) };
      return worker;
    };
    const workers = [start(), start(), start()];
    const faults: ((worker: ReturnType<typeof start>) => unknown)[] = [
      ({ process }) => fleet.kill(process),
      ({ client }) => client.close(),
      ({ process }) => fleet.block(process, chance.pick([1_000, 5_000, 50_000])),
      async ({ process: { nodeId } }) => {
        for (const id of cluster.brokerIds) cluster.network.block(nodeId, id);
        await clock.sleep(chance.pick([3_000, 50_000]));
        for (const id of cluster.brokerIds) cluster.network.unblock(nodeId, id);
      },
    ];
    const ended: unknown[] = [];
    for (let round = 0; round < 12; round++) {
      await clock.sleep(chance.between(1_000, 8_000));
      ended.push(faults[round % faults.length]?.(workers.shift()!));
      workers.push(start());
    }
    for (const nodeId of cluster.brokerIds) await fleet.restart(nodeId);
    await Promise.all(ended);
    await clock.sleep(50_000);
    expect(await usage(fleet, totalRateLimit, 30_000)).toBeGreaterThanOrEqual(0.9);
    expectWithin(fleet, totalRateLimit);
  }),
);

test("the limit holds while workers still reach a coordinator that was replaced", () =>
  withJobs(600, async (fleet, world) => {
    const { cluster } = world.small;
    const totalRateLimit = { max: 10, durationMs: 1_000 };
    const start = () => fleet.start(() => {}, { totalRateLimit, concurrency: 10 }, "g");
    start();
    await fleet.started(1);
    const { nodeId } = world.coordinatorOf("g");
    for (const id of cluster.brokerIds.filter((each) => each !== nodeId)) {
      cluster.network.block(nodeId, id);
      cluster.network.block(id, nodeId);
    }
    await world.process.sleep(15_000);
    for (const { process } of [start(), start()]) cluster.network.block(process.nodeId, nodeId);
    const before = fleet.starts.length;
    await world.process.sleep(40_000);
    expect(fleet.starts.length).toBeGreaterThan(before + 50);
    expectWithin(fleet, totalRateLimit);
  }));

test("a worker that restarts in a loop gets no new allowance", () =>
  withJobs(100, async (fleet, world) => {
    const totalRateLimit = { max: 5, durationMs: 20_000 };
    for (let round = 0; round < 20; round++) {
      const { client } = fleet.start(() => {}, { totalRateLimit, concurrency: 10 });
      await world.process.sleep(5_000);
      await client.close();
    }
    expectWithin(fleet, totalRateLimit);
  }));

test.each([
  [{ max: 10, durationMs: 1_000 }, 3_500],
  [{ max: 100, durationMs: 3_600_000 }, 42_000],
])("a lone worker with %o starts within %i ms", (totalRateLimit, delayMs) =>
  withJobs(3, async (fleet) => {
    fleet.start(() => {}, { totalRateLimit, ...once });
    expect(await fleet.started(1)).toBeLessThan(delayMs);
    expect(await fleet.drained()).toEqual({ starts: 3, dead: 0 });
  }),
);

test("the stricter of a worker's limit and its share applies", () =>
  withJobs(100, async (fleet) => {
    const rateLimit = { max: 2, durationMs: 1_000 };
    const totalRateLimit = { max: 20, durationMs: 1_000 };
    fleet.start(() => {}, { rateLimit, totalRateLimit, concurrency: 10 });
    await fleet.started(1);
    expect(await usage(fleet, rateLimit, 20_000)).toBeGreaterThan(0.8);
    expectWithin(fleet, rateLimit);
  }));

test("the workers of another queue in the group take no share", () =>
  withJobs(200, async (fleet, world) => {
    const totalRateLimit = { max: 10, durationMs: 1_000 };
    const { client, queue } = fleet.start(() => {}, { totalRateLimit, concurrency: 4 });
    await fleet.started(1);
    await world.create("mails");
    void client.queue("mails", { group: queue.group }).run(() => {});
    await world.process.sleep(5_000);
    expect(await usage(fleet, totalRateLimit, 10_000)).toBeGreaterThan(0.9);
  }));
