import type { Timers } from "@sordini/base";
import { ClusterClient } from "../../src/api/cluster-client.ts";
import type { ClientOptions } from "../../src/index.ts";
import { senderTickMs } from "../../src/limits.ts";
import { systemRuntime } from "../../src/runtime/system-runtime.ts";

export interface ClientWithClock {
  readonly client: ClusterClient;
  /** Advances the client's clock. */
  readonly advanceClock: (ms: number) => void;
  /** Also runs the producers' periodic checks, so that the time does not count as a freeze. */
  readonly passTime: (ms: number) => void;
}

/**
 * Creates a client with real sockets and a clock that the test can advance. Tests can then use long
 * deadlines, which never expire by accident on a slow machine.
 */
export function clientWithClock(options: ClientOptions): ClientWithClock {
  const real = systemRuntime({ connectTimeoutMs: 3_000 });
  let advancedMs = 0;
  const clock = {
    monotonicMs: () => real.clock.monotonicMs() + advancedMs,
    wallMs: () => real.clock.wallMs() + advancedMs,
  };
  const ticks = new Set<() => void>();
  const timers: Timers = {
    ...real.timers,
    after(delayMs, callback) {
      if (delayMs !== senderTickMs) return real.timers.after(delayMs, callback);
      const cancel = (): void => {
        ticks.delete(tick);
        timer.cancel();
      };
      const tick = (): void => {
        cancel();
        callback();
      };
      const timer = real.timers.after(delayMs, tick);
      ticks.add(tick);
      return { cancel };
    },
  };
  return {
    passTime: (ms) => {
      for (let leftMs = ms; leftMs > 0; leftMs -= 500) {
        advancedMs += Math.min(leftMs, 500);
        for (const tick of Array.from(ticks)) if (ticks.has(tick)) tick();
      }
    },
    client: new ClusterClient(options, { ...real, clock, timers }),
    advanceClock: (ms) => {
      advancedMs += ms;
    },
  };
}
