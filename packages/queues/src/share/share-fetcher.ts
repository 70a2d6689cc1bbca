import {
  type Budget,
  type Clock,
  type Failure,
  failure,
  type FairScheduler,
  isFailure,
  type Millis,
} from "@sordini/base";
import {
  bytesPerCost,
  coordinatorLoadWaitMsMax,
  Deadline,
  type DeadlineWheel,
  fetchWaitMsMax,
  type PartitionFailure,
} from "@sordini/broker/feature";
import type { PartitionRef } from "@sordini/metadata";
import type { FetchDemand } from "./acquire-chunk.ts";
import type { AcquiredRecords, ShareFetch, SharePartitionResult, ShareRequest } from "./api.ts";
import type { Chunk } from "./chunk-reader.ts";
import type { SharePartition } from "./share-partition.ts";
import type { SessionPartition, ShareSession } from "./share-session.ts";

export interface ShareFetcherHost {
  readonly clock: Clock;
  readonly wheel: DeadlineWheel;
  readonly scheduler: FairScheduler;
  /** Counts the batches of responses that are being assembled. */
  readonly bytes: Budget;
  readonly responseBytesMax: () => number;
}

/** What the steps of one request share. */
export interface RequestScope {
  readonly session: ShareSession;
  /** The `EventCounter` at the arrival of the request. */
  readonly arrivedAt: number;
  readonly checkAccess: ShareRequest["checkAccess"];
  readonly open: (ref: PartitionRef) => SharePartition | PartitionFailure;
  readonly resultOf: (ref: PartitionRef) => SharePartitionResult;
}

export interface ShareFetcherOptions extends RequestScope {
  readonly fetch: ShareFetch;
  readonly onAcquired?: (share: SharePartition, result: SharePartitionResult) => void;
  /** Called before each wait. */
  readonly onIdle?: () => void;
}

export const noRecords: AcquiredRecords = { batches: [], sizeBytes: 0, ranges: [] };

/**
 * Acquires the records of one fetch, and waits if there are none. It serves a partition only after
 * the coordinator has confirmed, since the request arrived, that this broker still owns its state.
 * A deposed leader could otherwise deliver records that its successor has finished (I87). For a
 * worker, the write of its new locks is that confirmation, and follows the fetch.
 */
export class ShareFetcher extends Deadline {
  readonly #host: ShareFetcherHost;
  readonly #options: ShareFetcherOptions;
  readonly #demand: FetchDemand;
  #waitUntilMs: Millis;
  #resume: (() => void) | null = null;
  /** The partitions that have failed in this request. */
  readonly #failed = new Set<SessionPartition>();
  #heldBytes = 0;

