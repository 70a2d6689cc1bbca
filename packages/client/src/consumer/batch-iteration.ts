import { Changes } from "../changes.ts";
import type { Connections } from "../cluster/connections.ts";
import type { Metadata } from "../cluster/metadata.ts";
import type { LeadersContext } from "../cluster/leader-questions.ts";
import { placeName } from "../cluster/places.ts";
import { SordiniError } from "../errors.ts";
import { checkTypes, type ConsumerSettings } from "../options.ts";
import { Guard } from "../runtime/guard.ts";
import type { Runtime } from "../runtime/runtime.ts";
import type { StartPosition } from "../types/consumer.ts";
import type { TopicPartition } from "../types/topic.ts";
import { Wait, Waits } from "../waits.ts";
import type { AssignedPartition, PauseReason } from "./assigned-partition.ts";
import type { Chunk } from "./chunk.ts";
import { Fetcher } from "./fetcher.ts";
import type { FetchedBatch } from "./record.ts";
import { resolveOffset } from "./start.ts";

/** Whoever decides which partitions an iteration reads: the program by name, or its group. */
export interface PartitionSupply {
  /** No partition is still to come: the iteration ends when all are read to their ends ... */
  isWhole(): boolean;
  /** ... and then with this error, where some could not be supplied. */
  readonly shortfall?: SordiniError | null;
  /** The first batch is asked for. Never rejects. */
  start?(iteration: BatchIteration): Promise<void>;
  /** Topics may have changed. */
  onMetadata?(iteration: BatchIteration): void;
  /** The partition goes on from another offset than where it was. */
  onMoved?(partition: AssignedPartition): void;
  /** Nothing more is given out. */
  onOver?(): void;
}

export interface IterationContext {
  readonly runtime: Runtime;
  readonly connections: Connections;
  readonly metadata: Metadata;
  readonly settings: ConsumerSettings;
  readonly offsets: LeadersContext;
  readonly supply: PartitionSupply;
  readonly signal: AbortSignal | undefined;
  readonly onEnd: () => void;
}

/**
 * One iteration over batches: begins when the first is asked for, ends with `return`, an error, an
 * abort or `stop`. Batches that have arrived are given out without waiting.
 */
export class BatchIteration implements AsyncIterableIterator<FetchedBatch> {
  readonly #context: IterationContext;
  readonly #chunks: Chunk[] = [];
  #onTaken: (batch: FetchedBatch, partition: AssignedPartition) => void = () => undefined;
  #fetcher: Fetcher | null = null;
  readonly #partitions = new Map<string, AssignedPartition>();
  #isStarted = false;
  #chunk: Chunk | null = null;
  /** Another thread unpacks the next batch: whoever else asks for one comes after it. */
  #isUnpacking = false;
  #failure: { readonly reason: unknown } | null = null;
  #isEnded = false;
  readonly #changes = new Changes();
  /** Ends questions that are under way. */
  readonly #ending = new AbortController();
  readonly #guard = new Guard((error) => this.fail(error));
  readonly #runtime: Runtime;
  readonly #waits: Waits;
  readonly #onAbort = (): void => {
    this.fail(this.#context.signal?.reason);
    this.#ending.abort(this.#context.signal?.reason);
  };

