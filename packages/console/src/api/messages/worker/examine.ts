import { isTooLargeToParse, MalformedError } from "@sordini/base";
import { nodeCompression } from "@sordini/compression";
import {
  DecompressedTooLargeError,
  iterateBatches,
  iterateRecords,
  type LocatedBatch,
  recordBytesOf,
  type RecordView,
} from "@sordini/records";
import { Matcher } from "@sordini/search";
import {
  batchDecompressedBytesMax,
  reversedRecordsMax,
  stepDecompressedBytesMax,
  stepMs,
} from "../limits.ts";
import { type Capacity, type PartitionState, Merge } from "../merge.ts";
import type {
  Conditions,
  Decoders,
  Direction,
  Rendering,
  Renderings,
  UnreadableBatch,
} from "../model.ts";
import type { Codecs } from "./codecs.ts";
import { InspectedRecord } from "./record.ts";
import { headerOverheadBytes, render, renderedBytes } from "./render.ts";

/** The batches that one step has read from a partition, and the scan's state in it. */
export interface Chunk {
  readonly partition: number;
  readonly position: number;
  readonly rank: number;
  /** The position at which the scan of this partition ends. */
  readonly to: number;
  /** The offset from which the batches were read. No record lies between it and the first batch. */
  readonly readOffset: number;
  readonly bytes: Uint8Array;
  readonly abortedOffsets: readonly number[];
}

export interface ExamineRequest<Form extends Rendering = Rendering> {
  readonly chunks: readonly Chunk[];
  readonly direction: Direction;
  readonly conditions: Conditions;
  readonly decoders: Decoders;
  readonly columns?: readonly string[] | undefined;
  readonly rendering: Form;
  readonly capacity: Capacity;
}

export interface Examined<Form extends Rendering = Rendering> {
  /** The new state of each partition that was examined, with its new matches. */
  readonly partitions: readonly ExaminedPartition<Renderings[Form]>[];
  readonly filterError: string | null;
}

interface ExaminedPartition<R> extends PartitionState<R> {
  /** How many offsets a backward scan should read next. */
  nextWindowOffsets: number;
}

type Found = InspectedRecord | UnreadableBatch;

/** A backward scan enlarges its window while a read returns less than this. */
const smallWindowBytes = 128 << 10;

/**
 * Examines the batches of each partition, and renders the matches that fit the capacity. Records
 * are decoded only if a condition needs that, or to be rendered. It stops early when its portion of
 * the worker is used up, but always makes progress.
 */
export function examine(request: ExamineRequest, codecs: Codecs): Examined {
  const examiner = new Examiner(request, codecs);
  const states: ExaminedPartition<Found>[] = [];
  for (const chunk of request.chunks) {
    states.push(examiner.examine(chunk));
    if (examiner.mustStop) break;
  }
  const merge = new Merge(request.direction);
  merge.trim(states, request.capacity);
  const rendered = states.map((state) => ({
    ...state,
    matches: state.matches.map((each) => ({
      ...each,
      ...render(each.row, request.rendering, request.columns),
    })),
  }));
  // The rows may be much larger than their estimates.
  merge.trim(rendered, request.capacity);
  return { partitions: rendered, filterError: examiner.filterError };
}

class Examiner {
  readonly #request: ExamineRequest;
  readonly #codecs: Codecs;
  readonly #merge: Merge;
  readonly #matcher: Matcher;
  readonly #isForward: boolean;
  readonly #endsAtMs: number;
  #decompressedBytes = 0;

  constructor(request: ExamineRequest, codecs: Codecs) {
    this.#request = request;
    this.#codecs = codecs;
    this.#merge = new Merge(request.direction);
    this.#matcher = new Matcher(request.conditions);
    this.#isForward = request.direction === "forward";
    this.#endsAtMs = performance.now() + stepMs;
  }

  get filterError(): string | null {
    return this.#matcher.filterError;
  }

  get mustStop(): boolean {
    return this.#decompressedBytes >= stepDecompressedBytesMax || this.#isOutOfTime;
  }

