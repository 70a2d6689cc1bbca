import { crc32c, isFailure } from "@sordini/base";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { isBatchIntact } from "../src/batches.ts";
import type { Compression } from "../src/compression.ts";
import { readBatchHeader } from "../src/header.ts";
import { opaqueBatch, inspectRecords } from "../src/inspect.ts";
import { withBlock } from "../src/recompression.ts";
import { permissiveRecordRules } from "../src/check-records.ts";
import { buildBatch, firstBatch, plainRecords } from "./batch-arbitraries.ts";

/** A fake codec that reverses the bytes. */
const backwards: Compression = {
  compress: (codec, bytes) => (codec === "none" ? bytes : bytes.toReversed()),
  decompress: (codec, bytes) => (codec === "none" ? bytes : bytes.toReversed()),
};
const decompression = { compression: backwards, bytesMax: 1 << 20 };

test("a recompressed batch keeps its records and its other header fields", async () => {
  await fc.assert(
    fc.property(plainRecords, fc.constantFrom("gzip", "none"), (records, codec) => {
      const from = codec === "none" ? "gzip" : "none";
      const producer = { id: 7, epoch: 1, baseSequence: 3 };
      const sent = buildBatch(records, {
        producer,
        compressWith: { codec: from, compression: backwards },
      });
      const batch = firstBatch(sent);
      const targetCompression = { codec, batchBytesMax: 1 << 20 };
      const query = { kind: "check", rules: permissiveRecordRules, targetCompression } as const;
      const result = inspectRecords(opaqueBatch(sent, batch), query, decompression);
      if (isFailure(result) || result.block === undefined)
        throw new Error("it is not recompressed");
      const recompressed = withBlock(sent, batch, { block: result.block, codec, crc32c });
      expect(recompressed).toEqual(
        buildBatch(records, { producer, compressWith: { codec, compression: backwards } }),
      );
      expect(isBatchIntact(recompressed, 0, crc32c)).toBe(true);
      expect(readBatchHeader(recompressed, 0).compression).toBe(codec);
    }),
  );
});

test("a batch that already has the target codec is not recompressed", () => {
  const sent = buildBatch([{ timestamp: 5, key: null, value: "a", headers: [] }]);
  const targetCompression = { codec: "none", batchBytesMax: 1 } as const;
  const query = { kind: "check", rules: permissiveRecordRules, targetCompression } as const;
  const batch = opaqueBatch(sent, firstBatch(sent));
  expect(inspectRecords(batch, query, decompression)).toEqual({ maxTimestamp: 5 });
});
