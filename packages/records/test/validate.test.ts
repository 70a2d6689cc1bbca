import { crc32c, isFailure, recordBatchBytesMax, viewOf } from "@sordini/base";
import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { validateRecords } from "../src/check-records.ts";
import {
  attributesAtByte,
  baseSequenceAtByte,
  baseTimestampAtByte,
  batchLengthAtByte,
  batchOverheadBytes,
  crcAtByte,
  lastOffsetDeltaAtByte,
  magicAtByte,
  producerEpochAtByte,
  producerIdAtByte,
  recordCountAtByte,
} from "../src/header.ts";
import { recordBytesMin } from "../src/limits.ts";
import { recordBytesOf } from "../src/records.ts";
import { type ProduceLimits, validateProduced } from "../src/validate.ts";
import { buildBatch, firstBatch, plainRecords, withFlippedBit } from "./batch-arbitraries.ts";

const record = { timestamp: 1000, key: "k", value: "v", headers: [] };
const producer = { id: 9, epoch: 2, baseSequence: 5 };
const oneBatch: ProduceLimits = { batchBytesMax: 1 << 20, batchCountMax: 1 };
const recordCountMax = Math.floor(recordBatchBytesMax / recordBytesMin);

/** Returns a two-record batch after applying `change` and recomputing its CRC. */
function changed(change: (view: DataView) => void): Uint8Array {
  const bytes = buildBatch([record, record], { producer });
  const view = viewOf(bytes);
  change(view);
  view.setUint32(crcAtByte, crc32c(bytes.subarray(attributesAtByte)));
  return bytes;
}

function outcome(bytes: Uint8Array, limits = oneBatch): string {
  const result = validateProduced(bytes, crc32c, limits);
  return isFailure(result) ? `${result.error}: ${result.message}` : `${result.length} accepted`;
}

function check(name: string, bytes: Uint8Array, expected: string): void {
  test(name, () => {
    expect(outcome(bytes)).toBe(expected);
  });
}

describe("validateProduced accepts", () => {
  test("every built batch, and returns its header", async () => {
    await fc.assert(
      fc.property(plainRecords, (records) => {
        const bytes = buildBatch(records, { producer });
        expect(validateProduced(bytes, crc32c, oneBatch)).toEqual([firstBatch(bytes)]);
      }),
    );
  });

  test("several batches if the limit allows them", () => {
    const batch = buildBatch([record]);
    const batches = Uint8Array.from([...batch, ...batch, ...batch]);
    expect(outcome(batches, { ...oneBatch, batchCountMax: 3 })).toBe("3 accepted");
    expect(outcome(batches, { ...oneBatch, batchCountMax: 2 })).toBe(
      `INVALID_RECORD: Too many batches: ${batch.length} bytes follow the 2 allowed`,
    );
    const truncated = batches.subarray(0, batches.length - 1);
    expect(outcome(truncated, { ...oneBatch, batchCountMax: 3 })).toMatch(/^CORRUPT_MESSAGE/);
  });

  check(
    "a transactional batch",
    changed((v) => v.setInt16(attributesAtByte, 0x10)),
    "1 accepted",
  );
  check(
    "any known codec",
    changed((v) => v.setInt16(attributesAtByte, 4)),
    "1 accepted",
  );
  // kafkajs and @platformatic/kafka send epoch 0 and sequence 0 with producer id -1.
  check(
    "epoch and sequence without producer id",
    changed((v) => v.setBigInt64(producerIdAtByte, -1n)),
    "1 accepted",
  );
});

