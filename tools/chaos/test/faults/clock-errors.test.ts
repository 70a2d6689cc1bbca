import { expect, test } from "vitest";
import { ClockErrors } from "../../src/faults/clock-errors.ts";

test("a broker's timestamp is exact, unless a clock was wrong at that time", () => {
  const startMs = Date.now();
  const times = [startMs + 10_000, startMs + 20_000];
  const errors = new ClockErrors();
  errors.begin(() => times.shift()!)();
  const latestOf = (sinceMs: number) => errors.latestTimeOf(startMs + sinceMs) - startMs;
  expect([5_000, 15_000, 19_900, 20_000].map(latestOf)).toEqual([5_000, 16_000, 20_000, 20_000]);
  expect(latestOf(15_000 - 30 * 86_400_000)).toBe(16_000);
});
