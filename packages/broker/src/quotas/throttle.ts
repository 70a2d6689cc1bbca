import type { Millis } from "@sordini/base";
import type { ClientQuotaKey } from "@sordini/metadata";

/** A running delay, which `ClientQuotas` ends. */
export interface Delay {
  remainingMs(): Millis;
  cancel(): void;
}

/**
 * Tells a listener when one connection or stream has to pause because of a quota (KIP-219). The
 * listener passes it with each request, and starts no new request while it is active.
 */
export class Throttle {
  readonly #delays = new Map<ClientQuotaKey, Delay>();
  /** The quotas whose delay has passed, and that have not been charged since. */
  readonly #waitedFor = new Set<ClientQuotaKey>();
  #onOver: (() => void) | null = null;
  #isClosed = false;

  get isActive(): boolean {
    return this.#delays.size > 0;
  }

  /** The whole milliseconds until the pause ends, or 0 if there is none. */
  get remainingMs(): Millis {
    let longestMs = 0;
    for (const delay of this.#delays.values()) {
      longestMs = Math.max(longestMs, Math.round(delay.remainingMs()));
    }
    return longestMs;
  }

  /** Calls back when the pause ends, but never synchronously. It replaces an earlier callback. */
  onceOver(callback: () => void): void {
    this.#onOver = callback;
  }

  /** Cancels all delays without calling back. A listener calls it when its connection closes. */
  close(): void {
    this.#isClosed = true;
    for (const delay of this.#delays.values()) delay.cancel();
    this.#delays.clear();
  }

  /**
   * Returns whether the connection has waited since it last used the quota. If so, its next request
   * is served even if others have run up new debt. Otherwise they could starve it.
   */
  hasWaitedFor(key: ClientQuotaKey): boolean {
    return this.#waitedFor.has(key);
  }

  /** Records that the connection has used the quota. */
  onCharged(key: ClientQuotaKey): void {
    this.#waitedFor.delete(key);
  }

  /** Pauses the connection until the delay that `start` returns calls back. */
  pause(key: ClientQuotaKey, start: (onOver: () => void) => Delay): void {
    if (this.#isClosed) return;
    this.#delays.get(key)?.cancel();
    const delay = start(() => this.#onDelayOver(key));
    this.#delays.set(key, delay);
  }

  #onDelayOver(key: ClientQuotaKey): void {
    this.#delays.delete(key);
    this.#waitedFor.add(key);
    if (this.isActive) return;
    const callback = this.#onOver;
    this.#onOver = null;
    callback?.();
  }
}
