import { ClusterClient } from "../../src/cluster-client.ts";
import type { ClientOptions } from "../../src/index.ts";
import { systemRuntime } from "../../src/runtime/system-runtime.ts";

export interface ClientWithClock {
  readonly client: ClusterClient;
  /** Advances the client's clock. */
  readonly advanceClock: (ms: number) => void;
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
  return {
    client: new ClusterClient(options, { ...real, clock }),
    advanceClock: (ms) => {
      advancedMs += ms;
    },
  };
}
