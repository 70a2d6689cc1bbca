import type { Admin, Isolation, StoredBatches } from "@sordini/client";
import { iterateBatches } from "@sordini/records";
import type { Inspection } from "./inspection.ts";
import {
  heldBytesMax,
  heldRowsMax,
  stepBytesMax,
  stepPartitionBytesMax,
  stepPartitionsMax,
} from "./limits.ts";
import { type Capacity, type PartitionState, Merge } from "./merge.ts";
import type {
  Conditions,
  Decoders,
  Direction,
  Range,
  Rendering,
  Renderings,
  UnavailablePartition,
} from "./model.ts";
import type { Positions } from "./snapshot.ts";
import type { Chunk } from "./worker/examine.ts";

export interface ScanOptions<Form extends Rendering> {
  readonly admin: Pick<Admin, "readBatches" | "listOffsets">;
  readonly inspection: Pick<Inspection, "examine">;
  readonly topic: string;
  readonly isolation: Isolation;
  readonly direction: Direction;
  readonly ranges: readonly Range[];
  readonly conditions: Conditions;
  readonly decoders: Decoders;
  readonly columns?: readonly string[] | undefined;
  readonly rendering: Form;
  /** The number of rows after which the scan is done. */
  readonly limit: number;
}

/** A chunk has every record from `startOffset` up to, but excluding, `endOffset`. */
interface Offsets {
  readonly startOffset: number;
  readonly endOffset: number;
}

interface PartitionScan<R> extends PartitionState<R>, Range {
  to: number;
  deleted: Range[];
  /**
   * Logs can only be read forward, so a backward scan reads a window of this many offsets below its
   * position. The window grows over gaps and small records, and shrinks if it does not fit a read.
   */
  windowOffsets: number;
  /** Why the partition cannot be read. The scan then continues without it. */
  failure: string | null;
}

/**
 * Reads ranges of partitions in time order, one bounded step at a time. The event loop only passes
 * stored batches to the worker thread, and gets back the rows that may belong to the result.
 */
export class Scan<Form extends Rendering> {
  readonly #options: ScanOptions<Form>;
  readonly #merge: Merge;
  readonly #partitions: readonly PartitionScan<Renderings[Form]>[];
  #rowsLeft: number;
  /** Each chunk is copied to the worker, so it gets no more than it has lately had time for. */
  #chunksMax = stepPartitionsMax;
  /** The chunks of the latest read, by partition. The worker may need several steps for them. */
  readonly #latest = new Map<number, Offsets & { readonly chunk: Chunk }>();
  /** The first error of the filter. */
  filterError: string | null = null;

