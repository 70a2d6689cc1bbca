import { type Handler, RetryAfter } from "@sordini/client";
import { expect, test, vi } from "vitest";
import { orders } from "../sdk-groups/fixture.ts";
import { once, withJobs, type Work } from "./fleet.ts";

const pauseFor = (ms: number) => new RetryAfter(ms, { pause: true });
/** It exceeds the session timeout, the lock duration and `maxProcessingMs`. */
const longMs = 90_000;
/** The second of these overlapping pauses ends last. */
const delays = [10_000, longMs, 1_000];

test("a worker waits for the latest pause, and uses no attempt", () =>
  withJobs(20, async (fleet, world) => {
    const onError = vi.fn<() => void>();
    const work: Work = async (_, process) => {
      const delayMs = delays[fleet.starts.length - 1];
      await process.sleep(500 + 10 * fleet.starts.length);
      if (delayMs !== undefined) throw pauseFor(delayMs);
    };
    const { queue } = fleet.start(work, {
      concurrency: 3,
      maxProcessingMs: 5_000,
      onError,
      ...once,
    });
    await fleet.started(3);
    await queue.pause();
    await world.process.sleep(2_000);
    await queue.resume();
    await world.process.sleep(longMs - 5_000);
    expect([fleet.starts.length, fleet.blockedReports]).toEqual([3, 0]);
    expect(queue.probe()).toMatchObject({ isReady: true });
    expect(await queue.counts()).toMatchObject({ active: 0 });
    expect(await fleet.started(4)).toBeLessThan(5_000);
    expect(await fleet.drained()).toEqual({ starts: 23, dead: 0 });
    expect(onError).not.toHaveBeenCalled();
  }));

test("a paused worker closes at once, and leaves the jobs to the others", () =>
  withJobs(10, async (fleet, world) => {
    const { client } = fleet.start(() => Promise.reject(pauseFor(longMs)), once);
    await fleet.started(1);
    fleet.start(() => {}, once);
    expect(await fleet.started(10)).toBeLessThan(5_000);
    await world.process.sleep(1_000);
    const sinceMs = fleet.nowMs;
    await client.close();
    expect(fleet.nowMs - sinceMs).toBeLessThan(1_000);
  }));

test.each(["run", "batches", "transactions"])("a consumer waits for the latest pause: %s", (mode) =>
  withJobs(9, async (_, world) => {
    const { consumer, process, hookCalls } = world.service({ maxProcessingMs: 5_000 });
    const attempts: number[] = [];
    const handle: Handler<unknown> = async (_record, { attempt }) => {
      const delayMs = delays[attempts.push(attempt) - 1];
      await process.sleep(500 + 10 * attempts.length);
      if (delayMs !== undefined) throw pauseFor(delayMs);
    };
    const options = { concurrency: 3, onError: () => expect.unreachable(), ...once };
    const transactional = mode === "transactions" ? { transactionalId: "billing-1" } : {};
    const ran =
      mode === "batches"
        ? consumer.runBatches(orders, handle, options)
        : consumer.run(orders, handle, { ...options, ...transactional });
    await world.until(() => attempts.length === 3);
    await process.sleep(2_000);
    consumer.pause(consumer.assignment);
    consumer.resume(consumer.assignment);
    await process.sleep(longMs - 5_000);
    expect([attempts.length, hookCalls]).toEqual([3, ["assigned 3"]]);
    expect(consumer.probe()).toMatchObject({ isReady: true });
    consumer.pause(consumer.assignment);
    await process.sleep(10_000);
    expect(attempts).toHaveLength(3);
    consumer.resume(consumer.assignment);
    await process.sleep(5_000);
    await consumer.close();
    await ran;
    expect([new Set(attempts), await world.committed()]).toEqual([new Set([1]), [3, 3, 3]]);
  }),
);

test("a paused consumer gives up partitions, and closes at once", () =>
  withJobs(9, async (fleet, world) => {
    const { consumer } = world.service();
    const handle = vi.fn<() => Promise<void>>(() => Promise.reject(pauseFor(longMs)));
    const ran = consumer.run(orders, handle);
    await world.until(() => handle.mock.calls.length > 0);
    world.reader();
    await world.until(() => world.seen.length > 0);
    const sinceMs = fleet.nowMs;
    await consumer.close();
    await ran;
    expect(fleet.nowMs - sinceMs).toBeLessThan(1_000);
    await world.until(() => world.seen.length === 9);
    expect(handle).toHaveBeenCalledOnce();
  }));
