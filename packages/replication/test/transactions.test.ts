import { joinBytes, type Offset } from "@sordini/base";
import type { AbortedTransaction } from "@sordini/model";
import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import {
  checkMarker,
  decodeProducers,
  encodeProducers,
  type LoggedBatch,
  type ProducerSnapshot,
  ProducerTable,
  type TransactionEffect,
} from "../src/index.ts";

/** A batch with one offset. "write" is transactional, and "emptied" is a compacted marker. */
type Step = readonly [producerId: number, kind: "plain" | "write" | "commit" | "abort" | "emptied"];

function batchOf([producerId, kind]: Step, baseOffset: Offset): LoggedBatch {
  return {
    producerId,
    producerEpoch: 0,
    baseSequence: kind === "plain" || kind === "write" ? baseOffset : -1,
    lastOffsetDelta: 0,
    codec: 0,
    recordsCrc: 0,
    maxTimestamp: 0,
    baseOffset,
    transaction: effectOf(kind, baseOffset),
  };
}

function effectOf(kind: Step[1], coordinatorEpoch: number): TransactionEffect | undefined {
  if (kind === "plain") return undefined;
  if (kind === "write") return { kind: "records" };
  return { kind: "marker", marker: kind === "emptied" ? null : { result: kind, coordinatorEpoch } };
}

function replayed(steps: readonly Step[], table = new ProducerTable()): ProducerTable {
  for (const step of steps) table.replay(batchOf(step, table.end), 0);
  return table;
}

function encoded(snapshot: ProducerSnapshot): Uint8Array {
  return joinBytes([...encodeProducers(snapshot, 0)]);
}

function tableFrom(snapshot: ProducerSnapshot | null): ProducerTable {
  const table = new ProducerTable(snapshot?.end, snapshot?.transactions());
  for (const entry of snapshot?.entries() ?? []) table.load(entry);
  return table;
}

/** Finds the marker of every transactional record by searching the log. */
function recordsIn(log: readonly Step[]) {
  return log.flatMap(([producerId, kind], offset) => {
    if (kind !== "write") return [];
    const end = log.findIndex(
      ([id, later], at) =>
        at > offset && id === producerId && later !== "write" && later !== "plain",
    );
    return [{ producerId, offset, markerOffset: end === -1 ? Infinity : end }];
  });
}

function abortedIn(log: readonly Step[]): AbortedTransaction[] {
  const records = recordsIn(log);
  return log.flatMap(([producerId, kind], markerOffset) => {
    const first = records.find((record) => record.markerOffset === markerOffset);
    if (kind !== "abort" || first === undefined) return [];
    return [{ producerId, firstOffset: first.offset, markerOffset }];
  });
}

const logs = fc.array(
  fc.tuple(
    fc.nat(3),
    fc.constantFrom<Step[1]>("plain", "write", "write", "write", "commit", "abort", "emptied"),
  ),
  { maxLength: 80, size: "max" },
);
const everything = { from: 0, to: Infinity };

