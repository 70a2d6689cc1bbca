import { bounded } from "@sordini/base";
import { anonymousPrincipal, type Caller } from "@sordini/broker";
import type { Origin } from "@sordini/rpc";

/** Says who asks, in the core's terms. */
export type CallerOf = (origin: Origin) => Caller;

/** For what comes by one listener. */
export function callersBy(listener: string): CallerOf {
  return (origin) => ({
    address: origin.getPeer(),
    listener,
    clientId: clientIdOf(origin),
    principal: anonymousPrincipal,
  });
}

/** gRPC's libraries write what the program calls itself before their own name. */
function clientIdOf({ metadata }: Origin): string {
  const [agent = ""] = metadata.get("user-agent");
  // Bounded: 16 KiB of "grpc-" would take 50 ms, at each call.
  return bounded(String(agent).replace(/ ?grpc-[a-z-]{1,32}\/.*$/, ""));
}
