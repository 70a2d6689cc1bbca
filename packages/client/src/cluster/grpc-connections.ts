import { formatEndpoint } from "@sordini/base";
import { CallError, streamsPerConnectionMax } from "@sordini/rpc";
import { ConnectionError, SordiniError } from "../errors.ts";
import type { Runtime } from "../runtime/runtime.ts";
import type { Connection } from "../runtime/transport.ts";
import type { Address } from "../runtime/address.ts";
import { fromCallError } from "./call-errors.ts";
import { SecurityFailures } from "./security-failures.ts";

/**
 * Control requests use their own connection so that they never queue behind record data. Group
 * sessions do too, because a member loses its partitions when its connection drops.
 */
export type ConnectionKind = "control" | "data" | "session";

/** A connection and its number of open streams. Each in-flight unary call counts as a stream. */
export interface PooledConnection {
  readonly connection: Connection;
  readonly securityFailures: SecurityFailures;
  streamCount: number;
}

/**
 * A pool with one lazily opened connection per broker and kind. It opens further connections when
 * the existing ones reach the stream limit.
 */
export class GrpcConnections {
  readonly #runtime: Runtime;
  readonly #requestTimeoutMs: number;
  /** The connections by address, and then by kind. */
  readonly #pools = new Map<string, Map<ConnectionKind, PooledConnection[]>>();
  /** Addresses that have responded, with the most recent one last. */
  readonly #reached = new Set<string>();
  /** Addresses that have been unreachable since their last response. */
  readonly #unreachable = new Set<string>();
  #isClosed = false;

  constructor(runtime: Runtime, requestTimeoutMs: number) {
    this.#runtime = runtime;
    this.#requestTimeoutMs = requestTimeoutMs;
  }

  /** Returns a connection that can take another stream. Throws CLIENT_CLOSED after `close`. */
  to(address: Address, kind: ConnectionKind): PooledConnection {
    if (this.#isClosed) throw new SordiniError("CLIENT_CLOSED", "The client is closed");
    const target = formatEndpoint(address);
    const pools = this.#pools.get(target) ?? new Map<ConnectionKind, PooledConnection[]>();
    const pool = pools.get(kind) ?? [];
    const known = pool.find(({ streamCount }) => streamCount < streamsPerConnectionMax / 2);
    if (known !== undefined) return known;
    const { transport, clock } = this.#runtime;
    const securityFailures = new SecurityFailures({
      clock,
      target,
      // Until a broker has responded, wrong settings are far more likely than a transient failure.
      toleranceMs: () => (this.#reached.size === 0 ? 0 : this.#requestTimeoutMs),
    });
    const pooled = { connection: transport.connect(address), securityFailures, streamCount: 0 };
    this.#pools.set(target, pools.set(kind, [...pool, pooled]));
    return pooled;
  }

  /**
   * Closes the connections to all other addresses, which would otherwise keep reconnecting to a
   * broker that has left the cluster. An address that is still in use is left for a later call.
   */
  retainOnly(addresses: readonly Address[]): void {
    const retained = new Set(addresses.map(formatEndpoint));
    for (const [target, pools] of this.#pools) {
      if (retained.has(target)) continue;
      const pooled = [...pools.values()].flat();
      if (pooled.some(({ streamCount }) => streamCount > 0)) continue;
      for (const { connection } of pooled) connection.close();
      this.#pools.delete(target);
      this.#unreachable.delete(target);
    }
  }

  /** Records that a broker responded at this address. */
  reached(address: Address): void {
    const text = formatEndpoint(address);
    const isFirst = !this.#reached.delete(text);
    const isBack = this.#unreachable.delete(text);
    this.#reached.add(text);
    if (isFirst || isBack) this.#runtime.log?.info({ address: text }, "Connected to a broker");
  }

  /** Records that a call or stream failed. An unreachable address is logged once per outage. */
  failed(address: Address, error: unknown): void {
    if (this.#isClosed || !(error instanceof CallError) || error.kind !== "unreachable") return;
    const text = formatEndpoint(address);
    if (this.#unreachable.has(text)) return;
    this.#unreachable.add(text);
    this.#runtime.log?.warn({ address: text, reason: error.message }, "A broker is unreachable");
  }

  /**
   * Converts the error of a call to an advertised address. If other addresses have responded but
   * this one never has, adds a hint: the broker is down, or `advertised.listeners` is wrong.
   */
  explain(error: unknown, address: Address): SordiniError {
    const target = formatEndpoint(address);
    const explained = fromCallError(error, target);
    const reachable = [...this.#reached].at(-1);
    const isUnreachable =
      error instanceof CallError && error.kind === "unreachable" && error.securityProblem === null;
    if (!isUnreachable || reachable === undefined || this.#reached.has(target)) return explained;
    const reason =
      `the cluster is reachable at ${reachable}, so this broker is either down or advertises ` +
      "an address that this client cannot reach (see advertised.listeners)";
    return new ConnectionError(`${explained.message}; ${reason}`, { cause: error });
  }

  close(): void {
    this.#isClosed = true;
    for (const pools of this.#pools.values()) {
      for (const { connection } of [...pools.values()].flat()) connection.close();
    }
    this.#pools.clear();
  }
}
