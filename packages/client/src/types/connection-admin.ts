import type { ConnectionDescription } from "@sordini/model/calls";
import type { SordiniError } from "../errors.ts";

export type { ConnectionDescription } from "@sordini/model/calls";

/** Options for `listConnections`. */
export interface ConnectionFilter {
  /** The brokers to query. Default: all. */
  readonly nodeIds?: readonly number[] | undefined;
  /** Omits the connections that use TLS. Default: false. */
  readonly plaintextOnly?: boolean | undefined;
}

/** A result of `listConnections`. */
export interface BrokerConnections {
  readonly nodeId: number;
  /** The connections, with those in plaintext first. Empty if `error` is set. */
  readonly connections: readonly ConnectionDescription[];
  /** How many more connections matched than a broker lists in one response. */
  readonly omittedCount: number;
  /** Why the broker could not be queried, or null. */
  readonly error: SordiniError | null;
}
