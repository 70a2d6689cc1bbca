import { crc32c } from "@sordini/base";
import type { TransactionResult } from "@sordini/model";
import { BatchBuilder, buildMarkerBatch, stampBatch } from "@sordini/records";
import { expect, test } from "vitest";
import type { NodeView } from "../../src/checkers/cluster-view.ts";
import { findIndexMismatch } from "../../src/checkers/transactions/aborted-index.ts";
import { LastStableOffsetChecker } from "../../src/checkers/transactions/last-stable-offsets.ts";
import { resolveTransactions } from "../../src/checkers/transactions/logged-transactions.ts";

function batchOf(producerId: number, kind: TransactionResult | "records"): Uint8Array {
  if (kind !== "records") {
    const marker = { producerId, producerEpoch: 0, result: kind, coordinatorEpoch: 0 };
    return buildMarkerBatch(marker, { timestamp: 0, crc32c });
  }
  const builder = new BatchBuilder({ bytesMax: 100 });
  builder.append({ value: "value" }, 0);
  const producer = { id: producerId, epoch: 0, baseSequence: 0, isTransactional: true };
  return builder.build({ crc32c, producer });
}

const batches = [
  batchOf(1, "records"),
  batchOf(2, "records"),
  batchOf(1, "abort"),
  batchOf(2, "commit"),
  batchOf(1, "records"),
];
for (const [baseOffset, bytes] of batches.entries()) {
  stampBatch(bytes, 0, { baseOffset, leaderEpoch: 0 });
}
const logged = resolveTransactions(batches);
const abort = { producerId: 1, firstOffset: 0, markerOffset: 2 };
const index = { aborted: [abort], open: new Map([[1, 4]]), intactFrom: 0 };

test("the next marker of its producer decides each batch", () => {
  expect(logged.batches.map(({ result }) => result)).toEqual(["abort", "commit", "open"]);
  expect(logged.aborted).toEqual([abort]);
  expect(findIndexMismatch(index, logged)).toBeNull();
});

test("I38: an index must know every aborted and open batch, and no others", () => {
  const mismatchWith = (changes: Partial<typeof index>) =>
    findIndexMismatch({ ...index, ...changes }, logged);
  expect(mismatchWith({ aborted: [] })).toBe('says "commit" for 0, but the log "abort"');
  expect(mismatchWith({ open: new Map() })).toBe('says "commit" for 4, but the log "open"');
  const committed = { producerId: 2, firstOffset: 1, markerOffset: 3 };
  expect(mismatchWith({ aborted: [abort, committed] })).toMatch(/^says "abort" for 1/);
});

test("I38: an index may remember only those batches that were removed", () => {
  const rest = resolveTransactions(batches.slice(1));
  expect(findIndexMismatch({ ...index, intactFrom: 1 }, rest)).toBeNull();
  expect(findIndexMismatch(index, rest)).toMatch(/which is not in the log$/);
});

test("I33: the last stable offset may neither decrease nor pass the high watermark", () => {
  const checker = new LastStableOffsetChecker();
  const log = {};
  const observe = (lastStable: number, highWatermark: number) => {
    const replicas = [{ name: "t-0", log, replica: { highWatermark }, producers: { lastStable } }];
    checker.afterEvent({ nodeId: 1, broker: { replicas } } as unknown as NodeView);
  };
  observe(3, 5);
  expect(() => observe(2, 5)).toThrow("went from 3 to 2");
  expect(() => observe(6, 5)).toThrow("with the high watermark at 5");
});
