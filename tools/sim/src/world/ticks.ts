// The simulator itself needs the real event loop, so this is captured before it is forbidden.
const { setImmediate } = globalThis;

/** The callbacks per tick of the real event loop. Node drains microtasks between any two. */
const callbacksPerTick = 64;

/**
 * Waits until the microtask queue is empty. Callbacks are scheduled in bulk, because a tick of the
 * real event loop costs more than most simulated events.
 */
export class MicrotaskDrainer {
  #scheduled = 0;
  #waiter: (() => void) | null = null;

  /** Resolves after all pending microtasks and their follow-ups. Calls must not overlap. */
  drain(): Promise<void> {
    if (this.#scheduled === 0) {
      this.#scheduled = callbacksPerTick;
      for (let i = 0; i < callbacksPerTick; i++) setImmediate(this.#onCallback);
    }
    return new Promise((resolve) => {
      this.#waiter = resolve;
    });
  }

  readonly #onCallback = (): void => {
    this.#scheduled -= 1;
    const waiter = this.#waiter;
    this.#waiter = null;
    waiter?.();
  };
}
