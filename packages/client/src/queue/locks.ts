import type { Millis } from "@sordini/base";
import { acknowledgeTypes, retryDelayMsMax } from "@sordini/model";
import type { SordiniError } from "../errors.ts";
import { warnIfUnexpected } from "../retries/fatal-errors.ts";
import type { Runtime } from "../runtime/runtime.ts";
import type { TopicPartition } from "../types/topic.ts";
import { Wait } from "../retries/wait-reporter.ts";
import { retryDelayMs } from "../retries/waiting.ts";

/** How a record is acknowledged. Only Sordini receives the fields other than `type`. */
export interface Outcome {
  readonly type: number;
  readonly delayMs?: number;
  readonly isUnstarted?: boolean;
  readonly isRunningAlone?: boolean;
  readonly errorName?: string;
  readonly errorMessage?: string;
  readonly errorStack?: string;
}

/** Adjacent records that share one of these objects are acknowledged as one range. */
export const outcomes = {
  gap: { type: acknowledgeTypes.gap },
  accept: { type: acknowledgeTypes.accept },
  renew: { type: acknowledgeTypes.renew },
  runningAlone: { type: acknowledgeTypes.renew, isRunningAlone: true },
  unstarted: { type: acknowledgeTypes.release, isUnstarted: true },
} as const;

/** What a broker says about the records of an acquired range. */
export interface Delivery {
  readonly deliveryCount: number;
  /** Two deliveries of an offset are the same job if their tokens are equal. */
  readonly recordToken?: number | undefined;
  readonly mustRunAlone?: boolean | undefined;
  /** The cluster's time, or 0 if the group has had the records before, even without an attempt. */
  readonly firstDeliveryMs?: Millis | undefined;
}

/** One acquired offset, until its job has ended and its outcome is confirmed or void. */
export interface Lock {
  readonly owner: PartitionLocks;
  readonly offset: number;
  delivery: Delivery;
  /** When the request was sent that acquired or last renewed the lock. */
  sinceMs: Millis;
  /** Null until the job has ended. */
  outcome: Outcome | null;
  /** The acknowledgement that awaits its response. The response to any other is ignored. */
  sent: Batch | null;
  /** Set if Kafka refused several acknowledgements without saying which lock was stale. */
  mustBeSentAlone: boolean;
  /** A lost lock is not renewed. It is regained if its job is delivered to this worker again. */
  isLost: boolean;
}

interface OffsetRange {
  readonly firstOffset: number;
  lastOffset: number;
}

/** Adjacent locks with the same acknowledgement. */
interface Batch extends OffsetRange {
  readonly outcome: Outcome;
  readonly delivery: Delivery;
  readonly locks: Lock[];
}

/** What one request says about one partition. */
export interface Acknowledgements {
  readonly batches: readonly Batch[];
  readonly listsAllLocks: boolean;
}

export interface PartitionLocksOptions {
  readonly runtime: Runtime;
  readonly topicPartition: TopicPartition;
  readonly isSordini: boolean;
  readonly onLost: (locks: readonly Lock[], reason: string) => void;
}

/** How long after an error a stopping worker tries to return locks that it may not know of. */
const listingWaitMs = 2_000;
const unreportedMax = 2_000;

/** After these errors, Kafka no longer has any lock of the partition. */
const fencingErrors = new Set([
  "NOT_LEADER_OR_FOLLOWER",
  "FENCED_LEADER_EPOCH",
  "FENCED_STATE_EPOCH",
  "UNKNOWN_TOPIC_OR_PARTITION",
  "UNKNOWN_TOPIC_ID",
]);

/**
 * The locks that a worker holds in one partition, and their acknowledgements. On Sordini they
 * outlast connections and leaders, and only a broker's response can say that one is lost.
 */
