import { crc32c, MalformedError, viewOf } from "@sordini/base";
import type { TransactionMarker } from "@sordini/model";
import { expect, test } from "vitest";
import {
  attributesAtByte,
  BatchBuilder,
  buildMarkerBatch,
  controlBit,
  isBatchIntact,
  type LocatedBatch,
  markerBatchBytes,
  readBatchHeader,
  readMarker,
  sealBatch,
  validateProduced,
  withoutRecords,
} from "../src/index.ts";

const commit: TransactionMarker = {
  producerId: 2 ** 40,
  producerEpoch: 32767,
  result: "commit",
  coordinatorEpoch: 9,
};
const options = { timestamp: 1000, crc32c };

function located(bytes: Uint8Array): LocatedBatch {
  return { position: 0, header: readBatchHeader(bytes, 0) };
}

function dataBatch(key: Uint8Array | null = null): Uint8Array {
  const builder = new BatchBuilder({ bytesMax: 1000 });
  builder.append({ key, value: null }, 0);
  return builder.build({ crc32c });
}

test.each(["commit", "abort"] as const)("a %s marker is read as it was built", (result) => {
  const bytes = buildMarkerBatch({ ...commit, result }, options);
  expect(bytes).toHaveLength(markerBatchBytes);
  expect(isBatchIntact(bytes, 0, crc32c)).toBe(true);
  const batch = located(bytes);
  expect(batch.header).toMatchObject({ isControl: true, isTransactional: true, baseSequence: -1 });
  expect(readMarker(bytes, batch)).toEqual({ ...commit, result });
});

test("a data batch and an emptied control batch contain no marker", () => {
  const marker = buildMarkerBatch(commit, options);
  for (const bytes of [dataBatch(), withoutRecords(marker, located(marker), crc32c)]) {
    expect(readMarker(bytes, located(bytes))).toBeNull();
  }
});

test("a marker without a value is malformed", () => {
  const bytes = dataBatch(Uint8Array.of(0, 0, 0, 1));
  viewOf(bytes).setInt16(attributesAtByte, controlBit);
  expect(() => readMarker(bytes, located(bytes))).toThrow(MalformedError);
});

test("a client cannot produce a marker", () => {
  const limits = { batchBytesMax: 1000, batchCountMax: 1 };
  expect(validateProduced(buildMarkerBatch(commit, options), crc32c, limits)).toMatchObject({
    error: "INVALID_RECORD",
  });
});

test("the latest stamp decides whether a batch is transactional", () => {
  const bytes = dataBatch();
  for (const isTransactional of [true, false]) {
    sealBatch(bytes, { stamp: { id: 1, epoch: 0, baseSequence: 0, isTransactional }, crc32c });
    expect(located(bytes).header.isTransactional).toBe(isTransactional);
    expect(isBatchIntact(bytes, 0, crc32c)).toBe(true);
  }
});
