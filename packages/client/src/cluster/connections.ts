import { formatEndpoint } from "@sordini/base";
import { ConnectError } from "@sordini/security";
import { type Api, apis } from "@sordini/wire";
import { BrokerConnection, type BrokerConnectionOptions } from "../connection/broker-connection.ts";
import type { Capabilities } from "../connection/capabilities.ts";
import { ConnectionPool } from "../connection/connection-pool.ts";
import { type Request, type Response, wasNotSent } from "../connection/request.ts";
import { ConnectionError, SordiniError, TimeoutError } from "../errors.ts";
import type { Address } from "../runtime/address.ts";
import type { Runtime } from "../runtime/runtime.ts";
import { targetOf } from "../runtime/sockets.ts";
import { ClusterIdentity, OtherClusterError } from "./cluster-identity.ts";
import { metadataRequest } from "./metadata-request.ts";
import { ReconnectBackoff } from "./reconnect-backoff.ts";
import { securityError } from "./security-failures.ts";

export interface ConnectionsOptions extends Pick<BrokerConnectionOptions, "clientId" | "sasl"> {
  readonly bootstrap: readonly Address[];
  readonly requestTimeoutMs: number;
}

/** The callbacks must not throw, so wrap them in a `Guard`. */
export type ConnectionEvents = Pick<BrokerConnectionOptions, "onReady" | "onResponse" | "onClosed">;

/** What the client knows about one address. */
interface Peer {
  readonly target: string;
  readonly open: Set<BrokerConnection>;
  /** Metadata requests have their own pool, so that a failover never waits for admin requests. */
  readonly metadataPool: ConnectionPool;
  readonly pool: ConnectionPool;
  readonly backoff: ReconnectBackoff;
  hasResponded: boolean;
  /** Whether a connection has failed to open since the last response. */
  isUnreachable: boolean;
  /** Whether a connection ended before its first response, as one without a login does. */
  suspectsLogin: boolean;
}

/** Owns all connections of a client, and explains why they fail. */
export class Connections {
  /** Null until a connection has become ready. */
  latestCapabilities: Capabilities | null = null;
  /** When a call to any broker first failed, or Infinity if a broker has responded since. */
  failingSinceMs = Infinity;
  /** Set for good once the cluster has been replaced. Every connection then fails with it. */
  failure: SordiniError | null = null;
  readonly #identity: ClusterIdentity;
  readonly #runtime: Runtime;
  readonly #options: ConnectionsOptions;
  readonly #peers = new Map<string, Peer>();
  /** The address that has responded most recently. */
  #reachable: string | null = null;
  /** When a broker reported that there is no active controller, if that is the latest report. */
  #lackedControllerAtMs = -Infinity;
  #isClosed = false;

  constructor(runtime: Runtime, options: ConnectionsOptions) {
    this.#runtime = runtime;
    this.#options = options;
    this.#identity = new ClusterIdentity(options.bootstrap);
  }

  /** Sends one request on a pooled connection, once. Rejects like `BrokerConnection.request`. */
  request<A extends Api>(address: Address, request: Request<A>): Promise<Response<A>> {
    const { metadataPool, pool } = this.#peerAt(address);
    const { key } = request.api;
    const pending = (key === apis.metadata.key ? metadataPool : pool).request(request);
    if (key !== apis.metadata.key && key !== apis.describeCluster.key) return pending;
    return pending.then((response) => {
      this.#noteController(request.api, response);
      return response;
    });
  }

