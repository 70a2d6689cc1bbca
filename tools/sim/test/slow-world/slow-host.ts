import type { Chance } from "@sordini/toolkit/chance";
import type { SimCluster } from "../../src/cluster/sim-cluster.ts";
import { FaultProxy } from "../cluster/fault-proxy.ts";
import { withRetriableError } from "./retriable-errors.ts";

/** What makes a world slow. */
export interface Conditions {
  /** Each response arrives after 0.3 to 3 s. */
  readonly delays?: boolean;
  /** The event loop blocks for up to 30 s at a time. */
  readonly blocks?: boolean;
  /** The process is frozen for up to 100 s, and its connections are dropped silently meanwhile. */
  readonly freezes?: boolean;
  /** One response in eight has a retriable error, although its request has taken effect. */
  readonly errors?: boolean;
  /** One request in 25 arrives up to 70 s late, even after the client has closed its connection. */
  readonly lateRequests?: boolean;
}

const pausesMax = 3;

/** Returns a client's process and sockets, to which the conditions apply. */
export function slowHost(cluster: SimCluster, conditions: Conditions, chance: Chance): FaultProxy {
  const { lateRequests, errors, delays, blocks, freezes } = conditions;
  const proxy = new FaultProxy(cluster, {
    onRequest: (_, frame) => ({
      frame,
      delayMs: lateRequests && chance.isHit(1 / 25) ? chance.within(3_000, 70_000) : 0,
    }),
    onResponse: (request, frame) => ({
      frame: errors && chance.isHit(1 / 8) ? withRetriableError(request, frame, chance) : frame,
      delayMs: delays ? chance.within(300, 3_000) : 0,
    }),
  });
  if (blocks || freezes) void pauseRepeatedly(proxy, conditions, chance);
  return proxy;
}

async function pauseRepeatedly(proxy: FaultProxy, { freezes, delays }: Conditions, chance: Chance) {
  for (let count = 0; count < pausesMax; count++) {
    // Between two pauses, the client has the time for a few requests.
    const gapMs = count === 0 ? 0 : delays ? 30_000 : 5_000;
    await proxy.sleep(gapMs + chance.within(0, delays ? 30_000 : 5_000));
    if (freezes) proxy.dropConnections();
    await proxy.pause(chance.within(1_000, freezes ? 100_000 : 30_000));
  }
}
