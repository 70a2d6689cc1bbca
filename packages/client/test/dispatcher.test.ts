import { systemTimers } from "@sordini/platform/system";
import { expect, test } from "vitest";
import { RoundRobin } from "../src/consumer/round-robin.ts";
import { Notifier } from "../src/retries/notifier.ts";
import { Dispatcher } from "../src/run/dispatcher.ts";
import { TimeSlice } from "../src/runtime/time-slice.ts";

test.each([
  { taskMs: 700, awaitsFirst: false, ticks: 50 },
  { taskMs: 700, awaitsFirst: true, ticks: 50 },
  { taskMs: 0, awaitsFirst: false, ticks: 1 },
])("fifty tasks in fifty slots leave time for the event loop: %o", async (each) => {
  let nowMs = 0;
  let tick = 0;
  const ranAt: number[] = [];
  const clock = { monotonicMs: () => nowMs, wallMs: () => nowMs };
  const work = async (): Promise<void> => {
    if (each.awaitsFirst) await Promise.resolve();
    nowMs += each.taskMs;
    ranAt.push(tick);
    dispatcher.freeSlot();
  };
  const dispatcher = new Dispatcher({
    concurrency: 50,
    slice: new TimeSlice({ clock, timers: systemTimers }),
    changes: new Notifier(),
    isOver: () => ranAt.length === 50,
    take: () => work,
    start: (task) => void task(),
  });
  const count = (): void => {
    tick++;
    if (ranAt.length < 50) setImmediate(count);
  };
  setImmediate(count);
  await dispatcher.run();
  expect(new Set(ranAt).size).toBe(each.ticks);
});

test("a topic does not wait for all partitions of another", () => {
  const items = ["a0", "a1", "a2", "b0"].map((name) => ({
    name,
    topic: name[0]!,
    isQueued: false,
  }));
  const queue = new RoundRobin<(typeof items)[number]>();
  for (const item of [...items, ...items]) queue.add(item);
  expect(items.map(() => queue.shift()?.name)).toEqual(["a0", "b0", "a1", "a2"]);
  expect(queue.isEmpty).toBe(true);
});