export class PartitionLocks {
  readonly topicPartition: TopicPartition;
  /** Null unless the last fetch has failed. */
  wait: Wait | null = null;
  /** After an error, requests omit the partition until this time. */
  retryAtMs = -Infinity;
  /** Rises with each `resendAll`. The responses to earlier requests must then be ignored. */
  generation = 0;
  /** Whether the next request must list all locks, which returns those of ignored responses. */
  mustList = false;
  durationMs = Infinity;
  readonly #options: PartitionLocksOptions;
  readonly #held = new Map<number, Lock>();
  /** The locks whose outcome or renewal must be sent. None of them awaits a response. */
  readonly #due = new Set<Lock>();
  /** The renewals on which the start of a job depends. */
  readonly #awaited = new Map<Lock, { readonly renewal: Outcome; readonly resolve: () => void }>();
  /** The offsets whose success came too late for Kafka. Their next delivery is accepted unrun. */
  readonly #unreported = new Set<number>();
  #unlistedSinceMs: Millis | null = null;
  #failures = 0;
  /**
   * The renewal of the last `snapshot`. Ordinary renewals repeat it for a while, because one that
   * is sent between two blocking handlers would otherwise take back the extra time.
   */
  #extended: { renewal: Outcome; atMs: Millis } = { renewal: outcomes.renew, atMs: -Infinity };

  constructor(options: PartitionLocksOptions) {
    this.#options = options;
    this.topicPartition = options.topicPartition;
  }

