import type { Timers } from "@sordini/base";
import { expect, test } from "vitest";
import { BatchMemory } from "../../src/consumer/batch-memory.ts";

test.each([false, true])("quick handlers get heads if a batch is paused: %s", (isPaused) => {
  const due: (() => void)[] = [];
  const timers = { after: (_: number, run: () => void) => due.push(run) } as unknown as Timers;
  const options = { timers, bytesMax: 100, hasPausedBatch: () => isPaused, onMeasured() {} };
  const memory = new BatchMemory(options);
  memory.whole.bytes = 100;
  memory.measureIfFull();
  memory.readBytes = 1_000;
  due.shift()!();
  expect(memory.hasSpace(true)).toBe(isPaused);
});
