import type { Clock, Rng, Timers } from "@sordini/base";
import type { Transport } from "./transport.ts";

/**
 * The client's only source of time, randomness and network access. Replacing it lets the same
 * client run in the deterministic simulator.
 */
export interface Runtime {
  readonly clock: Clock;
  readonly timers: Timers;
  /** Used for retry jitter and for choosing a sticky partition. */
  readonly rng: Rng;
  readonly transport: Transport;
}
