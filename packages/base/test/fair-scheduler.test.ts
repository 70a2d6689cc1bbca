import { expect, test } from "vitest";
import { FairScheduler, type FairSchedulerOptions } from "../src/index.ts";

type Options = Omit<FairSchedulerOptions, "timers" | "timeSlice"> & { readonly sliceMs?: number };

/** A task's client is the first letter of its name. Only tasks advance the clock. */
function setUp({ sliceMs = Number.POSITIVE_INFINITY, ...options }: Options) {
  const clock = { nowMs: 0, monotonicMs: () => clock.nowMs };
  const scheduled: (() => void)[] = [];
  const scheduler = new FairScheduler({
    ...options,
    timers: { soon: (callback) => void scheduled.push(callback) },
    timeSlice: { clock, ms: sliceMs },
  });
  const started: string[] = [];
  const enqueue = (names: string, { cost = 0, ms = 0 } = {}): void => {
    for (const name of names.split(" ")) {
      scheduler.enqueue(name.charAt(0), () => {
        started.push(name);
        scheduler.charge(cost);
        clock.nowMs += ms;
      });
    }
  };
  /** Runs ticks until the scheduler is idle, and returns the tasks that each tick started. */
  const runTicks = (): string[] => {
    const ticks: string[] = [];
    for (let tick = scheduled.shift(); tick !== undefined; tick = scheduled.shift()) {
      tick();
      if (started.length > 0) ticks.push(started.splice(0).join(" "));
    }
    return ticks;
  };
  return { scheduler, clock, enqueue, runTicks };
}

test("work starts immediately until the tick's cost is used up", () => {
  const { scheduler, runTicks } = setUp({ costPerTick: 10 });
  expect([8, 8, 1].map((cost) => scheduler.tryStart("a", cost))).toEqual([true, true, false]);
  runTicks();
  expect(scheduler.tryStart("a")).toBe(true);
});

test("work starts immediately until the time slice has passed", () => {
  const { scheduler, clock } = setUp({ sliceMs: 10 });
  expect(scheduler.tryStart("a")).toBe(true);
  clock.nowMs += 12;
  expect(scheduler.tryStart("b")).toBe(false);
});

test("a client cannot overtake its own queued tasks, but other clients can", () => {
  const { scheduler, enqueue } = setUp({});
  enqueue("a1");
  expect([scheduler.tryStart("a"), scheduler.tryStart("b")]).toEqual([false, true]);
});

test("clients are served round robin within the cost of each tick", () => {
  const { enqueue, runTicks } = setUp({ costPerTick: 10 });
  enqueue("a1 a2 a3 b1 b2", { cost: 4 });
  expect(runTicks()).toEqual(["a1 b1", "a2 b2", "a3"]);
});

test.each([
  { ms: 5, expected: ["a1", "b1", "a2", "a3"] },
  { ms: 1, expected: ["a1 b1", "a2 a3"] },
  { ms: 0.1, expected: ["a1 b1 a2 a3"] },
])("tasks of $ms ms fill a time slice, and at least one runs", ({ ms, expected }) => {
  const { enqueue, runTicks } = setUp({ sliceMs: 2 });
  enqueue("a1 a2 a3 b1", { ms });
  expect(runTicks()).toEqual(expected);
});

test("a shortened tick still makes progress, and later ticks have their whole slice", () => {
  const { scheduler, enqueue, runTicks } = setUp({ sliceMs: 3 });
  enqueue("a1 a2 a3 a4", { ms: 1 });
  scheduler.shortenTick();
  expect(runTicks()).toEqual(["a1", "a2 a3 a4"]);
});

test.each([
  { otherMs: 4, expected: ["a1 a2", "a3 a4"] },
  { otherMs: 100, expected: ["a1 a2 a3", "a4"] },
])("tasks keep a portion of a shortened tick with $otherMs ms of handshakes", (each) => {
  const { scheduler, clock, enqueue, runTicks } = setUp({ sliceMs: 3 });
  enqueue("a1 a2 a3 a4", { ms: 1 });
  scheduler.shortenTick();
  clock.nowMs += each.otherMs;
  expect(runTicks()).toEqual(each.expected);
});

test("a task that queues itself again cannot block the event loop", () => {
  const scheduled: (() => void)[] = [];
  const timers = { soon: (callback: () => void) => void scheduled.push(callback) };
  const scheduler = new FairScheduler({ timers, costPerTick: 3 });
  let count = 0;
  const task = (): void => {
    count += 1;
    scheduler.enqueue("a", task);
  };
  scheduler.enqueue("a", task);
  scheduled.shift()?.();
  expect([count, scheduled.length]).toEqual([3, 1]);
});

test("time that passes in afterTask counts against the time slice", () => {
  const { clock, enqueue, runTicks } = setUp({
    sliceMs: 2,
    afterTask: (next) => {
      clock.nowMs += 1;
      next();
    },
  });
  enqueue("a1 a2 a3");
  expect(runTicks()).toEqual(["a1 a2", "a3"]);
});

test("each client occupies at most one slot, and a free slot goes to the longest waiter", () => {
  const { scheduler, enqueue, runTicks } = setUp({ concurrency: 2 });
  expect([scheduler.tryStart("a"), scheduler.tryStart("a")]).toEqual([true, false]);
  enqueue("a2 b1 b2 c1");
  expect(runTicks()).toEqual(["b1"]);
  scheduler.finish("a");
  expect(scheduler.tryStart("d")).toBe(false);
  expect(runTicks()).toEqual(["c1"]);
  scheduler.finish("b");
  scheduler.finish("c");
  expect(runTicks()).toEqual(["a2 b2"]);
});
