import { Backoff, type Failure, type Rng, type Timers } from "@sordini/base";
import { busyPeerTimeoutMs, reconnectBackoff } from "@sordini/broker/feature";
import type { SharePage, ShareProgress } from "@sordini/model";
import { sharePagesPerWriteMax } from "../limits.ts";
import type { LoadedShareState, SharePartitionRef, ShareStateStore } from "../queue-ports.ts";

/**
 * A logical clock that tells whether a call to the coordinator started after a fetch arrived.
 * Timestamps cannot tell, because they may be equal.
 */
export class EventCounter {
  #last = 0;

  next(): number {
    return ++this.#last;
  }
}

type Changes = Pick<LoadedShareState, "progress" | "pages">;

export interface StateWriterOptions extends SharePartitionRef {
  readonly store: ShareStateStore;
  readonly timers: Timers;
  readonly rng: Rng;
  readonly counter: EventCounter;
  /** Returns what has changed since the last call, or null. */
  readonly takeChanges: () => Changes | null;
  readonly leaderEpoch: () => number;
  readonly onConfirmed: () => void;
  /** Called when another leader has taken over the state, or an administrator has changed it. */
  readonly onFenced: (reason: Failure) => void;
}

/**
 * Sends a window's changes to the group coordinator, one write at a time. It never rolls a change
 * back: it retries until the write has committed or the window is fenced.
 */
export class StateWriter {
  /** The error of the call that is being retried, or null. */
  coordinatorError: Failure | null = null;
  readonly #options: StateWriterOptions;
  readonly #stateEpoch: number;
  #progress: ShareProgress;
  #sequence = 0;
  /** The callers that wait for the write in flight, and for the next one. */
  #current: PromiseWithResolvers<Failure | null> | null = null;
  #next: PromiseWithResolvers<Failure | null> | null = null;
  /** The `EventCounter` value at the start of the last successful call to the coordinator. */
  #confirmedAt = 0;
  /** A fetch is waiting for a successful call that starts after this `EventCounter` value. */
  #wantedAfter = -1;
  #isRunning = false;
  #stopReason: Failure | null = null;

  constructor({ stateEpoch, progress }: LoadedShareState, options: StateWriterOptions) {
    this.#options = options;
    this.#stateEpoch = stateEpoch;
    this.#progress = progress;
  }

  get isIdle(): boolean {
    return !this.#isRunning;
  }

  /** Resolves to null once all changes so far are durable, or to the reason for stopping. */
  flush(): Promise<Failure | null> {
    if (this.#stopReason !== null) return Promise.resolve(this.#stopReason);
    const { promise } = (this.#next ??= Promise.withResolvers());
    void this.#run();
    return promise;
  }

  /**
   * Returns whether the coordinator has confirmed that this leader owns the state, in a call that
   * started after the `EventCounter` value `event`. If not, it requests such a confirmation.
   */
  confirmSince(event: number): boolean {
    if (this.#confirmedAt > event) return true;
    this.#wantedAfter = Math.max(this.#wantedAfter, event);
    void this.#run();
    return false;
  }

  stop(reason: Failure): void {
    this.#stopReason = reason;
    this.#current?.resolve(reason);
    this.#next?.resolve(reason);
  }

  async #run(): Promise<void> {
    if (this.#isRunning) return;
    this.#isRunning = true;
    while (this.#stopReason === null && (this.#next || this.#wantedAfter >= this.#confirmedAt)) {
      const startedAt = this.#options.counter.next();
      this.#current = this.#next;
      this.#next = null;
      const changes = this.#current === null ? null : this.#options.takeChanges();
      await (changes === null ? this.#send([]) : this.#write(changes));
      if (this.#stopReason !== null) return;
      this.#confirmedAt = startedAt;
      this.#current?.resolve(null);
      this.#options.onConfirmed();
    }
    this.#isRunning = false;
  }

  /**
   * Stores the changes in one or more requests. Only the last request has the new progress, because
   * a record below `next` counts as finished unless a stored page lists it.
   */
  async #write({ progress, pages }: Changes): Promise<void> {
    for (let start = 0; start === 0 || start < pages.length; start += sharePagesPerWriteMax) {
      const end = start + sharePagesPerWriteMax;
      if (end >= pages.length) this.#progress = progress;
      this.#sequence += 1;
      await this.#send(pages.slice(start, end));
    }
  }

  async #send(pages: readonly SharePage[]): Promise<void> {
    const { store, groupId, partition, timers, rng, leaderEpoch, onFenced } = this.#options;
    const backoff = new Backoff({ timers, rng });
    const request = {
      kind: "writeShareState",
      groupId,
      // The reference may be a whole `PartitionState`, which would be encoded with every write.
      partition: { topicId: partition.topicId, partition: partition.partition },
      leaderEpoch: leaderEpoch(),
      stateEpoch: this.#stateEpoch,
      sequence: this.#sequence,
      progress: this.#progress,
      pages,
    } as const;
    while (this.#stopReason === null) {
      this.coordinatorError = await store.writeShareState(request, busyPeerTimeoutMs);
      if (this.coordinatorError === null) return;
      if (this.coordinatorError.error === "FENCED_STATE_EPOCH")
        return onFenced(this.coordinatorError);
      await backoff.pause(reconnectBackoff);
    }
  }
}
