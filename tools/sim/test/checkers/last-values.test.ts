import { describe, expect, it } from "vitest";
import { type KeyedRecord, findLostKey, findWrongKey } from "../../src/checkers/last-values.ts";

const first: KeyedRecord = { offset: 3, key: "a", value: "1" };
const second: KeyedRecord = { offset: 5, key: "a", value: "2" };
const tombstone: KeyedRecord = { offset: 8, key: "a", value: null };
const certain = { inDoubt: new Set<string>() };

describe("I44 with permanent tombstones", () => {
  it("allows a record to be missing only if its key has a later one", () => {
    expect(findLostKey([tombstone], [first, tombstone])).toBeNull();
    expect(findLostKey([], [first, tombstone])).toContain("a=1 was acknowledged at 3");
  });
});

describe("I44 with expiring tombstones", () => {
  it("allows a key to be missing if it was deleted last", () => {
    expect(findWrongKey([], [tombstone, first], certain)).toBeNull();
    expect(findWrongKey([first, tombstone], [first, tombstone], certain)).toBeNull();
  });

  it("reports a missing value, unless its key has an unacknowledged tombstone", () => {
    expect(findWrongKey([], [second], certain)).toBe("a=2 was acknowledged at 5, but is missing");
    expect(findWrongKey([], [second], { ...certain, inDoubt: new Set(["a"]) })).toBeNull();
  });

  it("reports a deleted value that reappears", () => {
    expect(findWrongKey([first], [tombstone], certain)).toBe(
      "a=null was acknowledged at 8, but 1 from offset 3 has reappeared",
    );
  });
});
