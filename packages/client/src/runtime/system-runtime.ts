import { systemClock, systemRng, systemTimers } from "@sordini/platform/system";
import { GrpcTransport, type GrpcTransportOptions } from "./grpc-transport.ts";
import { nodeSockets } from "./node-sockets.ts";
import type { Runtime } from "./runtime.ts";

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
