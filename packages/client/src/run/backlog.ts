import { Fifo } from "@sordini/base";
import type { FetchedBatch, FetchedRecord, RecordIterator } from "../consumer/record.ts";
import type { Ownership, Work } from "../group/ownership.ts";
import { openRecordsMax } from "../limits.ts";
import { Notifier } from "../notifier.ts";
import type { RunSettings } from "./settings.ts";

export interface Task {
  readonly backlog: Backlog;
  readonly batch: HeldBatch;
  readonly record: FetchedRecord;
  readonly work: Work;
  /** Tasks with the same order key run sequentially. It is set only by `orderBy: "key"`. */
  readonly orderKey: string | null;
  readonly round: number;
  /** The number of the running or next attempt, starting at 1. */
  attempt: number;
  /** In `runBatches`, the records that every attempt gets, and their decompressed size. */
  gathered: { readonly records: readonly FetchedRecord[]; readonly bytes: number } | null;
}

/** Counts the decompressed bytes of batches, each until its last record has started. */
export interface Account {
  bytes: number;
}

interface HeldBatch {
  readonly bytes: number;
  readonly leaderEpoch: number;
  readonly account: Account;
  readonly records: RecordIterator;
  /** The batch's tasks that have not started, or that wait for a retry. */
  waiting: number;
}

/** Holds one partition's records that are waiting for a handler, and enforces their order. */
export class Backlog {
  readonly ownership: Ownership;
  readonly topic: string;
  /** Wakes the tasks that wait for a retry. */
  readonly changes = new Notifier();
  isQueued = false;
  /** Set while `Backlogs.gather` takes the records of each batch as it is added. */
  onAdded: (() => void) | null = null;
  /** The size of the batches that have records which have not started. */
  bytes = 0;
  readonly #orderBy: RunSettings["orderBy"];
  readonly #held = new Set<HeldBatch>();
  /** The batch whose records have not all become tasks. */
  #unread: HeldBatch | null = null;
  /** For each order key with a running or ready task, the tasks that are queued behind it. */
  readonly #queuesByKey = new Map<string, Fifo<Task> | null>();
  readonly #ready = new Fifo<Task>();
  readonly #dueRetries = new Fifo<Task>();
  /** How many more tasks may start. A task counts until it ends, also between its attempts. */
  #freeSlots: number;
  #round: number;

  constructor(
    ownership: Ownership,
    { orderBy, concurrency }: Pick<RunSettings, "orderBy" | "concurrency">,
  ) {
    this.#freeSlots = orderBy === "partition" ? 1 : concurrency;
    this.ownership = ownership;
    this.topic = ownership.topic;
    this.#orderBy = orderBy;
    this.#round = ownership.round;
  }

