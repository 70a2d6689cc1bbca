import {
  assert,
  type Budget,
  chunkBytesMax,
  type Clock,
  type Millis,
  type Offset,
  type Timers,
} from "@sordini/base";
import type { LocatedBatch } from "@sordini/records";
import {
  abortedTransactionBytes,
  decodeProducers,
  encodeProducers,
  producerBytesMax,
  type ProducerSnapshot,
  ProducerTable,
  type Replica,
  type TransactionStart,
} from "@sordini/replication";
import { type PartitionLog, runWithin } from "@sordini/storage";
import {
  maintenanceDelayMsMax,
  producerReplayBytesMax,
  producerReplayOverheadBytes,
  producerSnapshotFractionMax,
} from "../limits.ts";
import { AbortedBatches } from "./aborted-batches.ts";
import { dropExcessAborted, nextSpanToStore } from "./aborted-eviction.ts";
import type { ProducerBudget } from "./producer-budget.ts";
import { loggedBatchOf, type Replay, replayProducers, rewindProducers } from "./producer-replay.ts";

/** The dependencies that the producer state managers of a broker share. */
export interface ProducerStateContext {
  readonly clock: Clock;
  readonly timers: Timers;
  readonly budget: Pick<ProducerBudget, "update">;
  /** Limits how many logs are replayed at a time, which bounds read buffers and open files. */
  readonly replays: Budget<null>;
}

/** The replica that owns the log. Its role and high watermark are read when they are needed. */
export interface ProducerStateOwner {
  readonly replica: Pick<Replica, "role" | "highWatermark">;
  /** Every replica has cleaned its log below this offset (docs/design/compaction.md#tombstones). */
  readonly tombstoneRemovalEnd: Offset;
  /** Called when a load has finished, so that the last stable offset is known. */
  onProducersLoaded(): void;
}

/** The read-only part of a `ProducerTable`. */
export type ProducerView = Pick<
  ProducerTable,
  | "check"
  | "get"
  | "has"
  | "hasOpenTransaction"
  | "size"
  | "snapshot"
  | "transactionStateOf"
  | "oldestTransaction"
>;

/**
 * The producer state of one log (I27, I28; docs/design/transactions.md#idempotence). It is loaded
 * from the newest snapshot and the batches after it, and is then updated by every append, on
 * leaders and followers alike. A replica does not become the leader until the state is loaded.
 * Producers are removed only when they expire. The state includes the log's open and recently
 * aborted transactions (docs/design/transactions.md#reading).
 */
export class ProducerStateManager {
  readonly #log: PartitionLog;
  readonly #owner: ProducerStateOwner;
  readonly #context: ProducerStateContext;
  #table: ProducerTable | null = null;
  #loading: Promise<void> | null = null;
  /** Changes whenever the state is unloaded, which cancels the replays that are running. */
  #generation = 0;
  #isSuspended = false;
  /** A follower that was given its leader's snapshot cannot load before its log is this long. */
  #loadableEnd: Offset = 0;
  /** Describes the newest snapshot. `takenAtMs` is null if it is from before the last load. */
  #snapshot: { readonly end: Offset; readonly takenAtMs: Millis | null } = noSnapshot;
  /** The bytes that a load would have to replay after the newest snapshot. */
  #replayBytes = 0;
  #hasExpiredSinceSnapshot = false;
  /** A snapshot that is waiting for the high watermark to reach its end. */
  #uncommitted: ProducerSnapshot | null = null;
  #storesRunning = 0;
  #isStoringAborted = false;

  constructor(log: PartitionLog, owner: ProducerStateOwner, context: ProducerStateContext) {
    this.#log = log;
    this.#owner = owner;
    this.#context = context;
    if (log.logEnd === 0) this.#table = new ProducerTable();
  }

  /** The state at the log's end, or null while it is not loaded. */
  get table(): ProducerView | null {
    return this.#table;
  }

