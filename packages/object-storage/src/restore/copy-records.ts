import { chunkBytesMax, type Crc32c, joinBytes, type Offset, viewOf } from "@sordini/base";
import { restoredOffsetsMax } from "@sordini/model";
import {
  attributesAtByte,
  deleteHorizonBit,
  nextOffsetAt,
  withoutProducer,
} from "@sordini/records";
import { fillerBatch } from "@sordini/storage";
import { corruptObject } from "../format/documents.ts";
import {
  isLost,
  type LostRange,
  readPartition,
  type StoredBatch,
  type StoredPartition,
} from "./read-partition.ts";

export interface CopyOptions {
  /** Returns the log end of the target. */
  readonly append: (batches: Uint8Array) => Promise<Offset>;
  /** Returns a replacement with the same offsets, or null to keep the batch. */
  readonly rewrite?: ((batch: StoredBatch) => Uint8Array | null) | undefined;
  /** Returns true to continue after lost offsets, or false to end the copy before them. */
  readonly onLost: (range: LostRange) => boolean;
  readonly isStopped: () => boolean;
}

/** Copies what the target's partition lacks. Its log end is the only checkpoint. */
export async function copyRecords(source: StoredPartition, options: CopyOptions): Promise<void> {
  if (source.end === 0) return;
  let logEnd = await options.append(new Uint8Array());
  let expectedEnd: Offset;
  do {
    expectedEnd = logEnd;
    for await (const { bytes, to } of requestsOf(batchesOf(source, logEnd, options), logEnd)) {
      if (options.isStopped()) return;
      expectedEnd = to;
      logEnd = await options.append(bytes);
      // The log ends elsewhere if another run of this restore is also appending.
      if (logEnd !== expectedEnd) break;
    }
  } while (logEnd !== expectedEnd);
}

/** Yields batches for all offsets from `from`. Fillers cover the offsets without a record. */
async function* batchesOf(source: StoredPartition, from: Offset, options: CopyOptions) {
  const { crc32c, prefix } = source;
  let next = from;
  for await (const block of readPartition(source, from)) {
    if (isLost(block)) {
      if (options.onLost(block)) continue;
      return;
    }
    for (const batch of block.batches) {
      const { baseOffset, nextOffset } = batch.header;
      if (baseOffset < next) {
        const reason = `its batch at offset ${baseOffset} overlaps the previous one`;
        throw corruptObject(prefix + block.extent.file, reason);
      }
      yield* fillersOf({ from: next, to: baseOffset }, crc32c);
      yield options.rewrite?.(batch) ?? plainBatchOf(batch, crc32c);
      next = nextOffset;
    }
  }
  yield* fillersOf({ from: next, to: source.end }, crc32c);
}

/** Yields batches without records for a range of offsets. Each fits into one request. */
export function* fillersOf(range: { from: Offset; to: Offset }, crc32c: Crc32c) {
  for (let { from } = range; from < range.to; from += restoredOffsetsMax) {
    const to = Math.min(range.to, from + restoredOffsetsMax);
    yield fillerBatch({ from, to, epoch: 0 }, crc32c);
  }
}

/**
 * Returns the batch without its producer and its delete horizon. A delete horizon says that all
 * replicas have seen a tombstone, which the new ones have not.
 */
export function plainBatchOf({ header, bytes }: StoredBatch, crc32c: Crc32c): Uint8Array {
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
  if (request.sizeBytes > 0) yield { bytes: joinBytes(request.parts), to };
}
