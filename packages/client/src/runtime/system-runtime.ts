import { systemRng } from "@sordini/platform/system";
import { type NodeSocketsOptions, nodeSockets } from "./node-sockets.ts";
import type { Runtime } from "./runtime.ts";
import { realTime } from "./real-time.ts";

/** Returns the runtime with the system clock, `Math.random` and TCP sockets. */
export function systemRuntime(options: NodeSocketsOptions): Runtime {
  return {
    ...realTime,
    rng: systemRng,
    uniqueId: () => crypto.randomUUID(),
    sockets: nodeSockets(options),
    printWarning: (message) => console.warn(`sordini: ${message}`),
  };
}