  constructor(host: ShareFetcherHost, options: ShareFetcherOptions) {
    super();
    const { session, fetch } = options;
    this.#host = host;
    this.#options = options;
    this.#waitUntilMs = host.clock.monotonicMs() + Math.min(fetch.maxWaitMs, fetchWaitMsMax);
    this.#demand = {
      member: session.member,
      isWorker: session.isWorker,
      isExact: fetch.isExact,
      remaining: fetch.recordsMax,
      acquiredCount: 0,
      recordsPerRange: fetch.recordsPerRange,
      remainingBytes: Math.min(fetch.bytesMax, host.responseBytesMax()),
    };
    session.request = this;
    fetch.onWaiting?.(() => this.endWait());
    // This starts loads and confirmations while the request's acknowledgements are being stored.
    this.#select();
  }

  /** Resolves when the results have records or an error, or when the wait is over. */
  async run(): Promise<void> {
    const { clock, scheduler, bytes } = this.#host;
    const { session } = this.#options;
    // Even a fetch that does not want to wait for records waits briefly for the coordinator.
    const prepareUntilMs = clock.monotonicMs() + coordinatorLoadWaitMsMax;
    while (session.request === this && this.#demand.acquiredCount === 0) {
      if (!scheduler.tryStart(session.caller)) {
        await new Promise<void>((resolve) => scheduler.enqueue(session.caller, resolve));
        if (session.request !== this) break;
      }
      const { ready, preparing } = this.#select();
      const now = clock.monotonicMs();
      const isWaitOver = this.#failed.size > 0 || now >= this.#waitUntilMs;
      if (now < prepareUntilMs && preparing.some(({ share }) => share?.coordinatorError === null)) {
        await this.#sleep(prepareUntilMs - now);
      } else if (ready.length > 0) {
        for (const entry of ready) await this.#acquire(entry);
        if (isWaitOver && now >= prepareUntilMs) break;
      } else if (isWaitOver) {
        for (const entry of preparing) this.#reportCoordinatorError(entry);
        break;
      } else {
        await this.#sleep(this.#waitUntilMs - now);
      }
    }
    bytes.release(session.caller, this.#heldBytes);
    if (session.request === this) session.request = null;
  }

  /** Makes the fetch respond without waiting for new records. */
  endWait(): void {
    this.#waitUntilMs = 0;
    this.wake();
  }

  wake(): void {
    this.#host.wheel.remove(this);
    this.#resume?.();
    this.#resume = null;
  }

  override onDue(): void {
    this.wake();
  }

  /**
   * Selects the next partitions that together have enough records. The `preparing` ones still wait
   * for the coordinator to load or confirm their state.
   */
  #select(): { ready: SessionPartition[]; preparing: SessionPartition[] } {
    const { session, arrivedAt } = this.#options;
    const mayAcquire = (share: SharePartition) =>
      session.isWorker ? share.coordinatorError === null : share.confirmSince(arrivedAt);
    const ready: SessionPartition[] = [];
    const preparing: SessionPartition[] = [];
    let wanted = this.#demand.remaining;
    for (const entry of session.changed) {
      if (wanted <= 0) break;
      this.#host.scheduler.charge(1);
      const share = this.#failed.has(entry) ? null : this.#open(entry);
      if (share === null) continue;
      const span = share.findReadable();
      if (span === null && share.isLoaded && share.coordinatorError === null)
        session.changed.delete(entry);
      else if (span !== null && mayAcquire(share)) ready.push(entry);
      else preparing.push(entry);
      if (span !== null && share.coordinatorError === null) wanted -= span.to - span.from;
    }
    return { ready, preparing };
  }

  #open(entry: SessionPartition): SharePartition | null {
    if (entry.share !== null && !entry.share.isClosed) return entry.share;
    const { checkAccess, open, arrivedAt } = this.#options;
    const share = checkAccess?.(entry.ref.topicId) ?? open(entry.ref);
    if (isFailure<SharePartition>(share)) {
      this.#fail(entry, share);
      return null;
    }
    entry.share = share;
    share.subscribers.add(entry.onChanged);
    // The group may have been reset since the previous member left.
    share.confirmSince(arrivedAt);
    return share;
  }

  /** Acquires records of one partition. It reads them first, so a failed read locks nothing. */
  async #acquire(entry: SessionPartition): Promise<void> {
    const { bytes, scheduler } = this.#host;
    const { session, checkAccess, resultOf } = this.#options;
    const demand = this.#demand;
    const share = entry.share as SharePartition;
    const span = share.findReadable();
    const hasCapacity = demand.remainingBytes > 0 && bytes.hasCapacity(session.caller);
    if (span === null || demand.remaining <= 0 || (demand.acquiredCount > 0 && !hasCapacity))
      return;
    const chunk = await share.read(span, demand);
    if (session.request !== this) return;
    // The ACLs may have changed while the request waited.
    const denial = checkAccess?.(entry.ref.topicId) ?? null;
    if (denial !== null) return this.#fail(entry, denial);
    if (isFailure<Chunk>(chunk)) return this.#fail(entry, unavailable(chunk));
    const records = share.acquire(chunk, demand);
    scheduler.charge(chunk.sizeBytes / bytesPerCost);
    if (records === null || records.ranges.length === 0) return;
    const result = resultOf(entry.ref);
    result.records = records;
    this.#options.onAcquired?.(share, result);
    session.onAcquired(entry, share);
    bytes.acquire(session.caller, records.sizeBytes);
    this.#heldBytes += records.sizeBytes;
  }

  #reportCoordinatorError(entry: SessionPartition): void {
    const coordinatorError = entry.share?.coordinatorError ?? null;
    if (coordinatorError !== null) this.#fail(entry, unavailable(coordinatorError));
  }

  #fail(entry: SessionPartition, error: PartitionFailure): void {
    this.#failed.add(entry);
    this.#options.resultOf(entry.ref).fetchError = error;
  }

  async #sleep(delayMs: Millis): Promise<void> {
    this.#options.onIdle?.();
    this.#host.wheel.add(this, delayMs);
    await new Promise<void>((resolve) => {
      this.#resume = resolve;
    });
    this.#options.fetch.onWake?.();
  }
}

/**
 * Converts an error to OFFSET_NOT_AVAILABLE, which Kafka's share consumers retry. They treat most
 * other errors of a partition as fatal.
 */
export function unavailable({ message }: Pick<Failure, "message">): Failure {
  return failure("OFFSET_NOT_AVAILABLE", message);
}
