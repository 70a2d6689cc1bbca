import { crc32c } from "@sordini/base";
import { expect, test } from "vitest";
import { BatchBuilder, batchOverheadBytes } from "../src/index.ts";
import { readBatchHeader, stampAppendTime } from "../src/header.ts";
import { recordsCrcOf } from "../src/records-crc.ts";

function batchOf(value: string, timestamp: number): Uint8Array {
  const builder = new BatchBuilder({ bytesMax: 100_000 });
  builder.append({ value }, timestamp);
  builder.append({ value: "and another" }, timestamp);
  return builder.build({
    crc32c,
    producer: { id: 2 ** 40 + 3, epoch: 7, baseSequence: 2 ** 31 - 1 },
  });
}

function crcOf(bytes: Uint8Array): number {
  return recordsCrcOf(readBatchHeader(bytes, 0));
}

test.each(["", "x", "x".repeat(70_000)])(
  "is the CRC of the bytes after the header (%#)",
  (value) => {
    const bytes = batchOf(value, 1_700_000_000_000);
    expect(crcOf(bytes)).toBe(crc32c(bytes.subarray(batchOverheadBytes)));
  },
);

test("does not change when the producer or the broker assigns new timestamps", () => {
  const first = batchOf("x", 1_700_000_000_000);
  const again = batchOf("x", 1_700_000_000_123);
  expect(crcOf(again)).toBe(crcOf(first));
  stampAppendTime(again, 0, { appendTimeMs: -1, crc32c });
  expect(crcOf(again)).toBe(crcOf(first));
  expect(crcOf(batchOf("y", 1_700_000_000_000))).not.toBe(crcOf(first));
});
