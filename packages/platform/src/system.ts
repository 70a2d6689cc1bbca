import { type Clock, type Rng, type Timers, withLongWaits } from "@sordini/base";

/** The clocks of this process. */
export const systemClock: Clock = {
  monotonicMs: () => performance.now(),
  wallMs: () => Date.now(),
};

/** Node's timers, extended to delays of any length. */
export const systemTimers: Timers = withLongWaits({
  after: (delayMs, callback) => {
    const timer = setTimeout(callback, delayMs);
    return { cancel: () => clearTimeout(timer) };
  },
  soon: (callback) => {
    setImmediate(callback);
  },
});

/** This generator only adds jitter to retries, so it need not be cryptographically secure. */
export const systemRng: Rng = { uint32: () => Math.floor(Math.random() * 2 ** 32) };
