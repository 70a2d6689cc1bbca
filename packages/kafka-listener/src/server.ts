import {
  Budget,
  type Clock,
  type LogSink,
  RateLimitedLogger,
  rejectionLogIntervalMs,
  type Timer,
  type Timers,
} from "@sordini/base";
import type { BrokerApi, ControllerApi } from "@sordini/broker";
import {
  alreadyAdmitted,
  type ConnectionAdmission,
  type ConnectionIdentity,
} from "@sordini/security";
import { plainRequestBytesMax } from "@sordini/wire";
import { type Budgets, Connection, type Transport } from "./connections/connection.ts";
import { BoundMember } from "./connections/bound-member.ts";
import { isProduce } from "./connections/frames.ts";
import { ConnectionLogin, type LoginOptions } from "./connections/login.ts";
import { type DecodedBudgets, RequestGate } from "./connections/request-gate.ts";
import { SlicedTransport } from "./connections/sliced-transport.ts";
import { dispatch } from "./dispatch.ts";
import { refusingMissingFeatures } from "./feature-operations.ts";
import { FetchSessions } from "./fetch/fetch-sessions.ts";
import { FetchSessionCache } from "./fetch/session-cache.ts";
import * as limits from "./limits.ts";

export interface KafkaServerOptions extends Pick<LoginOptions, "checkIdentity"> {
  /** The listener's name. Clients are given the endpoints of the listener that they use. */
  readonly listener: string;
  readonly log: LogSink;
  /** Shared by all listeners of a process. */
  readonly budgets: Budgets & RequestBudgets;
  readonly clock: Clock;
  readonly timers: Timers;
  /** `socket.request.max.bytes`. */
  readonly requestBytesMax: number;
  /** A connection without a request is closed after this long. */
  readonly idleMsMax: number;
}

export type RequestBudgets = Pick<Budgets, "inFlight"> & DecodedBudgets;

/** Creates the budgets for running requests, which all listeners of a process share. */
export function createRequestBudgets(): RequestBudgets {
  const byPrincipal = (total: number): Budget =>
    new Budget({
      total,
      principalOf: (principal) => principal,
      guaranteedFraction: limits.clientFraction,
    });
  const inFlight = new Budget<object>({
    total: limits.inFlightPauseBytes,
    perClient: limits.inFlightPauseBytes * limits.clientFraction,
    reserved: limits.reservedBytes,
    eviction: {
      subject: "Requests in flight",
      total: limits.inFlightBytesMax,
      perClient: plainRequestBytesMax,
    },
  });
  return {
    inFlight,
    decoded: byPrincipal(limits.decodedBytesMax),
    decodedReserve: byPrincipal(limits.decodedReserveBytes),
    waitingReserve: byPrincipal(limits.waitingReserveBytes),
  };
}

/** A connection that the server's acceptor has handed over. */
export interface Accepted extends Pick<LoginOptions, "relayed"> {
  readonly transport: Transport;
  /** The client's `host:port`. */
  readonly address: string;
  readonly identity: ConnectionIdentity;
  /** Default: `alreadyAdmitted`. */
  readonly admission?: ConnectionAdmission;
  /**
   * Called with true when the connection becomes idle, and with false when it has a request in
   * flight again. It starts idle.
   */
  readonly onIdle: (isIdle: boolean) => void;
  /** Called with the client id of each request. */
  readonly onClientId?: (clientId: string) => void;
}

/** Serves the Kafka protocol over any transport. */
export class KafkaServer {
  readonly #options: KafkaServerOptions;
  readonly #warnings: RateLimitedLogger;
  readonly #fetchSessionCache = new FetchSessionCache();
  readonly #connections = new Set<OpenConnection>();
  /** The connections whose sockets have closed but whose Produce requests wait, oldest first. */
  readonly #draining = new Set<Connection>();
  #sweep: Timer;
  #broker: BrokerApi | null = null;
  #controller: ControllerApi | undefined;

