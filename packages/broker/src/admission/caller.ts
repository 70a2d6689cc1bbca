import type { Millis } from "@sordini/base";

/** Identifies the client of a connection. All requests on one connection share one value. */
export interface Caller {
  /** The client's `host:port`. */
  readonly address: string;
  /** The monotonic time at which the connection's first request arrived, in Kafka's protocol. */
  readonly connectedAtMs?: Millis | undefined;
  /** The name of the listener that accepted the connection. */
  readonly listener: string;
  /** The name that the client reports, for logs and quotas. It is not authenticated. */
  readonly clientId: string;
  /** The authenticated identity in Kafka's notation, or `anonymousPrincipal`. */
  readonly principal: string;
  /**
   * Set if another broker calls on behalf of the client (docs/adr/0056): the name of that broker's
   * listener at which the client authenticated. `listener` is then the inter-broker listener.
   */
  readonly delegatedFrom?: string;
}

/**
 * The key by which budgets and schedulers tell clients apart: the connection's address. The number
 * of connections is limited, whereas a client could invent any number of client ids, or use up the
 * share of another client by copying its id.
 */
export type CallerId = Caller["address"];

/** The sender of a request, and how long it will wait for the response. */
export interface Call {
  readonly caller: Caller;
  readonly timeoutMs: Millis;
}
