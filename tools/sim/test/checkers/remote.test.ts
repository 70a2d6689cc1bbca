import { expect, test } from "vitest";
import { findDifference } from "../../src/checkers/remote/records.ts";

const record = (offset: number, key: string, value: string | null) => ({
  offset,
  timestamp: 0,
  key,
  value,
});
const [old, kept, tombstone] = [record(0, "a", "1"), record(1, "b", "1"), record(3, "a", null)];
const committed = [old, kept, tombstone, record(4, "b", "2")];

test.each([
  ["no difference", "all", [old, kept, tombstone]],
  ["lacks the committed record at offset 0", "all", [kept, tombstone]],
  ["aborted or uncommitted record at offset 2", "none", [record(2, "a", "2")]],
  ["changed record at offset 1", "none", [record(1, "b", "2")]],
  ["offset 1 after 1", "none", [kept, kept]],
  ["no difference", "last values", [kept]],
  ['brings back the key "a"', "last values", [old, kept]],
  ['lacks the last value of the key "b"', "last values", [tombstone]],
] as const)("a comparison finds: %s (%s required)", (expected, required, records) => {
  const found = findDifference({ from: 0, to: 4, records }, committed, required);
  expect(found ?? "no difference").toContain(expected);
});