  constructor(options: KafkaServerOptions) {
    this.#options = options;
    const now = () => options.clock.monotonicMs();
    this.#warnings = new RateLimitedLogger({
      log: options.log,
      now,
      pauseMs: rejectionLogIntervalMs,
    });
    this.#sweep = this.#scheduleSweep();
  }

  /** Starts serving. Connections that arrive earlier are closed, and their clients reconnect. */
  open(node: BrokerApi | ControllerApi): void {
    this.#controller = "controllers" in node ? node : undefined;
    // `dispatch` gives a controller only the requests whose operations it has.
    const api = node as BrokerApi;
    this.#broker = this.#controller === undefined ? refusingMissingFeatures(api) : api;
  }

  /** Serves a connection. The caller passes all input to `receive` and reports `closed`. */
  serve(accepted: Accepted): Pick<Connection, "receive" | "closed"> {
    const onSliceSent = (): void => connection.onSliceSent();
    const transport = new SlicedTransport(accepted.transport, this.#options, onSliceSent);
    const { address, identity, relayed } = accepted;
    const { admission = alreadyAdmitted, onIdle, onClientId } = accepted;
    const broker = this.#broker;
    if (broker === null) {
      transport.destroy();
      return { receive: ignore, closed: ignore };
    }
    const { listener, requestBytesMax, budgets, clock, timers } = this.#options;
    const close = (reason: string): void => connection.end(reason);
    const connectedAtMs = clock.monotonicMs();
    const login = new ConnectionLogin({
      ...this.#options,
      identity,
      address,
      relayed,
      connectedAtMs,
      close,
    });
    const fetchSessions = new FetchSessions(broker, login, this.#fetchSessionCache);
    const pending = new Set<{ cancel(): void }>();
    const isClosed = (): boolean => !this.#connections.has(served);
    const gate = new RequestGate(broker, login, budgets);
    const { throttle } = gate;
    const member = new BoundMember();
    const node = { broker, clock, controller: this.#controller, gate, requestBytesMax };
    const shared = { ...node, fetchSessions, member, pending, login, throttle, timers, isClosed };
    const connection: Connection = new Connection({
      transport,
      budgets,
      portion: relayed?.portion,
      principal: () => login.caller.principal,
      requestBytesMax,
      admission,
      serve: (frame, pipelining) => {
        const response = dispatch(frame, shared, pipelining);
        onClientId?.(login.caller.clientId);
        return response;
      },
      isProduce,
      canAccept: (next) => gate.canAccept(next),
      onceAccepting: (callback) => gate.onceAccepting(callback),
      onIdle: (isIdle) => {
        served.idleSinceMs = isIdle ? clock.monotonicMs() : Number.POSITIVE_INFINITY;
        onIdle(isIdle);
      },
      onRejected: (reason) => {
        const logMessage = "Closed the connection of a Kafka client";
        this.#warnings.report("closed", { logMessage, fields: { listener, address, reason } });
      },
      onClosed: () => {
        gate.close();
        fetchSessions.close();
        member.onEnded({ message: "The connection has closed" });
        for (const request of pending) request.cancel();
        this.#connections.delete(served);
        this.#draining.delete(connection);
      },
    });
    const served: OpenConnection = { connection, transport, idleSinceMs: clock.monotonicMs() };
    this.#connections.add(served);
    const closed = (): void => {
      transport.discard();
      connection.closed();
      if (!isClosed()) this.#keepDraining(connection);
    };
    return { receive: (chunk) => connection.receive(chunk), closed };
  }

  /** Closes all connections immediately. */
  close(): void {
    this.#sweep.cancel();
    for (const { transport } of this.#connections) transport.destroy();
  }

  #keepDraining(connection: Connection): void {
    this.#draining.add(connection);
    if (this.#draining.size <= limits.drainingConnectionsMax) return;
    const [oldest] = this.#draining;
    oldest?.reject("Too many closed connections have Produce requests that are still waiting");
  }

  #scheduleSweep(): Timer {
    const { timers, idleMsMax } = this.#options;
    return timers.after(Math.min(limits.sweepIntervalMs, idleMsMax / 4), () => {
      this.#sweep = this.#scheduleSweep();
      this.#closeIdle();
    });
  }

  #closeIdle(): void {
    const idleSince = this.#options.clock.monotonicMs() - this.#options.idleMsMax;
    for (const { transport, idleSinceMs } of this.#connections) {
      if (idleSinceMs <= idleSince) transport.destroy();
    }
  }
}

interface OpenConnection {
  readonly connection: Connection;
  readonly transport: Transport;
  /** Infinity while a request is in flight. */
  idleSinceMs: number;
}

function ignore(): void {
  // The connection is closed.
}
