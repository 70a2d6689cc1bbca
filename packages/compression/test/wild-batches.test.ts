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
import { afterAll, describe, expect, test } from "vitest";
import { nodeCompression } from "../src/node-compression.ts";
import { ThreadedInspector } from "../src/threaded-inspector.ts";

// A broker looks into whatever batch somebody sends, and into those that earlier versions took. An
// exception there would be an error of our own, which ends the process.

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
  ...{ key: value, value },
  headers: fc.array(fc.record({ key: fc.uint8Array({ maxLength: 3 }), value }), { maxLength: 2 }),
});

/** Records as they are written, and then not quite. */
const recordBytes = fc
  .tuple(fc.array(record, { minLength: 1, maxLength: 5 }), flips)
  .map(([records, wrong]) => {
    const builder = new BatchBuilder({ bytesMax: 1 << 20 });
    for (const each of records) builder.append(each, 1000);
    return flipped(builder.build({ crc32c }).subarray(batchOverheadBytes), wrong);
  });

const soundHeader = (): BatchHeader => {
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
const question: fc.Arbitrary<RecordsQuery> = fc.oneof(
  fc.constant({ kind: "check" as const, rules: permissiveRecordRules }),
  fc.record({ kind: fc.constant("find" as const), timestampMs: number, offsetMin: number }),
);

describe.each(compressionCodecs)("%s", (codec) => {
  test("law: whatever a batch holds, there is an answer", async () => {
    const block = fc.oneof(
      fc.uint8Array({ maxLength: 60 }),
      recordBytes.map((bytes) => nodeCompression.compress(codec, bytes)),
      fc
        .tuple(recordBytes, flips)
        .map(([bytes, wrong]) => flipped(nodeCompression.compress(codec, bytes), wrong)),
    );
    const law = fc.asyncProperty(block, header, question, async (bytes, fields, asked) => {
      const { recordCount } = fields;
      const agreeing = { ...fields, lastOffsetDelta: recordCount - 1 };
      for (const each of [fields, agreeing]) {
        const batch = { header: { ...soundHeader(), ...each, compression: codec }, block: bytes };
        expect(await inspector.inspect(batch, asked, "test")).toBeTypeOf("object");
      }
    });
    await fc.assert(law, { numRuns: 200 });
  });
});
