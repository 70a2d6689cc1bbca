// The n-th committed record after the cut gets the sequence number n, and belongs at the source's
// offset cut + n. If the cut is 100, and Sordini has records at 100, 101 and 103 with a transaction
// marker between them, they return to 100, 101 and 102, and a group at 103 continues at 102.

import { hash } from "node:crypto";
import { setTimeout as sleep } from "node:timers/promises";
import { chunkBytesMax, recordBatchBytesMax } from "@sordini/base";
import { SordiniError } from "@sordini/client";
import type { PartitionWithId } from "@sordini/client/internal";
import { contentOf } from "@sordini/object-storage/restore";
import {
  BatchBuilder,
  type BatchHeader,
  type CompressionCodec,
  isCompacted,
  type RecordView,
} from "@sordini/records";
import type { Returned } from "./assess.ts";
import { MirrorError } from "./errors.ts";
import {
  codecs,
  hasSameContent,
  readBatches,
  readRecords,
  recordsOf,
  retryMs,
  stallMsMax,
} from "./read.ts";
import { type Clusters, nameOf } from "./side.ts";
import { cutOf, hasPolicy, type Pair, partitionOf } from "./survey.ts";

/** A hosted service may not report its `max.message.bytes`. Event Hubs allows about this much. */
const messageBytesDefault = 1_000_000;

/** An offset on Sordini, and the offset on the source that corresponds to it. */
interface Position {
  readonly offset: number;
  readonly sourceOffset: number;
}

/** Records for one batch. The first belongs at `sourceOffset`. */
interface Chunk {
  readonly records: RecordView[];
  readonly sourceOffset: number;
  readonly codec: CompressionCodec;
}

/** More than a record's lengths and deltas can take. */
const recordOverheadBytes = 32;

/** A partition cannot return exactly. `returned` says what is known about its records. */
class Refusal extends MirrorError {
  returned: Returned = "no";
}

/** Returns true if `back` has written this batch, and nothing else lies between it and the cut. */
export function isReturned(pair: Pair, partition: number, header: BatchHeader): boolean {
  const { id, baseSequence } = stampOf(pair, partition, header.baseOffset);
  return header.producerId === id && header.baseSequence === baseSequence;
}

/** Brokers count producer ids up from 0, so they never issue one this large. */
function stampOf(pair: Pair, partition: number, sourceOffset: number) {
  const id = 2 ** 52 + hash("sha256", pair.copy.topicId, "buffer").readUIntBE(0, 6);
  return { id, epoch: 0, baseSequence: (sourceOffset - cutOf(pair, partition)) % 2 ** 31 };
}