  /** See `ReadableReplica.lastStable`. */
  get lastStable(): Offset | undefined {
    const { highWatermark } = this.#owner.replica;
    const stable = this.#table?.transactions.advanceTo(highWatermark);
    if (stable === undefined) return undefined;
    // Retention can delete the first records of an open transaction.
    return Math.min(Math.max(stable, this.#log.logStart), highWatermark);
  }

  /** See `TransactionIndex.unfinishedAt`. Returns undefined while the state is not loaded. */
  unfinishedTransactions(): TransactionStart[] | undefined {
    return this.#table?.transactions.unfinishedAt(this.#owner.replica.highWatermark);
  }

  /** See `ReadableReplica.abortedBatches`. */
  abortedBatches(): AbortedBatches | null {
    assert(this.#table !== null, "I38: aborted batches are known only with the state loaded");
    const { transactions } = this.#table;
    const { size, evictedEnd } = transactions.aborted;
    if (size === 0 && evictedEnd <= this.#log.logStart) return null;
    return new AbortedBatches(transactions, this.#log.aborted);
  }

  /**
   * Moves older aborted transactions from memory to disk. Returns the writes that this starts, or
   * null. They reject on a storage error.
   */
  evictAborted(): Promise<void> | null {
    const table = this.#table;
    if (table === null || table.transactions.aborted.size === 0) return null;
    if (!this.#log.online) return null;
    dropExcessAborted(table.transactions);
    const span = this.#isStoringAborted ? null : nextSpanToStore(table.transactions, this.#log);
    if (span === null) return null;
    const { aborted } = table.transactions;
    this.#isStoringAborted = true;
    const stored = this.#log.aborted.store(span, aborted.overlapping(span)).finally(() => {
      this.#isStoringAborted = false;
    });
    return stored.then(() => {
      aborted.evictBelow(span.to);
      return this.evictAborted() ?? undefined;
    });
  }

  /**
   * Forgets the aborted transactions whose records retention has removed, or the cleaners of all
   * replicas. This replica's cleaner is not enough: a follower that starts from our snapshot may
   * copy the batches from the next leader, which may still have them.
   */
  forgetRemovedTransactions(): void {
    const { logStart, cleanedEnd } = this.#log;
    const cleanedByAll = Math.min(cleanedEnd, this.#owner.tombstoneRemovalEnd);
    this.#table?.transactions.aborted.removeBelow(Math.max(logStart, cleanedByAll));
  }

  /** True if the state is not loaded and a follower could load it now. */
  get needsLoad(): boolean {
    return this.#table === null && !this.#isSuspended && this.#log.logEnd >= this.#loadableEnd;
  }

  /**
   * Loads the state while appends may continue. The state remains unloaded if the log is truncated
   * or closed meanwhile, or if a follower's log is shorter than the snapshot that its leader sent.
   * A leader ignores such a snapshot. Rejects on a storage error.
   */
  load({ asLeader }: { readonly asLeader: boolean }): Promise<void> {
    if (this.#table !== null) return Promise.resolve();
    const onReplayed = ({ table, snapshotEnd, replayedBytes }: Replay): void => {
      this.#table = table;
      this.#snapshot = { end: snapshotEnd, takenAtMs: null };
      this.#replayBytes = replayedBytes;
      this.forgetRemovedTransactions();
      this.#updateBudget();
      this.#owner.onProducersLoaded();
    };
    this.#loading ??= this.#replay({ asLeader, end: () => this.#log.logEnd, onReplayed }).finally(
      () => {
        this.#loading = null;
      },
    );
    return this.#loading;
  }

  /** Drops the state from memory and cancels a load. */
  unload(): void {
    this.#generation += 1;
    this.#table = null;
    this.#loadableEnd = 0;
    this.#uncommitted = null;
    this.#updateBudget();
  }

  /** Runs a truncation of the log. The state has to be loaded again afterwards. */
  async whileTruncating(truncate: () => Promise<void>): Promise<void> {
    this.unload();
    this.#isSuspended = true;
    try {
      await truncate();
    } finally {
      this.#isSuspended = false;
    }
  }

  /** Truncates the log, and keeps the producers of deleted records. Use `whileTruncating`. */
  truncateLogTo(offset: Offset): Promise<void> {
    return this.#log.truncateTo(offset, (stored, end) =>
      rewindProducers(stored, end, this.#context),
    );
  }

  /**
   * Must be called for every appended batch, in order. It does nothing during a load, which reads
   * the batch from the log.
   */
  appended(bytes: Uint8Array, batch: LocatedBatch, baseOffset: Offset): void {
    const table = this.#table;
    if (table === null) return;
    this.#replayBytes += batch.header.sizeBytes + producerReplayOverheadBytes;
    const sizeBefore = table.size;
    table.replay(loggedBatchOf(bytes, batch, baseOffset), this.#context.clock.monotonicMs());
    if (table.size > sizeBefore) this.#updateBudget();
  }

  /** Like `appended` for a whole record set, given the batches from a `ProducerBatchSelector`. */
  replicated(bytes: Uint8Array, selected: readonly LocatedBatch[]): void {
    let skippedBytes = bytes.length;
    for (const batch of selected) {
      this.appended(bytes, batch, batch.header.baseOffset);
      skippedBytes -= batch.header.sizeBytes;
    }
    this.#replayBytes += skippedBytes;
  }

  /**
   * Removes up to `countMax` producers that were idle for `idleMs`, and returns how many (I30).
   */
  expire({ idleMs, countMax }: { readonly idleMs: Millis; readonly countMax: number }): number {
    const table = this.#table;
    if (table === null) return 0;
    const idleSinceMs = this.#context.clock.monotonicMs() - idleMs;
    const { highWatermark } = this.#owner.replica;
    const count = table.expire({ idleSinceMs, highWatermark, countMax });
    if (count === 0) return 0;
    this.#hasExpiredSinceSnapshot = true;
    this.#updateBudget();
    return count;
  }

  /**
   * Releases what the log's new offsets have made obsolete. Takes a snapshot after a segment roll,
   * or when the replay after a crash would be long. Returns the write that this starts, or null.
   */
  onProgress(): Promise<void> | null {
    this.#table?.transactions.advanceTo(this.#owner.replica.highWatermark);
    this.forgetRemovedTransactions();
    const hasRolled = this.#log.activeSegmentBase > this.#snapshot.end;
    const isDue = hasRolled || this.#replayBytes >= producerReplayBytesMax;
    // Without this, a large table would be rewritten for every tiny segment.
    const isCheap = snapshotBytesOf(this.#table) <= this.#replayBytes * producerSnapshotFractionMax;
    return this.#snapshotIf(isDue && isCheap);
  }

  /**
   * Called by periodic maintenance. Takes a snapshot if that shortens the next load noticeably, or
   * if the idle times in the stored snapshot are out of date.
   */
  refreshSnapshot(): Promise<void> | null {
    const { takenAtMs } = this.#snapshot;
    const nowMs = this.#context.clock.monotonicMs();
    const isOld = takenAtMs === null || nowMs - takenAtMs >= maintenanceDelayMsMax;
    const hasProducers = (this.#table?.size ?? 0) > 0;
    const isStale = this.#hasExpiredSinceSnapshot || (isOld && hasProducers);
    return this.#snapshotIf(isStale || this.#replayBytes >= chunkBytesMax);
  }

  /** Takes a snapshot during a clean shutdown if that shortens the next start noticeably. */
  snapshotBeforeShutdown(): Promise<void> | null {
    return this.#snapshotIf(this.#replayBytes >= chunkBytesMax);
  }

  /**
   * Ensures that a stored snapshot covers the log below `offset`, which must be committed. Only
   * then may those batches be deleted or compacted. Resolves to that snapshot, or to null if the
   * log was truncated or closed meanwhile. Rejects on a storage error.
   */
  async snapshotCovering(offset: Offset): Promise<ProducerSnapshot | null> {
    const generation = this.#generation;
    const asLeader = this.#owner.replica.role === "leader";
    const stored = await this.#log.loadSnapshot({ ahead: !asLeader });
    if (this.#generation !== generation) return null;
    const decoded = stored && decodeProducers(stored, this.#context.clock.monotonicMs());
    if (decoded !== null && decoded.end >= offset) return decoded;
    await this.load({ asLeader });
    // On a full disk, a follower's high watermark has stopped, and may be beyond its durable end.
    const end = this.#log.online ? this.#owner.replica.highWatermark : offset;
    const snapshot = await this.#committedState(end);
    if (snapshot === null || snapshot.end < offset || this.#generation !== generation) return null;
    const isEmpty = snapshot.size === 0 && !snapshot.hasTransactions;
    if (!isEmpty || stored !== null) await this.#store(snapshot);
    return this.#generation === generation ? snapshot : null;
  }

  #updateBudget(): void {
    this.#context.budget.update(this, this.#table?.size ?? 0);
  }

  /** The state at a committed offset, which no truncation can invalidate. */
  async #committedState(end: Offset): Promise<ProducerSnapshot | null> {
    const table = this.#table;
    if (table === null) return null;
    if (end >= table.end) return table.snapshot();
    let snapshot: ProducerSnapshot | null = null;
    const onReplayed = (replay: Replay): void => {
      snapshot = withIdleTimesOf(table, replay.table.snapshot());
    };
    await this.#replay({ asLeader: true, end: () => end, onReplayed });
    return snapshot;
  }

  async #replay(options: {
    readonly asLeader: boolean;
    readonly end: () => Offset;
    readonly onReplayed: (replay: Replay) => void;
  }): Promise<void> {
    if (this.#isSuspended) return;
    const generation = this.#generation;
    const { clock, timers, replays } = this.#context;
    const isCancelled = () => this.#generation !== generation;
    const onLogTooShort = (end: Offset): void => {
      this.#loadableEnd = end;
    };
    const job = { ...options, clock, timers, isCancelled, onLogTooShort };
    await runWithin(replays, () => replayProducers(this.#log, job));
  }

  /** A snapshot is stored only once its batches are committed and cannot be truncated (I28). */
  #snapshotIf(isDue: boolean): Promise<void> | null {
    const table = this.#table;
    if (table === null || !this.#log.online) return null;
    if (isDue && this.#uncommitted === null && this.#storesRunning === 0) {
      this.#uncommitted = table.snapshot();
      this.#snapshot = { end: table.end, takenAtMs: this.#context.clock.monotonicMs() };
      this.#replayBytes = 0;
      this.#hasExpiredSinceSnapshot = false;
    }
    const snapshot = this.#uncommitted;
    if (snapshot === null || this.#owner.replica.highWatermark < snapshot.end) return null;
    this.#uncommitted = null;
    return this.#store(snapshot);
  }

  async #store(snapshot: ProducerSnapshot): Promise<void> {
    this.#storesRunning += 1;
    try {
      const content = encodeProducers(snapshot, this.#context.clock.monotonicMs());
      await this.#log.storeSnapshot(snapshot.end, content);
    } finally {
      this.#storesRunning -= 1;
    }
  }
}

const noSnapshot = { end: 0, takenAtMs: null };

/** Estimates the size of a snapshot of the table. */
function snapshotBytesOf(table: ProducerTable | null): number {
  const abortedBytes = (table?.transactions.aborted.size ?? 0) * abortedTransactionBytes;
  return (table?.size ?? 0) * producerBytesMax + abortedBytes;
}

/** Only the live table knows when batches were appended and which producers have expired. */
function withIdleTimesOf(live: ProducerTable, replayed: ProducerSnapshot): ProducerSnapshot {
  const transactions = replayed.transactions();
  const merged = new ProducerTable(replayed.end, transactions);
  for (const entry of replayed.entries()) {
    const current = live.get(entry.producerId);
    if (current !== undefined) merged.load({ ...entry, lastAppendMs: current.lastAppendMs });
    else if (transactions.open.has(entry.producerId)) merged.load(entry);
  }
  return merged.snapshot();
}
