import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { PersistentMap } from "../src/index.ts";

type Change = readonly ["set" | "delete", string | number, number];

// Strings rarely share hash bits, so numbers with equal low bits provide the deep paths.
const key = fc.oneof(
  fc.integer({ min: 0, max: 70 }),
  fc.integer({ min: 0, max: 6 }).map((n) => 1 + n * 2 ** 25),
  fc.string({ maxLength: 2 }),
);
/** Adds keys with fully equal hashes: n and n + 2^32. */
const anyKey = fc.oneof(
  key,
  fc.integer({ min: 0, max: 3 }).map((n) => n + 2 ** 32),
);
const change: fc.Arbitrary<Change> = fc.tuple(
  fc.constantFrom("set" as const, "set" as const, "delete" as const),
  key,
  fc.nat(),
);

function apply(map: PersistentMap<string | number, number>, [verb, key, value]: Change) {
  return verb === "set" ? map.set(key, value) : map.delete(key);
}

describe("PersistentMap", () => {
  test("behaves like a Map and leaves earlier versions unchanged", async () => {
    await fc.assert(
      fc.property(fc.array(change, { maxLength: 200 }), (changes) => {
        const model = new Map<string | number, number>();
        let map = PersistentMap.empty<string | number, number>();
        for (const [verb, key, value] of changes) {
          const before = map;
          const entriesBefore = [...before];
          map = apply(map, [verb, key, value]);
          if (verb === "set") model.set(key, value);
          else model.delete(key);
          expect(map.get(key)).toBe(model.get(key));
          expect(map.size).toBe(model.size);
          expect([...before]).toEqual(entriesBefore);
        }
        expect(new Map(map)).toEqual(model);
      }),
      { numRuns: 200 },
    );
  });

  test("setAll equals repeated set calls and leaves the original unchanged", async () => {
    const entries = fc.array(fc.tuple(anyKey, fc.nat()), { maxLength: 100 });
    await fc.assert(
      fc.property(entries, entries, (first, then) => {
        const empty = PersistentMap.empty<string | number, number>();
        const before = empty.setAll(first);
        const entriesBefore = [...before];
        const after = before.setAll(then);
        expect(after).toEqual(
          [...first, ...then].reduce((map, [key, value]) => map.set(key, value), empty),
        );
        expect(after.size).toBe([...after].length);
        expect([...before]).toEqual(entriesBefore);
        expect(empty.size).toBe(0);
      }),
    );
  });

  test("has a structure that depends only on its entries", async () => {
    await fc.assert(
      fc.property(fc.array(change, { maxLength: 100 }), (changes) => {
        const map = changes.reduce(apply, PersistentMap.empty<string | number, number>());
        const again = [...map]
          .toSorted((a, b) => (String(a[0]) < String(b[0]) ? -1 : 1))
          .reduce(
            (rebuilt, [key, value]) => rebuilt.set(key, value),
            PersistentMap.empty<string | number, number>(),
          );
        expect(again).toEqual(map);
      }),
    );
  });

  test("distinguishes keys with equal hashes", () => {
    // Both hash to the same 32 bits: a number is its own hash, and 2^32 wraps around to 0.
    const map = PersistentMap.empty<number, string>()
      .set(0, "a")
      .set(2 ** 32, "b");
    expect([map.get(0), map.get(2 ** 32), map.size]).toEqual(["a", "b", 2]);
    expect([...map.delete(0)]).toEqual([[2 ** 32, "b"]]);
    expect(map.set(0, "c").get(2 ** 32)).toBe("b");
    expect(map.delete(2 ** 33)).toBe(map);
  });

  test("replaces and deletes any one of several keys with equal hashes", () => {
    const entries = [0, 1, 2, 3].map((n) => [n * 2 ** 32, n] as const);
    const map = PersistentMap.empty<number, number>().setAll(entries);
    for (const [key] of entries) {
      const others = entries.filter(([other]) => other !== key);
      expect(new Map(map.delete(key))).toEqual(new Map(others));
      expect([...map.set(key, -1)]).toHaveLength(entries.length);
      expect(new Map(map.set(key, -1))).toEqual(new Map([...others, [key, -1]]));
    }
  });

  test("returns the same map for a change without effect", () => {
    const map = PersistentMap.empty<string, number>().set("a", 1);
    expect(map.set("a", 1)).toBe(map);
    expect(map.delete("b")).toBe(map);
  });
});
