// An application's tests may replace the global timers with fake ones. The brokers still run in
// real time, so batching, heartbeats and timeouts must too.

import { performance } from "node:perf_hooks";
import * as nodeTimers from "node:timers";
import { type Clock, type Timers, withLongWaits } from "@sordini/base";

// Some libraries also patch the module, so its functions are copied when the SDK is loaded.
const { setTimeout, clearTimeout, setImmediate } = nodeTimers;

/** A clock and timers that ignore fake timers. Only record timestamps follow a fake `Date`. */
export const realTime: { readonly clock: Clock; readonly timers: Timers } = {
  clock: { monotonicMs: () => performance.now(), wallMs: () => Date.now() },
  timers: withLongWaits({
    after: (delayMs, callback) => {
      const timer = setTimeout(callback, delayMs);
      return { cancel: () => clearTimeout(timer) };
    },
    soon: (callback) => void setImmediate(callback),
  }),
};
