import type { Clock, Rng, Timers } from "@sordini/base";
import type { ClientLogger } from "../types/diagnostics.ts";
import type { Sockets } from "./sockets.ts";

/**
 * The client's only source of time, randomness and network access. Replacing it lets the same
 * client run in the deterministic simulator.
 */
export interface Runtime {
  readonly clock: Clock;
  readonly timers: Timers;
  /** Used for retry jitter and for choosing a sticky partition. */
  readonly rng: Rng;
  readonly sockets: Sockets;
  /** The application's logger, if it has passed one. It never throws. */
  readonly log?: ClientLogger;
  /** Prints one line on stderr, for a warning that must be seen even without a logger. */
  readonly printWarning?: (message: string) => void;
}