  /** False while tasks from before a seek remain, because they still block later ones. */
  get isEmpty(): boolean {
    if (this.#unread !== null || this.ownership.openCount > 0) return false;
    return this.#orderBy === "partition" ? this.#freeSlots === 1 : this.#queuesByKey.size === 0;
  }

  get hasUnread(): boolean {
    return this.#unread !== null;
  }

  get isPaused(): boolean {
    return this.ownership.assigned.pauses.has("application");
  }

  /** Adds the next batch. Requires that `hasUnread` is false. */
  add(batch: FetchedBatch, account: Account): void {
    this.#forgetIfMoved();
    const { uncompressedBytes: bytes, leaderEpoch } = batch;
    this.#unread = { bytes, leaderEpoch, account, records: batch[Symbol.iterator](), waiting: 0 };
    this.#hold(this.#unread);
  }

  /** Returns a task that may start now, or null. Throws CORRUPT_MESSAGE for a corrupt batch. */
  take(): Task | null {
    this.#forgetIfMoved();
    const retried = this.#dueRetries.shift();
    const task = retried ?? (this.#freeSlots > 0 ? this.#nextReady() : null);
    if (task === null) return null;
    if (retried === undefined) this.#freeSlots -= 1;
    task.batch.waiting -= 1;
    if (task.batch.waiting === 0 && task.batch !== this.#unread) this.#release(task.batch);
    return task;
  }

  /**
   * Makes the next record part of the partition's only task. Returns null if none is held, or if
   * it has another leader epoch.
   */
  extend(task: Task): { readonly record: FetchedRecord; readonly bytes: number } | null {
    const batch = this.#unread;
    if (batch === null || task.round !== this.ownership.round) return null;
    if (batch.leaderEpoch !== task.batch.leaderEpoch) return null;
    const { value: record } = batch.records.next();
    if (batch.records.isDone) this.clear();
    if (record === undefined) return null;
    task.work.nextOffset = record.offset + 1;
    return { record, bytes: batch.records.bytesPerRecord };
  }

  /** Counts a failed task's batch again, because its record keeps that batch in memory. */
  postpone({ batch }: Task): void {
    batch.waiting += 1;
    this.#hold(batch);
  }

  /** Lets `take` return a postponed task for its next attempt. */
  retry(task: Task): void {
    this.#dueRetries.push(task);
  }

  /** Ends a task that `take` has returned. */
  end(task: Task): void {
    this.#freeSlots += 1;
    this.#unblockKey(task);
  }

  #unblockKey({ orderKey }: Task): void {
    if (orderKey === null) return;
    const next = this.#queuesByKey.get(orderKey)?.shift();
    if (next === undefined) this.#queuesByKey.delete(orderKey);
    else this.#ready.push(next);
  }

  /** Drops the batches. */
  clear(): void {
    this.#unread = null;
    for (const batch of this.#held) this.#release(batch);
  }

  #nextReady(): Task | null {
    for (let task = this.#ready.shift(); task !== undefined; task = this.#ready.shift()) {
      if (task.round === this.#round) return task;
      this.#unblockKey(task);
    }
    const openMax = this.#orderBy === "partition" ? 1 : openRecordsMax;
    while (this.ownership.openCount < openMax) {
      const task = this.#nextTask();
      if (task === null || task.orderKey === null) return task;
      if (!this.#queuesByKey.has(task.orderKey)) {
        this.#queuesByKey.set(task.orderKey, null);
        return task;
      }
      const waiting = this.#queuesByKey.get(task.orderKey) ?? new Fifo();
      this.#queuesByKey.set(task.orderKey, waiting);
      waiting.push(task);
    }
    return null;
  }

  #nextTask(): Task | null {
    const batch = this.#unread;
    if (batch === null) return null;
    const { value: record } = batch.records.next();
    if (batch.records.isDone) this.#unread = null;
    if (record === undefined) {
      this.#release(batch); // Compaction has removed all records after the fetch offset.
      return null;
    }
    batch.waiting += 1;
    const work = this.ownership.open({ offset: record.offset, nextOffset: record.offset + 1 });
    const orderKey = this.#orderKeyOf(record);
    const round = this.#round;
    return { backlog: this, batch, record, work, orderKey, round, attempt: 1, gathered: null };
  }

  #hold(batch: HeldBatch): void {
    if (this.#held.has(batch)) return;
    this.#held.add(batch);
    this.bytes += batch.bytes;
    batch.account.bytes += batch.bytes;
  }

  #release(batch: HeldBatch): void {
    if (!this.#held.delete(batch)) return;
    this.bytes -= batch.bytes;
    batch.account.bytes -= batch.bytes;
  }

  #orderKeyOf(record: FetchedRecord): string | null {
    if (this.#orderBy === "partition") return null;
    const key = record.rawKey;
    return key && Buffer.from(key.buffer, key.byteOffset, key.length).toString("latin1");
  }

  #forgetIfMoved(): void {
    if (this.#round === this.ownership.round) return;
    this.#round = this.ownership.round;
    this.clear();
  }
}
