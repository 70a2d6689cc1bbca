import { type Clock, type Millis, type NodeId, type Offset } from "@sordini/base";
import {
  catchUpChunkBytes,
  catchUpChunkMs,
  catchUpWindowBytes,
  catchUpWindowMs,
  replicationWindowBytesMax,
  slowRetryMs,
} from "../limits.ts";
import type { Followers } from "../replicas/followers.ts";
import { RateMeter } from "../replicas/rate-meter.ts";
import { PushWindow, type SentPush } from "./push-window.ts";
import type { ReplicationThrottle } from "./replication-throttle.ts";

export interface CatchUpQueueOptions {
  readonly followerId: NodeId;
  readonly throttle: ReplicationThrottle;
  readonly clock: Clock;
  /** Called when `next` may return a partition after it has been refused by the throttle. */
  readonly wake: () => void;
}

/**
 * The throttled partitions of one replication stream. They are copied one at a time, the one with
 * the fewest bytes left first, so that moves finish early and a partition that grows faster than it
 * is copied cannot hold up the others.
 *
 * Only a window of their pushes may be unacknowledged. A live push therefore never has much ahead
 * of it, and the follower can enforce its own rate by delaying its acknowledgements. The window
 * grows only for a rate above the default, and it shrinks sooner than the backlog's.
 */
export class CatchUpQueue {
  readonly #options: CatchUpQueueOptions;
  readonly #members = new Set<Followers>();
  /** The members with the next one last. It may also hold partitions that have left since. */
  #order: Followers[] = [];
  #sortedAtMs: Millis = Number.NEGATIVE_INFINITY;
  readonly #window: PushWindow<Followers>;
  /** Measures the throttled pushes since the queue was last empty. */
  #sent: RateMeter | null = null;

  constructor(options: CatchUpQueueOptions) {
    this.#options = options;
    const bytesMax = (): number => {
      // The follower may have a rate of its own, but usually it has the same as this broker.
      const rate = Math.min(options.throttle.rateOf("leader"), options.throttle.rateOf("follower"));
      return Math.min((rate * catchUpWindowMs) / 1000, replicationWindowBytesMax);
    };
    this.#window = new PushWindow(options.clock, { bytesMax, slowdownMax: 1 });
  }

  get isEmpty(): boolean {
    return this.#members.size === 0;
  }

  /** The recent rate of this stream's throttled pushes. */
  get bytesPerSecond(): number {
    return this.#sent?.bytesPerSecond(this.#options.clock.monotonicMs()) ?? 0;
  }

  /**
   * The size limit of the next push. Each push costs a read, a message and often a sync, so a fast
   * stream sends large ones. No push exceeds the window by more than the smallest size.
   */
  get pushBytesMax(): number {
    const byRate = Math.floor((this.bytesPerSecond * catchUpChunkMs) / 1000);
    const byWindow = Math.min(this.#window.freeBytes, catchUpWindowBytes) + catchUpChunkBytes;
    return Math.max(catchUpChunkBytes, Math.min(byRate, byWindow));
  }

  has(followers: Followers): boolean {
    return this.#members.has(followers);
  }

  /** Returns whether the partition is being copied or is queued, or null for neither. */
  statusOf(followers: Followers): "copying" | "queued" | null {
    if (!this.#members.has(followers)) return null;
    return this.#current() === followers ? "copying" : "queued";
  }

  /**
   * Adds the partition if its next push is throttled, and removes it otherwise. Returns true if it
   * is in the queue afterwards.
   */
  update(followers: Followers): boolean {
    const { followerId, throttle, clock } = this.#options;
    const isThrottled =
      followers.isCatchingUp(followerId) &&
      throttle.isThrottled({ ref: followers.ref, followerId });
    if (!isThrottled) {
      if (!this.isEmpty) this.#members.delete(followers);
      return false;
    }
    if (this.isEmpty) {
      this.#sent = new RateMeter(clock.monotonicMs());
      this.#window.restart();
    }
    this.#members.add(followers);
    return true;
  }

  /** Forgets a partition that has been detached, together with its unacknowledged pushes. */
  remove(followers: Followers): void {
    this.#members.delete(followers);
    this.#window.remove(followers);
    if (this.isEmpty) this.#options.throttle.sending.cancel(this.#options.wake);
  }

  /** Returns the partition that may send a chunk now, or null if there is none. */
  next(): Followers | null {
    if (this.isEmpty || this.#window.freeBytes <= 0) return null;
    const followers = this.#current();
    if (followers === undefined) return null;
    const { throttle, wake } = this.#options;
    return !this.#isCharged(followers) || throttle.sending.admits(wake) ? followers : null;
  }

  /** Records a push of the partition that `next` returned. */
  onSent(followers: Followers, push: SentPush): void {
    this.#window.onSent(followers, push);
    this.#sent?.record(push.bytes, this.#options.clock.monotonicMs());
    if (this.#isCharged(followers)) this.#options.throttle.sending.take(push.bytes);
  }

  /** Frees the part of the window that the partition's records below `durableEnd` have used. */
  onAcknowledged(followers: Followers, durableEnd: Offset): void {
    this.#window.onAcknowledged(followers, durableEnd);
  }

  #isCharged({ ref }: Followers): boolean {
    const { throttle, followerId } = this.#options;
    return throttle.limits("leader", { ref, followerId });
  }

  /** The order is computed only occasionally, because that visits every member. */
  #current(): Followers | undefined {
    const nowMs = this.#options.clock.monotonicMs();
    while (this.#order.length > 0 && !this.#members.has(this.#order.at(-1) as Followers)) {
      this.#order.pop();
    }
    if (this.#order.length === 0 || nowMs - this.#sortedAtMs >= slowRetryMs) {
      const { followerId } = this.#options;
      this.#order = [...this.#members]
        .map((followers) => ({ followers, bytes: followers.unsentBytesFor(followerId) }))
        .sort((a, b) => b.bytes - a.bytes)
        .map(({ followers }) => followers);
      this.#sortedAtMs = nowMs;
    }
    return this.#order.at(-1);
  }
}
