import {
  type Budget,
  type Millis,
  type PartitionKey,
  partitionKey,
  type Timer,
  type Timers,
} from "@sordini/base";
import { type CallerId, callerIdOf, memberGraceMs } from "@sordini/broker/feature";
import type { PartitionRef } from "@sordini/metadata";
import { workerGraceMs } from "../limits.ts";
import type { ShareConnection } from "./api.ts";
import type { SharePartition } from "./share-partition.ts";

/** A partition of a session. It stays in the session after an error, as clients expect. */
export interface SessionPartition {
  readonly ref: PartitionRef;
  /** Null until a fetch has found this broker to be the leader. */
  share: SharePartition | null;
  readonly onChanged: () => void;
}

export interface ShareSessionOptions {
  /** Identifies the holder of locks. */
  readonly member: string;
  readonly timers: Timers;
  /** Counts the partitions of all sessions. */
  readonly assignments: Budget;
  readonly onClosed: () => void;
}

/** The partitions that one member fetches from this broker. Closing it ends its locks. */
export class ShareSession {
  readonly member: string;
  /** The connection that is charged for the session. */
  readonly caller: CallerId;
  nextEpoch = 1;
  /** The number with which a worker last opened the session, or 0 for one of Kafka's consumers. */
  workerSession = 0;
  /** The `EventCounter` at the arrival of the latest request. Null if its connection has closed. */
  latestArrival: number | null = null;
  /** The partitions that may have records or an error, in the order in which to serve them. */
  readonly changed = new Set<SessionPartition>();
  /** The latest request. An earlier one, or one whose connection has closed, acquires nothing. */
  request: { wake(): void } | null = null;
  readonly #options: ShareSessionOptions;
  readonly #partitions = new Map<PartitionKey, SessionPartition>();
  /** The partitions in which the member may hold locks, including forgotten ones. */
  readonly #locked = new Set<SharePartition>();
  #pending: ShareConnection["pending"];
  #closeTimer: Timer | null = null;

  constructor(connection: ShareConnection, options: ShareSessionOptions) {
    this.member = options.member;
    this.caller = callerIdOf(connection.caller);
    this.#options = options;
  }

  get isWorker(): boolean {
    return this.workerSession > 0;
  }

  /** Returns whether a request may continue the session. A worker's must be on its connection. */
  accepts({ pending }: ShareConnection): boolean {
    return !this.isWorker || (pending === this.#pending && this.#closeTimer === null);
  }

  /** Binds the session to the connection of a new request, and ends the previous request. */
  attach({ pending }: ShareConnection): void {
    this.#detach();
    this.#pending = pending?.add(this);
  }

  /** Called when the connection closes. The member keeps its locks if it reconnects in time. */
  cancel(): void {
    this.#detach();
    if (this.isWorker) this.#endLocks();
    const graceMs = this.isWorker ? workerGraceMs : memberGraceMs;
    this.#closeTimer = this.#options.timers.after(graceMs, () => this.close());
  }

  /** Adds a partition. Returns false if the connection or the broker has too many in sessions. */
  add({ topicId, partition }: PartitionRef, onAdded: (ref: PartitionRef) => void): boolean {
    const ref = { topicId, partition };
    const key = partitionKey(ref);
    if (this.#partitions.has(key)) return true;
    if (!this.#options.assignments.hasCapacity(this.caller)) return false;
    this.#options.assignments.acquire(this.caller, 1);
    const onChanged = (): void => {
      this.changed.add(entry);
      this.request?.wake();
    };
    const entry: SessionPartition = { ref, share: null, onChanged };
    this.#partitions.set(key, entry);
    this.changed.add(entry);
    onAdded(ref);
    return true;
  }

  forget(ref: PartitionRef): void {
    const key = partitionKey(ref);
    const entry = this.#partitions.get(key);
    if (entry === undefined) return;
    entry.share?.subscribers.delete(entry.onChanged);
    this.#partitions.delete(key);
    this.changed.delete(entry);
    this.#options.assignments.release(this.caller, 1);
  }

  forgetAll(): void {
    for (const { ref } of this.#partitions.values()) this.forget(ref);
  }

  /** Notes that the member may hold locks in a partition. */
  onLocked(share: SharePartition): void {
    if (this.#locked.has(share)) return;
    for (const each of this.#locked) if (each.isClosed) this.#locked.delete(each);
    this.#locked.add(share);
  }

  /** Notes new locks, and lets other partitions and other members go first next time. */
  onAcquired(entry: SessionPartition, share: SharePartition): void {
    this.onLocked(share);
    this.changed.delete(entry);
    this.changed.add(entry);
    share.subscribers.delete(entry.onChanged);
    share.subscribers.add(entry.onChanged);
  }

  /** See `ShareWindow.extendLocks`. It has no effect once a worker's connection has closed. */
  extendLocks(untilMs: Millis): void {
    for (const share of this.#locked) share.contents?.window.extendLocks(untilMs, this.member);
  }

  close(): void {
    this.#detach();
    this.forgetAll();
    this.#endLocks();
    this.#options.onClosed();
  }

  #endLocks(): void {
    const graceMs = this.isWorker ? workerGraceMs : 0;
    for (const share of this.#locked) share.endLocks(this.member, graceMs);
    this.#locked.clear();
  }

  #detach(): void {
    this.latestArrival = null;
    this.#pending?.delete(this);
    this.#closeTimer?.cancel();
    this.#closeTimer = null;
    this.request?.wake();
    this.request = null;
  }
}
