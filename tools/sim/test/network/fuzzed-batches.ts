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

/** When the simulated machines' clocks begin: records are of then, or their topic refuses them. */
export const wildMs = 1_700_000_000_000;

type Flips = readonly { readonly at: number; readonly bits: number }[];

const flip = fc.record({ at: fc.nat(), bits: fc.integer({ min: 1, max: 255 }) });
const flips = fc.oneof(fc.constant([]), fc.constant([]), fc.array(flip, { maxLength: 3 }));

/** The same bytes but for some. */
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

/** What a header may say of its records, whatever they are. */
const count = fc.constantFrom(0, 1, 4, 2 ** 31 - 1);
const claims = fc.record({
  recordCount: count,
  lastOffsetDelta: count,
  maxTimestamp: fc.constantFrom(-1, 0, wildMs + 4, Number.MAX_SAFE_INTEGER),
});

/**
 * A batch of which the CRC is in order, packed with any codec, and whose records
 * need not be: damaged before they were packed, or after it, or not what the header says. Versions
 * that did not look into batches took it.
 */
export const wildRecords = fc
  .record({
    records: fc.array(record, { minLength: 1, maxLength: 5 }),
    codec: fc.nat(compressionCodecs.length - 1),
    beforePacking: flips,
    afterPacking: flips,
    claimed: fc.oneof(fc.constant(null), claims),
  })
  .map(({ records, codec, beforePacking, afterPacking, claimed }) => {
    const builder = new BatchBuilder({ bytesMax: 1 << 20 });
    for (const { timestamp, ...each } of records) builder.append(each, wildMs + timestamp);
    const sound = builder.build({ crc32c });
    const plain = flipped(sound.subarray(batchOverheadBytes), beforePacking);
    const packed = nodeCompression.compress(compressionCodecs[codec] ?? "none", plain);
    const header = Uint8Array.from(sound.subarray(0, batchOverheadBytes));
    header[attributesAtByte + 1] = codec;
    if (claimed !== null) {
      const view = viewOf(header);
      view.setInt32(recordCountAtByte, claimed.recordCount);
      view.setInt32(lastOffsetDeltaAtByte, claimed.lastOffsetDelta);
      view.setBigInt64(maxTimestampAtByte, BigInt(claimed.maxTimestamp));
    }
    return sealed(Buffer.concat([header, flipped(packed, afterPacking)]));
  });

/** The same; its header may be wrong as well, from the attributes on. */
export const invalidBatch = fc.tuple(wildRecords, flips).map(([batch, wrong]) => {
  const fields = batch.subarray(attributesAtByte, batchOverheadBytes);
  fields.set(flipped(fields, wrong));
  return sealed(batch);
});

/** With its length and its CRC, as if all had been meant so. */
function sealed(batch: Uint8Array): Uint8Array {
  const bytes = Uint8Array.from(batch);
  const view = viewOf(bytes);
  view.setInt32(batchLengthAtByte, bytes.length - batchLengthEndsAtByte);
  view.setUint32(crcAtByte, crc32c(bytes.subarray(attributesAtByte)));
  return bytes;
}