describe("validateProduced rejects", () => {
  const valid = buildBatch([record, record], { producer });

  check("nothing", new Uint8Array(0), "INVALID_RECORD: The request contains no record batch");
  check(
    "less than a header",
    valid.subarray(0, 60),
    "CORRUPT_MESSAGE: The batch has 60 bytes, but a header needs 61",
  );
  check(
    "a truncated batch",
    valid.subarray(0, 70),
    `CORRUPT_MESSAGE: The batch declares ${valid.length} bytes, but 70 were sent`,
  );
  check(
    "a length below the header's",
    changed((v) => v.setInt32(batchLengthAtByte, 0)),
    `CORRUPT_MESSAGE: The batch declares 12 bytes, but ${valid.length} were sent`,
  );
  check(
    "an old format",
    changed((v) => v.setInt8(magicAtByte, 1)),
    "INVALID_RECORD: Unsupported record format v1: only v2 is accepted",
  );
  check(
    "a wrong CRC",
    withFlippedBit(valid, valid.length * 8 - 1),
    "CORRUPT_MESSAGE: The CRC-32C of the batch does not match its bytes",
  );
  check(
    "an unknown codec",
    changed((v) => v.setInt16(attributesAtByte, 5)),
    "UNSUPPORTED_COMPRESSION_TYPE: Unknown compression codec 5",
  );
  check(
    "no records",
    changed((v) => v.setInt32(recordCountAtByte, 0)),
    "INVALID_RECORD: The batch declares 0 records",
  );
  check(
    "a last offset delta that does not fit the count",
    changed((v) => v.setInt32(lastOffsetDeltaAtByte, 7)),
    "INVALID_RECORD: Invalid last offset delta 7 for 2 records",
  );
  check(
    "a record count that is too large for the batch",
    changed((v) => {
      v.setInt32(lastOffsetDeltaAtByte, 2 ** 31 - 2);
      v.setInt32(recordCountAtByte, 2 ** 31 - 1);
    }),
    `INVALID_RECORD: 2147483647 records do not fit in a batch of ${valid.length} bytes`,
  );
  check(
    "a record count that is too large even for a compressed batch",
    changed((v) => {
      v.setInt16(attributesAtByte, 4);
      v.setInt32(lastOffsetDeltaAtByte, recordCountMax);
      v.setInt32(recordCountAtByte, recordCountMax + 1);
    }),
    `INVALID_RECORD: ${recordCountMax + 1} records do not fit in a batch of ${valid.length} bytes`,
  );
  check(
    "a control batch",
    changed((v) => v.setInt16(attributesAtByte, 0x30)),
    "INVALID_RECORD: Only brokers may write control batches",
  );
  check(
    "LogAppendTime",
    changed((v) => v.setInt16(attributesAtByte, 0x08)),
    "INVALID_TIMESTAMP: Only brokers may set LogAppendTime",
  );
  check(
    "reserved attribute bits",
    changed((v) => v.setInt16(attributesAtByte, -0x8000)),
    "INVALID_RECORD: Reserved attribute bits are set: 0x8000",
  );
  check(
    "a delete horizon, which only the cleaner sets",
    changed((v) => v.setInt16(attributesAtByte, 0x40)),
    "INVALID_RECORD: Reserved attribute bits are set: 0x40",
  );
  check(
    "a producer id without sequence",
    changed((v) => v.setInt32(baseSequenceAtByte, -1)),
    "INVALID_RECORD: Invalid base sequence -1 for producer id 9",
  );
  check(
    "a producer id without epoch",
    changed((v) => v.setInt16(producerEpochAtByte, -1)),
    "INVALID_RECORD: Invalid producer epoch -1 for producer id 9",
  );
  check(
    "a negative producer id",
    changed((v) => v.setBigInt64(producerIdAtByte, -2n)),
    "INVALID_RECORD: Invalid producer id -2",
  );
  check(
    "a transaction without producer id",
    changed((v) => {
      v.setInt16(attributesAtByte, 0x10);
      v.setBigInt64(producerIdAtByte, -1n);
    }),
    "INVALID_RECORD: A transactional batch needs a producer id",
  );
  check(
    "a timestamp beyond 2^53 - 1",
    changed((v) => v.setBigInt64(baseTimestampAtByte, 2n ** 60n)),
    "INVALID_RECORD: 64-bit value at byte 27 is beyond 2^53 - 1",
  );

  test("a batch above max.message.bytes, before its CRC is computed", () => {
    const limits = { batchBytesMax: valid.length - 1, batchCountMax: 1 };
    const neverCrc = () => expect.unreachable();
    expect(validateProduced(valid, neverCrc, limits)).toEqual({
      error: "MESSAGE_TOO_LARGE",
      message: `The batch has ${valid.length} bytes, but max.message.bytes is ${valid.length - 1}`,
    });
  });

  test("any flipped bit outside the base offset and leader epoch", () => {
    const free = new Set([0, 1, 2, 3, 4, 5, 6, 7, 12, 13, 14, 15]);
    const bits = Array.from({ length: valid.length * 8 }, (_, bit) => bit);
    const accepted = bits.filter((bit) => outcome(withFlippedBit(valid, bit)) === "1 accepted");
    expect(accepted.filter((bit) => !free.has(bit >> 3))).toEqual([]);
  });
});

describe("validateRecords", () => {
  test("accepts every built batch", async () => {
    await fc.assert(
      fc.property(plainRecords, (records) => {
        const bytes = buildBatch(records);
        const batch = firstBatch(bytes);
        expect(validateRecords(recordBytesOf(bytes, batch), batch.header)).toBeUndefined();
      }),
    );
  });

  // Each record is: length 7, attributes, two deltas, a null key, the value "v" and no headers.
  const bytes = buildBatch([record, record].map((r) => ({ ...r, key: null })));
  const { header } = firstBatch(bytes);

  test.each([
    ["offset deltas that are not 0 to n - 1", 8 + 3, 0, "expected offset delta 1, found 0"],
    ["a record that does not parse", 8 + 0, 120, "needs"],
    ["headers that do not parse", 7, 2, "needs 1 bytes at 16"],
  ])("rejects %s", (...[, position, byte, message]) => {
    const corrupted = bytes.slice(batchOverheadBytes);
    corrupted[position] = byte;
    const found = validateRecords(corrupted, header);
    expect(found?.error).toBe("INVALID_RECORD");
    expect(found?.message).toContain(message);
  });

  test("rejects fewer records than the offsets they declare, as compaction leaves them", () => {
    const gaps = { ...header, lastOffsetDelta: 4, nextOffset: 5 };
    const found = validateRecords(bytes.subarray(batchOverheadBytes), gaps);
    expect(found?.message).toBe("The batch has 2 records, but its last offset delta is 4");
  });
});
