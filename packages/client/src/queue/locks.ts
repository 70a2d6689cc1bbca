import type { Millis } from "@sordini/base";
import { acknowledgeTypes } from "@sordini/model";
import type { SordiniError } from "../errors.ts";
import { warnIfUnexpected } from "../fatal-errors.ts";
import type { Runtime } from "../runtime/runtime.ts";
import type { TopicPartition } from "../types/topic.ts";
import { Wait } from "../wait-reporter.ts";
import { retryDelayMs } from "../waiting.ts";

/** How a record is acknowledged. Only Sordini receives the fields other than `type`. */
export interface Outcome {
  readonly type: number;
  readonly delayMs?: number;
  readonly isUnstarted?: boolean;
  readonly errorName?: string;
  readonly errorMessage?: string;
  readonly errorStack?: string;
}

/** Adjacent records that share one of these objects are acknowledged as one range. */
export const outcomes = {
  gap: { type: acknowledgeTypes.gap },
  accept: { type: acknowledgeTypes.accept },
  renew: { type: acknowledgeTypes.renew },
  unstarted: { type: acknowledgeTypes.release, isUnstarted: true },
} as const;

/** One acquired offset, until its acknowledgement is confirmed or its lock is lost. */
export interface Lock {
  readonly owner: PartitionLocks;
  readonly offset: number;
  readonly attempt: number;
  /** When the lock was acquired or last renewed. */
  sinceMs: Millis;
  /** Null until the job has ended. */
  outcome: Outcome | null;
  /** The acknowledgement that awaits its response, if any. */
  sent: Outcome | null;
  /** Set if the broker refused several acknowledgements without saying which lock was stale. */
  mustBeSentAlone: boolean;
  isLost: boolean;
}

export interface PartitionLocksOptions {
  readonly runtime: Runtime;
  readonly topicPartition: TopicPartition;
  readonly onLost: (locks: readonly Lock[], reason: string) => void;
}

/** After these errors, the broker no longer has any lock of the partition. */
const fencingErrors = new Set([
  "NOT_LEADER_OR_FOLLOWER",
  "FENCED_LEADER_EPOCH",
  "FENCED_STATE_EPOCH",
  "UNKNOWN_TOPIC_OR_PARTITION",
  "UNKNOWN_TOPIC_ID",
]);

/** The locks that a worker holds in one partition at one leader, and their acknowledgements. */
export class PartitionLocks {
  readonly topicPartition: TopicPartition;
  /** Null unless the last fetch has failed. */
  wait: Wait | null = null;
  /** After an error, requests omit the partition until this time. */
  retryAtMs = -Infinity;
  readonly #options: PartitionLocksOptions;
  readonly #held = new Map<number, Lock>();
  /** The locks whose outcome or renewal must be sent. None of them awaits a response. */
  readonly #due = new Set<Lock>();
  #failures = 0;

  constructor(options: PartitionLocksOptions) {
    this.#options = options;
    this.topicPartition = options.topicPartition;
  }

  get isEmpty(): boolean {
    return this.#held.size === 0;
  }

  get hasDue(): boolean {
    return this.#due.size > 0;
  }

