import { chunkBytesMax, type Crc32c, joinBytes, type Offset, viewOf } from "@sordini/base";
import { restoredOffsetsMax } from "@sordini/model";
import {
  attributesAtByte,
  deleteHorizonBit,
  isBatchIntact,
  nextOffsetAt,
  withoutProducer,
} from "@sordini/records";
import { fillerBatch } from "@sordini/storage";
import { corruptObject } from "../format/documents.ts";
import { committedBatchesOf, type StoredBatch, type StoredPartition } from "./read-partition.ts";

export interface CopyOptions {
  /** Returns the log end of the target. */
  readonly append: (batches: Uint8Array) => Promise<Offset>;
  /** Returns a replacement with the same offsets, or null to keep the batch. */
  readonly rewrite?: ((batch: StoredBatch) => Uint8Array | null) | undefined;
  readonly isStopped: () => boolean;
}

/** Copies what the target's partition lacks. Its log end is the only checkpoint. */
export async function copyRecords(source: StoredPartition, options: CopyOptions): Promise<void> {
  if (source.end === 0) return;
  let logEnd = await options.append(new Uint8Array());
  while (logEnd < source.end) {
    for await (const { bytes, to } of requestsOf(batchesOf(source, logEnd, options), logEnd)) {
      if (options.isStopped()) return;
      logEnd = await options.append(bytes);
      if (logEnd !== to) break;
    }
  }
}

/** Yields batches for all offsets from `from`. Empty batches cover the offsets without a record. */
async function* batchesOf(source: StoredPartition, from: Offset, { rewrite }: CopyOptions) {
  const { crc32c, prefix, manifest } = source;
  let next = from;
  for await (const batch of committedBatchesOf(source, from)) {
    const { baseOffset, nextOffset } = batch.header;
    // The batch gets a new CRC, which would hide that it was corrupt before its upload.
    if (baseOffset < next || !isBatchIntact(batch.bytes, 0, crc32c)) {
      const reason = `its batch at offset ${baseOffset} has a wrong offset or CRC`;
      throw corruptObject(prefix + manifest, reason);
    }
    yield* fillersOf({ from: next, to: baseOffset }, crc32c);
    yield rewrite?.(batch) ?? plainBatchOf(batch, crc32c);
    next = nextOffset;
  }
  yield* fillersOf({ from: next, to: source.end }, crc32c);
}

function* fillersOf(range: { readonly from: Offset; readonly to: Offset }, crc32c: Crc32c) {
  for (let { from } = range; from < range.to; from += restoredOffsetsMax) {
    const to = Math.min(range.to, from + restoredOffsetsMax);
    yield fillerBatch({ from, to, epoch: 0 }, crc32c);
  }
}

/**
 * Returns the batch without its producer and its delete horizon. A delete horizon says that all
 * replicas have seen a tombstone, which the new ones have not.
 */
function plainBatchOf({ header, bytes }: StoredBatch, crc32c: Crc32c): Uint8Array {
  if ((header.attributes & deleteHorizonBit) === 0) {
    return header.producerId === -1 ? bytes : withoutProducer(bytes, crc32c);
  }
  const copy = new Uint8Array(bytes);
  viewOf(copy).setInt16(attributesAtByte, header.attributes & ~deleteHorizonBit);
  return withoutProducer(copy, crc32c);
}

async function* requestsOf(batches: AsyncIterable<Uint8Array>, start: Offset) {
  let request = { parts: [] as Uint8Array[], sizeBytes: 0, from: start };
  let to = start;
  for await (const batch of batches) {
    const { parts, sizeBytes, from } = request;
    const next = nextOffsetAt(batch, 0);
    const isFull = sizeBytes + batch.length > chunkBytesMax || next - from > restoredOffsetsMax;
    if (isFull && sizeBytes > 0) {
      yield { bytes: joinBytes(parts), to };
      request = { parts: [], sizeBytes: 0, from: to };
    }
    request.parts.push(batch);
    request.sizeBytes += batch.length;
    to = next;
  }
  yield { bytes: joinBytes(request.parts), to };
}