  constructor(options: ScanOptions<Form>) {
    this.#options = options;
    this.#merge = new Merge(options.direction);
    this.#rowsLeft = options.limit;
    this.#partitions = options.ranges.map((range) => ({
      ...range,
      position: range.from,
      rank: -Infinity,
      matches: [],
      windowOffsets: Math.min(options.limit, heldRowsMax),
      failure: null,
      deleted: [],
    }));
  }

  get isFull(): boolean {
    return this.#rowsLeft === 0;
  }

  /** Whether every record of the readable partitions has been examined and delivered. */
  get isAtEnd(): boolean {
    return this.#unfinished().length === 0;
  }

  get isDone(): boolean {
    return this.isFull || this.isAtEnd;
  }

  /** Where another scan must start so that it neither skips nor repeats a row. */
  get positions(): Positions {
    return new Map(
      this.#partitions.map((state) => [state.partition, this.#merge.resumePosition(state)]),
    );
  }

  /** The number of offsets between the start and `positions`. */
  get scannedOffsets(): number {
    const resumed = (state: PartitionScan<unknown>) => this.#merge.resumePosition(state);
    return this.#partitions.reduce((sum, state) => sum + Math.abs(resumed(state) - state.from), 0);
  }

  get totalOffsets(): number {
    return this.#partitions.reduce((sum, { from, to }) => sum + Math.abs(to - from), 0);
  }

  get unavailable(): UnavailablePartition[] {
    return this.#partitions.flatMap(({ partition, failure: reason }) =>
      reason === null ? [] : { partition, reason },
    );
  }

  get deleted(): Range[] {
    return this.#partitions.flatMap(({ deleted }) => deleted);
  }

  /** Reads and examines some batches, and returns the next rows. Rejects if Read is denied. */
  async step(): Promise<Renderings[Form][]> {
    const { inspection, direction, conditions, decoders, columns, rendering } = this.#options;
    const merge = this.#merge;
    const capacity: Capacity = { rows: Math.min(this.#rowsLeft, heldRowsMax), bytes: heldBytesMax };
    const cutoff = merge.cutoff(this.#partitions, capacity);
    const states = this.#unfinished()
      .filter((state) => cutoff === undefined || merge.compare(state, cutoff) < 0)
      .slice(0, stepPartitionsMax);
    const reused = this.#reuse(states);
    const chunks = (reused ?? (await this.#read(states))).slice(0, this.#chunksMax);
    const request = { chunks, direction, conditions, decoders, columns, rendering, capacity };
    const examined = await inspection.examine(request);
    const examinedCount = examined.partitions.length;
    this.#chunksMax =
      examinedCount < chunks.length
        ? examinedCount
        : Math.min(2 * this.#chunksMax, stepPartitionsMax);
    this.filterError ??= examined.filterError;
    for (const { partition, position, rank, matches, nextWindowOffsets } of examined.partitions) {
      const state = states.find((each) => each.partition === partition);
      if (state === undefined) continue;
      state.position = position;
      state.rank = rank;
      state.matches.push(...matches);
      if (reused === null) state.windowOffsets = nextWindowOffsets;
    }
    merge.trim(this.#partitions, capacity);
    const settled = merge.takeSettled(this.#partitions, this.#unfinished()[0]);
    this.#rowsLeft -= settled.length;
    return settled.map(({ row }) => row);
  }

  /**
   * Returns the matches that are still waiting for unread partitions, for a caller that gives up on
   * those. No step may follow, because its rows could be out of order.
   */
  takeHeldRows(): Renderings[Form][] {
    return this.#merge.takeSettled(this.#partitions, undefined).map(({ row }) => row);
  }

  /** Returns the partitions that have unread offsets, starting with the earliest. */
  #unfinished(): PartitionScan<Renderings[Form]>[] {
    return this.#partitions
      .filter(({ position, to, failure }) => position !== to && failure === null)
      .sort(this.#merge.compare);
  }

  /** Returns what is left of the latest read, or null if the earliest partition needs another. */
  #reuse(states: readonly PartitionScan<unknown>[]): Chunk[] | null {
    const chunks = states.map(({ partition, position, rank }) => {
      const read = this.#latest.get(partition);
      const next = this.#options.direction === "forward" ? position : position - 1;
      if (read === undefined || next < read.startOffset || next >= read.endOffset) return null;
      return { ...read.chunk, position, rank, readOffset: Math.min(read.chunk.readOffset, next) };
    });
    return chunks[0] ? chunks.filter((chunk) => chunk !== null) : null;
  }

  async #read(states: readonly PartitionScan<unknown>[]): Promise<Chunk[]> {
    const { admin, topic, isolation } = this.#options;
    const bytesMax = Math.min(stepBytesMax, stepPartitionBytesMax * Math.max(1, states.length));
    const positions = states.map((state) => {
      return { topic, partition: state.partition, offset: this.#readOffset(state) };
    });
    this.#latest.clear();
    const results = await admin.readBatches(positions, { bytesMax, isolation });
    const overtaken = await this.#skipDeleted(
      states.filter((_, index) => results[index]?.error?.code === "OFFSET_OUT_OF_RANGE"),
    );
    return states.flatMap((state, index) => {
      if (overtaken.includes(state)) return [];
      const { error, bytes, abortedOffsets } = results[index] as StoredBatches;
      if (error?.code === "TOPIC_AUTHORIZATION_FAILED") throw error;
      state.failure = error?.message ?? null;
      if (bytes.length === 0) return [];
      const { partition, position, rank, to } = state;
      const readOffset = this.#readOffset(state);
      const chunk = { partition, position, rank, to, readOffset, bytes, abortedOffsets };
      this.#latest.set(partition, { chunk, ...offsetsOf(chunk) });
      return chunk;
    });
  }

  /** Moves the partitions that retention has overtaken to their new start, and returns them. */
  async #skipDeleted(states: readonly PartitionScan<unknown>[]): Promise<PartitionScan<unknown>[]> {
    if (states.length === 0) return [];
    const { admin, topic, direction } = this.#options;
    const sources = states.map(({ partition }) => ({ topic, partition }));
    const starts = await admin.listOffsets(sources, "earliest");
    const [low, high] =
      direction === "forward" ? (["position", "to"] as const) : (["to", "position"] as const);
    return states.filter((state, index) => {
      const start = starts[index]?.offset ?? 0;
      if (start <= this.#readOffset(state)) return false;
      const gap = {
        partition: state.partition,
        from: state[low],
        to: Math.min(start, state[high]),
      };
      // A merge that drops matches rewinds the partition, so this gap can include earlier ones.
      state.deleted = [...state.deleted.filter(({ to }) => to <= gap.from), gap];
      state[low] = gap.to;
      return true;
    });
  }

  #readOffset({ position, to, windowOffsets }: PartitionScan<unknown>): number {
    if (this.#options.direction === "forward") return position;
    return Math.max(to, position - windowOffsets);
  }
}

function offsetsOf({ bytes, readOffset }: Chunk): Offsets {
  let [startOffset, endOffset] = [readOffset, readOffset];
  for (const { header } of iterateBatches(bytes)) {
    startOffset = Math.min(startOffset, header.baseOffset);
    endOffset = header.nextOffset;
  }
  return { startOffset, endOffset };
}
