import { setImmediate } from "node:timers/promises";
import { expect, test } from "vitest";
import { ShortCalls } from "../../src/files/short-calls.ts";

test("a burst runs in order and yields to the event loop", async () => {
  let nowMs = 0;
  const calls = new ShortCalls(() => nowMs);
  const burst = Array.from({ length: 8 }, () => calls.make(() => ++nowMs));
  expect(nowMs).toBe(3);
  await setImmediate();
  expect(nowMs).toBe(6);
  expect(await Promise.all(burst)).toEqual([1, 2, 3, 4, 5, 6, 7, 8]);
});

test("a slow or failing call does not prevent later calls", async () => {
  let nowMs = 0;
  const calls = new ShortCalls(() => (nowMs += 100));
  const fail = () => {
    throw new Error("refused");
  };
  const ends = await Promise.allSettled([fail, fail, () => 1].map((call) => calls.make(call)));
  expect(ends.map(({ status }) => status)).toEqual(["rejected", "rejected", "fulfilled"]);
});
