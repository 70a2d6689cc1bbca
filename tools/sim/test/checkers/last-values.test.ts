import { describe, expect, it } from "vitest";
import { type KeyedRecord, whyKeyIsLost, whyKeyIsWrong } from "../../src/checkers/last-values.ts";

const first: KeyedRecord = { offset: 3, key: "a", value: "1" };
const second: KeyedRecord = { offset: 5, key: "a", value: "2" };
const tombstone: KeyedRecord = { offset: 8, key: "a", value: null };
const certain = { inDoubt: new Set<string>() };

describe("I44 where tombstones stay", () => {
  it("lets only that go which has a later record", () => {
    expect(whyKeyIsLost([tombstone], [first, tombstone])).toBeNull();
    expect(whyKeyIsLost([], [first, tombstone])).toContain("a=1 was acknowledged at 3");
  });
});

describe("I44 where tombstones go", () => {
  it("lets a key go that was deleted last", () => {
    expect(whyKeyIsWrong([], [tombstone, first], certain)).toBeNull();
    expect(whyKeyIsWrong([first, tombstone], [first, tombstone], certain)).toBeNull();
  });

  it("misses a value, unless a tombstone got no answer", () => {
    expect(whyKeyIsWrong([], [second], certain)).toBe("a=2 was acknowledged at 5, and is gone");
    expect(whyKeyIsWrong([], [second], { ...certain, inDoubt: new Set(["a"]) })).toBeNull();
  });

  it("reports a deleted value that is back", () => {
    expect(whyKeyIsWrong([first], [tombstone], certain)).toBe(
      "a=nothing was acknowledged at 8, and 1 of 3 is back",
    );
  });
});
