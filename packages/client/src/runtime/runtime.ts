import type { Clock, Rng, Timers } from "@sordini/base";
import type { ClientLogger } from "../types/diagnostics.ts";
import type { Sockets } from "./sockets.ts";

/** The log fields for the operation that has been blocked longest and is still retrying. */
export type Waiting = {
  readonly topic: string | null;
  readonly partition: number | null;
  /** The total number of blocked partitions. */
  readonly partitions: number;
  readonly waitedMs: number;
  readonly attempts: number;
  /** The error code of the last attempt, or null if there has been no response yet. */
  readonly code: string | null;
  readonly reason: string;
};

/**
 * The client's only source of time, randomness and network access. Replacing it lets the same
 * client run in the deterministic simulator.
 */
export interface Runtime {
  readonly clock: Clock;
  readonly timers: Timers;
  /** Used for retry jitter and for choosing a sticky partition. */
  readonly rng: Rng;
  /** Returns an id that no other process has, even with the same seed. Default: one from `rng`. */
  readonly uniqueId?: () => string;
  readonly sockets: Sockets;
  /** The application's logger, if it has passed one. It never throws. */
  readonly log?: ClientLogger;
  /** Prints one line on stderr, for a warning that must be seen even without a logger. */
  readonly printWarning?: (message: string) => void;
  /** Receives the blocked operations of all of a client's parts. */
  readonly reportWait?: ((waiting: Waiting) => void) | undefined;
}
