import {
  ByteReader,
  ByteWriter,
  chunkBytesMax,
  itemsPerTickMax,
  MalformedError,
  type Millis,
  type Offset,
} from "@sordini/base";
import { producerBatchesMax, sequenceAfter } from "@sordini/model";
import { abortedColumns } from "./aborted-index.ts";
import type { ProducerEntry, RecentBatch } from "./producer-entry.ts";
import type { ProducerSnapshot } from "./producer-state.ts";
import type { TransactionSnapshot } from "./transaction-index.ts";

// The content of a producer snapshot. The storage layer adds a checksum and identifies the log.
//
//   version int8, hasTransactions int8, count uint32
//   count times: producerId int64, epoch int16, end int64, batchCount int8, the batches
//   count times: idleMs int64, lastTimestamp int64
//
// The last section holds how long each producer had been idle rather than a point in time, because
// a duration means the same after a restart, after a jump of the wall clock and on another broker.
//
// If `hasTransactions` is 1, the transactions follow:
//
//   count times: coordinatorEpoch int32
//   openCount uint32, and openCount times: producerId int64, firstOffset int64
//   abortedCount uint32, and abortedCount times: the four columns of `AbortedIndex`, each int64
//   evictedEnd int64

const version = 1;
const entryHeaderBytes = 19;
const batchBytes = 21;
const timesBytes = 16;
const coordinatorEpochBytes = 4;
const openBytes = 16;

/** The largest size of one producer in a snapshot, without its transaction. */
export const producerBytesMax = entryHeaderBytes + producerBatchesMax * batchBytes + timesBytes;
/** The size of one aborted transaction, in a snapshot and in memory. */
export const abortedTransactionBytes = abortedColumns * 8;

/**
 * Encodes a snapshot lazily, in chunks that each take one event-loop tick. `nowMs` is the time on
 * the monotonic clock from which the idle times are measured.
 */
export function* encodeProducers(snapshot: ProducerSnapshot, nowMs: Millis): Iterable<Uint8Array> {
  const { size, hasTransactions } = snapshot;
  const times = new ByteWriter(timesBytes * size + 1);
  const coordinatorEpochs = new ByteWriter();
  const transactions = snapshot.transactions();
  let chunk = new ByteWriter()
    .int8(version)
    .int8(hasTransactions ? 1 : 0)
    .uint32(size);
  let count = 0;
  for (const entry of snapshot.entries()) {
    chunk.int64(entry.producerId).int16(entry.epoch).int64(entry.end).int8(entry.batches.length);
    for (const batch of entry.batches) writeBatch(chunk, batch);
    times.int64(Math.max(0, Math.floor(nowMs - entry.lastAppendMs))).int64(entry.lastTimestamp);
    if (hasTransactions) coordinatorEpochs.int32(entry.coordinatorEpoch);
    count += 1;
    if (count % itemsPerTickMax === 0) {
      yield chunk.written;
      chunk = new ByteWriter();
    }
  }
  yield chunk.raw(times.written).raw(coordinatorEpochs.written).written;
  if (hasTransactions) yield* encodeTransactions(transactions);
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
  const layout = layoutOf(content);
  if (layout === null) return null;
  const { size, hasTransactions, evictedEnd } = layout;
  return {
    end,
    size,
    hasTransactions,
    *entries() {
      const entries = new ByteReader(content, layout.entriesAt);
      const times = new ByteReader(content, layout.timesAt);
      const epochs = hasTransactions ? new ByteReader(content, layout.coordinatorEpochsAt) : null;
      for (let i = 0; i < size; i++) yield readEntry({ entries, times, epochs }, nowMs);
    },
    transactions: () =>
      hasTransactions
        ? readTransactions(new ByteReader(content, layout.transactionsAt), evictedEnd)
        : { open: new Map(), abortedRows: new Float64Array(0), evictedEnd },
  };
}

/** Finds the sections and checks their structure, so that reading them cannot fail later. */
function layoutOf(content: Uint8Array) {
  try {
    const reader = new ByteReader(content);
    if (reader.int8() !== version) return null;
    const hasTransactions = reader.int8() === 1;
    const size = reader.uint32();
    const entriesAt = reader.position;
    for (let i = 0; i < size; i++) skipEntry(reader);
    const timesAt = reader.position;
    reader.skip(size * timesBytes);
    const coordinatorEpochsAt = reader.position;
    const transactionsAt = coordinatorEpochsAt + size * coordinatorEpochBytes;
    if (hasTransactions) {
      reader.skip(size * coordinatorEpochBytes);
      reader.skip(reader.uint32() * openBytes);
      reader.skip(reader.uint32() * abortedTransactionBytes);
    }
    const evictedEnd = hasTransactions ? reader.saturatedInt64() : 0;
    return {
      size,
      hasTransactions,
      evictedEnd,
      entriesAt,
      timesAt,
      coordinatorEpochsAt,
      transactionsAt,
    };
  } catch (error) {
    if (error instanceof MalformedError) return null;
    throw error;
  }
}

function* encodeTransactions(transactions: TransactionSnapshot): Iterable<Uint8Array> {
  const { open, abortedRows, evictedEnd } = transactions;
  const head = new ByteWriter().uint32(open.size);
  for (const [producerId, firstOffset] of open) head.int64(producerId).int64(firstOffset);
  yield head.uint32(abortedRows.length / abortedColumns).written;
  const cellsPerChunk = chunkBytesMax / 8;
  for (let start = 0; start < abortedRows.length; start += cellsPerChunk) {
    const cells = abortedRows.subarray(start, start + cellsPerChunk);
    const chunk = new ByteWriter(cells.byteLength);
    for (const cell of cells) chunk.int64(cell);
    yield chunk.written;
  }
  yield new ByteWriter(8).int64(evictedEnd).written;
}

function readTransactions(reader: ByteReader, evictedEnd: Offset): TransactionSnapshot {
  const open = new Map<number, Offset>();
  for (let count = reader.uint32(); count > 0; count--) {
    open.set(reader.saturatedInt64(), reader.saturatedInt64());
  }
  const abortedRows = new Float64Array(reader.uint32() * abortedColumns);
  for (let i = 0; i < abortedRows.length; i++) abortedRows[i] = reader.saturatedInt64();
  return { open, abortedRows, evictedEnd };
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

function skipEntry(reader: ByteReader): void {
  reader.skip(entryHeaderBytes - 1);
  const count = reader.int8();
  if (count < 0 || count > producerBatchesMax) {
    throw new MalformedError(`A producer has ${count} batches; the limit is ${producerBatchesMax}`);
  }
  reader.skip(count * batchBytes);
}

/** A reader for each section that has a part of an entry. */
interface EntrySections {
  readonly entries: ByteReader;
  readonly times: ByteReader;
  readonly epochs: ByteReader | null;
}

function readEntry({ entries, times, epochs }: EntrySections, nowMs: Millis): ProducerEntry {
  const producerId = entries.saturatedInt64();
  const epoch = entries.int16();
  const end = entries.saturatedInt64();
  const batches: RecentBatch[] = [];
  for (let count = entries.int8(); count > 0; count--) batches.push(readBatch(entries));
  const lastAppendMs = nowMs - times.saturatedInt64();
  const lastTimestamp = times.saturatedInt64();
  const coordinatorEpoch = epochs?.int32() ?? -1;
  return { producerId, epoch, end, lastAppendMs, lastTimestamp, coordinatorEpoch, batches };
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