describe("the transactions of a log", () => {
  test("the last stable offset is the first record without a committed marker (I33)", async () => {
    const property = fc.property(logs, fc.nat(10), (log, lag) => {
      const table = new ProducerTable();
      const records = recordsIn(log);
      for (const step of log) {
        const highWatermark = Math.max(0, replayed([step], table).end - lag);
        const undecided = records.filter(({ markerOffset }) => markerOffset >= highWatermark);
        const expected = Math.min(highWatermark, ...undecided.map(({ offset }) => offset));
        expect(table.transactions.advanceTo(highWatermark)).toBe(expected);
      }
    });
    await fc.assert(property);
  });

  test("the aborted transactions of any span match a search of the log (I38)", async () => {
    const property = fc.property(logs, fc.nat(80), fc.nat(30), (log, from, length) => {
      const to = from + length;
      const { aborted } = replayed(log).transactions;
      const all = abortedIn(log);
      const expected = all.filter((each) => each.markerOffset >= from && each.firstOffset < to);
      expect(aborted.overlapping(everything)).toEqual(all);
      expect(aborted.overlapping({ from, to })).toEqual(expected);
      aborted.removeBelow(from);
      expect(aborted.overlapping({ from: 0, to })).toEqual(expected);
    });
    await fc.assert(property);
  });

  test("a snapshot is not changed by later batches, and with them equals a replay", async () => {
    const property = fc.property(logs, fc.nat(80), (log, split) => {
      const live = replayed(log.slice(0, split));
      const snapshot = live.snapshot();
      replayed(log.slice(split), live);
      const expected = encoded(live.snapshot());
      live.transactions.aborted.removeBelow(Infinity);
      const decoded = decodeProducers({ content: encoded(snapshot), end: snapshot.end }, 0);
      const loaded = replayed(log.slice(split), tableFrom(decoded));
      expect(encoded(loaded.snapshot())).toEqual(expected);
      expect([...loaded.snapshot().entries()]).toEqual([...live.snapshot().entries()]);
      expect(loaded.transactions.aborted.overlapping(everything)).toEqual(abortedIn(log));
      expect(loaded.transactions.advanceTo(live.end)).toBe(live.transactions.advanceTo(live.end));
    });
    await fc.assert(property);
  });

  test("a snapshot of 40,000 aborts takes 32 bytes for each, in chunks", () => {
    const table = new ProducerTable();
    const aborted: Step[] = [
      [1, "write"],
      [1, "abort"],
    ];
    for (let i = 0; i < 40_000; i++) replayed(aborted, table);
    const chunks = [...encodeProducers(table.snapshot(), 0)];
    expect(Math.max(...chunks.map(({ length }) => length))).toBeLessThanOrEqual(1 << 20);
    const content = joinBytes(chunks);
    expect(content.length).toBeLessThan(32 * 40_000 + 200);
    const { transactions } = tableFrom(decodeProducers({ content, end: table.end }, 0));
    expect(transactions.aborted.overlapping({ from: 79_998, to: 79_999 })).toEqual([
      { producerId: 1, firstOffset: 79_998, markerOffset: 79_999 },
    ]);
  });

  test("every truncated snapshot is refused", () => {
    const content = encoded(
      replayed([
        [1, "write"],
        [2, "write"],
        [1, "abort"],
      ]).snapshot(),
    );
    for (let length = 0; length < content.length; length++) {
      expect(decodeProducers({ content: content.subarray(0, length), end: 3 }, 0)).toBeNull();
    }
  });

  test("an open transaction neither expires nor keeps other producers from expiring", () => {
    const table = replayed([
      [1, "write"],
      [2, "write"],
      [2, "abort"],
      [3, "plain"],
    ]);
    const rule = { idleSinceMs: 1, highWatermark: Infinity, countMax: Infinity };
    expect(table.expire(rule)).toBe(2);
    expect(table.transactionStateOf(1)).toMatchObject({ transactionStart: 0 });
    expect(table.transactions.aborted.size).toBe(1);
    expect(replayed([[1, "commit"]], table).expire(rule)).toBe(1);
  });
});

describe("a marker for a producer at epoch 5 and coordinator epoch 3", () => {
  const fenced = "INVALID_PRODUCER_EPOCH";
  test.each([
    // The version, the marker's epoch and coordinator epoch, and the open transaction.
    [1, 5, 3, 10, null],
    [1, 6, 4, 10, null],
    [1, 5, 3, null, null],
    [1, 4, 3, 10, fenced],
    [2, 6, 3, 10, null],
    [2, 5, 3, 10, fenced],
    [2, 5, 3, null, null],
    [2, 4, 3, null, fenced],
    [1, 5, 2, 10, "TRANSACTION_COORDINATOR_FENCED"],
    [2, 6, 2, null, "TRANSACTION_COORDINATOR_FENCED"],
  ] as const)("version %i, epochs %i and %i, open at %s: %s (I37)", (...row) => {
    const [version, producerEpoch, coordinatorEpoch, transactionStart, expected] = row;
    const marker = {
      producerId: 1,
      result: "abort",
      version,
      producerEpoch,
      coordinatorEpoch,
    } as const;
    const state = { epoch: 5, coordinatorEpoch: 3, transactionStart };
    expect(checkMarker(marker, state)?.error ?? null).toBe(expected);
    expect(checkMarker(marker, undefined)).toBeNull();
  });
});
