import {
  bounded,
  Budget,
  type Clock,
  type LogSink,
  RateLimitedLogger,
  type Timer,
  type Timers,
} from "@sordini/base";
import {
  anonymousPrincipal,
  type BrokerApi,
  brokerCommandLimits,
  type Caller,
  type CommandLimits,
} from "@sordini/broker";
import { type Budgets, Connection, type Transport } from "./connections/connection.ts";
import { dispatch, isProduce } from "./dispatch.ts";
import { FetchSessions } from "./fetch/fetch-sessions.ts";
import { FetchSessionCache } from "./fetch/session-cache.ts";
import { GroupCalls } from "./groups/group-calls.ts";
import * as limits from "./limits.ts";
import { TopicCreator } from "./topic-creator.ts";

export interface KafkaServerOptions {
  /** The name under which clients find leaders: that of the listener by which they came. */
  readonly listener: string;
  readonly log: LogSink;
  /** Shared by all listeners of a process. */
  readonly budgets: Budgets;
  readonly clock: Clock;
  readonly timers: Timers;
  /** `socket.request.max.bytes`. */
  readonly requestBytesMax: number;
  /** A connection without a request is closed after this long. */
  readonly idleMsMax: number;
}

/** Creates `Budgets.atWork`. All listeners of a process share one, as they share its memory. */
export function createRequestBudget(): Budget<object> {
  return new Budget({
    total: limits.atWorkRoomBytes,
    perClient: limits.atWorkPerConnectionRoomBytes,
    reserved: limits.atWorkShareBytes,
    eviction: {
      subject: "Requests in flight",
      total: limits.atWorkBytesMax,
      perClient: limits.atWorkPerConnectionBytesMax,
    },
  });
}

/** What all connections of the listener share. */
interface Core {
  readonly broker: BrokerApi;
  readonly topicCreator: TopicCreator;
  readonly commands: CommandLimits;
}

/** A connection that somebody else has accepted. */
export interface Accepted {
  readonly transport: Transport;
  /** `host:port` of its other end. */
  readonly address: string;
  /** Hears when it has no request any more (true) or has one again; it has none at first. */
  readonly onIdle: (isIdle: boolean) => void;
}

/** Kafka's protocol over connections that somebody else accepts. */
export class KafkaServer {
  readonly #options: KafkaServerOptions;
  readonly #lines: RateLimitedLogger;
  readonly #fetchSessionCache = new FetchSessionCache();
  readonly #connections = new Set<Served>();
  #sweep: Timer;
  #core: Core | null = null;

  constructor(options: KafkaServerOptions) {
    this.#options = options;
    const now = () => options.clock.monotonicMs();
    this.#lines = new RateLimitedLogger({ log: options.log, now, pauseMs: limits.closingLogMsMin });
    this.#sweep = this.#scheduleSweep();
  }

  /** Connections are served from now on; earlier ones are closed, and come back. */
  open(broker: BrokerApi): void {
    this.#core = {
      broker,
      topicCreator: new TopicCreator(broker),
      commands: brokerCommandLimits(broker.wideCommands),
    };
  }

  /** Serves a connection from its first byte: hand over what comes by `receive`. */
  serve({ transport, address, onIdle }: Accepted): Pick<Connection, "receive" | "closed"> {
    const core = this.#core;
    if (core === null) {
      transport.destroy();
      return { receive: ignore, closed: ignore };
    }
    const { listener, requestBytesMax, budgets, clock, timers } = this.#options;
    const { broker } = core;
    const callerOf = callersAt(address, listener);
    const caller = callerOf("");
    const fetchSessions = new FetchSessions(broker, caller, this.#fetchSessionCache);
    const groupCalls = new GroupCalls(broker.groups);
    const isClosed = (): boolean => !this.#connections.has(served);
    const surroundings = { ...core, fetchSessions, groupCalls, callerOf, timers, isClosed };
    const connection = new Connection({
      ...{ transport, budgets, requestBytesMax },
      serve: (frame, pipelining) => dispatch(frame, surroundings, pipelining),
      isProduce,
      canAccept: () => broker.canAccept(caller),
      onceAccepting: (callback) => broker.onceAccepting(caller, callback),
      onIdle: (isIdle) => {
        served.idleSinceMs = isIdle ? clock.monotonicMs() : Number.POSITIVE_INFINITY;
        onIdle(isIdle);
      },
      onRefused: (reason) => {
        const logMessage = "closed a connection of a Kafka client";
        this.#lines.report("closed", { logMessage, fields: { listener, address, reason } });
      },
      onClosed: () => {
        fetchSessions.close();
        groupCalls.close();
        this.#connections.delete(served);
      },
    });
    const served: Served = { connection, transport, idleSinceMs: clock.monotonicMs() };
    this.#connections.add(served);
    return connection;
  }

  /** Ends every connection at once. */
  close(): void {
    this.#sweep.cancel();
    for (const { transport } of this.#connections) transport.destroy();
  }

  #scheduleSweep(): Timer {
    const { timers, idleMsMax } = this.#options;
    return timers.after(Math.min(limits.idleSweepMsMax, idleMsMax / 4), () => {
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

interface Served {
  readonly connection: Connection;
  readonly transport: Transport;
  /** Infinity while it has a request. */
  idleSinceMs: number;
}

/** The same value until the client calls itself otherwise. */
function callersAt(address: string, listener: string): (clientId: string) => Caller {
  let caller: Caller = { address, listener, clientId: "", principal: anonymousPrincipal };
  return (clientId) => {
    if (clientId !== caller.clientId) caller = { ...caller, clientId: bounded(clientId) };
    return caller;
  };
}

function ignore(): void {
  // The connection is closed.
}
