import {
  Backoff,
  type BoundedMap,
  type Budget,
  type Failure,
  failure,
  isFailure,
  type Millis,
  type Offset,
  type Timer,
} from "@sordini/base";
import {
  boundsOf,
  downloading,
  type LeaderReplica,
  type PartitionFailure,
  readableEnd,
  reconnectBackoff,
  type ReplicaObserver,
  sweepIntervalMs,
} from "@sordini/broker/feature";
import type { OffsetSpan } from "@sordini/replication";
import {
  shareCachedChunkBytesMax,
  shareCosts,
  shareUnfinishedMax,
  shareWriteDelayMs,
  workerGraceMs,
} from "../limits.ts";
import type { LoadedShareState, ShareStateStore } from "../queue-ports.ts";
import type { Acknowledgement, PartitionAcknowledgements } from "../window/acknowledgements.ts";
import { reasonsKeptMax, type ShareWindow, type WindowContext } from "../window/share-window.ts";
import { acquireChunk, type FetchDemand } from "./acquire-chunk.ts";
import type { AcquiredRecords } from "./api.ts";
import { type Chunk, type ChunkBatch, ChunkReader, isCostlyToSearch } from "./chunk-reader.ts";
import { type DeadLetterHost, DeadLetterWriter } from "./dead-letter-writer.ts";
import { loadWindow } from "./load-window.ts";
import { type EventCounter, StateWriter } from "./state-writer.ts";

/** The services that all share partitions of a broker use. */
export interface SharePartitionHost extends DeadLetterHost {
  readonly store: ShareStateStore;
  readonly counter: EventCounter;
  /** The memory of all windows, by principal. See `shareCosts`. */
  readonly memory: Budget;
  /** The last chunk of the partitions that were read most recently. */
  readonly chunks: BoundedMap<object, Chunk>;
  /** Called every few seconds for each loaded window. */
  readonly onSweep: (partition: SharePartition) => void;
}

export interface SharePartitionOptions {
  readonly groupId: string;
  readonly leader: LeaderReplica;
  /** The principal that is charged for the window. */
  readonly principal: string;
  readonly onClosed: () => void;
}

/** A timer that is this late shows that the broker was paused. */
const pauseMsMin = 100;
const catchUpMsMin = 1_000;

interface Loaded {
  readonly window: ShareWindow;
  readonly writer: StateWriter;
}

/**
 * Runs the window of one share group in a partition that this broker leads. It loads and stores the
 * window, reads its records, fires its timers and writes its dead letters
 * (docs/design/queues.md#states).
 */
export class SharePartition implements ReplicaObserver {
  /** One callback for each session, called when there may be records or this partition closes. */
  readonly subscribers = new Set<() => void>();
  isClosed = false;
  readonly #host: SharePartitionHost;
  readonly #options: SharePartitionOptions;
  readonly #reader: ChunkReader;
  readonly #letters: DeadLetterWriter;
  #loaded: Loaded | null = null;
  #loadError: Failure | null = null;
  #reading: Promise<Chunk | Failure> | null = null;
  #timer: { readonly handle: Timer; readonly atMs: Millis } | null = null;
  /** When to store changes that no request waits for, such as a consumer's new locks. */
  #writeAtMs = Infinity;
  #sweepAtMs: Millis;
  /** The time until which the locks of workers were extended after the last pause. */
  #caughtUpAtMs = -Infinity;
  #chargedCost = 0;
  #isPaused = false;

