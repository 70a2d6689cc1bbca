import type { Millis } from "./types.ts";
import type { Timers } from "./ports.ts";

/** The longest delay of a Node timer. Node treats a longer delay as one millisecond. */
const timerMsMax: Millis = 2 ** 31 - 1;

/**
 * Wraps `timers` so that they support any delay, including Infinity, by chaining several timers.
 * Settings often use Java's Long.MAX_VALUE to mean "never".
 */
export function withLongWaits(timers: Timers): Timers {
  return {
    soon: (callback) => timers.soon(callback),
    after(delayMs, callback) {
      if (delayMs <= timerMsMax) return timers.after(delayMs, callback);
      let leftMs = delayMs;
      const wait = () => {
        const pieceMs = Math.min(leftMs, timerMsMax);
        leftMs -= pieceMs;
        return timers.after(pieceMs, leftMs > 0 ? () => (timer = wait()) : callback);
      };
      let timer = wait();
      return { cancel: () => timer.cancel() };
    },
  };
}
