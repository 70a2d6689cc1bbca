import { type Clock, type Rng, type Timers, withLongWaits } from "@sordini/base";
import { GrpcTransport, type GrpcTransportOptions } from "./grpc-transport.ts";
import { nodeSockets } from "./node-sockets.ts";
import type { Runtime } from "./runtime.ts";

const systemClock: Clock = {
  monotonicMs: () => performance.now(),
  wallMs: () => Date.now(),
};

const systemTimers: Timers = withLongWaits({
  after: (delayMs, callback) => {
    const timer = setTimeout(callback, delayMs);
    return { cancel: () => clearTimeout(timer) };
  },
  soon: (callback) => {
    setImmediate(callback);
  },
});

const systemRng: Rng = { uint32: () => Math.floor(Math.random() * 0x1_0000_0000) };

/** Returns the runtime with the system clock, `Math.random` and gRPC. */
export function systemRuntime(options: GrpcTransportOptions): Runtime {
  return {
    clock: systemClock,
    timers: systemTimers,
    rng: systemRng,
    transport: new GrpcTransport(options),
    sockets: nodeSockets({
      connectTimeoutMs: options.connectTimeoutMs,
      tls: options.security?.tls,
    }),
  };
}
