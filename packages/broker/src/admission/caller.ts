import type { Millis } from "@sordini/base";

/** Identifies the client of a connection. All requests on one connection share one value. */
export interface Caller {
  /** `host:port` of the connection's other end; some work is shared out between hosts first. */
  readonly address: string;
  /** The listener of this broker on which it came. */
  readonly listener: string;
  /** What the client calls itself: for people and for quotas, and no proof of anything. */
  readonly clientId: string;
  /** Who it has proven to be, as Kafka writes it; see `anonymous`. */
  readonly principal: string;
}

/** The principal of a client that has not authenticated, as Kafka names it. */
export const anonymousPrincipal = "User:ANONYMOUS";

/**
 * A caller as far as bounds are shared out: its address. Connections are bounded where they are
 * accepted; by a client id or a principal a stranger could take a share for each name he thinks of,
 * or all of somebody else's.
 */
export type CallerId = Caller["address"];

/** One question: who asks, and for how long the answer is of use to him. */
export interface Call {
  readonly caller: Caller;
  readonly timeoutMs: Millis;
}
