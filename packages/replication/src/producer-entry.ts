import type { Millis, Offset } from "@sordini/base";
import { producerBatchesMax, sequenceAfter } from "@sordini/model";

/** One of a producer's five most recent batches, with the fields that identify a retry of it. */
export interface RecentBatch {
  readonly firstSequence: number;
  readonly lastSequence: number;
  readonly baseOffset: Offset;
  readonly nextOffset: Offset;
  readonly codec: number;
  readonly recordsCrc: number;
}

/** The state of one producer id in one partition. */
export interface ProducerEntry {
  readonly producerId: number;
  readonly epoch: number;
  /** The offset after the producer's last batch, including control batches. */
  readonly end: Offset;
  /** When this replica appended the producer's last batch, on the broker's monotonic clock. */
  readonly lastAppendMs: Millis;
  /** The largest timestamp in the last batch, or -1. It is used only for DescribeProducers. */
  readonly lastTimestamp: Millis;
  /** The coordinator epoch of the producer's last marker, or -1. */
  readonly coordinatorEpoch: number;
  /** At most five batches, oldest first. Empty after a control batch has raised the epoch. */
  readonly batches: readonly RecentBatch[];
}

/**
 * An entry without its producer id, as a string of raw 16-bit words. A broker holds a million of
 * these. A flat string is V8's smallest heap value of variable length (16 bytes of overhead, where
 * the same fields as objects take several hundred), and it is immutable, so a snapshot can share
 * it.
 */
export type PackedEntry = string & { readonly brand: "PackedEntry" };

const headerBytes = 30;
const batchBytes = 22;
const words = new Uint16Array((headerBytes + producerBatchesMax * batchBytes) / 2);
const view = new DataView(words.buffer);
/** For each number of batches, the arguments of `fromCharCode`. It is slow with a typed array. */
const codesByBatchCount = Array.from({ length: producerBatchesMax + 1 }, (_, count) =>
  Array.from(words.subarray(0, (headerBytes + count * batchBytes) / 2)),
);

/** The fields of an entry that describe the producer's last batch. */
export type EntryHead = Omit<ProducerEntry, "producerId" | "batches">;

/** Converts an entry with at most five batches to its compact form. */
export function packEntry(entry: ProducerEntry): PackedEntry {
  setHead(entry);
  for (const [index, batch] of entry.batches.entries()) setBatch(index, batch);
  return packed(entry.batches.length);
}

/**
 * Returns the entry with `head`, the batches of `before`, and then `added`. The oldest batch is
 * dropped if there would be six. This runs for every batch on every replica, so it unpacks nothing.
 */
export function extendEntry(
  before: PackedEntry | undefined,
  head: EntryHead,
  added: RecentBatch | null,
): PackedEntry {
  let count = before === undefined ? 0 : batchCountOf(before);
  const dropped = added !== null && count === producerBatchesMax ? 1 : 0;
  count -= dropped;
  for (let i = headerBytes / 2; i < (headerBytes + count * batchBytes) / 2; i++) {
    words[i] = (before as PackedEntry).charCodeAt(i + (dropped * batchBytes) / 2);
  }
  setHead(head);
  if (added !== null) setBatch(count++, added);
  return packed(count);
}

/** Returns the producer's epoch and the epoch of its coordinator, without unpacking the batches. */
export function epochsOf(entry: PackedEntry): Pick<EntryHead, "epoch" | "coordinatorEpoch"> {
  for (let i = 12; i < headerBytes / 2; i++) words[i] = entry.charCodeAt(i);
  return { epoch: view.getInt16(24), coordinatorEpoch: view.getInt32(26) };
}

/** Returns true if the batch's first sequence follows the last batch, and starts none of them. */
export function isNextSequence(entry: PackedEntry, firstSequence: number): boolean {
  let expected = 0;
  for (let position = headerBytes; position < entry.length * 2; position += batchBytes) {
    for (let i = position / 2 + 4; i < position / 2 + 8; i++) words[i] = entry.charCodeAt(i);
    const stored = view.getInt32(position + 12);
    if (stored === firstSequence) return false;
    expected = sequenceAfter(sequenceAfter(stored, view.getInt32(position + 8)), 1);
  }
  return firstSequence === expected;
}

function batchCountOf(entry: PackedEntry): number {
  return (entry.length * 2 - headerBytes) / batchBytes;
}

function setHead(head: EntryHead): void {
  view.setFloat64(0, head.end);
  view.setFloat64(8, head.lastAppendMs);
  view.setFloat64(16, head.lastTimestamp);
  view.setInt16(24, head.epoch);
  view.setInt32(26, head.coordinatorEpoch);
}

function setBatch(index: number, batch: RecentBatch): void {
  const position = headerBytes + index * batchBytes;
  view.setFloat64(position, batch.baseOffset);
  view.setInt32(position + 8, batch.nextOffset - batch.baseOffset - 1);
  view.setInt32(position + 12, batch.firstSequence);
  view.setUint32(position + 16, batch.recordsCrc);
  view.setInt16(position + 20, batch.codec);
}

function packed(batchCount: number): PackedEntry {
  const codes = codesByBatchCount[batchCount] as number[];
  for (let i = 0; i < codes.length; i++) codes[i] = words[i] as number;
  return String.fromCharCode(...codes) as PackedEntry;
}

/** The inverse of `packEntry`. */
export function unpackEntry(producerId: number, entry: PackedEntry): ProducerEntry {
  for (let i = 0; i < entry.length; i++) words[i] = entry.charCodeAt(i);
  const batches: RecentBatch[] = [];
  for (let position = headerBytes; position < entry.length * 2; position += batchBytes) {
    const baseOffset = view.getFloat64(position);
    const lastOffsetDelta = view.getInt32(position + 8);
    const firstSequence = view.getInt32(position + 12);
    batches.push({
      firstSequence,
      lastSequence: sequenceAfter(firstSequence, lastOffsetDelta),
      baseOffset,
      nextOffset: baseOffset + lastOffsetDelta + 1,
      codec: view.getInt16(position + 20),
      recordsCrc: view.getUint32(position + 16),
    });
  }
  return {
    producerId,
    epoch: view.getInt16(24),
    end: view.getFloat64(0),
    lastAppendMs: view.getFloat64(8),
    lastTimestamp: view.getFloat64(16),
    coordinatorEpoch: view.getInt32(26),
    batches,
  };
}
