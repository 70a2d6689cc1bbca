import { formatEndpoint } from "@sordini/base";
import { CallError } from "@sordini/rpc";
import { ConnectionError, SordiniError } from "../errors.ts";
import { streamsPerConnectionMax } from "../limits.ts";
import type { Connection, Transport } from "../runtime/transport.ts";
import type { Address } from "../runtime/address.ts";
import { fromCallError } from "./call-errors.ts";

/**
 * Small questions have a connection of their own, so that they never wait behind record data; and
 * so have members of groups, who lose their partitions with it.
 */
export type ConnectionKind = "control" | "data" | "session";

/** A connection, and the streams that are open on it; each call under way is one too. */
export interface Lane {
  readonly connection: Connection;
  streamCount: number;
}

/**
 * One connection of each kind to each broker, opened when it is first needed; and more for a client
 * with so many producers and consumers that a broker would not take their streams on one.
 */
export class Connections {
  readonly #transport: Transport;
  readonly #lanes = new Map<string, Lane[]>();
  /** Addresses where a broker has answered, the last one last. */
  readonly #reached = new Set<string>();
  #isClosed = false;

  constructor(transport: Transport) {
    this.#transport = transport;
  }

  /** One with room for another stream. Throws CLIENT_CLOSED after `close`. */
  to(address: Address, kind: ConnectionKind): Lane {
    if (this.#isClosed) throw new SordiniError("CLIENT_CLOSED", "the client is closed");
    const key = `${kind} ${formatEndpoint(address)}`;
    const lanes = this.#lanes.get(key) ?? [];
    const known = lanes.find(({ streamCount }) => streamCount < streamsPerConnectionMax);
    if (known !== undefined) return known;
    const lane = { connection: this.#transport.connect(address), streamCount: 0 };
    this.#lanes.set(key, [...lanes, lane]);
    return lane;
  }

  /** A broker has answered at this address. */
  reached(address: Address): void {
    const text = formatEndpoint(address);
    this.#reached.delete(text);
    this.#reached.add(text);
  }

  /**
   * The error of a call or stream to a leader's address. When other addresses have answered and
   * this one never did, it says so: that broker is down, or its listener advertises what clients
   * cannot reach.
   */
  explain(error: unknown, address: Address): SordiniError {
    const target = formatEndpoint(address);
    const explained = fromCallError(error, target);
    const answering = [...this.#reached].at(-1);
    const isUnreachable = error instanceof CallError && error.kind === "unreachable";
    if (!isUnreachable || answering === undefined || this.#reached.has(target)) return explained;
    const why =
      `the cluster answers at ${answering}, so this broker may be down; if it never could be ` +
      "reached from here, it advertises a wrong address (see advertised.listeners)";
    return new ConnectionError(`${explained.message}; ${why}`, { cause: error });
  }

  close(): void {
    this.#isClosed = true;
    for (const { connection } of [...this.#lanes.values()].flat()) connection.close();
    this.#lanes.clear();
  }
}
