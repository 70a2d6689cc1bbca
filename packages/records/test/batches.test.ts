import { crc32c, MalformedError } from "@sordini/base";
import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { isBatchIntact, iterateBatches, wholeBatchesEnd } from "../src/batches.ts";
import { attributesAtByte, crcAtByte, stampBatch } from "../src/header.ts";
import { buildBatch, plainRecords, readBatch, withFlippedBit } from "./batch-arbitraries.ts";

const record = { timestamp: 1000, key: "k", value: "v", headers: [] };

/** Returns batches of 1, 2 and 3 records at offsets 10, 11 and 13. */
function threeBatches(): { readonly bytes: Uint8Array; readonly ends: readonly number[] } {
  const batches = [[record], [record, record], [record, record, record]].map((records) =>
    buildBatch(records),
  );
  const offsets = [10, 11, 13];
  for (const [i, batch] of batches.entries()) {
    stampBatch(batch, 0, { baseOffset: offsets[i] as number, leaderEpoch: 1 });
  }
  const ends: number[] = [];
  for (const batch of batches) ends.push((ends.at(-1) ?? 0) + batch.length);
  return { bytes: Uint8Array.from(Buffer.concat(batches)), ends };
}

describe("iterateBatches and wholeBatchesEnd", () => {
  test("return each batch's position and header, starting at any batch", () => {
    const { bytes, ends } = threeBatches();
    const found = [...iterateBatches(bytes)];
    expect(found.map((b) => b.position)).toEqual([0, ends[0], ends[1]]);
    expect(found.map((b) => b.header.baseOffset)).toEqual([10, 11, 13]);
    expect(found.map((b) => readBatch(bytes, b).length)).toEqual([1, 2, 3]);
    expect([...iterateBatches(bytes, ends[0])]).toEqual(found.slice(1));
    expect(wholeBatchesEnd(bytes, ends[0])).toBe(bytes.length);
  });

  test("return only the complete batches of input that is truncated at any byte", () => {
    const { bytes, ends } = threeBatches();
    for (let cut = 0; cut <= bytes.length; cut++) {
      const whole = ends.filter((end) => end <= cut);
      const tail = bytes.subarray(0, cut);
      expect([...iterateBatches(tail)]).toHaveLength(whole.length);
      expect(wholeBatchesEnd(tail)).toBe(whole.at(-1) ?? 0);
    }
  });

  test("throw on an invalid length instead of looping forever", () => {
    const zeros = new Uint8Array(100);
    expect(() => wholeBatchesEnd(zeros)).toThrow(MalformedError);
    expect(() => [...iterateBatches(zeros)]).toThrow("declares 12 bytes, less than its header");
  });
});

test("the CRC detects any flipped bit from the CRC field to the end of the batch", async () => {
  await fc.assert(
    fc.property(plainRecords, fc.nat(), (records, anyBit) => {
      const bytes = buildBatch(records);
      expect(isBatchIntact(bytes, 0, crc32c)).toBe(true);
      const covered = (bytes.length - crcAtByte) * 8;
      const flipped = withFlippedBit(bytes, crcAtByte * 8 + (anyBit % covered));
      expect(isBatchIntact(flipped, 0, crc32c)).toBe(false);
    }),
  );
});

test("the CRC does not cover the base offset and leader epoch", () => {
  const bytes = buildBatch([record]);
  stampBatch(bytes, 0, { baseOffset: 12345, leaderEpoch: 6 });
  expect(isBatchIntact(bytes, 0, crc32c)).toBe(true);
  expect(crc32c(bytes.subarray(attributesAtByte))).toBe([...iterateBatches(bytes)][0]?.header.crc);
});
