import * as fc from "fast-check";
import { expect, test } from "vitest";
import { SortedSet } from "../../src/scheduler/sorted-set.ts";

const range = fc.record({
  isAdded: fc.boolean(),
  start: fc.nat(2_000),
  count: fc.nat(1_500),
  step: fc.constantFrom(1, -1, 2, 7),
});

test("it agrees with a sorted array, and never changes an earlier version", async () => {
  const property = fc.property(fc.array(range, { minLength: 6 }), (ranges) => {
    let set = SortedSet.empty<number, number>((a, b) => a - b);
    const model = new Set<number>();
    const versions = ranges.map(({ isAdded, start, count, step }) => {
      for (let i = 0, item = start; i < count; i++, item += step) {
        set = isAdded ? set.with(item) : set.without(item);
        model[isAdded ? "add" : "delete"](item);
      }
      return { version: set, sorted: [...model].sort((a, b) => a - b), key: start + 3 };
    });
    for (const { version, sorted, key } of versions) {
      const later = sorted.filter((item) => item > key);
      expect([...version].join()).toBe(sorted.join());
      expect([...version.after(key)].join()).toBe(later.join());
      expect([version.size, version.first]).toEqual([sorted.length, sorted[0]]);
      expect(version.countThrough(key)).toBe(sorted.length - later.length);
      expect(version.get(key)).toBe(sorted.find((item) => item === key));
    }
  });
  await fc.assert(property, { numRuns: 20 });
});
