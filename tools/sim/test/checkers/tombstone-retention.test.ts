import { expect, test } from "vitest";
import { TombstoneRetentionChecker } from "../../src/checkers/tombstone-retention.ts";

const value = { offset: 3, key: "a", value: "1", fetchedAtMs: 1000, deleteHorizonMs: null };
const tombstone = { offset: 8, key: "a", value: null, fetchedAtMs: 900, deleteHorizonMs: 1300 };

test("a delete horizon must leave the retention time after the value was last read", () => {
  const checker = new TombstoneRetentionChecker(300);
  expect(checker.checkFetched(value)).toBeNull();
  expect(checker.checkFetched(tombstone)).toBeNull();
  expect(checker.checkFetched({ ...value, offset: 9, fetchedAtMs: 2000 })).toBeNull();
  expect(checker.checkFetched({ ...tombstone, deleteHorizonMs: 1299 })).toContain("299 ms after");
  expect(checker.checkFetched({ ...value, fetchedAtMs: 1100 })).toContain("199 ms after");
});

test("only a read that takes the whole retention time may miss a tombstone", () => {
  const checker = new TombstoneRetentionChecker(300);
  const read = { records: [value], end: 9, tookMs: 299 };
  expect(checker.checkRead(read, [value, tombstone])).toContain("missed it at 8");
  expect(checker.checkRead({ ...read, tookMs: 300 }, [value, tombstone])).toBeNull();
  expect(checker.checkRead({ ...read, end: 8 }, [value, tombstone])).toBeNull();
});
