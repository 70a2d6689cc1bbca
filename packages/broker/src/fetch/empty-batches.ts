import { chunkBytesMax, type Offset, totalBytesOf } from "@sordini/base";
import { baseOffsetAt, batchSizeAt, countsOf, nextOffsetAt, recordCountAt } from "@sordini/records";
import type { ReadRequest, ReadResult } from "@sordini/storage";
import type { ReadableReplica } from "../replicas/readable-replica.ts";

type Log = Pick<ReadableReplica, "read" | "localStart" | "logEnd">;

/**
 * Reads from the log for a consumer, omitting batches without records.
 *
 * Compaction keeps such batches so that other replicas can learn each producer's last sequence
 * numbers and where each leader epoch ended, and so that the log has no offset gaps. Consumers do
 * not need them, and kafka-go panics on two in a row. A consumer gets one only if no record
 * follows, so that it can advance its offset.
 */
export function readSkippingEmptyBatches(
  log: Log,
  request: ReadRequest,
): ReadResult | Promise<ReadResult> {
  const filter = (read: ReadResult): ReadResult | Promise<ReadResult> => {
    if (countsOf(read).emptyBatches === 0) return read;
    return withRecords(read) ?? readAfterEmptyBatches(log, request, read);
  };
  const read = log.read(request);
  return read instanceof Promise ? read.then(filter) : filter(read);
}

/** Finds the next batch that has records, and repeats the original request at that offset. */
async function readAfterEmptyBatches(
  log: Log,
  request: ReadRequest,
  empty: ReadResult,
): Promise<ReadResult> {
  const { end } = request;
  const isReadable = (offset: Offset) =>
    offset >= log.localStart && offset < Math.min(end, log.logEnd);
  let last = empty;
  let skippedBytes = empty.sizeBytes;
  while (skippedBytes < chunkBytesMax && isReadable(last.nextOffset)) {
    const read = await log.read({ offset: last.nextOffset, bytesMax: skipReadBytes, end });
    if (read.sizeBytes === 0) break;
    const [first] = withRecords(read)?.recordSets ?? [];
    if (first !== undefined) {
      const offset = baseOffsetAt(first, 0);
      if (!isReadable(offset)) break;
      const found = await log.read({ ...request, offset });
      if (found.sizeBytes === 0) return { ...found, nextOffset: request.offset };
      const records = withRecords(found);
      if (records !== null) return records;
      break; // The cleaner has just emptied it.
    }
    last = read;
    skippedBytes += read.sizeBytes;
  }
  const lastBatch = [...batchesOf(last)].at(-1) as Uint8Array;
  const result = {
    recordSets: [lastBatch],
    sizeBytes: lastBatch.length,
    nextOffset: last.nextOffset,
  };
  // The response has to end here, or the next read could add a second empty batch to it.
  return last.nextOffset < end ? { ...result, isLimited: true } : result;
}

const skipReadBytes = 64 * 1024;

/** Returns the result without its empty batches, or null if all are empty. */
function withRecords(read: ReadResult): ReadResult | null {
  const recordSets: Uint8Array[] = [];
  let nextOffset = -1;
  for (const bytes of read.recordSets) {
    let start = 0;
    for (let position = 0; position < bytes.length; position += batchSizeAt(bytes, position)) {
      if (recordCountAt(bytes, position) > 0) {
        nextOffset = nextOffsetAt(bytes, position);
        continue;
      }
      if (position > start) recordSets.push(bytes.subarray(start, position));
      start = position + batchSizeAt(bytes, position);
    }
    if (start < bytes.length) recordSets.push(bytes.subarray(start));
  }
  if (recordSets.length === 0) return null;
  const sizeBytes = totalBytesOf(recordSets);
  return { ...read, recordSets, sizeBytes, nextOffset, counts: undefined };
}

function* batchesOf({ recordSets }: ReadResult): Iterable<Uint8Array> {
  for (const bytes of recordSets) {
    for (let position = 0; position < bytes.length; position += batchSizeAt(bytes, position)) {
      yield bytes.subarray(position, position + batchSizeAt(bytes, position));
    }
  }
}
