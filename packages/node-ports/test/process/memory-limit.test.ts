import { afterEach, beforeEach, expect, test, vi } from "vitest";
import {
  collectWithinLimit,
  memoryPortionBytes,
  scaledToLimit,
} from "../../src/process/memory-limit.ts";

// These tests cover only the policy. `npm run chaos:docker` tests it in a real container.

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

test.each([
  { what: "garbage near the limit", limit: 250, live: 0, sizes: [20, 40, 20, 30], at: [40, 30] },
  { what: "live Buffers", limit: 250, live: 60, sizes: [60, 60, 70, 90], at: [60, 90] },
  { what: "after V8 collected", limit: 250, live: 60, sizes: [60, 10, 40], at: [60, 40] },
  { what: "less than half in use", limit: 800, live: 0, sizes: [100, 200, 320], at: [320] },
  { what: "an ample limit", limit: 2000, live: 0, sizes: [1500], at: [] },
])("$what: Buffers of $sizes MB are collected at $at", ({ limit, live, sizes, at }) => {
  let externalMb = 0;
  const collectedAt: number[] = [];
  collectWithinLimit({
    limitBytes: limit * 1e6,
    residentBytes: () => (100 + externalMb) * 1e6,
    externalBytes: () => externalMb * 1e6,
    collect: () => {
      collectedAt.push(externalMb);
      externalMb = Math.min(externalMb, live);
    },
  });
  for (externalMb of sizes) vi.advanceTimersToNextTimer();
  expect(collectedAt).toEqual(at);
});

test("a budget shrinks with a memory limit below 1 GiB, and never grows", () => {
  const limits = [256 << 20, 1 << 30, Number.POSITIVE_INFINITY];
  expect(limits.map((limit) => scaledToLimit(64, limit))).toEqual([16, 64, 64]);
});

test("several brokers divide the limit after the supervisor's portion is subtracted", () => {
  const portionMiB = (count: number) => memoryPortionBytes(count, 1 << 30) / 2 ** 20;
  expect([1, 2, 4].map(portionMiB)).toEqual([1024, 464, 232]);
  expect(memoryPortionBytes(4, Number.POSITIVE_INFINITY)).toBe(Number.POSITIVE_INFINITY);
});
