import { formatEndpoint, type Timer, type Timers } from "@sordini/base";
import type { NodeAddress } from "@sordini/peers";
import { CallError, type openChannel } from "@sordini/peers/rpc";
import {
  callsPerChannelMax,
  callsPerUserMax,
  cancelledCallMs,
  channelIdleMsMax,
  channelsPerBrokerMax,
} from "./limits.ts";

/** A broker, and the address of its inter-broker listener. */
export type Target = NodeAddress;

export type Channel = ReturnType<typeof openChannel>;

/** The right to make one call on a channel. Only the first call of either method has an effect. */
export interface CallSlot<C> {
  readonly channel: C;
  /** Frees the slot of a call that has ended. */
  release(): void;
  /** Frees the slot of a call whose stream this side has reset, after `cancelledCallMs`. */
  releaseCancelled(): void;
}

interface PooledChannel<C> {
  readonly channel: C;
  calls: number;
  idleTimer: Timer | null;
}

interface Pool<C> {
  readonly channels: Set<PooledChannel<C>>;
  /** The `closeIfIdle` function of each open call. */
  readonly callsByUser: Map<string, Set<{ readonly closeIfIdle: () => void }>>;
}

/**
 * The connections on which a node makes the calls of all its users. They carry no replication and
 * no heartbeats. Their number does not grow with the users, and one user can fill only a portion.
 */
export class SharedChannels<C extends Pick<Channel, "close"> = Channel> {
  readonly #open: (target: Target) => C;
  readonly #timers: Pick<Timers, "after">;
  readonly #pools = new Map<string, Pool<C>>();
  readonly #pendingTimers = new Set<Timer>();
  #isClosed = false;

  constructor(open: (target: Target) => C, timers: Pick<Timers, "after">) {
    this.#open = open;
    this.#timers = timers;
  }

  /**
   * Returns a slot for one call of `user`, or an "unreachable" error, which the SDK retries.
   *
   * @param closeIfIdle Is called when another call needs the slot, so that its retry succeeds.
   */
  acquire(target: Target, user: string, closeIfIdle: () => void): CallSlot<C> | CallError {
    if (this.#isClosed) return new CallError("unreachable", "this node is shutting down");
    // A connection has been verified for only one node, with the settings of one listener.
    const key = `${target.nodeId}@${formatEndpoint(target)}/${target.listener ?? ""}`;
    const pool: Pool<C> = this.#pools.get(key) ?? { channels: new Set(), callsByUser: new Map() };
    const userCalls = pool.callsByUser.get(user) ?? new Set();
    if (userCalls.size >= callsPerUserMax) {
      for (const call of userCalls) call.closeIfIdle();
      return new CallError("unreachable", `one user may have only ${callsPerUserMax} open calls`);
    }
    const pooled = this.#channelWithCapacity(pool, target);
    if (pooled === null) {
      for (const calls of pool.callsByUser.values()) for (const call of calls) call.closeIfIdle();
      return new CallError("unreachable", "too many calls on behalf of users are open");
    }
    const call = { closeIfIdle };
    this.#pools.set(key, pool);
    pool.callsByUser.set(user, userCalls.add(call));
    pooled.calls += 1;
    if (pooled.idleTimer !== null) this.#cancel(pooled.idleTimer);
    pooled.idleTimer = null;
    return this.#slotOf(pooled.channel, () => {
      userCalls.delete(call);
      if (userCalls.size === 0) pool.callsByUser.delete(user);
      pooled.calls -= 1;
      if (pooled.calls > 0) return;
      pooled.idleTimer = this.#after(channelIdleMsMax, () => {
        pooled.channel.close();
        pool.channels.delete(pooled);
        if (pool.channels.size === 0) this.#pools.delete(key);
      });
    });
  }

  close(): void {
    this.#isClosed = true;
    for (const timer of this.#pendingTimers) this.#cancel(timer);
    for (const { channels } of this.#pools.values()) {
      for (const { channel } of channels) channel.close();
    }
    this.#pools.clear();
  }

  #channelWithCapacity({ channels }: Pool<C>, target: Target): PooledChannel<C> | null {
    for (const pooled of channels) if (pooled.calls < callsPerChannelMax) return pooled;
    if (channels.size >= channelsPerBrokerMax) return null;
    const pooled = { channel: this.#open(target), calls: 0, idleTimer: null };
    channels.add(pooled);
    return pooled;
  }

  #slotOf(channel: C, free: () => void): CallSlot<C> {
    let isReleased = false;
    const once = (action: () => void) => (): void => {
      if (!isReleased) action();
      isReleased = true;
    };
    return {
      channel,
      release: once(free),
      releaseCancelled: once(() => void this.#after(cancelledCallMs, free)),
    };
  }

  /** Starts a timer that `close` cancels. Returns null after `close`. */
  #after(delayMs: number, callback: () => void): Timer | null {
    if (this.#isClosed) return null;
    const timer = this.#timers.after(delayMs, () => {
      this.#pendingTimers.delete(timer);
      callback();
    });
    this.#pendingTimers.add(timer);
    return timer;
  }

  #cancel(timer: Timer): void {
    timer.cancel();
    this.#pendingTimers.delete(timer);
  }
}