  get #isOutOfTime(): boolean {
    return performance.now() >= this.#endsAtMs;
  }

  examine(chunk: Chunk): ExaminedPartition<Found> {
    const { partition, position, rank, to, readOffset } = chunk;
    const state = { partition, position, rank, matches: [], nextWindowOffsets: 1 };
    const batches = [...iterateBatches(chunk.bytes)];
    const endOffset = batches.at(-1)?.header.nextOffset ?? readOffset;
    if (this.#isForward) {
      const wanted = batches.filter(
        ({ header }) => header.baseOffset < to && header.nextOffset > position,
      );
      if (this.#visit(wanted, chunk, state)) state.position = Math.min(endOffset, to);
      return state;
    }
    const windowOffsets = position - readOffset;
    if (endOffset < position) {
      // The read ended before it reached the position, so none of its records can come next.
      state.nextWindowOffsets = Math.ceil(windowOffsets / 2);
      return state;
    }
    const wanted = batches.filter(({ header }) => header.baseOffset < position).reverse();
    const sizeBytes = wanted.reduce((sum, { header }) => sum + header.sizeBytes, 0);
    const isComplete = this.#visit(wanted, chunk, state);
    if (isComplete) state.position = Math.min(state.position, readOffset);
    state.nextWindowOffsets = windowOffsets * (isComplete && sizeBytes < smallWindowBytes ? 3 : 1);
    return state;
  }

  /** Returns false if it stopped before it had examined all batches. */
  #visit(batches: readonly LocatedBatch[], chunk: Chunk, state: PartitionState<Found>): boolean {
    const aborted = new Set(chunk.abortedOffsets);
    for (const batch of batches) {
      const { baseOffset, nextOffset, isControl } = batch.header;
      const isHidden = isControl || aborted.has(baseOffset);
      if (!isHidden && !this.#visitBatch(batch, chunk, state)) return false;
      state.position = this.#isForward
        ? Math.min(nextOffset, chunk.to)
        : Math.max(baseOffset, chunk.to);
      if (this.mustStop) return false;
    }
    return true;
  }

  /** Returns false if it stopped within the batch. */
  #visitBatch(batch: LocatedBatch, chunk: Chunk, state: PartitionState<Found>): boolean {
    const { decoders, rendering, capacity } = this.#request;
    const { partition, to } = chunk;
    const [low, high] = this.#isForward ? [state.position, to] : [to, state.position];
    try {
      const records = this.#recordsOf(batch, chunk, { low, high });
      let count = 0;
      for (const view of this.#isForward ? records : lastReversed(records)) {
        const record = new InspectedRecord({ partition, view, decoders, codecs: this.#codecs });
        const tooLarge = checkHeaders(partition, view);
        const isMatch = tooLarge === null && this.#matches(record);
        const sizeBytes = isMatch ? renderedBytes(record, rendering) : 0;
        state.rank = this.#merge.rankAfter(state, view.timestamp);
        state.position = this.#merge.positionAfter(view.offset);
        const { offset } = view;
        const row = isMatch ? record : tooLarge;
        if (row !== null)
          state.matches.push({ partition, offset, rank: state.rank, sizeBytes, row });
        if (state.matches.length >= capacity.rows || this.#isOutOfTime) return false;
        if (++count === reversedRecordsMax && !this.#isForward) return false;
      }
    } catch (error) {
      if (!(error instanceof MalformedError)) throw error;
      const { baseOffset, lastOffset } = batch.header;
      const offset = this.#isForward
        ? Math.max(baseOffset, state.position)
        : Math.min(lastOffset, state.position - 1);
      const row = { partition, offset, problem: describeUnreadable(batch, error) };
      state.matches.push({ partition, offset, rank: state.rank, sizeBytes: 0, row });
      this.#decompressedBytes += batchDecompressedBytesMax;
    }
    return true;
  }

  /** Timestamps need not increase, so a record after the scan's start can still be too early. */
  #matches(record: InspectedRecord): boolean {
    const { from = 0 } = this.#request.conditions;
    const isEarly =
      typeof from === "number" ? record.offset < from : record.timestampMs < from.timestampMs;
    return !isEarly && this.#matcher.matches(record);
  }

  /** Yields the records with offsets from `low` up to, but excluding, `high`. */
  *#recordsOf(
    batch: LocatedBatch,
    { bytes }: Chunk,
    { low, high }: { readonly low: number; readonly high: number },
  ): Generator<RecordView> {
    const decompression = { compression: nodeCompression, bytesMax: batchDecompressedBytesMax };
    const recordBytes = recordBytesOf(bytes, batch, decompression);
    this.#decompressedBytes += recordBytes.length;
    for (const view of iterateRecords(recordBytes, batch.header)) {
      if (view.offset >= high) return;
      if (view.offset >= low) yield view;
    }
  }
}

/** Returns the records in reverse order. It may drop all but the last `reversedRecordsMax`. */
function lastReversed(records: Iterable<RecordView>): RecordView[] {
  const kept: RecordView[] = [];
  for (const view of records) {
    if (kept.push(view) === 2 * reversedRecordsMax) kept.splice(0, reversedRecordsMax);
  }
  return kept.reverse();
}

/** An empty header takes two bytes, so a small batch can expand to millions of them. */
function checkHeaders(partition: number, view: RecordView): UnreadableBatch | null {
  const count = view.readHeaderCount();
  if (!isTooLargeToParse(count * headerOverheadBytes)) return null;
  const { offset } = view;
  const problem =
    `The record at offset ${offset} is too large to parse, because it has ${count} headers. ` +
    "Read it with sordini consume.";
  return { partition, offset, problem };
}

function describeUnreadable({ header }: LocatedBatch, error: MalformedError): string {
  const batch = `The batch with offsets ${header.baseOffset} to ${header.lastOffset}`;
  if (!(error instanceof DecompressedTooLargeError)) return `${batch} is corrupt: ${error.message}`;
  const limit = `${batchDecompressedBytesMax >> 20} MiB`;
  return `${batch} expands to more than ${limit}. Read it with sordini consume.`;
}
