import * as fc from "fast-check";
import { expect, test } from "vitest";
import {
  hasSignificantSurplus,
  isFilling,
  planRelease,
  sizeOf,
} from "../src/retention/surplus-rule.ts";

const megabyte = 1e6;

/** A disk of 1,000 MB. Each log is a list of segment sizes in MB, with one offset for each. */
function diskOf(usedMegabytes: number, logs: Record<string, number[]>) {
  const surplus = Object.entries(logs).map(([name, sizes]) => {
    const segments = sizes.map((size, index) => ({ end: index + 1, sizeBytes: size * megabyte }));
    return [name, segments] as const;
  });
  const freeBytes = (1_000 - usedMegabytes) * megabyte;
  return { capacityBytes: 1_000 * megabyte, freeBytes, surplus: new Map(surplus) };
}

test.each([
  ["nothing at the mark", diskOf(700, { a: [50, 50] }), {}],
  ["one segment just above it", diskOf(701, { a: [50, 50] }), { a: 1 }],
  ["the largest surplus first", diskOf(701, { a: [60], b: [10, 60] }), { b: 1 }],
  ["a quarter of the excess", diskOf(780, { a: [10, 10, 10, 10] }), { a: 2 }],
  [
    "the large logs in turn",
    diskOf(860, { a: [10, 10, 10, 10, 11], b: [10, 10, 10] }),
    { a: 3, b: 1 },
  ],
  ["all that is above 85%", diskOf(980, { a: [50, 50, 50, 50] }), { a: 3 }],
  ["no small surplus beside a large one", diskOf(990, { a: [30, 30], b: [0.05] }), { a: 2 }],
  ["nothing that is 1% of the free space", diskOf(800, { a: [1], b: [1] }), {}],
  ["many small ones that add up", diskOf(800, { a: [1], b: [1.1], c: [1] }), { b: 1 }],
  ["all that can help a full disk", diskOf(1_000, { a: [1], b: [1], c: [0.06] }), { a: 1, b: 1 }],
])("a disk gives up %s", (_, disk, starts) => {
  expect(Object.fromEntries(planRelease(disk))).toEqual(starts);
});

test("a disk is filling above 60%, and its surplus matters above 1% of the free space", () => {
  expect([600, 601].map((used) => isFilling(diskOf(used, {})))).toEqual([false, true]);
  const disks = [2, 2.1].map((size) => diskOf(800, { a: [size] }));
  expect(disks.map(hasSignificantSurplus)).toEqual([false, true]);
});

test("the rounds end below the mark or without a surplus, and never free too much", async () => {
  const sizes = fc.array(fc.integer({ min: 1, max: 8 }), { maxLength: 10 });
  const logs = fc.record({ a: sizes, b: sizes, c: sizes });
  await fc.assert(
    fc.property(fc.integer({ min: 690, max: 1_000 }), logs, (usedBefore, given) => {
      const left: Record<string, number[]> = { ...given };
      let used = usedBefore;
      for (let plan; (plan = planRelease(diskOf(used, left))).size > 0;) {
        for (const [name, start] of plan) {
          used -= left[name]!.slice(0, start).reduce((sum, size) => sum + size, 0);
          left[name] = left[name]!.slice(start);
        }
      }
      const { surplus, freeBytes } = diskOf(used, left);
      const keptBytes = used > 700 ? sizeOf([...surplus.values()].flat()) : 0;
      expect(keptBytes).toBeLessThanOrEqual(freeBytes / 100);
      expect(used).toBeGreaterThanOrEqual(Math.min(usedBefore, 700 - 7));
    }),
  );
});