  constructor(context: IterationContext) {
    const { runtime, settings } = context;
    this.#context = context;
    this.#runtime = { ...runtime, timers: this.#guard.timers(runtime.timers) };
    this.#waits = new Waits(this.#runtime, settings.onWaiting);
    checkTypes(context, { signal: "signal" });
    context.signal?.addEventListener("abort", this.#onAbort, { once: true });
    if (context.signal?.aborted === true) this.#onAbort();
  }

  get partitions(): readonly AssignedPartition[] {
    return [...this.#partitions.values()];
  }

  /**
   * Has `listener` called in the very moment in which a batch is taken out of what has arrived.
   * Whoever waits for `next` hears of it a little later, when the partition may have been moved.
   */
  listen(listener: (batch: FetchedBatch, partition: AssignedPartition) => void): void {
    this.#onTaken = listener;
  }

  /** Nothing more is to be given out: `next` says whether by an end or by an error. */
  get isOver(): boolean {
    return this.#isEnded || this.#failure !== null;
  }

  next(): Promise<IteratorResult<FetchedBatch, undefined>> {
    try {
      const batch = this.isOver ? null : this.#nextArrived();
      if (batch === null) return this.#nextLater();
      if (batch instanceof Promise) return this.#unpacked(batch);
      return Promise.resolve({ done: false, value: batch });
    } catch (error) {
      this.fail(error);
      return this.#nextLater();
    }
  }

  return(): Promise<IteratorResult<FetchedBatch, undefined>> {
    this.stop();
    return Promise.resolve({ done: true, value: undefined });
  }

  /** Ends the iteration, and a `next` that waits. */
  stop(): void {
    if (this.#isEnded) return;
    this.#isEnded = true;
    this.#ending.abort(new SordiniError("CLIENT_CLOSED", "the iteration has ended"));
    this.#context.signal?.removeEventListener("abort", this.#onAbort);
    this.#fetcher?.close();
    this.#fetcher = null;
    this.#chunks.length = 0;
    this.#chunk = null;
    this.wake();
    this.#context.supply.onOver?.();
    this.#context.onEnd();
  }

  [Symbol.asyncIterator](): this {
    return this;
  }

  find(place: TopicPartition): AssignedPartition | undefined {
    return this.#partitions.get(placeName(place));
  }

  /** The offset of a position in one of its partitions. */
  offsetOf(place: TopicPartition & { readonly from: StartPosition }): Promise<number> {
    return this.asking((context) => resolveOffset(context, place));
  }

  /** Reads these too, each from its position on. */
  add(partitions: readonly AssignedPartition[]): void {
    if (!this.#isEnded) this.#fetcher ??= this.#newFetcher();
    for (const partition of partitions) {
      this.#partitions.set(placeName(partition), partition);
      this.#fetch(partition);
    }
  }

  /** Gives out nothing more of it, not even the rest of a batch. */
  remove(partition: AssignedPartition): void {
    partition.moveTo(partition.position);
    this.#fetcher?.unassign(partition);
    this.#partitions.delete(placeName(partition));
  }

  /** Goes on at `offset`; what was fetched of the partition is dropped. */
  moveTo(partition: AssignedPartition, offset: number): void {
    this.#fetchFrom(partition, offset);
    this.#context.supply.onMoved?.(partition);
  }

  /** What was given out last has not reached the program: it is given out once more. */
  putBack(partition: AssignedPartition, offset: number): void {
    this.#fetchFrom(partition, offset);
  }

  pause(partition: AssignedPartition, reason: PauseReason): void {
    if (partition.pauses.has(reason)) return;
    partition.pauses.add(reason);
    this.#fetchFrom(partition, partition.position);
  }

  resume(partition: AssignedPartition, reason: PauseReason): void {
    if (partition.pauses.delete(reason)) this.#fetchFrom(partition, partition.position);
  }

  /** Makes `next` throw, unless the iteration has ended. */
  fail(reason: unknown): void {
    if (this.isOver) return;
    this.#failure = { reason };
    this.wake();
    this.#context.supply.onOver?.();
  }

  /** A `next` that waits looks again. */
  wake(): void {
    this.#changes.tell();
  }

  #fetchFrom(partition: AssignedPartition, offset: number): void {
    partition.moveTo(offset);
    this.#fetch(partition);
  }

  #fetch(partition: AssignedPartition): void {
    if (partition.pauses.size > 0 || partition.isFinished) this.#fetcher?.unassign(partition);
    else this.#fetcher?.assign(partition);
    this.wake();
  }

  /** The next batch of what has arrived; null when there is none, or all was read. */
  #nextArrived(): FetchedBatch | Promise<FetchedBatch | null> | null {
    if (this.#isUnpacking) return null;
    for (;;) {
      this.#chunk ??= this.#chunks.shift() ?? null;
      if (this.#chunk === null) return null;
      const chunk = this.#chunk;
      const { partition } = chunk;
      const batch = chunk.isStale || partition.isFinished ? null : chunk.next();
      // Nothing more is wanted of it, least of all from another topic of its name.
      if (partition.isFinished) this.#fetcher?.unassign(partition);
      if (batch instanceof Promise) return this.#takenLater(batch, partition);
      if (batch !== null) return this.#taken(batch, partition);
      chunk.release();
      this.#chunk = null;
    }
  }

  /** The program has it from now on: a pause or a seek that comes next finds it there. */
  #taken(batch: FetchedBatch, partition: AssignedPartition): FetchedBatch {
    partition.position = batch.nextOffset;
    this.#onTaken(batch, partition);
    return batch;
  }

  async #takenLater(
    unpacking: Promise<FetchedBatch | null>,
    partition: AssignedPartition,
  ): Promise<FetchedBatch | null> {
    const { version } = partition;
    const batch = await unpacking;
    if (batch === null || partition.version !== version) return null;
    return this.#taken(batch, partition);
  }

  /** Waits for a batch that is decompressed elsewhere; null once a seek has made it void. */
  async #unpacked(
    packed: Promise<FetchedBatch | null>,
  ): Promise<IteratorResult<FetchedBatch, undefined>> {
    this.#isUnpacking = true;
    try {
      const batch = await packed;
      if (batch !== null && !this.isOver) return { done: false, value: batch };
    } catch (error) {
      this.fail(error);
    } finally {
      this.#isUnpacking = false;
      this.wake();
    }
    return this.#nextLater();
  }

