import { describe, expect, test } from "vitest";
import { violationsMax } from "../src/history/log-history.ts";
import { checkTransactions } from "../src/history/transactions/atomic-visibility.ts";
import { checkExactlyOnce } from "../src/history/transactions/exactly-once.ts";
import type {
  CommittedRead,
  RecordedTransaction,
  TransactionOutcome,
} from "../src/history/transactions/history.ts";

/** The write "a3" is at offset 3 of partition a. "a?" has no offset, and "a3=k" has the key k. */
function transaction(outcome: TransactionOutcome, ...writes: string[]): RecordedTransaction {
  return {
    name: `transaction ${writes.join()}`,
    outcome,
    writes: writes.map((write) => {
      const [value = "", key] = write.split("=");
      const offset = value.endsWith("?") ? null : Number(value.slice(1));
      return { value, partition: value.charAt(0), offset, ...(key === undefined ? {} : { key }) };
    }),
  };
}

function finalRead(partition: string, ...offsets: number[]): CommittedRead {
  const records = offsets.map((offset) => ({ offset, value: `${partition}${offset}` }));
  return { reader: "reader", partition, from: 0, to: "end", records };
}

function violated(transactions: RecordedTransaction[], ...reads: CommittedRead[]): string[] {
  return checkTransactions({ transactions, reads }).violations.map(({ checker }) => checker);
}

describe("atomic visibility", () => {
  test("accepts interleaved transactions, and counts the visible ones", () => {
    const transactions = [
      transaction("committed", "a0", "b1"),
      transaction("unknown", "a1", "b0"),
      transaction("unknown", "a2", "b2"),
      transaction("aborted", "a3", "b?"),
    ];
    const reads = [finalRead("a", 0, 1), finalRead("b", 0, 1)];
    const verdict = checkTransactions({ transactions, reads });
    expect(verdict).toEqual({ visible: 2, violationCounts: {}, violations: [] });
  });

  test("finds a read of an aborted record", () => {
    expect(violated([transaction("aborted", "a0")], finalRead("a", 0))).toEqual(["NoAbortedRead"]);
  });

  test("finds a read before the commit was requested", () => {
    const late = [{ ...transaction("committed", "a0"), commitRequestedAtMs: 10 }];
    expect(violated(late, { ...finalRead("a", 0), atMs: 9 })).toEqual(["NoOpenRead"]);
    expect(violated(late, { ...finalRead("a", 0), atMs: 10 })).toEqual([]);
  });

  test("finds a committed record that a read passes over, and only within its range", () => {
    const committed = [transaction("committed", "a1", "a3")];
    expect(violated(committed, finalRead("a", 1))).toEqual(["NoLostWrite"]);
    expect(violated(committed, { ...finalRead("a", 1), to: 4 })).toEqual(["NoLostWrite"]);
    expect(violated(committed, { ...finalRead("a", 1), to: 3 })).toEqual([]);
    expect(violated(committed, { ...finalRead("a", 3), from: 2 })).toEqual([]);
  });

  test("finds a transaction of unknown outcome that is partly visible", () => {
    const unknown = [transaction("unknown", "a0", "b0")];
    expect(violated(unknown, finalRead("a", 0), finalRead("b"))).toEqual(["NoTornTransaction"]);
    expect(violated(unknown, finalRead("a", 0), finalRead("a"))).toEqual(["NoTornTransaction"]);
  });

  test("requires an unacknowledged record too, unless it may have expired", () => {
    const unknown = [transaction("unknown", "a0", "b?")];
    expect(violated(unknown, finalRead("a", 0), finalRead("b"))).toEqual(["NoTornTransaction"]);
    expect(violated(unknown, finalRead("a", 0), { ...finalRead("b"), from: 1 })).toEqual([]);
  });

  test("lets only a visible record replace a committed one with the same key", () => {
    const first = transaction("committed", "a0=k");
    expect(violated([first, transaction("committed", "a1=k")], finalRead("a", 1))).toEqual([]);
    for (const outcome of ["aborted", "unknown"] as const) {
      const both = [first, transaction(outcome, "a1=k")];
      expect(violated(both, finalRead("a"))).toEqual(["NoLostWrite"]);
    }
    const unseen = [first, transaction("unknown", "a1=k")];
    expect(violated(unseen, { ...finalRead("a"), to: 1 })).toEqual([]);
  });

  test("requires a record until the commit of its replacement is requested", () => {
    const second = { ...transaction("committed", "a1=k"), commitRequestedAtMs: 10 };
    const both = [transaction("committed", "a0=k"), second];
    expect(violated(both, { ...finalRead("a"), to: 1, atMs: 9 })).toEqual(["NoLostWrite"]);
    expect(violated(both, { ...finalRead("a"), to: 1, atMs: 10 })).toEqual([]);
  });

  test("finds a second copy, and a record that no producer sent", () => {
    const records = [0, 1].map((offset) => ({ offset, value: "a?" }));
    const twice = { ...finalRead("a"), records };
    expect(violated([transaction("committed", "a?")], twice)).toEqual(["NeverTwice"]);
    expect(violated([], finalRead("a", 0))).toEqual(["OnlyWhatWasSent"]);
  });

  test("counts all violations but lists only the first ones", () => {
    const reads = Array.from({ length: 50 }, () => finalRead("a", 0));
    const verdict = checkTransactions({ transactions: [transaction("aborted", "a0")], reads });
    expect(verdict.violationCounts).toEqual({ NoAbortedRead: 50 });
    expect(verdict.violations).toHaveLength(violationsMax);
  });
});

describe("exactly-once processing", () => {
  const inputs = [0, 1, 3].map((offset) => ({ offset, value: `v${offset}` }));
  const check = (committedOffset: number, outputs: string[]) =>
    checkExactlyOnce({ partition: "in-0", inputs, committedOffset, outputs });

  test("accepts one output for each input below the committed offset", () => {
    expect(check(0, [])).toBeNull();
    expect(check(3, ["v0", "v1"])).toBeNull();
    expect(check(5, ["v0", "v1", "v3"])).toBeNull();
  });

  test.each([
    [["v0", "v0", "v1"], '"v0" was processed twice'],
    [["v0"], "the input at 1 has no output"],
    [["v0", "v1", "v3"], "the input at 3 has an output"],
    [["v0", "v1", "v2"], 'the output "v2" has no committed input'],
    [["v1", "v0"], "the output of 1 is in the place of that of 0"],
  ])("rejects the outputs %j", (outputs, problem) => {
    expect(check(3, outputs)?.text).toBe(`in-0 is committed up to 3, but ${problem}`);
  });
});
