import type { Clock } from "@sordini/base";
import { Notifier } from "../retries/notifier.ts";
import type { Connections } from "../cluster/connections.ts";
import type { Metadata } from "../cluster/metadata.ts";
import type { LeadersContext } from "../cluster/leader-calls.ts";
import { partitionName } from "../cluster/topic-partitions.ts";
import { SordiniError } from "../errors.ts";
import * as is from "../options/option-schemas.ts";
import { checkTypes, type ConsumerSettings } from "../options/options.ts";
import type { Preparations } from "../preparation/preparations.ts";
import { Guard } from "../runtime/guard.ts";
import type { Runtime } from "../runtime/runtime.ts";
import { TimeSlice } from "../runtime/time-slice.ts";
import type { IterationOptions, StartPosition } from "../types/consumer.ts";
import type { TopicPartition } from "../types/topic.ts";
import { Wait, WaitReporter } from "../retries/wait-reporter.ts";
import type { AssignedPartition, PauseReason } from "./assigned-partition.ts";
import { BatchPreparer } from "./batch-preparer.ts";
import { Fetcher } from "./fetcher.ts";
import { moveWarnings } from "./move-warnings.ts";
import { PositionResets } from "./position-resets.ts";
import { ProgressReporter } from "./progress-reporter.ts";
import { RecordBuffer } from "./record-buffer.ts";
import { type ResolvedOffset, resolveOffset } from "./start.ts";