  async #nextLater(): Promise<IteratorResult<FetchedBatch, undefined>> {
    const { supply } = this.#context;
    for (;;) {
      if (this.#failure !== null) {
        this.stop();
        throw this.#failure.reason;
      }
      if (this.#isEnded) return { done: true, value: undefined };
      if (!this.#isStarted) void supply.start?.(this);
      this.#isStarted = true;
      const arrived = this.#tryNextArrived();
      if (arrived instanceof Promise) return this.#unpacked(arrived);
      if (arrived !== null) return { done: false, value: arrived };
      if (this.#failure !== null) continue;
      if (supply.isWhole() && this.#isAllRead) {
        if (supply.shortfall) this.fail(supply.shortfall);
        else this.stop();
        continue;
      }
      await this.#changes.next();
    }
  }

  get #isAllRead(): boolean {
    if (this.#isUnpacking) return false;
    for (const { isFinished } of this.#partitions.values()) if (!isFinished) return false;
    return true;
  }

  #tryNextArrived(): FetchedBatch | Promise<FetchedBatch | null> | null {
    try {
      return this.#nextArrived();
    } catch (error) {
      this.fail(error);
      return null;
    }
  }

  /** A question to brokers: this iteration's end ends it, and its waiting is told. */
  asking<T>(ask: (context: LeadersContext) => Promise<T>): Promise<T> {
    const wait = new Wait(this.#runtime.clock);
    const { signal } = this.#ending;
    return this.#waits.during(wait, ask({ ...this.#context.offsets, wait, signal }));
  }

  #newFetcher(): Fetcher {
    const { settings, connections, metadata } = this.#context;
    return new Fetcher({
      runtime: this.#runtime,
      connections,
      metadata,
      settings,
      guard: this.#guard,
      waits: this.#waits,
      events: {
        onChunk: (chunk) => {
          this.#chunks.push(chunk);
          this.wake();
        },
        onOutOfRange: (partition, error) => void this.#reset(partition, error),
        onFailed: (error) => this.fail(error),
        onMetadata: () => this.#context.supply.onMetadata?.(this),
      },
    });
  }

  async #reset(partition: AssignedPartition, error: SordiniError): Promise<void> {
    const outOfRange = partition.isAtStart ? "earliest" : this.#context.settings.outOfRange;
    if (outOfRange === "error") {
      this.fail(error);
      return;
    }
    const { version, topic, partition: index } = partition;
    try {
      const place = { topic, partition: index, from: outOfRange };
      const offset = await this.offsetOf(place);
      // A seek that came in between has said where to go on.
      if (partition.version === version && !this.#isEnded) this.moveTo(partition, offset);
    } catch (failure) {
      // Nor does it matter where a partition began that the topic of this name no longer has.
      if (partition.version === version) this.fail(failure);
    }
  }
}
