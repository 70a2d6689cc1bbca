import { crc32c, viewOf } from "@sordini/base";
import {
  attributesAtByte,
  BatchBuilder,
  buildMarkerBatch,
  deleteHorizonBit,
  iterateBatches,
  type LocatedBatch,
  magicAtByte,
  maxTimestampAtByte,
  type ProducerStamp,
  recordCountAtByte,
  sealBatch,
  stampBatch,
} from "@sordini/records";
import { ProducerTable } from "@sordini/replication";
import * as fc from "fast-check";
import { expect, test, vi } from "vitest";
import { loggedBatchOf } from "../src/replicas/producer-replay.ts";
import { type PushedRecordSet, validatePushedBatches } from "../src/replicas/pushed-batches.ts";

const expected = { baseOffset: 0, leaderEpoch: 0 };
const refused = { error: "CORRUPT_MESSAGE" };

/** Returns a batch of one record. Its CRC is valid even after `edit`. */
function batchOf(stamp: ProducerStamp, edit?: (view: DataView) => void): Uint8Array {
  const builder = new BatchBuilder({ bytesMax: 1_000 });
  builder.append({ value: "x".repeat((stamp.baseSequence + 1) % 300) }, 1);
  const bytes = builder.build({ crc32c });
  edit?.(viewOf(bytes));
  sealBatch(bytes, { stamp, crc32c });
  return bytes;
}

function joined(batches: readonly Uint8Array[]): Uint8Array {
  for (const [baseOffset, batch] of batches.entries()) {
    stampBatch(batch, 0, { baseOffset, leaderEpoch: 0 });
  }
  return Buffer.concat(batches);
}

/** Returns twelve batches of one producer, and edits one that the producer state does not need. */
function history(edit?: (view: DataView) => void): Uint8Array {
  const batchAt = (i: number) =>
    batchOf({ id: 1, epoch: 0, baseSequence: i }, i === 6 ? edit : undefined);
  return joined(Array.from({ length: 12 }, (_, i) => batchAt(i)));
}

function validate(bytes: Uint8Array, crc = crc32c) {
  const result = validatePushedBatches([bytes], expected, crc);
  return "error" in result ? result : (result[0] as PushedRecordSet);
}

test("1,000 batches of three producers cost one CRC call and 20 parsed headers", () => {
  const batchAt = (i: number) => batchOf({ id: i % 3, epoch: 0, baseSequence: i });
  const crc = vi.fn(crc32c);
  const result = validate(joined(Array.from({ length: 1_000 }, (_, i) => batchAt(i))), crc);
  expect(result).toMatchObject({ nextOffset: 1_000, producerBatches: { length: 20 } });
  expect(crc).toHaveBeenCalledTimes(1);
});

test("a flipped bit in the magic, CRC or contents of any batch is refused", () => {
  const bytes = history();
  for (const { position, header } of iterateBatches(bytes)) {
    for (let at = position + magicAtByte; at < position + header.sizeBytes; at++) {
      const corrupt = Uint8Array.from(bytes);
      corrupt[at] = (bytes[at] as number) ^ (1 << (at % 8));
      expect(validate(corrupt)).toMatchObject(refused);
    }
  }
});

test.each([0, 30, -1, -30])("a record set that ends at byte %i is refused", (end) => {
  expect(validate(history().subarray(0, end))).toMatchObject(refused);
});

test("the header of a batch that is not parsed is still checked", () => {
  const withAttributes = (bits: number) => history((view) => view.setInt16(attributesAtByte, bits));
  expect(validate(withAttributes(7))).toMatchObject(refused);
  expect(validate(withAttributes(0))).toMatchObject({ hasDeleteHorizon: false });
  expect(validate(withAttributes(deleteHorizonBit))).toMatchObject({ hasDeleteHorizon: true });
  const farFuture = history((view) => view.setInt32(maxTimestampAtByte, 2 ** 30));
  expect(validate(farFuture)).toMatchObject(refused);
});

const series = fc.record({
  id: fc.integer({ min: -1, max: 2 }),
  epoch: fc.nat(1),
  count: fc.integer({ min: 1, max: 14 }),
  kind: fc.constantFrom("plain", "transactional", "empty", "unsequenced", "commit", "abort"),
});

function stateAfter(bytes: Uint8Array, batches: Iterable<LocatedBatch>) {
  const table = new ProducerTable();
  for (const each of batches) table.replay(loggedBatchOf(bytes, each, each.header.baseOffset), 0);
  const snapshot = table.snapshot();
  const stable = Array.from({ length: table.end }, (_, end) => table.transactions.advanceTo(end));
  return [table.end, [...snapshot.entries()], snapshot.transactions(), stable];
}

test("I28: the selected batches give the same producer state as all batches", async () => {
  const logs = fc.array(series, { minLength: 1, maxLength: 25, size: "max" });
  await fc.assert(
    fc.property(logs, fc.integer({ min: 1, max: 120 }), (log, batchesPerPush) => {
      const batches = log.flatMap(({ id, epoch, count, kind }, index) => {
        if (kind === "commit" || kind === "abort") {
          const marker = { producerId: id, producerEpoch: epoch, coordinatorEpoch: index };
          return [buildMarkerBatch({ ...marker, result: kind }, { timestamp: 1, crc32c })];
        }
        return Array.from({ length: count }, (_, i) => {
          const baseSequence = kind === "unsequenced" ? -1 : 14 * index + i;
          const stamp = { id, epoch, baseSequence, isTransactional: kind !== "plain" };
          return batchOf(stamp, (view) =>
            view.setInt32(recordCountAtByte, kind === "empty" ? 0 : 1),
          );
        });
      });
      const bytes = joined(batches);
      const starts = [...iterateBatches(bytes)].filter((_, i) => i % batchesPerPush === 0);
      const selected = starts.flatMap(({ position: start }, i) => {
        const push = validate(bytes.subarray(start, starts[i + 1]?.position)) as PushedRecordSet;
        return push.producerBatches.map((each) => ({ ...each, position: start + each.position }));
      });
      expect(stateAfter(bytes, selected)).toEqual(stateAfter(bytes, iterateBatches(bytes)));
    }),
  );
});