  get hasRenewalDue(): boolean {
    for (const { outcome } of this.#due) if (outcome === null) return true;
    return false;
  }

  /** Adds the renewals that are not yet due to the next request. */
  renewAll(): void {
    for (const lock of this.#held.values()) if (lock.sent === null) this.#due.add(lock);
  }

  acquire(offset: number, delivery: Pick<Lock, "attempt" | "sinceMs">): Lock {
    const earlier = this.#held.get(offset);
    if (earlier !== undefined) this.#lose([earlier], "the job was delivered again");
    const lock: Lock = {
      owner: this,
      offset,
      attempt: delivery.attempt,
      sinceMs: delivery.sinceMs,
      outcome: null,
      sent: null,
      mustBeSentAlone: false,
      isLost: false,
    };
    this.#held.set(offset, lock);
    return lock;
  }

  /** Sets the outcome of a lock. Only the first one counts. */
  settle(lock: Lock, outcome: Outcome): void {
    if (lock.isLost || lock.outcome !== null) return;
    lock.outcome = outcome;
    if (lock.sent === null) this.#due.add(lock);
  }

  /** Returns the locks for the next request in offset order, and marks them as sent. */
  takeDue(): Lock[] {
    const due = [...this.#due];
    const single = due.find(({ mustBeSentAlone }) => mustBeSentAlone);
    const taken = single === undefined ? due.sort((a, b) => a.offset - b.offset) : [single];
    if (single === undefined) this.#due.clear();
    else this.#due.delete(single);
    for (const lock of taken) lock.sent = lock.outcome ?? outcomes.renew;
    return taken;
  }

  /** Records that the broker has applied the acknowledgements that were sent at `sentMs`. */
  confirm(locks: readonly Lock[], sentMs: Millis): void {
    for (const lock of locks) {
      if (lock.isLost) continue;
      if (lock.sent !== outcomes.renew) this.#held.delete(lock.offset);
      else if (lock.outcome !== null) this.#due.add(lock);
      lock.sinceMs = sentMs;
      lock.sent = null;
      lock.mustBeSentAlone = false;
    }
  }

  /**
   * Handles refused acknowledgements. One stale lock makes the broker refuse all those of its
   * partition, so they are then sent again one at a time.
   */
  refuse(locks: readonly Lock[], error: SordiniError): void {
    const isStale = error.code === "INVALID_RECORD_STATE" || error.code === "INVALID_REQUEST";
    const held = locks.filter(({ isLost }) => !isLost);
    if (isStale && locks.length === 1) return this.#lose(held, error.message);
    for (const lock of held) {
      lock.sent = null;
      lock.mustBeSentAlone ||= isStale;
      this.#due.add(lock);
    }
    if (!isStale) this.fail(error);
  }

  /** Delays the partition's next request. Throws the error if a retry cannot help. */
  fail(error: SordiniError): void {
    const { clock, rng } = this.#options.runtime;
    // Other errors of one partition concern its state at the leader, which the leader reloads.
    const isFinal = error.code.endsWith("AUTHORIZATION_FAILED");
    if (isFinal || fencingErrors.has(error.code)) this.loseAll(error.message);
    if (isFinal) throw error;
    warnIfUnexpected(this.#options.runtime, error);
    if (this.wait === null) this.#failures = 0;
    this.wait ??= new Wait(clock);
    this.wait.targets = [this.topicPartition];
    this.wait.failed(error);
    this.retryAtMs = clock.monotonicMs() + retryDelayMs(rng, ++this.#failures);
  }

  /** After a reconnection, repeats every outcome, and tests the other locks by renewing them. */
  resendAll(): void {
    for (const lock of this.#held.values()) {
      lock.sent = null;
      this.#due.add(lock);
    }
  }

  /** Renews each lock after a third of its duration, and gives up those that have expired. */
  maintain({ nowMs, durationMs }: { readonly nowMs: Millis; readonly durationMs: Millis }): void {
    const expired: Lock[] = [];
    for (const lock of this.#held.values()) {
      const ageMs = nowMs - lock.sinceMs;
      const awaitsConfirmation = lock.sent !== null && lock.outcome !== null;
      if (ageMs >= durationMs && !awaitsConfirmation) expired.push(lock);
      else if (ageMs >= durationMs / 3 && lock.sent === null) this.#due.add(lock);
    }
    this.#lose(expired, "the lock expired before it could be renewed");
  }

  loseAll(reason: string): void {
    this.#lose([...this.#held.values()], reason);
  }

  #lose(locks: readonly Lock[], reason: string): void {
    for (const lock of locks) {
      lock.isLost = true;
      this.#held.delete(lock.offset);
      this.#due.delete(lock);
    }
    if (locks.length > 0) this.#options.onLost(locks, reason);
  }
}

/** Encodes the result of `takeDue` as the acknowledgement batches of a request. */
export function toBatches(locks: readonly Lock[]) {
  const ranges: { firstOffset: number; lastOffset: number; outcome: Outcome }[] = [];
  for (const { offset, sent } of locks) {
    const last = ranges.at(-1);
    if (last?.outcome === sent && last.lastOffset === offset - 1) last.lastOffset = offset;
    else ranges.push({ firstOffset: offset, lastOffset: offset, outcome: sent as Outcome });
  }
  return ranges.map(({ firstOffset, lastOffset, outcome }) => ({
    firstOffset,
    lastOffset,
    acknowledgeTypes: [outcome.type],
    delayMs: outcome.delayMs,
    isUnstarted: outcome.isUnstarted,
    errorName: outcome.errorName,
    errorMessage: outcome.errorMessage,
    errorStack: outcome.errorStack,
  }));
}
