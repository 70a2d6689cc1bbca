import type { ServerHttp2Session, ServerHttp2Stream } from "node:http2";
import type { IncomingHttpHeaders } from "node:http2";
import type { Duplex } from "node:stream";
import {
  type ConnectionInjector,
  logVerbosity,
  Server,
  ServerCredentials,
  type ServerInterceptingCall,
  type ServerInterceptor,
  setLogVerbosity,
} from "@grpc/grpc-js";
import { assert, type LogSink } from "@sordini/base";
import {
  type Handlers,
  keepaliveTimeMs,
  keepaliveTimeoutMs,
  type Method,
  type ServerStream,
  streamsPerConnectionMax,
} from "@sordini/rpc";
import {
  adminService,
  clientService,
  controllerService,
  implementation,
  messageBytesMax,
  raftService,
  readDescriptorSet,
  transactionPeerService,
  transactionService,
} from "@sordini/rpc";
import { type Budgets, createBudgets } from "./connections/budgets.ts";
import { type Accepted, Connection } from "./connections/connection.ts";
import { compressionUnsupported, StreamGuard } from "./connections/stream-guard.ts";
import { InputGuard, silentLog } from "./input-guard.ts";
import {
  consumeMessageBytesMax,
  controlMessageBytesMax,
  headerBytesMax,
  openedStreamBytes,
  receiveWindowBytes,
  streamResetsMax,
  streamsPerPeerMax,
} from "./limits.ts";
import { installHttp2Hooks } from "./connections/internals.ts";

// The server logs errors itself, so grpc-js must not print them a second time.
setLogVerbosity(logVerbosity.NONE);

/** The message size limits by method path. All other methods have `controlMessageBytesMax`. */
const messageLimits: ReadonlyMap<string, number> = new Map([
  [clientService.produce.path, messageBytesMax],
  [clientService.consume.path, consumeMessageBytesMax],
  [controllerService.forward.path, consumeMessageBytesMax],
  [transactionPeerService.exchange.path, consumeMessageBytesMax],
  [raftService.deliver.path, messageBytesMax],
]);

/**
 * The unary methods that are exempt from `responsesInFlightMax`. They mostly wait for other
 * nodes, and the broker has its own budgets for them. Under that limit, 200 concurrent calls would
 * wait for a dozen commits in a row.
 */
const commandPaths: ReadonlySet<string> = new Set(
  [
    adminService.createTopics,
    adminService.deleteTopics,
    adminService.createPartitions,
    adminService.alterConfigs,
    adminService.electLeaders,
    adminService.unregisterBroker,
    clientService.deleteRecords,
    clientService.initProducer,
    adminService.finalizeMetadataVersion,
    transactionService.initTransactions,
    transactionService.commitOffsets,
    transactionService.endTransaction,
  ].map(({ path }) => path),
);

export interface GrpcServerOptions {
  /** Receives warnings about malformed requests. */
  readonly log?: LogSink;
  /** Shared by all servers of a process. */
  readonly budgets?: Budgets;
  /** A connection without a call is closed after this long. Default: never. */
  readonly idleMsMax?: number;
  /** Whether only other nodes connect. Their messages are never queued. Default: false. */
  readonly isForPeers?: boolean;
}

/** Serves gRPC over any Duplex stream. Services must be added before the first call. */
export class GrpcServer {
  readonly #server: Server;
  readonly #inputGuard: InputGuard;
  readonly #budgets: Budgets;
  readonly #isForPeers: boolean;
  readonly #connections = new Map<ServerHttp2Session, Connection>();
  /** The connections by the address that `getPeer` of grpc-js returns. */
  readonly #byPeer = new Map<string, Connection>();
  readonly #unaryPaths = new Set<string>();
  /** The methods that other nodes call on a server that also serves clients. */
  readonly #peerPaths = new Set<string>();
  /** Connections that were admitted as those of other nodes, and may call only `#peerPaths`. */
  readonly #peerConnections = new WeakSet<Connection>();
  /** The guard of the stream that is currently being handed to grpc-js. */
  #currentGuard: StreamGuard | null = null;
  /** The connection that is currently being handed to grpc-js. */
  #accepted: (Accepted & { readonly isPeer: boolean }) | null = null;
  readonly #injector: ConnectionInjector;

