import { Notifier } from "../retries/notifier.ts";
import type { Connections } from "../cluster/connections.ts";
import type { Metadata } from "../cluster/metadata.ts";
import type { LeadersContext } from "../cluster/leader-calls.ts";
import { partitionName } from "../cluster/topic-partitions.ts";
import { SordiniError } from "../errors.ts";
import * as is from "../options/option-schemas.ts";
import { checkTypes, type ConsumerSettings } from "../options/options.ts";
import type { Preparations } from "../preparation/preparations.ts";
import type { PreparationWait } from "../preparation/prepared.ts";
import { Guard } from "../runtime/guard.ts";
import type { Runtime } from "../runtime/runtime.ts";
import { TimeSlice } from "../runtime/time-slice.ts";
import type { IterationOptions, StartPosition } from "../types/consumer.ts";
import type { TopicPartition } from "../types/topic.ts";
import { Wait, WaitReporter } from "../retries/wait-reporter.ts";
import type { AssignedPartition, PauseReason } from "./assigned-partition.ts";
import { BatchDecoders, needsDecoders } from "./batch-decoders.ts";
import { ChunkBuffer } from "./chunk-buffer.ts";
import { Fetcher } from "./fetcher.ts";
import { moveWarnings } from "./move-warnings.ts";
import { PositionResets } from "./position-resets.ts";
import { ProgressReporter } from "./progress-reporter.ts";
import type { FetchedBatch } from "./record.ts";
import { CopyChecker } from "./redriven-copies.ts";
import { type ResolvedOffset, resolveOffset } from "./start.ts";

/** Decides which partitions an iteration reads: either an explicit list or a consumer group. */
export interface PartitionProvider {
  /** Returns true if no more partitions will be added, so that the iteration may end. */
  isComplete(): boolean;
  /** The error to end with if some partitions could not be added. */
  readonly shortfall?: SordiniError | null;
  /** Called when the first batch is requested. Never rejects. */
  start?(iteration: BatchIteration): Promise<void>;
  /** Called when topic metadata may have changed. */
  onMetadata?(iteration: BatchIteration): void;
  /** Returns the offset of the first record that the application has not finished. */
  firstUnfinished?(partition: AssignedPartition): number | undefined;
  /** Called after a seek or an offset reset. */
  onMoved?(partition: AssignedPartition): void;
  /** Called after `onMoved` if the move was an offset reset or followed a truncation. */
  onReset?(partition: AssignedPartition): void;
  /** Called when the position has passed a marker or a batch that is aborted or empty. */
  onSkipped?(partition: AssignedPartition): void;
  /** Called when the iteration ends or fails. */
  onOver?(): void;
}

export interface IterationContext {
  readonly runtime: Runtime;
  readonly connections: Connections;
  readonly metadata: Metadata;
  readonly preparations: Preparations;
  readonly settings: ConsumerSettings;
  /** The consumer's group, which warnings name. */
  readonly groupId?: string;
  readonly offsets: LeadersContext;
  readonly provider: PartitionProvider;
  readonly signal: AbortSignal | undefined;
  readonly onProgress?: IterationOptions["onProgress"];
  readonly onMarker?: IterationOptions["onMarker"];
  readonly onEnd: () => void;
}

export interface BatchListener {
  /**
   * Called synchronously when a batch leaves the buffer. The promise from `next` resolves later,
   * and by then a seek may have moved the partition.
   */
  onTaken(batch: FetchedBatch, partition: AssignedPartition): void;
  /** Called when a partition is moved, paused, resumed or removed. */
  onChanged?(partition: AssignedPartition): void;
}

/**
 * An async iterator over fetched batches. It starts at the first `next` and ends on `return`, an
 * error, an abort or `stop`. The partitions that have batches alternate.
 */
export class BatchIteration implements AsyncIterableIterator<FetchedBatch> {
  readonly #context: IterationContext;
  readonly #chunks = new ChunkBuffer();
  readonly #slice: TimeSlice;
  #listener: BatchListener | null = null;
  #fetcher: Fetcher | null = null;
  #copyChecker: CopyChecker | null = null;
  readonly #partitions = new Map<string, AssignedPartition>();
  #isStarted = false;
  /** Whether the next batch waits for the thread pool, a schema or originals. Later ones do too. */
  #isBatchPending = false;
  #failure: { readonly reason: unknown } | null = null;
  #isEnded = false;
  readonly #changes = new Notifier();
  /** Aborts in-flight requests when the iteration ends. */
  readonly #ending = new AbortController();
  readonly #guard = new Guard((error) => this.fail(error));
  readonly #runtime: Runtime;
  readonly #waits: WaitReporter;
  readonly #progress: ProgressReporter | null;
  readonly #onAbort = (): void => {
    this.fail(this.#context.signal?.reason);
    this.#ending.abort(this.#context.signal?.reason);
  };

