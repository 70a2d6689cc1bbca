import { crc32c, isFailure, recordBatchBytesMax } from "@sordini/base";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { BatchBuilder } from "../src/build.ts";
import type { Compression } from "../src/compression.ts";
import { opaqueBatch, inspectRecords } from "../src/inspect.ts";
import { isCompacted, type KeptRecords, withKeptRecords } from "../src/keep-records.ts";
import { type HashSecret, KeyHasher } from "../src/key-hash.ts";
import { isBatchIntact } from "../src/batches.ts";
import { KeyReader } from "../src/record-keys.ts";
import { iterateRecords, recordBytesOf } from "../src/records.ts";
import { firstBatch } from "./batch-arbitraries.ts";

const secret: HashSecret = [1, 2, 3, 4];

/** A fake codec that reverses the bytes. */
const backwards: Compression = {
  compress: (codec, bytes) => (codec === "none" ? bytes : bytes.toReversed()),
  decompress: (codec, bytes) => (codec === "none" ? bytes : bytes.toReversed()),
};
const decompression = { compression: backwards, bytesMax: 1 << 20 };

function hashOf(text: string, by = secret): string {
  const hasher = new KeyHasher(by, 1);
  const bytes = new TextEncoder().encode(`..${text}.`);
  hasher.hash(bytes, 2, bytes.length - 1);
  return hasher.hashes.join();
}

test("neither half of the hash collides for distinct keys", () => {
  const keys = Array.from({ length: 200_000 }, (_, i) => `${i}`);
  const hashes = keys.map((key) => hashOf(key).split(","));
  for (const half of [0, 2]) {
    const halves = new Set(hashes.map((words) => `${words[half]} ${words[half + 1]}`));
    expect(halves.size).toBe(keys.length);
  }
  expect(hashOf("a")).toBe(hashOf("a"));
  expect(hashOf("a", [1, 2, 3, 5])).not.toBe(hashOf("a"));
  expect(hashOf("")).not.toBe(hashOf("\0"));
});

test("a key reader does not follow a record beyond the end of its batch", () => {
  const builder = new BatchBuilder({ bytesMax: 1000 });
  builder.append({ key: "key", value: "value" }, 0);
  const bytes = builder.build({ crc32c });
  const batch = firstBatch(bytes);
  const reader = new KeyReader(secret);
  expect(reader.readBatch(bytes, batch)?.hashes.join()).toBe(hashOf("key"));
  const header = { ...batch.header, sizeBytes: bytes.length - 1 };
  expect(reader.readBatch(bytes, { position: 0, header })).toBeNull();
});

const record = fc.record({
  key: fc.option(fc.string({ maxLength: 4 })),
  value: fc.option(fc.string({ maxLength: 20 })),
  timestamp: fc.integer({ min: 0, max: 2 ** 40 }),
  isKept: fc.boolean(),
});

test("kept records are unchanged, with or without a new delete horizon", async () => {
  const check = (
    records: readonly {
      key: string | null;
      value: string | null;
      timestamp: number;
      isKept: boolean;
    }[],
    codec: "gzip" | "none",
    deleteHorizonMs: number | null,
  ): void => {
    const builder = new BatchBuilder({ bytesMax: 1 << 20 });
    const headers = [{ key: "h", value: "1" }];
    for (const each of records) builder.append({ ...each, headers }, each.timestamp);
    const bytes = builder.build({ crc32c, compressWith: { codec, compression: backwards } });
    const batch = firstBatch(bytes);
    const isKept = Uint8Array.from(records, (each) => (each.isKept ? 1 : 0));
    const query = { kind: "keep", isKept, deleteHorizonMs } as const;
    const kept = inspectRecords(opaqueBatch(bytes, batch), query, decompression);
    if (isFailure<KeptRecords>(kept)) throw new Error(kept.message);
    const left = withKeptRecords(bytes, batch, { ...kept, crc32c });
    const found = firstBatch(left);
    expect(isBatchIntact(left, 0, crc32c)).toBe(true);
    expect(found.header.nextOffset).toBe(batch.header.nextOffset);
    const read = (from: Uint8Array, of: typeof batch) =>
      [...iterateRecords(recordBytesOf(from, of, decompression), of.header)].map((each) => ({
        offset: each.offset,
        timestamp: each.timestamp,
        parts: [each.key, each.value].map((part) => part?.join()),
        headers: each.readHeaders().map(({ key }) => key),
      }));
    expect(read(left, found)).toEqual(read(bytes, batch).filter((_, i) => records[i]?.isKept));
    const times = records.filter((each) => each.isKept).map((each) => each.timestamp);
    expect(found.header.maxTimestamp).toBe(Math.max(-1, ...times));
    const isWhole = times.length === records.length && deleteHorizonMs === null;
    expect(isCompacted(found.header)).toBe(!isWhole);
  };
  await fc.assert(
    fc.property(
      fc.array(record, { minLength: 1, maxLength: 12 }),
      fc.constantFrom("gzip", "none"),
      fc.option(fc.integer({ min: 0, max: 2 ** 41 })),
      check,
    ),
  );
});

test("no delete horizon is set if it would make the batch too large to decompress", () => {
  const builder = new BatchBuilder({ bytesMax: 2 * recordBatchBytesMax });
  for (let i = 0; i < 100; i++) builder.append({ key: `${i}`, value: null }, 0);
  builder.append({ value: new Uint8Array(recordBatchBytesMax - builder.sizeBytes) }, 0);
  const bytes = builder.build({ crc32c });
  const isKept = new Uint8Array(101).fill(1);
  const query = { kind: "keep", isKept, deleteHorizonMs: 2 ** 40 } as const;
  const kept = inspectRecords(opaqueBatch(bytes, firstBatch(bytes)), query, decompression);
  if (isFailure<KeptRecords>(kept)) throw new Error(kept.message);
  expect([kept.count, kept.deleteHorizonMs]).toEqual([101, null]);
  expect(kept.block.length).toBeLessThanOrEqual(recordBatchBytesMax);
});