  constructor(options: GrpcServerOptions = {}) {
    const { log = silentLog, budgets = createBudgets(), idleMsMax, isForPeers = false } = options;
    this.#inputGuard = new InputGuard(log);
    this.#budgets = budgets;
    this.#isForPeers = isForPeers;
    this.#server = new Server({
      "grpc.max_receive_message_length": messageBytesMax,
      "grpc.max_send_message_length": -1,
      "grpc.max_concurrent_streams": isForPeers ? streamsPerPeerMax : streamsPerConnectionMax,
      "grpc.enable_channelz": 0, // Channelz keeps a trace of every connection and call.
      "grpc.keepalive_time_ms": keepaliveTimeMs,
      "grpc.keepalive_timeout_ms": keepaliveTimeoutMs,
      ...(idleMsMax === undefined ? {} : { "grpc.max_connection_idle_ms": idleMsMax }),
      interceptors: [this.#interceptor],
    });
    const hasHooks = installHttp2Hooks(this.#server, {
      options: { streamResetBurst: streamResetsMax, streamResetRate: streamResetsMax / 4 },
      settings: { initialWindowSize: receiveWindowBytes, maxHeaderListSize: headerBytesMax },
      onSession: (session) => this.#onSession(session),
      onStream: (stream, headers, serve) => this.#onStream(stream, headers, serve),
    });
    if (!hasHooks)
      log.error("Unsupported version of @grpc/grpc-js: per-stream limits are disabled");
    this.#injector = this.#server.createConnectionInjector(ServerCredentials.createInsecure());
  }

  /** Adds a service for clients. */
  add<Service extends Record<string, Method>>(service: Service, handlers: Handlers<Service>): void {
    for (const { path, requestStream, responseStream } of Object.values(service)) {
      if (!requestStream && !responseStream) this.#unaryPaths.add(path);
    }
    const guarded = this.#inputGuard.guard(service, this.#closeOnError(service, handlers));
    const served = implementation(service, guarded, (peer, work) =>
      this.#budgets.unaryCalls.enqueue(this.#byPeer.get(peer) ?? this, work),
    );
    this.#server.addService(service as never, served);
  }

  /** Adds a service for other nodes. Its messages never wait behind those of clients. */
  addForPeers<Service extends Record<string, Method>>(
    service: Service,
    handlers: Handlers<Service>,
  ): void {
    for (const { path } of Object.values(service)) this.#peerPaths.add(path);
    this.add(service, handlers);
  }

  /** Adds server reflection for tools such as grpcurl. Its libraries are loaded on demand. */
  async addReflection(): Promise<void> {
    const [{ ReflectionService }, { loadFileDescriptorSetFromBuffer }] = await Promise.all([
      import("@grpc/reflection"),
      import("@grpc/proto-loader"),
    ]);
    const definition = loadFileDescriptorSetFromBuffer(readDescriptorSet());
    new ReflectionService(definition).addToServer(this.#server);
  }

  /** Serves a connection, starting with its first byte. See `Accepted.onIdle` for the callback. */
  serve(stream: Duplex, onIdle: (isIdle: boolean) => void = () => undefined): void {
    this.#accepted = { stream, onIdle, isPeer: false };
    this.#injector.injectConnection(stream);
  }

  /**
   * Like `serve`, for a connection that counts against the limit for other nodes. If the server
   * also serves clients, the connection is closed as soon as it calls a service for clients.
   */
  servePeer(stream: Duplex, onIdle: (isIdle: boolean) => void = () => undefined): void {
    this.#accepted = { stream, onIdle, isPeer: true };
    this.#injector.injectConnection(stream);
  }

  /** Closes all connections immediately. */
  close(): void {
    this.#server.forceShutdown();
    for (const session of this.#connections.keys()) session.destroy();
  }

  /** Wraps streaming handlers so that a failed stream closes even if its client does not read. */
  #closeOnError<Service extends Record<string, Method>>(
    service: Service,
    handlers: Handlers<Service>,
  ): Handlers<Service> {
    const wrapped = Object.entries(service).map(([name, { requestStream }]) => {
      const handler = handlers[name] as unknown;
      if (!requestStream) return [name, handler];
      const serve = (stream: ServerStream<Method>): void => {
        const guard = this.#currentGuard;
        stream.on("error", () => guard?.endSoon());
        (handler as typeof serve)(stream);
      };
      return [name, serve];
    });
    return Object.fromEntries(wrapped) as Handlers<Service>;
  }

  #onSession(session: ServerHttp2Session): void {
    const accepted = this.#accepted;
    assert(accepted !== null, "grpc-js creates each session synchronously in injectConnection");
    const connection = new Connection(this.#budgets, accepted);
    if (accepted.isPeer) this.#peerConnections.add(connection);
    const { remoteAddress, remotePort } = session.socket;
    const peer = `${remoteAddress}:${remotePort}`;
    session.setLocalWindowSize(receiveWindowBytes);
    this.#connections.set(session, connection);
    this.#byPeer.set(peer, connection);
    session.once("close", () => {
      this.#connections.delete(session);
      if (this.#byPeer.get(peer) === connection) this.#byPeer.delete(peer);
    });
  }

  #onStream(stream: ServerHttp2Stream, headers: IncomingHttpHeaders, serve: () => void): void {
    const connection = stream.session && this.#connections.get(stream.session as never);
    if (!connection) return stream.close();
    stream.on("error", () => undefined); // A "close" event follows.
    const path = String(headers[":path"]);
    const isPeerCall = this.#isForPeers || this.#peerPaths.has(path);
    if (!isPeerCall && this.#peerConnections.has(connection)) return stream.session?.destroy();
    connection.onCallOpened();
    stream.once("close", () => connection.onCallClosed());
    const { received, unread } = this.#budgets;
    const scheduleInput = (bytes: number, deliver: () => boolean): boolean =>
      isPeerCall ? deliver() : connection.scheduleInput(bytes, deliver);
    const guard = new StreamGuard(stream, connection, {
      messageBytesMax: messageLimits.get(path) ?? controlMessageBytesMax,
      received,
      unread,
      scheduleInput,
    });
    const encoding = headers["grpc-encoding"] ?? "identity";
    if (encoding !== "identity") return guard.reject(compressionUnsupported);
    dropOverflowingTimeout(headers);
    const handOver = (): void => {
      if (guard.isEnded) return; // The stream was rejected or closed while it was queued.
      this.#currentGuard = guard;
      guard.startTracking();
      serve();
      this.#currentGuard = null;
    };
    // A peer's own requests must not wait behind the commands that it forwards for clients.
    const isLimited = this.#unaryPaths.has(path) && !commandPaths.has(path) && !isPeerCall;
    const start = isLimited
      ? () => void stream.once("close", connection.scheduleUnaryCall(handOver))
      : handOver;
    scheduleInput(openedStreamBytes, () => {
      if (!guard.isEnded) start();
      return true;
    });
  }

  /** grpc-js calls this synchronously when a stream is handed to it. */
  readonly #interceptor: ServerInterceptor = (_method, call) => {
    const intercepted = call as ServerInterceptingCall;
    this.#currentGuard?.bind(({ code, details }) => intercepted.sendStatus({ code, details }));
    return intercepted;
  };
}

/** The units of `grpc-timeout` in which a value can overflow a timer. */
const longUnitsMs = new Map([
  ["S", 1_000],
  ["M", 60_000],
  ["H", 3_600_000],
]);

/**
 * grpc-js treats a timeout that overflows a timer as already expired. Dropping it is safe, because
 * the client enforces its deadline too.
 */
function dropOverflowingTimeout(headers: IncomingHttpHeaders): void {
  const [, amount, unit = ""] = /^(\d{1,8})(\w)$/.exec(String(headers["grpc-timeout"])) ?? [];
  if (Number(amount) * (longUnitsMs.get(unit) ?? 0) >= 2 ** 31) delete headers["grpc-timeout"];
}
