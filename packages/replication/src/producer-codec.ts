import {
  ByteReader,
  ByteWriter,
  itemsPerTickMax,
  MalformedError,
  type Millis,
  type Offset,
  producerBatchesMax,
  sequenceAfter,
} from "@sordini/base";
import type { ProducerEntry, RecentBatch } from "./producer-entry.ts";
import type { ProducerSnapshot } from "./producer-state.ts";

// The content of a producer snapshot. The storage layer adds a checksum and identifies the log.
//
//   version int8, count uint32
//   count times: producerId int64, epoch int16, end int64, batchCount int8, the batches
//   count times: idleMs int64, lastTimestamp int64
//
// The last section holds how long each producer had been idle rather than a point in time, because
// a duration means the same after a restart, after a jump of the wall clock and on another broker.

const version = 2;
const entryHeaderBytes = 19;
const batchBytes = 21;
const timesBytes = 16;

/** The largest size of one producer in a snapshot. */
export const producerBytesMax = entryHeaderBytes + producerBatchesMax * batchBytes + timesBytes;

/**
 * Encodes a snapshot lazily, in chunks that each take one event-loop tick. `nowMs` is the time on
 * the monotonic clock from which the idle times are measured.
 */
export function* encodeProducers(snapshot: ProducerSnapshot, nowMs: Millis): Iterable<Uint8Array> {
  const times = new ByteWriter(timesBytes * snapshot.size + 1);
  let chunk = new ByteWriter().int8(version).uint32(snapshot.size);
  let count = 0;
  for (const entry of snapshot.entries()) {
    chunk.int64(entry.producerId).int16(entry.epoch).int64(entry.end).int8(entry.batches.length);
    for (const batch of entry.batches) writeBatch(chunk, batch);
    times.int64(Math.max(0, Math.floor(nowMs - entry.lastAppendMs))).int64(entry.lastTimestamp);
    count += 1;
    if (count % itemsPerTickMax === 0) {
      yield chunk.written;
      chunk = new ByteWriter();
    }
  }
  yield chunk.raw(times.written).written;
}

/**
 * Decodes a snapshot that covers the log below `end`. The idle times continue from `nowMs` on the
 * monotonic clock. Returns null for an unknown version or malformed content, which a peer may have
 * sent.
 */
export function decodeProducers(
  { content, end }: { readonly content: Uint8Array; readonly end: Offset },
  nowMs: Millis,
): ProducerSnapshot | null {
  try {
    const reader = new ByteReader(content);
    if (reader.int8() !== version) return null;
    const size = reader.uint32();
    const entriesAt = reader.position;
    for (let i = 0; i < size; i++) skipEntry(reader);
    const timesAt = reader.position;
    reader.skip(size * timesBytes);
    return {
      end,
      size,
      *entries() {
        const entries = new ByteReader(content, entriesAt);
        const times = new ByteReader(content, timesAt);
        for (let i = 0; i < size; i++) yield readEntry(entries, times, nowMs);
      },
    };
  } catch (error) {
    if (error instanceof MalformedError) return null;
    throw error;
  }
}

function writeBatch(writer: ByteWriter, batch: RecentBatch): void {
  const { firstSequence, baseOffset, nextOffset, codec, recordsCrc } = batch;
  writer
    .int32(firstSequence)
    .int64(baseOffset)
    .int32(nextOffset - baseOffset - 1)
    .int8(codec)
    .uint32(recordsCrc);
}

/** Checks the structure of an entry, so that `readEntry` cannot fail later. */
function skipEntry(reader: ByteReader): void {
  reader.skip(entryHeaderBytes - 1);
  const count = reader.int8();
  if (count < 0 || count > producerBatchesMax) {
    throw new MalformedError(`A producer has ${count} batches; the limit is ${producerBatchesMax}`);
  }
  reader.skip(count * batchBytes);
}

function readEntry(reader: ByteReader, times: ByteReader, nowMs: Millis): ProducerEntry {
  const producerId = reader.saturatedInt64();
  const epoch = reader.int16();
  const end = reader.saturatedInt64();
  const batches: RecentBatch[] = [];
  for (let count = reader.int8(); count > 0; count--) batches.push(readBatch(reader));
  const idleMs = times.saturatedInt64();
  const lastTimestamp = times.saturatedInt64();
  return { producerId, epoch, end, lastAppendMs: nowMs - idleMs, lastTimestamp, batches };
}

function readBatch(reader: ByteReader): RecentBatch {
  const firstSequence = reader.int32();
  const baseOffset = reader.saturatedInt64();
  const lastOffsetDelta = reader.int32();
  return {
    firstSequence,
    lastSequence: sequenceAfter(firstSequence, lastOffsetDelta),
    baseOffset,
    nextOffset: baseOffset + lastOffsetDelta + 1,
    codec: reader.int8(),
    recordsCrc: reader.uint32(),
  };
}