  /** Whether the worker could stop without leaving a lock or a result behind. */
  get isEmpty(): boolean {
    if (this.#held.size > 0) return false;
    const nowMs = this.#options.runtime.clock.monotonicMs();
    return nowMs - (this.#unlistedSinceMs ?? -Infinity) >= listingWaitMs;
  }

  get hasDue(): boolean {
    return this.#due.size > 0 || this.mustList;
  }

  get hasResults(): boolean {
    return [...this.#held.values()].some(({ outcome }) => outcome !== null);
  }

  get hasRenewalDue(): boolean {
    for (const { outcome } of this.#due) if (outcome === null) return true;
    return false;
  }

  /** Adds the locks that were last renewed at or before `untilMs` to the next request. */
  renew(untilMs: Millis = Infinity): void {
    for (const lock of this.#held.values()) {
      if (lock.sent === null && !lock.isLost && lock.sinceMs <= untilMs) this.#due.add(lock);
    }
  }

  /** Resolves once the broker has confirmed this renewal, or the lock is lost or settled. */
  async renewNow(lock: Lock, renewal: Outcome = outcomes.renew): Promise<void> {
    if (lock.isLost || lock.outcome !== null) return;
    lock.sent = null;
    this.#due.add(lock);
    await new Promise<void>((resolve) => void this.#awaited.set(lock, { renewal, resolve }));
  }

  /** Returns the lock of a job to run, or null if the worker already runs it or has its result. */
  acquire(offset: number, delivery: Delivery, sinceMs: Millis): Lock | null {
    const earlier = this.#held.get(offset);
    if (earlier !== undefined && covers(earlier, delivery)) {
      Object.assign(earlier, { delivery, sinceMs, isLost: false });
      // A renewal in flight names the earlier delivery, so the broker may call it stale.
      if (earlier.sent?.outcome.type === acknowledgeTypes.renew) earlier.sent = null;
      if (earlier.sent === null) this.#due.add(earlier);
      return null;
    }
    if (earlier !== undefined) this.#lose([earlier], "the offset was delivered as another job");
    const lock: Lock = {
      owner: this,
      offset,
      delivery,
      sinceMs,
      outcome: null,
      sent: null,
      mustBeSentAlone: false,
      isLost: false,
    };
    this.#held.set(offset, lock);
    if (this.#unreported.size === 0 || !this.#unreported.delete(offset)) return lock;
    this.settle(lock, outcomes.accept);
    return null;
  }

  /** Sets the outcome of a lock. The first one counts, except that a success replaces any other. */
  settle(lock: Lock, outcome: Outcome): void {
    const isLate = lock.isLost || lock.outcome !== null;
    lock.outcome ??= outcome;
    this.#resolve(lock);
    // A renewal can travel in a fetch that waits for records, which must not delay the result.
    if (!isLate && this.#options.isSordini) lock.sent = null;
    if (!isLate && lock.sent === null) this.#due.add(lock);
    if (lock.isLost && this.#held.get(lock.offset) === lock) this.#held.delete(lock.offset);
    if (isLate && outcome === outcomes.accept) this.#acceptLate(lock);
  }

  /** Returns the acknowledgements for the next request, and marks them as sent. */
  takeDue(): Acknowledgements {
    const due = [...this.#due];
    const single = due.find(({ mustBeSentAlone }) => mustBeSentAlone);
    if (single === undefined) this.#due.clear();
    else this.#due.delete(single);
    const ageMs = this.#options.runtime.clock.monotonicMs() - this.#extended.atMs;
    const renewal = ageMs < this.durationMs / 3 ? this.#extended.renewal : outcomes.renew;
    const batches = toBatches(
      single === undefined ? due : [single],
      (lock) => lock.outcome ?? this.#awaited.get(lock)?.renewal ?? renewal,
    );
    for (const batch of batches) for (const lock of batch.locks) lock.sent = batch;
    const listsAllLocks = this.mustList;
    this.mustList = false;
    return { batches, listsAllLocks };
  }

  /** Returns all successes and renewals, for a request whose response is ignored. */
  snapshot(extraMs: Millis): Acknowledgements {
    const renewal = { ...outcomes.renew, delayMs: Math.min(Math.ceil(extraMs), retryDelayMsMax) };
    this.#extended = { renewal, atMs: this.#options.runtime.clock.monotonicMs() };
    const locks = [...this.#held.values()].filter(
      ({ isLost, sent, outcome }) => !isLost && sent?.outcome !== outcome,
    );
    const outcomeOf = ({ outcome }: Lock) => (outcome === outcomes.accept ? outcome : renewal);
    return { batches: toBatches(locks, outcomeOf), listsAllLocks: false };
  }

  /** Records that the broker has applied what was sent at `sentMs`, except the `stale` offsets. */
  confirm(sent: Acknowledgements, sentMs: Millis, stale: readonly OffsetRange[] = []): void {
    const lost: Lock[] = [];
    if (sent.listsAllLocks) this.#unlistedSinceMs = null;
    for (const batch of sent.batches) {
      for (const lock of batch.locks) {
        if (lock.sent !== batch) continue;
        lock.sinceMs = sentMs;
        lock.sent = null;
        lock.mustBeSentAlone = false;
        if (lock.outcome === batch.outcome) this.#held.delete(lock.offset);
        else if (lock.outcome !== null) this.#due.add(lock);
        else if (includes(stale, lock.offset)) lost.push(lock);
        else this.#resolve(lock);
      }
    }
    this.#lose(lost, "the job has gone to another worker, or is finished");
  }

  /**
   * Handles refused acknowledgements. One stale lock makes Kafka refuse all those of its partition,
   * so they are then sent again one at a time.
   */
  refuse({ batches }: Acknowledgements, error: SordiniError): void {
    if (this.#options.isSordini) return this.fail(error);
    const isStale = error.code === "INVALID_RECORD_STATE" || error.code === "INVALID_REQUEST";
    const locks = batches.flatMap((batch) => batch.locks);
    const held = locks.filter(({ sent }) => sent !== null);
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
    const { runtime, isSordini } = this.#options;
    // Other errors of one partition concern its state at the leader, which the leader reloads.
    const isFinal = error.code.endsWith("AUTHORIZATION_FAILED");
    if (isFinal || (!isSordini && fencingErrors.has(error.code))) this.loseAll(error.message);
    if (isFinal) throw error;
    if (isSordini) this.resendAll();
    warnIfUnexpected(runtime, error);
    if (this.wait === null) this.#failures = 0;
    this.wait ??= new Wait(runtime.clock);
    this.wait.targets = [this.topicPartition];
    this.wait.failed(error);
    this.retryAtMs = runtime.clock.monotonicMs() + retryDelayMs(runtime.rng, ++this.#failures);
  }

  /** After an error or a change of leader, repeats every outcome and renews the other locks. */
  resendAll(): void {
    const { runtime, isSordini } = this.#options;
    this.generation++;
    this.mustList = isSordini;
    if (isSordini) this.#unlistedSinceMs ??= runtime.clock.monotonicMs();
    for (const lock of this.#held.values()) lock.sent = null;
    this.renew();
  }

  loseAll(reason: string): void {
    this.#lose([...this.#held.values()], reason);
  }

  /** Reports the success of a job that has lost its lock, timed out or been abandoned. */
  #acceptLate(late: Lock): void {
    const current = this.#held.get(late.offset);
    if (!this.#options.isSordini && current?.isLost !== false) return this.#remember(late);
    const lock = current ?? late;
    if (lock.delivery.recordToken !== late.delivery.recordToken) return;
    lock.outcome = outcomes.accept;
    lock.isLost = false;
    this.#held.set(lock.offset, lock);
    this.#resolve(lock);
    if (lock.sent === null) this.#due.add(lock);
  }

  #remember({ offset }: Lock): void {
    const [oldest = offset] = this.#unreported.add(offset);
    if (this.#unreported.size > unreportedMax) this.#unreported.delete(oldest);
  }

  #resolve(lock: Lock): void {
    if (this.#awaited.size === 0) return;
    this.#awaited.get(lock)?.resolve();
    this.#awaited.delete(lock);
  }

  #lose(candidates: readonly Lock[], reason: string): void {
    const { isSordini, onLost } = this.#options;
    const locks = candidates.filter(({ isLost }) => !isLost);
    for (const lock of locks) {
      lock.isLost = true;
      lock.sent = null;
      this.#due.delete(lock);
      this.#resolve(lock);
      if (lock.outcome !== null) this.#held.delete(lock.offset);
      if (lock.outcome === outcomes.accept && !isSordini) this.#remember(lock);
    }
    if (locks.length > 0) onLost(locks, reason);
  }
}

/** Whether the run or the result of `lock` also serves a further delivery of its offset. */
function covers({ outcome, delivery: earlier }: Lock, delivery: Delivery): boolean {
  if (earlier.recordToken !== delivery.recordToken) return false;
  if (outcome === null || outcome === outcomes.accept) return true;
  return earlier.deliveryCount === delivery.deliveryCount;
}

function includes(ranges: readonly OffsetRange[], offset: number): boolean {
  return ranges.some(
    ({ firstOffset, lastOffset }) => firstOffset <= offset && offset <= lastOffset,
  );
}

function toBatches(locks: Lock[], outcomeOf: (lock: Lock) => Outcome): Batch[] {
  const batches: Batch[] = [];
  for (const lock of locks.sort((a, b) => a.offset - b.offset)) {
    const { offset, delivery } = lock;
    const outcome = outcomeOf(lock);
    const last = batches.at(-1);
    if (last?.outcome === outcome && last.delivery === delivery && last.lastOffset === offset - 1) {
      last.lastOffset = offset;
      last.locks.push(lock);
    } else
      batches.push({ firstOffset: offset, lastOffset: offset, outcome, delivery, locks: [lock] });
  }
  return batches;
}

/** Encodes a batch for a request. */
export function toWireBatch({ firstOffset, lastOffset, outcome, delivery }: Batch) {
  return {
    firstOffset,
    lastOffset,
    acknowledgeTypes: [outcome.type],
    delayMs: outcome.delayMs,
    isUnstarted: outcome.isUnstarted,
    isRunningAlone: outcome.isRunningAlone,
    errorName: outcome.errorName,
    errorMessage: outcome.errorMessage,
    errorStack: outcome.errorStack,
    recordToken: delivery.recordToken,
    deliveryCount: delivery.deliveryCount,
  };
}