  constructor(host: SharePartitionHost, options: SharePartitionOptions) {
    this.#host = host;
    this.#options = options;
    this.#reader = new ChunkReader(options.leader, host);
    this.#letters = new DeadLetterWriter(host, {
      groupId: options.groupId,
      leader: options.leader,
      isClosed: () => this.isClosed,
      onFinished: (lostCount) => {
        this.#reportExpired(lostCount);
        this.#onChanged();
      },
    });
    this.#sweepAtMs = host.clock.monotonicMs() + sweepIntervalMs;
    options.leader.observe(this);
    this.#charge(shareCosts.window);
    this.onMetadata();
    void this.#load();
  }

  get isLoaded(): boolean {
    return this.#loaded !== null;
  }

  /** The first unfinished offset, which may not be stored yet, or null until it is loaded. */
  get start(): Offset | null {
    return this.#loaded?.window.start ?? null;
  }

  /** The error with which the last call of the group coordinator has failed, or null. */
  get coordinatorError(): Failure | null {
    return this.#loaded === null ? this.#loadError : this.#loaded.writer.coordinatorError;
  }

  /** For how long every attempt to write the dead letters has failed, or 0. */
  get deadLettersFailingMs(): Millis {
    return this.#letters.failingMs;
  }

  /** The first offsets that a fetch could acquire now, or null. */
  get acquirable(): OffsetSpan | null {
    if (this.#loaded === null || this.#isPaused) return null;
    const context = this.#context;
    const end = readableEnd(boundsOf(this.#options.leader), context.settings.isolation);
    return this.#loaded.window.firstAcquirable(end, context);
  }

  /**
   * Returns the offsets of `acquirable` if they can be read now. If they have left the disk, it
   * starts to load them and returns null.
   */
  findReadable(): OffsetSpan | null {
    const { leader } = this.#options;
    const span = this.acquirable;
    if (span === null || span.from >= leader.localStart || span.from < leader.logStart) return span;
    return leader.cold.read(leader, span.from) === downloading ? null : span;
  }

  /** The window, for an operator's requests, or null unless it is loaded. */
  get contents() {
    const { groupId, leader } = this.#options;
    return this.#loaded && { groupId, leader, window: this.#loaded.window };
  }

  /** Stores all changes so far, and resolves to null once they are durable. */
  async commit(): Promise<Failure | null> {
    const flushed = this.#loaded?.writer.flush() ?? unloaded;
    this.#onChanged();
    return flushed;
  }

  /** See `StateWriter.confirmSince`. */
  confirmSince(event: number): boolean {
    return this.#loaded?.writer.confirmSince(event) === true;
  }

  /** Returns the chunk that has the first offset of `span`. Concurrent fetches share one read. */
  read(span: OffsetSpan, demand: FetchDemand): Chunk | Promise<Chunk | Failure> {
    const { chunks } = this.#host;
    const { isolation } = this.#context.settings;
    const offset = span.from;
    const wanted = Math.min(span.to - offset, demand.isExact ? demand.remaining : Infinity);
    const shouldExtract = (batch: ChunkBatch) =>
      isCostlyToSearch(batch) && 2 * wanted < batch.header.recordCount;
    const cached = chunks.get(this);
    if (cached?.isolation === isolation && cached.from <= offset && offset < cached.to) {
      const first = cached.batches.find(({ to }) => to > offset);
      if (first === undefined || !shouldExtract(first)) return cached;
    }
    const request = { offset, isolation, recordCount: demand.remaining, shouldExtract };
    this.#reading ??= this.#reader.read(request).then((chunk) => {
      this.#reading = null;
      if (isFailure<Chunk>(chunk) || this.isClosed) return chunk;
      if (chunk.sizeBytes <= shareCachedChunkBytesMax) chunks.set(this, chunk);
      return chunk;
    });
    return this.#reading;
  }

  /** Acquires records of a chunk. Returns null if the window has moved on during the read. */
  acquire(chunk: Chunk, demand: FetchDemand): AcquiredRecords | null {
    const first = this.acquirable?.from ?? Infinity;
    if (this.#loaded === null || first >= chunk.to) return null;
    const offset = Math.max(first, chunk.from);
    const { crc32c, clock } = this.#host;
    const options = { offset, demand, context: this.#context, crc32c, wallMs: clock.wallMs() };
    const records = acquireChunk(this.#loaded.window, chunk, options);
    this.#onChanged();
    return records;
  }

  /** Applies acknowledgements at once, and resolves to null when they are durable (I87). */
  async acknowledge(
    member: string,
    acknowledgements: readonly Acknowledgement[],
  ): Promise<PartitionFailure | null> {
    if (this.#loaded === null) return noLocks;
    const { window, writer } = this.#loaded;
    const refused = window.acknowledge(member, acknowledgements, this.#context);
    if (refused !== null) return refused;
    const stored = writer.flush();
    this.#onChanged();
    return stored;
  }

  /**
   * Applies a worker's acknowledgements, and returns the stale ones, or null if the window is not
   * loaded. The caller must wait for `commit` before it responds.
   */
  acknowledgeAsWorker(member: string, sent: PartitionAcknowledgements): OffsetSpan[] | null {
    const stale = this.#loaded?.window.acknowledgeAsWorker(member, sent, this.#context) ?? null;
    this.#onChanged();
    return stale;
  }

  /** See `ShareWindow.endLocks`. */
  endLocks(member: string, graceMs: Millis): void {
    this.#loaded?.window.endLocks(member, graceMs, this.#context);
    this.#onChanged();
  }

  /** Applies a pause of the queue (I140). A resume wakes the waiting fetches. */
  onMetadata(): void {
    const { view } = this.#host;
    const { groupId, leader } = this.#options;
    const wasPaused = this.#isPaused;
    const topic = view.topicName(leader.ref.topicId) ?? "";
    this.#isPaused = view.shareGroupSettings(groupId).pausedTopics.has(topic);
    if (wasPaused) this.onCommitted();
  }

  onEpochStarted(): void {
    // The locks stay valid, because a re-election truncates nothing.
    this.onCommitted();
  }

  onCommitted(): void {
    if (this.acquirable !== null) this.#notify();
  }

  onLogStartRaised(): void {
    this.#reportExpired(this.#loaded?.window.expireBelow(this.#options.leader.logStart) ?? 0);
    this.#onChanged();
  }

  onEnded(error: PartitionFailure): void {
    if (this.isClosed) return;
    this.isClosed = true;
    this.#loaded?.writer.stop(error);
    this.#loaded = null;
    this.#timer?.handle.cancel();
    this.#host.chunks.delete(this);
    this.#charge(0);
    this.#options.leader.unobserve(this);
    this.#options.onClosed();
    this.#notify();
  }

  get #context(): WindowContext {
    const { clock, view, memory } = this.#host;
    const { groupId, leader, principal } = this.#options;
    const { retentionMs, cleanupPolicy } = leader.config;
    return {
      now: clock.monotonicMs(),
      settings: view.shareGroupSettings(groupId),
      delayMsMax: retentionMs < 0 || cleanupPolicy === "compact" ? Infinity : retentionMs / 2,
      unfinishedMax: memory.isWithinPortion(principal) ? shareUnfinishedMax : shareCosts.window,
    };
  }

  async #load(): Promise<void> {
    const { timers, rng } = this.#host;
    const { groupId, leader } = this.#options;
    const backoff = new Backoff({ timers, rng });
    const isClosed = () => this.isClosed;
    do {
      const { settings } = this.#context;
      const result = await loadWindow(leader, { ...this.#host, groupId, settings, isClosed });
      if (this.isClosed) return;
      if ("window" in result) return this.#start(result.window, result.stored);
      this.#loadError = result;
      this.#notify();
      await backoff.pause(reconnectBackoff);
    } while (!this.isClosed && this.subscribers.size > 0);
    this.onEnded(noLocks);
  }

  #start(window: ShareWindow, stored: LoadedShareState): void {
    const { clock } = this.#host;
    const { groupId, leader } = this.#options;
    let writtenEpoch = -1;
    const writer = new StateWriter(stored, {
      ...this.#host,
      groupId,
      partition: leader.ref,
      leaderEpoch: () => leader.state.leaderEpoch,
      takeChanges: () => {
        this.#writeAtMs = Infinity;
        if (!window.hasChanges && writtenEpoch === leader.state.leaderEpoch) return null;
        writtenEpoch = leader.state.leaderEpoch;
        const time = clock.confirmedTime();
        const wallMs = time === null ? null : time.latestMs + clock.lagMsMax;
        const changes = window.takeChanges({ now: clock.monotonicMs(), wallMs });
        const { start, next, counts } = changes.progress;
        const lastEpoch = leader.epochOf(Math.max(next - 1, window.jobs.lastRemoved));
        const progress = { start, next, counts, lastEpoch };
        return { progress, pages: changes.pages };
      },
      onConfirmed: () => this.#notify(),
      onFenced: ({ message }) => this.onEnded(failure("NOT_LEADER_OR_FOLLOWER", message)),
    });
    this.#loaded = { window, writer };
    window.onTime(this.#context);
    this.onLogStartRaised();
    void writer.flush();
    this.#notify();
  }

  /** Updates the memory charge and the timer, starts to write dead letters, and wakes fetches. */
  #onChanged(): void {
    if (this.#loaded === null) return;
    const { window } = this.#loaded;
    const { clock, timers } = this.#host;
    const { deadLettering, retrying } = window.counts;
    const reasonsCost =
      Math.min(deadLettering, reasonsKeptMax.deadLettering) * shareCosts.reason +
      Math.min(retrying, reasonsKeptMax.retrying) * shareCosts.retryReason;
    const bitmapsCost = window.jobs.pageCount * shareCosts.bitmap;
    this.#charge(shareCosts.window + window.unfinishedCount + reasonsCost + bitmapsCost);
    const now = clock.monotonicMs();
    if (window.hasChanges) this.#writeAtMs = Math.min(this.#writeAtMs, now + shareWriteDelayMs);
    const atMs = Math.min(window.wakeAt, this.#writeAtMs, this.#sweepAtMs);
    if (atMs < (this.#timer?.atMs ?? Infinity)) {
      this.#timer?.handle.cancel();
      const delayMs = Math.max(1, Math.ceil(atMs - now));
      this.#timer = { atMs, handle: timers.after(delayMs, () => this.#onTimer(atMs)) };
    }
    this.#letters.startIfOwed(window, this.#loaded.writer);
    this.onCommitted();
  }

  #onTimer(dueMs: Millis): void {
    const { window, writer } = this.#loaded as Loaded;
    const context = this.#context;
    this.#timer = null;
    // After a pause, timers fire before the renewals in the sockets are read. No lock is extended
    // twice in a row, so locks also expire on a broker whose timers are always late.
    const lateMs = context.now - dueMs;
    if (lateMs >= pauseMsMin && dueMs > this.#caughtUpAtMs) {
      this.#caughtUpAtMs = context.now + Math.min(Math.max(lateMs, catchUpMsMin), workerGraceMs);
      window.extendLocks(this.#caughtUpAtMs);
    }
    window.onTime(context);
    const isSweeping = context.now >= this.#sweepAtMs;
    if (isSweeping) {
      this.#sweepAtMs = context.now + sweepIntervalMs;
      this.#host.chunks.delete(this);
      const isUnused =
        this.subscribers.size === 0 && window.unfinishedCount === window.counts.ready;
      if (isUnused && writer.isIdle && !window.hasChanges) return this.onEnded(noLocks);
      window.markLocksChanged();
      this.#host.onSweep(this);
    }
    // Even without changes, a flush reveals that the group has been reset or deleted.
    if (isSweeping || context.now >= this.#writeAtMs) {
      this.#writeAtMs = Infinity;
      void writer.flush();
    }
    this.#onChanged();
  }

  #reportExpired(count: number): void {
    if (count === 0) return;
    const { groupId: group, leader } = this.#options;
    this.#host.warnings.report("expired", {
      logMessage: "Records were deleted before a share group had finished them",
      fields: { group, partition: leader.name, count },
    });
  }

  #notify(): void {
    for (const subscriber of this.subscribers) subscriber();
  }

  #charge(cost: number): void {
    const added = cost - this.#chargedCost;
    this.#chargedCost = cost;
    if (added > 0) this.#host.memory.acquire(this.#options.principal, added);
    else this.#host.memory.release(this.#options.principal, -added);
  }
}

const unloaded = failure(
  "NOT_LEADER_OR_FOLLOWER",
  "The leader changed or the group was reset before the changes were stored",
);

/** The error for acknowledgements of records that an earlier leader has delivered. */
export const noLocks = failure(
  "INVALID_RECORD_STATE",
  "The locks were lost when the leader changed or the group was reset. The records will return.",
);
