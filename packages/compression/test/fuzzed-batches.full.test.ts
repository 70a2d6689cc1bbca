import { crc32c } from "@sordini/base";
import {
  permissiveRecordRules,
  BatchBuilder,
  type BatchHeader,
  batchOverheadBytes,
  compressionCodecs,
  readBatchHeader,
  type RecordsQuery,
} from "@sordini/records";
import * as fc from "fast-check";
import { afterAll, describe, expect, inject, test } from "vitest";
import { nodeCompression } from "../src/node-compression.ts";
import { ThreadedInspector } from "../src/threaded-inspector.ts";

// A broker inspects any batch that a client sends. An exception would count as a bug and end the
// process, so every input must produce a result.

const inspector = new ThreadedInspector();
afterAll(() => inspector.close());

const number = fc.oneof(
  fc.integer({ min: -3, max: 9 }),
  fc.constantFrom(2 ** 31 - 1, -(2 ** 31), Number.MAX_SAFE_INTEGER, Number.MIN_SAFE_INTEGER),
);
const flips = fc.array(fc.record({ at: fc.nat(), bits: fc.integer({ min: 1, max: 255 }) }), {
  maxLength: 3,
});
type Flips = readonly { readonly at: number; readonly bits: number }[];

function flipped(bytes: Uint8Array, wrong: Flips): Uint8Array {
  const copy = Uint8Array.from(bytes);
  for (const { at, bits } of wrong) {
    if (copy.length > 0) copy[at % copy.length] = (copy[at % copy.length] as number) ^ bits;
  }
  return copy;
}

const value = fc.option(fc.uint8Array({ maxLength: 40 }));
const record = fc.record({
  key: value,
  value,
  headers: fc.array(fc.record({ key: fc.uint8Array({ maxLength: 3 }), value }), { maxLength: 2 }),
});

/** Generates encoded records with a few corrupted bytes. */
const recordBytes = fc
  .tuple(fc.array(record, { minLength: 1, maxLength: 5 }), flips)
  .map(([records, wrong]) => {
    const builder = new BatchBuilder({ bytesMax: 1 << 20 });
    for (const each of records) builder.append(each, 1000);
    return flipped(builder.build({ crc32c }).subarray(batchOverheadBytes), wrong);
  });

const validHeader = (): BatchHeader => {
  const builder = new BatchBuilder({ bytesMax: 1 << 20 });
  builder.append({ key: null, value: null }, 1000);
  return readBatchHeader(builder.build({ crc32c }), 0);
};
const header = fc.record({
  recordCount: number,
  lastOffsetDelta: number,
  baseOffset: fc.nat(9),
  baseTimestamp: number,
  maxTimestamp: number,
  timestampType: fc.constantFrom("createTime" as const, "logAppendTime" as const),
});
const anyQuery: fc.Arbitrary<RecordsQuery> = fc.oneof(
  fc.constant({ kind: "check" as const, rules: permissiveRecordRules }),
  fc.record({ kind: fc.constant("find" as const), timestampMs: number, offsetMin: number }),
);

describe.each(compressionCodecs)("%s", (codec) => {
  test("any batch produces a result instead of an exception", async () => {
    const block = fc.oneof(
      fc.uint8Array({ maxLength: 60 }),
      recordBytes.map((bytes) => nodeCompression.compress(codec, bytes)),
      fc
        .tuple(recordBytes, flips)
        .map(([bytes, wrong]) => flipped(nodeCompression.compress(codec, bytes), wrong)),
    );
    const property = fc.property(block, header, anyQuery, async (bytes, fields, query) => {
      const { recordCount } = fields;
      const agreeing = { ...fields, lastOffsetDelta: recordCount - 1 };
      for (const each of [fields, agreeing]) {
        const batch = { header: { ...validHeader(), ...each, compression: codec }, block: bytes };
        expect(await inspector.inspect(batch, query, "test")).toBeTypeOf("object");
      }
    });
    await fc.assert(property, { numRuns: 65 * inject("runsFactor") });
  });
});
