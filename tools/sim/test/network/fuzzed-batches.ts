import { crc32c, viewOf } from "@sordini/base";
import { nodeCompression } from "@sordini/compression";
import {
  attributesAtByte,
  BatchBuilder,
  batchLengthAtByte,
  batchLengthEndsAtByte,
  batchOverheadBytes,
  compressionCodecs,
  crcAtByte,
  lastOffsetDeltaAtByte,
  maxTimestampAtByte,
  recordCountAtByte,
} from "@sordini/records";
import * as fc from "fast-check";

/** The start of the simulated wall clocks. Topics reject timestamps that are far from it. */
export const baseTimeMs = 1_700_000_000_000;

type Flips = readonly { readonly at: number; readonly bits: number }[];

const flip = fc.record({ at: fc.nat(), bits: fc.integer({ min: 1, max: 255 }) });
const flips = fc.oneof(fc.constant([]), fc.constant([]), fc.array(flip, { maxLength: 3 }));

/** Returns a copy of the bytes with the given bits flipped. */
export function flipped(bytes: Uint8Array, wrong: Flips): Uint8Array {
  const copy = Uint8Array.from(bytes);
  if (copy.length === 0) return copy;
  for (const { at, bits } of wrong) copy[at % copy.length] = (copy[at % copy.length] ?? 0) ^ bits;
  return copy;
}

const value = fc.option(fc.uint8Array({ maxLength: 40 }));
const record = fc.record({
  key: value,
  value,
  timestamp: fc.nat(9),
  headers: fc.array(fc.record({ key: fc.string({ maxLength: 3 }), value }), { maxLength: 2 }),
});

/** Header values that are drawn independently of the actual records. */
const count = fc.constantFrom(0, 1, 4, 2 ** 31 - 1);
const declarations = fc.record({
  recordCount: count,
  lastOffsetDelta: count,
  maxTimestamp: fc.constantFrom(-1, 0, baseTimeMs + 4, Number.MAX_SAFE_INTEGER),
});

/**
 * A batch with any codec and a valid CRC. Its records may have been corrupted before or after
 * compression, or may not match the header.
 */
export const fuzzedRecords = fc
  .record({
    records: fc.array(record, { minLength: 1, maxLength: 5 }),
    codec: fc.nat(compressionCodecs.length - 1),
    beforeCompression: flips,
    afterCompression: flips,
    declared: fc.oneof(fc.constant(null), declarations),
  })
  .map(({ records, codec, beforeCompression, afterCompression, declared }) => {
    const builder = new BatchBuilder({ bytesMax: 1 << 20 });
    for (const { timestamp, ...each } of records) builder.append(each, baseTimeMs + timestamp);
    const valid = builder.build({ crc32c });
    const plain = flipped(valid.subarray(batchOverheadBytes), beforeCompression);
    const compressed = nodeCompression.compress(compressionCodecs[codec] ?? "none", plain);
    const header = Uint8Array.from(valid.subarray(0, batchOverheadBytes));
    header[attributesAtByte + 1] = codec;
    if (declared !== null) {
      const view = viewOf(header);
      view.setInt32(recordCountAtByte, declared.recordCount);
      view.setInt32(lastOffsetDeltaAtByte, declared.lastOffsetDelta);
      view.setBigInt64(maxTimestampAtByte, BigInt(declared.maxTimestamp));
    }
    return sealed(Buffer.concat([header, flipped(compressed, afterCompression)]));
  });

/** Like `fuzzedRecords`, but the header fields from the attributes on may also be corrupt. */
export const fuzzedBatch = fc.tuple(fuzzedRecords, flips).map(([batch, wrong]) => {
  const fields = batch.subarray(attributesAtByte, batchOverheadBytes);
  fields.set(flipped(fields, wrong));
  return sealed(batch);
});

/** Returns a copy of the batch with a correct length and CRC. */
function sealed(batch: Uint8Array): Uint8Array {
  const bytes = Uint8Array.from(batch);
  const view = viewOf(bytes);
  view.setInt32(batchLengthAtByte, bytes.length - batchLengthEndsAtByte);
  view.setUint32(crcAtByte, crc32c(bytes.subarray(attributesAtByte)));
  return bytes;
}