  /**
   * Opens a connection that the caller owns and must close, for requests that are pipelined, that
   * wait in the broker, or that belong to a session. Throws CLIENT_CLOSED after `close`.
   */
  open(address: Address, events: ConnectionEvents = {}): BrokerConnection {
    if (this.#isClosed) throw clientClosed();
    const peer = this.#peerAt(address);
    const knownFailure = this.failure === null ? peer.backoff.takeAttempt() : notAttempted;
    let awaitsFirstResponse = false;
    const connection: BrokerConnection = new BrokerConnection({
      ...this.#options,
      runtime: this.#runtime,
      address,
      suspectsLogin: peer.suspectsLogin,
      knownFailure,
      verify: async (exchange, capabilities) => {
        awaitsFirstResponse = true;
        if (capabilities.clusterId !== "") return this.#identity.check(capabilities.clusterId);
        if (capabilities.versionOf(apis.metadata) === null) return; // This is a controller.
        this.#identity.check((await exchange(apis.metadata, metadataRequest([]))).clusterId);
      },
      explain: (reason) => {
        if (knownFailure === null) this.failure ??= this.#identity.onFailed(address, reason);
        if (this.failure !== null) return this.failure;
        const error = this.#explain(peer, reason);
        // A final error ends the retries, and the next call may have other credentials.
        if (!error.retriable) peer.backoff.reset();
        else if (knownFailure === null) peer.backoff.failed(reason);
        return error;
      },
      onReady: (capabilities) => {
        peer.backoff.reset();
        this.latestCapabilities = capabilities;
        events.onReady?.(capabilities);
      },
      onResponse: (throttleTimeMs) => {
        this.failingSinceMs = Infinity;
        this.#identity.onResponse();
        if (awaitsFirstResponse) this.#onReached(peer);
        awaitsFirstResponse = false;
        events.onResponse?.(throttleTimeMs);
      },
      onClosed: (error) => {
        peer.suspectsLogin ||= awaitsFirstResponse && error instanceof ConnectionError;
        peer.open.delete(connection);
        events.onClosed?.(error);
      },
    });
    peer.open.add(connection);
    return connection;
  }

  /** Allows a connection at once, because the cluster reports that the broker has returned. */
  resetBackoff(address: Address): void {
    this.#peers.get(formatEndpoint(address))?.backoff.reset();
  }

  /** Closes the idle connections to all other addresses, and forgets those that are not in use. */
  retainOnly(addresses: readonly Address[]): void {
    this.#identity.setAddresses(addresses);
    const retained = new Set(addresses.map(formatEndpoint));
    for (const [target, { metadataPool, pool, open }] of this.#peers) {
      if (retained.has(target)) continue;
      metadataPool.closeIdle();
      pool.closeIdle();
      if (open.size === 0) this.#peers.delete(target);
    }
  }

  /** Rejects every pending and later request with CLIENT_CLOSED. */
  close(): void {
    this.#isClosed = true;
    for (const { open } of this.#peers.values()) {
      for (const connection of open) connection.close(clientClosed());
    }
  }

  #peerAt(address: Address): Peer {
    const key = formatEndpoint(address);
    const known = this.#peers.get(key);
    if (known !== undefined) return known;
    const runtime = this.#runtime;
    const target = targetOf(runtime, address);
    const explain = <Thrown>(error: Thrown) => this.#explainTimeout(error);
    const poolOptions = { runtime, target, open: () => this.open(address), explain };
    const peer: Peer = {
      target,
      open: new Set(),
      metadataPool: new ConnectionPool(poolOptions),
      pool: new ConnectionPool(poolOptions),
      backoff: new ReconnectBackoff(runtime),
      hasResponded: false,
      isUnreachable: false,
      suspectsLogin: false,
    };
    this.#peers.set(key, peer);
    return peer;
  }

  #onReached(peer: Peer): void {
    if (!peer.hasResponded || peer.isUnreachable) {
      this.#runtime.log?.info({ address: peer.target }, "Connected to a broker");
    }
    this.#reachable = peer.target;
    peer.hasResponded = true;
    peer.isUnreachable = false;
    peer.suspectsLogin = false;
  }

  /** Other clusters name an arbitrary broker as the controller, or none. */
  #noteController({ key }: Api, response: unknown): void {
    const described = response as Response<typeof apis.describeCluster>;
    const { activeControllerId } = response as Response<typeof apis.metadata>;
    const controllerId = key === apis.metadata.key ? activeControllerId : described.controllerId;
    if (!this.latestCapabilities?.isSordini || described.errorCode || controllerId === undefined)
      return;
    this.#lackedControllerAtMs = controllerId < 0 ? this.#runtime.clock.monotonicMs() : -Infinity;
  }

  /** Without a quorum, a running broker waits for the dead ones, so it must not be blamed. */
  #explainTimeout<Thrown>(error: Thrown): Thrown | TimeoutError {
    const ageMs = this.#runtime.clock.monotonicMs() - this.#lackedControllerAtMs;
    const isRecent = ageMs <= 2 * this.#options.requestTimeoutMs;
    if (!(error instanceof TimeoutError && isRecent)) return error;
    const message =
      "The request timed out while the cluster had no active controller, so its quorum may be lost";
    // The original cause tells the caller that the request was never sent.
    return new TimeoutError(message, { cause: wasNotSent(error) ? error.cause : error });
  }

  /** Names the likely fix, and logs an unreachable address once per outage. */
  #explain(peer: Peer, cause: ConnectError): SordiniError {
    const { target } = peer;
    if (!peer.isUnreachable) {
      this.#runtime.log?.warn(
        { address: target, reason: cause.message },
        "A broker is unreachable",
      );
    }
    peer.isUnreachable = true;
    if (cause.problem !== null) {
      const hasWorked = this.#reachable !== null;
      return securityError({ problem: cause.problem, cause, target, hasWorked });
    }
    const message = `${target}: ${cause.message}`;
    const isKnown = peer.hasResponded || cause instanceof OtherClusterError;
    if (this.#reachable === null || this.#reachable === target || isKnown)
      return new ConnectionError(message, { cause });
    const hint =
      "that broker is either down or advertises an address that this client cannot reach " +
      "(see advertised.listeners)";
    return new ConnectionError(`${message}; ${hint}`, { cause });
  }
}

const notAttempted = new ConnectError(null, "the client has failed");

function clientClosed(): SordiniError {
  return new SordiniError("CLIENT_CLOSED", "The client is closed");
}
