import type {
  CommittedRead,
  RecordedTransaction,
  TransactionOutcome,
} from "@sordini/toolkit/history";
import { expect, test } from "vitest";
import { verdictOf } from "../../../src/workloads/transactions/verdict.ts";

/** Returns a transaction that wrote its name and the partition's to partitions "a" and "b". */
function transaction(
  name: string,
  outcome: TransactionOutcome,
  [a, b]: readonly [number, number],
): RecordedTransaction {
  const writes = [
    { value: `${name}a`, partition: "a", offset: a },
    { value: `${name}b`, partition: "b", offset: b },
  ];
  return { name, outcome, writes };
}

// The writes interleave (G0): 1 precedes 2 in partition "a", and follows it in partition "b".
const transactions = [
  transaction("1", "committed", [0, 1]),
  transaction("2", "committed", [1, 0]),
  transaction("3", "aborted", [2, 2]),
  transaction("4", "unknown", [3, 3]),
];

/** Returns final reads. Each argument has the value at every offset, or "-" for none. */
function reads(a: string, b: string): CommittedRead[] {
  return Object.entries({ a, b }).map(([partition, values]) => {
    const all = values.split(" ").map((value, offset) => ({ value, offset }));
    const records = all.filter(({ value }) => value !== "-");
    return { reader: "final", partition, from: 0, to: "end", records };
  });
}

test.each([
  ["invisible", reads("1a 2a", "2b 1b"), 0],
  ["visible", reads("1a 2a - 4a", "2b 1b - 4b"), 1],
])("interleaved writes and a wholly %s unknown outcome pass", (_, reads, unknownButVisible) => {
  expect(verdictOf({ transactions, reads })).toMatchObject({
    committed: 2,
    aborted: 1,
    unknown: 1,
    unknownButVisible,
    violations: [],
  });
});

test.each([
  ["lostWrites", "NoLostWrite", reads("1a 2a", "2b")],
  ["abortedReads", "NoAbortedRead", reads("1a 2a 3a", "2b 1b")],
  ["duplicates", "NeverTwice", reads("1a 2a - - 1a", "2b 1b")],
  ["tornWrites", "NoTornTransaction", reads("1a 2a - 4a", "2b 1b")],
])("a history with %s fails", (count, checker, reads) => {
  expect(verdictOf({ transactions, reads })).toMatchObject({
    [count]: 1,
    violations: [expect.stringContaining(checker)],
  });
});

test("a history that proves nothing fails", () => {
  expect(verdictOf({ transactions: [], reads: [] }).violations).toEqual([
    "no transaction was committed",
    "no transaction was aborted after storing a record",
    "the transactions were not read to their end",
  ]);
});