  readonly #onSkipped = (assigned: AssignedPartition, isMarker: boolean): void => {
    const { topic, partition, position } = assigned;
    this.#context.provider.onSkipped?.(assigned);
    if (isMarker) this.#context.onMarker?.({ topic, partition, offset: position - 1 });
  };

  constructor(context: IterationContext) {
    const { runtime, onProgress } = context;
    this.#context = context;
    this.#runtime = { ...runtime, timers: this.#guard.timers(runtime.timers) };
    this.#slice = new TimeSlice(this.#runtime);
    this.#waits = new WaitReporter(this.#runtime);
    checkTypes(context, { signal: is.signal, onProgress: is.callback, onMarker: is.callback });
    const { timers } = this.#runtime;
    this.#progress = onProgress
      ? new ProgressReporter({ iteration: this, timers, onProgress })
      : null;
    context.signal?.addEventListener("abort", this.#onAbort, { once: true });
    if (context.signal?.aborted === true) this.#onAbort();
  }

  get partitions(): readonly AssignedPartition[] {
    return [...this.#partitions.values()];
  }

  get partitionCount(): number {
    return this.#partitions.size;
  }

  /** Whether a partition other than that of the latest batch may have a batch. */
  get hasWaiting(): boolean {
    return this.#chunks.hasWaiting;
  }

  listen(listener: BatchListener): void {
    this.#listener = listener;
  }

  /** Whether the iteration has ended or failed. */
  get isOver(): boolean {
    return this.#isEnded || this.#failure !== null;
  }

  /** The error that has ended the iteration, unless the application has aborted it. */
  get failure(): { readonly reason: unknown } | null {
    const { signal } = this.#context;
    return signal?.aborted && signal.reason === this.#failure?.reason ? null : this.#failure;
  }

  next(): Promise<IteratorResult<FetchedBatch, undefined>> {
    if (!this.#slice.hasTime()) return this.#slice.ended.then(() => this.next());
    try {
      const batch = this.isOver ? null : this.#nextBuffered();
      if (batch === null) return this.#nextLater();
      if (batch instanceof Promise) return this.#awaitPending(batch);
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

  /** Ends the iteration, including a pending `next`. */
  stop(): void {
    if (this.#isEnded) return;
    this.#isEnded = true;
    this.#ending.abort(new SordiniError("CLIENT_CLOSED", "The iteration has ended"));
    this.#context.signal?.removeEventListener("abort", this.#onAbort);
    this.#fetcher?.close();
    this.#fetcher = null;
    this.#chunks.clear();
    this.wake();
    this.#context.provider.onOver?.();
    this.#context.onEnd();
  }

  [Symbol.asyncIterator](): this {
    return this;
  }

  find(topicPartition: TopicPartition): AssignedPartition | undefined {
    return this.#partitions.get(partitionName(topicPartition));
  }

  /** Resolves a start position to an offset. */
  offsetOf(
    topicPartition: TopicPartition & { readonly from: StartPosition },
  ): Promise<ResolvedOffset> {
    return this.withRequestContext((context) => resolveOffset(context, topicPartition));
  }

  /** Starts reading these partitions, each from its position. */
  add(partitions: readonly AssignedPartition[]): void {
    if (!this.#isEnded) this.#fetcher ??= this.#newFetcher();
    for (const partition of partitions) {
      this.#partitions.set(partitionName(partition), partition);
      this.#fetch(partition);
    }
  }

  /** Stops reading the partition, and discards the rest of its current batch. */
  remove(partition: AssignedPartition): void {
    partition.moveTo(partition.position);
    this.#fetcher?.unassign(partition);
    this.#partitions.delete(partitionName(partition));
    this.#listener?.onChanged?.(partition);
    if (this.#isBatchPending) this.wake();
  }

  /** Seeks to `offset` and discards the partition's buffered batches. */
  moveTo(partition: AssignedPartition, offset: number, leaderEpoch?: number): void {
    partition.moveTo(offset, leaderEpoch);
    this.#fetch(partition);
    this.#context.provider.onMoved?.(partition);
  }

  /** Rewinds to a record that did not reach the application, so that it is delivered again. */
  putBack(partition: AssignedPartition, offset: number): void {
    this.#fetchFrom(partition, offset);
  }

  /** Like `putBack` for an offset in the latest batch, but keeps the partition's buffer. */
  putBackRest(partition: AssignedPartition, offset: number): void {
    const chunk = this.#chunks.current;
    if (chunk?.partition !== partition) return this.#fetchFrom(partition, offset);
    partition.moveTo(offset);
    chunk.rewind();
  }

  /** A busy partition delivers no batches. Unlike a paused one, it keeps its buffer. */
  setBusy(partition: AssignedPartition, isBusy: boolean): void {
    if (partition.readAhead.isBusy === isBusy) return;
    partition.readAhead.isBusy = isBusy;
    partition.source?.onDemandChanged(partition);
    if (isBusy) return;
    this.#chunks.offer(partition);
    this.wake();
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
    this.#context.provider.onOver?.();
  }

  /** Makes a pending `next` recheck its state. */
  wake(): void {
    this.#changes.notify();
  }

  #fetchFrom(partition: AssignedPartition, offset: number): void {
    partition.moveTo(offset);
    this.#fetch(partition);
  }

  #fetch(partition: AssignedPartition): void {
    if (partition.pauses.size > 0 || partition.isFinished) this.#fetcher?.unassign(partition);
    else this.#fetcher?.assign(partition);
    this.#listener?.onChanged?.(partition);
    this.wake();
  }

  /** Returns the next buffered batch, or null if there is none. */
  #nextBuffered(): FetchedBatch | Promise<FetchedBatch | null> | null {
    if (this.#isBatchPending) return null;
    for (;;) {
      const moved = this.#chunks.settle();
      if (moved !== null) this.#progress?.onMoved(moved);
      this.#progress?.report();
      const chunk = this.#chunks.next();
      if (chunk === null) return null;
      const { partition } = chunk;
      const batch = chunk.next(this.#onSkipped, this.#progress);
      // Stop fetching a finished partition, so that deleting its topic cannot fail the iteration.
      if (partition.isFinished) this.#fetcher?.unassign(partition);
      if (batch instanceof Promise) return this.#takenLater(batch, partition);
      if (batch !== null) return this.#takenWithoutRepeats(batch, partition);
    }
  }

  /** Marks the batch as delivered, so that a following pause or seek sees the new position. */
  #taken(batch: FetchedBatch, partition: AssignedPartition): FetchedBatch {
    partition.position = batch.nextOffset;
    this.#listener?.onTaken(batch, partition);
    return batch;
  }

  async #takenLater(
    decompressing: Promise<FetchedBatch | null>,
    partition: AssignedPartition,
  ): Promise<FetchedBatch | null> {
    const { version } = partition;
    const batch = await decompressing;
    if (batch === null || partition.version !== version) return null;
    return this.#takenWithoutRepeats(batch, partition);
  }

  /** Returns a promise if the batch has redriven copies to compare with their originals. */
  #takenWithoutRepeats(
    batch: FetchedBatch,
    partition: AssignedPartition,
  ): FetchedBatch | Promise<FetchedBatch | null> {
    const { settings, offsets } = this.#context;
    const copies = settings.copyReader ? batch.markedCopies(settings.copyReader) : [];
    if (copies.length === 0) return this.#takenWithDecoders(batch, partition);
    this.#copyChecker ??= new CopyChecker({ ...offsets, signal: this.#ending.signal }, settings);
    const checker = this.#copyChecker;
    const { topic, topicId } = partition;
    const source = { topic, topicId, partition: batch.partition, leaderEpoch: batch.leaderEpoch };
    return this.#prepareBatch(partition, {
      prepare: ({ signal }) => checker.findRepeats(source, copies, signal),
      take: (repeats) => this.#takenWithDecoders(batch.without(repeats), partition),
    });
  }

  /** Returns a promise only if the batch has a schema id for which no decoder is prepared. */
  #takenWithDecoders(
    batch: FetchedBatch,
    partition: AssignedPartition,
  ): FetchedBatch | Promise<FetchedBatch | null> {
    const { definition } = partition;
    if (!needsDecoders(definition)) return this.#taken(batch, partition);
    const decoders = new BatchDecoders(batch, definition, this.#context.preparations);
    const take = (): FetchedBatch => this.#taken(batch.withDecoders(decoders), partition);
    if (decoders.isComplete) return take();
    return this.#prepareBatch(partition, { prepare: (wait) => decoders.complete(wait), take });
  }

  /**
   * Waits for what a batch needs, and then takes it. Resolves to null as soon as a seek, a pause or
   * a rebalance makes the batch obsolete.
   */
  async #prepareBatch<Prepared>(
    partition: AssignedPartition,
    steps: {
      prepare(wait: PreparationWait & { readonly signal: AbortSignal }): Promise<Prepared>;
      take(prepared: Prepared): FetchedBatch | Promise<FetchedBatch | null>;
    },
  ): Promise<FetchedBatch | null> {
    const { version } = partition;
    const isObsolete = (): boolean => this.isOver || partition.version !== version;
    const runtime = this.#runtime;
    const over = new AbortController();
    const { signal } = over;
    const wait = new Wait(runtime.clock);
    wait.targets = [partition];
    void this.#changes.until(() => signal.aborted || isObsolete()).then(() => over.abort());
    let prepared: Prepared;
    try {
      const limits = { signal, sinceMs: wait.sinceMs, timeoutMs: Infinity };
      prepared = await this.#waits.during(wait, steps.prepare({ runtime, wait, ...limits }));
    } catch (error) {
      if (!isObsolete()) throw error;
      return null;
    } finally {
      over.abort();
    }
    return isObsolete() ? null : steps.take(prepared);
  }

  /** Awaits a pending batch. It is null if a seek discarded it in the meantime. */
  async #awaitPending(
    pending: Promise<FetchedBatch | null>,
  ): Promise<IteratorResult<FetchedBatch, undefined>> {
    this.#isBatchPending = true;
    try {
      const batch = await pending;
      if (batch !== null && !this.isOver) return { done: false, value: batch };
    } catch (error) {
      this.fail(error);
    } finally {
      this.#isBatchPending = false;
      this.wake();
    }
    return this.#nextLater();
  }

  async #nextLater(): Promise<IteratorResult<FetchedBatch, undefined>> {
    const { provider } = this.#context;
    for (;;) {
      if (this.#failure !== null) {
        this.stop();
        throw this.#failure.reason;
      }
      if (this.#isEnded) return { done: true, value: undefined };
      if (!this.#isStarted) void provider.start?.(this);
      this.#isStarted = true;
      if (!this.#slice.hasTime()) {
        await this.#slice.ended;
        continue;
      }
      const buffered = this.#tryNextBuffered();
      if (buffered instanceof Promise) return this.#awaitPending(buffered);
      if (buffered !== null) return { done: false, value: buffered };
      if (this.isOver) continue;
      if (this.#isAllRead && provider.isComplete()) {
        if (provider.shortfall) this.fail(provider.shortfall);
        else this.stop();
        continue;
      }
      await this.#changes.next();
    }
  }

  get #isAllRead(): boolean {
    if (this.#isBatchPending) return false;
    for (const { isFinished } of this.#partitions.values()) if (!isFinished) return false;
    return true;
  }

  #tryNextBuffered(): FetchedBatch | Promise<FetchedBatch | null> | null {
    try {
      return this.#nextBuffered();
    } catch (error) {
      this.fail(error);
      return null;
    }
  }

  /** Runs a request that is aborted when the iteration ends and is reported to the logger. */
  withRequestContext<T>(send: (context: LeadersContext) => Promise<T>): Promise<T> {
    const wait = new Wait(this.#runtime.clock);
    const { signal } = this.#ending;
    const context = { ...this.#context.offsets, wait, signal, retriesUnlessFatal: true };
    return this.#waits.during(wait, send(context));
  }

  #newFetcher(): Fetcher {
    const { settings, connections, metadata, provider, groupId } = this.#context;
    const resets = new PositionResets({
      iteration: this,
      settings,
      log: this.#runtime.log,
      warn: moveWarnings(this.#runtime, groupId),
      firstUnfinished: (partition) => provider.firstUnfinished?.(partition) ?? partition.position,
      onReset: (partition) => provider.onReset?.(partition),
      refetch: (partition) => this.#fetch(partition),
      onRewound: (partition) => this.#progress?.onMoved(partition),
    });
    return new Fetcher({
      runtime: this.#runtime,
      connections,
      metadata,
      settings,
      requestTimeoutMs: this.#context.offsets.brokers.requestTimeoutMs,
      guard: this.#guard,
      waits: this.#waits,
      progress: this.#progress,
      events: {
        onChunk: (chunk) => {
          this.#chunks.add(chunk);
          this.wake();
        },
        onUnassigned: (partition) => {
          if (this.#chunks.discard(partition)) this.#progress?.onMoved(partition);
        },
        onOutOfRange: (partition, error) => void resets.onOutOfRange(partition, error),
        onDiverged: (partition, result) => resets.onDiverged(partition, result),
        onFailed: (error) => this.fail(error),
        onMetadata: () => this.#context.provider.onMetadata?.(this),
      },
    });
  }
}