/** Returns one partition's new records to the source. Call `plan`, and then `write`. */
export class PartitionReturn {
  readonly original: PartitionWithId;
  /** The end of what the plan covers. */
  end: Position;
  /** The position after the last record that was seen on both sides. A gap does not move it. */
  matched: Position;
  /** Whether the partition cannot return, so that its topic must be copied by hand. */
  isRefused = false;
  /** Whether a record gets another offset on the source. */
  isShifted = false;
  /** Whether another producer's records follow all of ours on the source. */
  hasForeignEnd = false;
  /** How many of our records the source lacks after the last one that matched. */
  gapCount = 0;
  readonly #clusters: Clusters;
  readonly #pair: Pair;
  /** The source is known to have the records before this position. */
  #next: Position;
  /** Reads the source from there. One of its fetches can cover many chunks. */
  #stored: {
    to: number;
    records: ReturnType<typeof readRecords>;
    next: RecordView | undefined;
  } | null = null;
  /** The latest timestamp of the records that `gapCount` counts. */
  #gapTimeMs = -Infinity;

  constructor(clusters: Clusters, pair: Pair, partition: number) {
    const cut = cutOf(pair, partition);
    this.original = partitionOf(pair.original, partition);
    this.end = { offset: cut, sourceOffset: cut };
    this.#clusters = clusters;
    this.#pair = pair;
    this.#next = this.matched = this.end;
  }

  /** The number of planned records that the source still lacks. */
  get missingCount(): number {
    return this.end.sourceOffset - this.#next.sourceOffset;
  }

  /**
   * Reads everything after the cut on both sides, and returns the source's offset for each of the
   * given ones. Throws a MirrorError unless one of the two logs continues the other.
   */
  async plan(offsets: readonly number[]): Promise<Map<number, number>> {
    const cut = this.#next.offset;
    // The source comes first, so that our end covers all that another `back` has written.
    const stored = await this.#clusters.source.offset(this.original, "stable");
    const to = await this.#clusters.target.offset(this.original, "stable");
    if (stored < cut || to < cut) {
      throw this.#refusal(`ends before offset ${cut}, at which it was promoted, on one cluster`);
    }
    const start = await this.#clusters.target.offset(this.original, "start");
    if (start > cut) throw this.#removedRecord();
    const translated = new Map(offsets.map((offset) => [offset, offset]));
    const open = offsets.filter((offset) => offset > cut).sort((a, b) => b - a);
    let sourceOffset = cut;
    for await (const chunk of this.#readChunks(to)) {
      await this.#compare(chunk, stored);
      for (const { offset } of chunk.records) {
        while ((open.at(-1) ?? Infinity) <= offset) translated.set(open.pop() ?? 0, sourceOffset);
        this.isShifted ||= offset !== sourceOffset;
        sourceOffset += 1;
      }
    }
    this.hasForeignEnd = sourceOffset < stored;
    if (this.hasForeignEnd && this.gapCount > 0) {
      throw this.#refusal("has other records on the source, but not Sordini's last one", "unknown");
    }
    // Nothing can be appended behind an open transaction.
    if (sourceOffset > stored) await this.#readSourceEnd();
    for (const offset of open) translated.set(offset, sourceOffset);
    this.end = { offset: to, sourceOffset };
    return translated;
  }

  /** Finds out whether the source has all our records, and if so, translates like `plan`. */
  async checkReturned(offsets: readonly number[]): Promise<Returned | Map<number, number>> {
    const to = await this.#clusters.target.offset(this.original, "end");
    if (this.original.partition >= this.#pair.original.partitions) return to > 0 ? "no" : "yes";
    try {
      const translated = await this.plan(offsets);
      if (this.missingCount > 0 || this.end.offset < to) return "no";
      return this.gapCount === 0 ? translated : "unknown";
    } catch (error) {
      if (error instanceof Refusal) return error.returned;
      throw error;
    }
  }

  /** Appends the planned records that the source lacks. */
  async write(onBatch: () => void): Promise<void> {
    if (this.missingCount === 0) return;
    for await (const chunk of this.#readChunks(this.end.offset)) {
      await this.#writeChunk(chunk);
      onBatch();
    }
  }

  /**
   * Every attempt first reads what the source has gained. Sequence numbers alone would miss other
   * producers, and Kafka forgets them once the last record's timestamp is a day old.
   */
  async #writeChunk(chunk: Chunk): Promise<void> {
    const { source } = this.#clusters;
    const end = chunk.sourceOffset + chunk.records.length;
    for (const deadlineMs = performance.now() + 2 * stallMsMax; ; await sleep(retryMs)) {
      const stored = await this.#readSourceEnd();
      if (stored < this.#next.sourceOffset) {
        throw new MirrorError(`The source has lost the end of ${nameOf(this.original)} just now.`);
      }
      await this.#compare(chunk, stored);
      if (stored >= end) return;
      const batch = this.#build(chunk, stored);
      const result = await source.call((calls) => calls.produce(this.original, batch));
      if (result === stored) {
        this.matched = this.#advance(chunk, end);
        return;
      }
      if (!(result instanceof SordiniError)) {
        const [first, last] = [chunk.records.at(stored - end), chunk.records.at(-1)];
        throw this.#refusal(
          `has another producer on the source. Sordini's offsets ${first?.offset} to ` +
            `${last?.offset} were written at ${result} instead of ${stored}, and no later ones`,
        );
      }
      // A sequence number is out of order if another `back` has just written these records.
      const mayPass = result.retriable || result.code === "OUT_OF_ORDER_SEQUENCE_NUMBER";
      if (!mayPass || performance.now() > deadlineMs) throw source.explain(result);
    }
  }

  #build({ records, sourceOffset, codec }: Chunk, from: number): Uint8Array {
    const builder = new BatchBuilder({ bytesMax: 2 * recordBatchBytesMax });
    for (const record of records.slice(from - sourceOffset)) {
      builder.append(contentOf(record), record.timestamp);
    }
    const producer = stampOf(this.#pair, this.original.partition, from);
    return builder.build({ ...codecs, compressWith: { ...codecs, codec }, producer });
  }

  /** Checks the part of a chunk that lies below the source's end, and advances past it. */
  async #compare(chunk: Chunk, stored: number): Promise<void> {
    const { source } = this.#clusters;
    const { original } = this.#pair;
    const from = this.#next.sourceOffset;
    const to = Math.min(stored, chunk.sourceOffset + chunk.records.length);
    if (to <= from) return;
    const isRestamped = original.settings["message.timestamp.type"] === "LogAppendTime";
    if (this.#stored?.to !== stored) {
      const records = readRecords(source, { ...this.original, from, to: stored });
      this.#stored = { to: stored, records, next: (await records.next()).value };
    }
    const cursor = this.#stored;
    for (
      ;
      cursor.next && cursor.next.offset < to;
      cursor.next = (await cursor.records.next()).value
    ) {
      const theirs = cursor.next;
      if (theirs.offset > this.#next.sourceOffset) await this.#checkGap(chunk, theirs.offset);
      const ours = chunk.records[theirs.offset - chunk.sourceOffset] as RecordView;
      const hasSameTime = isRestamped || theirs.timestamp === ours.timestamp;
      if (!hasSameTime || !hasSameContent(theirs, ours)) throw this.#foreignRecord(theirs.offset);
      this.matched = this.#advance(chunk, theirs.offset + 1);
      this.#gapTimeMs = -Infinity;
      this.gapCount = 0;
    }
    if (to > this.#next.sourceOffset) await this.#checkGap(chunk, to);
    this.#advance(chunk, to);
  }

  /**
   * Retention and compaction may leave gaps. A later record then proves that the count is right.
   * A gap at the source's end has no such proof, so our records for it must have expired there.
   */
  async #checkGap({ records, sourceOffset }: Chunk, end: number): Promise<void> {
    const [{ original }, from] = [this.#pair, this.#next.sourceOffset];
    for (const { timestamp } of records.slice(from - sourceOffset, end - sourceOffset)) {
      this.#gapTimeMs = Math.max(this.#gapTimeMs, timestamp);
    }
    this.gapCount += end - from;
    const isLast = end === this.#stored?.to;
    if (!isLast && hasPolicy(original, "compact")) return;
    const start = await this.#clusters.source.offset(this.original, "start");
    if (end > start) throw this.#foreignRecord(from);
    const keptMs = hasPolicy(original, "delete") ? Number(original.settings["retention.ms"]) : -1;
    if (!isLast || (keptMs >= 0 && this.#gapTimeMs < Date.now() - keptMs)) return;
    throw this.#refusal(
      `was emptied on the source up to offset ${end}, but not by retention`,
      "unknown",
    );
  }

  #advance(chunk: Chunk, sourceOffset: number): Position {
    const last = chunk.records[sourceOffset - chunk.sourceOffset - 1] as RecordView;
    this.#next = { offset: last.offset + 1, sourceOffset };
    return this.#next;
  }

  /** Yields our committed records from `#next`. Throws if any offset has lost its record. */
  async *#readChunks(to: number): AsyncGenerator<Chunk> {
    const { original, copy } = this.#pair;
    const range = { ...partitionOf(copy, this.original.partition), from: this.#next.offset, to };
    const limitBytes = Number(original.settings["max.message.bytes"] || messageBytesDefault);
    // The margin is for the batch's header, and for data that compression makes larger.
    const bytesMax = Math.min(limitBytes, chunkBytesMax) / 2;
    let { offset: next, sourceOffset } = this.#next;
    let chunk: Chunk | undefined;
    let sizeBytes = 0;
    for await (const batch of readBatches(this.#clusters.target, range)) {
      if (batch.header.baseOffset > next || isCompacted(batch.header)) break;
      next = batch.header.nextOffset;
      for (const record of recordsOf(batch)) {
        if (record.offset < range.from) continue;
        if (chunk === undefined || sizeBytes + sizeOf(record) > bytesMax) {
          if (chunk !== undefined) yield chunk;
          chunk = { records: [], sourceOffset, codec: batch.header.compression };
          sizeBytes = 0;
        }
        chunk.records.push(record);
        sizeBytes += sizeOf(record);
        sourceOffset += 1;
      }
    }
    if (next < to) throw this.#removedRecord();
    if (chunk !== undefined) yield chunk;
  }

  /** `back` uses no transaction, so an open one belongs to another producer. */
  async #readSourceEnd(): Promise<number> {
    const { source } = this.#clusters;
    const end = await source.offset(this.original, "end");
    if (end <= this.#next.sourceOffset) return end;
    const stable = await source.offset(this.original, "stable");
    if (stable >= end) return end;
    throw this.#refusal(
      `has another producer's open transaction on the source, at offset ${stable}`,
    );
  }

  #removedRecord(): MirrorError {
    return this.#refusal(
      "has lost new records on Sordini to deletion, retention or compaction",
      "unknown",
    );
  }

  #foreignRecord(offset: number): MirrorError {
    return this.#refusal(
      `was written on the source after the promotion, and offset ${offset} there is not Sordini's`,
    );
  }

  #refusal(reason: string, returned: Returned = "no"): MirrorError {
    this.isRefused = true;
    return Object.assign(new Refusal(`${nameOf(this.original)} ${reason}.`), { returned });
  }
}

function sizeOf({ key, value, headersSizeBytes }: RecordView): number {
  return recordOverheadBytes + (key?.length ?? 0) + (value?.length ?? 0) + headersSizeBytes;
}