/** Decides which partitions an iteration reads: either an explicit list or a consumer group. */
export interface PartitionProvider {
  /** Returns true if no more partitions will be added, so that the iteration may end. */
  isComplete(): boolean;
  /** The error to end with if some partitions could not be added. */
  readonly shortfall?: SordiniError | null;
  /** Called when the first batch is requested. Never rejects. */
  start?(iteration: Iteration): Promise<void>;
  /** Called when topic metadata may have changed. */
  onMetadata?(iteration: Iteration): void;
  /** Returns the offset of the first record that the application has not finished. */
  firstUnfinished?(partition: AssignedPartition): number | undefined;
  /** Called after a seek or an offset reset. */
  onMoved?(partition: AssignedPartition): void;
  /** Called after `onMoved` if the move was an offset reset or followed a truncation. */
  onReset?(partition: AssignedPartition): void;
  /** Called when the position has passed offsets that have no record to deliver. */
  onSkipped?(partition: AssignedPartition): void;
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

/**
 * One reading of a consumer's partitions, by a `Loop` or by the runner. It keeps them fetched into
 * its `buffer`, moves and pauses them, and ends on an error, an abort or `stop`.
 */
export class Iteration {
  readonly buffer: RecordBuffer;
  readonly clock: Clock;
  /** The time that the application's handlers or loop may take in one event-loop tick. */
  readonly slice: TimeSlice;
  /** Notified whenever a record may have become deliverable, and when the iteration is over. */
  readonly changes = new Notifier();
  readonly #context: IterationContext;
  #fetcher: Fetcher | null = null;
  readonly #partitions = new Map<string, AssignedPartition>();
  #failure: { readonly reason: unknown } | null = null;
  #isEnded = false;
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
    this.clock = runtime.clock;
    this.slice = new TimeSlice(this.#runtime);
    this.#waits = new WaitReporter(this.#runtime);
    checkTypes(context, { signal: is.signal, onProgress: is.callback, onMarker: is.callback });
    const { timers } = this.#runtime;
    this.#progress = onProgress
      ? new ProgressReporter({ iteration: this, timers, onProgress })
      : null;
    const offsets = { ...context.offsets, signal: this.#ending.signal };
    const waits = this.#waits;
    this.buffer = new RecordBuffer({
      timers,
      bytesMax: context.settings.fetchBytes,
      preparer: new BatchPreparer({ ...context, runtime: this.#runtime, offsets, waits }),
      progress: this.#progress,
      partitionCount: () => this.#partitions.size,
      hasPausedBatch: () =>
        this.#partitions.values().some((each) => each.pauses.size > 0 && each.retainedBytes > 0),
      onSkipped: this.#onSkipped,
      // Stop fetching a finished partition, so that deleting its topic cannot fail the iteration.
      onFinished: (partition) => this.#fetcher?.unassign(partition),
      onChanged: () => this.wake(),
      onFailed: (error) => this.fail(error),
    });
    context.signal?.addEventListener("abort", this.#onAbort, { once: true });
    if (context.signal?.aborted === true) this.#onAbort();
  }

  get partitions(): readonly AssignedPartition[] {
    return [...this.#partitions.values()];
  }

  get partitionCount(): number {
    return this.#partitions.size;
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

  start(): void {
    if (!this.isOver) void this.#context.provider.start?.(this);
  }

  /** Call it when the buffer has no record. With `stopAtEnd`, that may be the end. */
  endIfAllRead(): void {
    const { provider } = this.#context;
    for (const { isFinished, batch, preparation } of this.#partitions.values()) {
      if (!isFinished || batch !== null || preparation !== null) return;
    }
    if (this.isOver || !provider.isComplete()) return;
    if (provider.shortfall) this.fail(provider.shortfall);
    else this.stop();
  }

  /** Throws the error or the abort reason that has ended the iteration. */
  throwIfFailed(): void {
    if (this.#failure !== null) throw this.#failure.reason;
  }

  stop(): void {
    if (this.#isEnded) return;
    this.#isEnded = true;
    this.#ending.abort(new SordiniError("CLIENT_CLOSED", "The iteration has ended"));
    this.#context.signal?.removeEventListener("abort", this.#onAbort);
    this.#fetcher?.close();
    this.#fetcher = null;
    this.buffer.memory.close();
    for (const partition of this.#partitions.values()) {
      partition.chunks.drain();
      partition.dropBatches();
    }
    this.wake();
    this.#context.onEnd();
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
    this.buffer.offer(partition);
    this.wake();
  }

  /** Seeks to `offset` and discards the partition's buffered batches. */
  moveTo(partition: AssignedPartition, offset: number, leaderEpoch?: number): void {
    partition.moveTo(offset, leaderEpoch);
    this.#fetch(partition);
    this.#context.provider.onMoved?.(partition);
  }

  /** Rewinds to a record that did not reach the application, so that it is delivered again. */
  putBack(partition: AssignedPartition, offset: number): void {
    partition.moveTo(offset);
    this.#fetch(partition);
  }

  pause(partition: AssignedPartition, reason: PauseReason): void {
    if (partition.pauses.has(reason)) return;
    partition.pauses.add(reason);
    if (this.buffer.reader.keepsPausedBatch !== true) partition.moveTo(partition.position);
    this.#fetch(partition);
  }

  resume(partition: AssignedPartition, reason: PauseReason): void {
    if (partition.pauses.delete(reason)) this.#fetch(partition);
  }

  /** Makes the loop or the runner throw, unless the iteration has ended. */
  fail(reason: unknown): void {
    if (this.isOver) return;
    this.#failure = { reason };
    this.wake();
  }

  wake(): void {
    this.changes.notify();
  }

  #fetch(partition: AssignedPartition): void {
    if (partition.pauses.size > 0 || partition.isFinished) this.#fetcher?.unassign(partition);
    else this.#fetcher?.assign(partition);
    this.buffer.offer(partition); // The runner may have a retry or an obsolete task to take.
    this.wake();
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
        onChunk: (chunk) => this.buffer.add(chunk),
        onUnassigned: (partition) => this.buffer.discard(partition),
        onOutOfRange: (partition, error) => void resets.onOutOfRange(partition, error),
        onDiverged: (partition, result) => resets.onDiverged(partition, result),
        onFailed: (error) => this.fail(error),
        onMetadata: () => this.#context.provider.onMetadata?.(this),
      },
    });
  }
}
