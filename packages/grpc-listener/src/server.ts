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
import type { Handlers, Method, ServerStream } from "@sordini/rpc";
import {
  adminService,
  clientService,
  implementation,
  messageBytesMax,
  raftService,
  readDescriptorSet,
} from "@sordini/rpc";
import { type Budgets, createBudgets } from "./connections/budgets.ts";
import { type Accepted, Connection } from "./connections/connection.ts";
import { compressionRefused, StreamGuard } from "./connections/stream-guard.ts";
import { DataPath, silentLog } from "./data-path.ts";
import {
  consumeMessageBytesMax,
  controlMessageBytesMax,
  headerBytesMax,
  keepaliveTimeMs,
  keepaliveTimeoutMs,
  openedStreamBytes,
  receiveWindowBytes,
  streamResetsMax,
  streamResetsPerSecondMax,
  streamsPerConnectionMax,
  streamsPerPeerMax,
} from "./limits.ts";

// Errors reach us as values; grpc-js would print them a second time.
setLogVerbosity(logVerbosity.NONE);

/** Who may send long messages, by path; `controlMessageBytesMax` is for all others. */
const longMessages: ReadonlyMap<string, number> = new Map([
  [clientService.produce.path, messageBytesMax],
  [clientService.consume.path, consumeMessageBytesMax],
  [raftService.deliver.path, messageBytesMax],
]);

/**
 * Commands, by path. They wait for other nodes, and until then take next to nothing here, where
 * `admitCommand` bounds them, and the core bounds deletions: a few at a time would make two
 * hundred wait for a dozen commits one after the other.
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
  ].map(({ path }) => path),
);

export interface GrpcServerOptions {
  /** Told what arrives and makes no sense. */
  readonly log?: LogSink;
  /** Shared by all servers of a process. */
  readonly budgets?: Budgets;
  /** A connection without a call is closed after this long. Default: never. */
  readonly idleMsMax?: number;
  /** Peers, whose messages never wait for those of clients. Default: false. */
  readonly isForPeers?: boolean;
}

/**
 * gRPC over connections that somebody else accepts. Services may be added until the first call.
 */
export class GrpcServer {
  readonly #server: Server;
  readonly #dataPath: DataPath;
  readonly #budgets: Budgets;
  readonly #isForPeers: boolean;
  readonly #connections = new Map<ServerHttp2Session, Connection>();
  /** The same by the name that grpc-js gives a call's other end. */
  readonly #byPeer = new Map<string, Connection>();
  readonly #unaryPaths = new Set<string>();
  /** The methods that other nodes call on a server that also serves clients. */
  readonly #peerPaths = new Set<string>();
  /** Connections that were admitted as those of other nodes, and may call only `#peerPaths`. */
  readonly #peerConnections = new WeakSet<Connection>();
  /** The guard of the stream that is just being handed to grpc-js. */
  #entering: StreamGuard | null = null;
  /** The connection that is just being handed to grpc-js. */
  #accepted: (Accepted & { readonly isPeer: boolean }) | null = null;
  readonly #injector: ConnectionInjector;

  constructor(options: GrpcServerOptions = {}) {
    const { log = silentLog, budgets = createBudgets(), idleMsMax, isForPeers = false } = options;
    this.#dataPath = new DataPath(log);
    this.#budgets = budgets;
    this.#isForPeers = isForPeers;
    this.#server = new Server({
      "grpc.max_receive_message_length": messageBytesMax,
      "grpc.max_send_message_length": -1,
      "grpc.max_concurrent_streams": isForPeers ? streamsPerPeerMax : streamsPerConnectionMax,
      "grpc.enable_channelz": 0, // it would keep a trace of each connection and call
      "grpc.keepalive_time_ms": keepaliveTimeMs,
      "grpc.keepalive_timeout_ms": keepaliveTimeoutMs,
      ...(idleMsMax === undefined ? {} : { "grpc.max_connection_idle_ms": idleMsMax }),
      interceptors: [this.#interceptor],
    });
    reachInto(this.#server, {
      onSession: (session) => this.#onSession(session),
      onStream: (stream, headers, serve) => this.#onStream(stream, headers, serve),
    });
    this.#injector = this.#server.createConnectionInjector(ServerCredentials.createInsecure());
  }

  add<Service extends Record<string, Method>>(service: Service, handlers: Handlers<Service>): void {
    for (const { path, requestStream, responseStream } of Object.values(service)) {
      if (!requestStream && !responseStream) this.#unaryPaths.add(path);
    }
    const guarded = this.#dataPath.guard(service, this.#closing(service, handlers));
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

  /** Lets tools such as grpcurl ask what this server offers. Loads its library only when called. */
  async addReflection(): Promise<void> {
    const [{ ReflectionService }, { loadFileDescriptorSetFromBuffer }] = await Promise.all([
      import("@grpc/reflection"),
      import("@grpc/proto-loader"),
    ]);
    const definition = loadFileDescriptorSetFromBuffer(readDescriptorSet());
    new ReflectionService(definition).addToServer(this.#server);
  }

  /**
   * Serves a connection that was accepted, from its first byte. `onIdle` hears when it has no call
   * any more (true) or has one again; it has none at first.
   */
  serve(socket: Duplex, onIdle: (isIdle: boolean) => void = () => undefined): void {
    this.#accepted = { socket, onIdle, isPeer: false };
    this.#injector.injectConnection(socket);
  }

  /**
   * Like `serve`, for a connection that counts against the limit for other nodes. On a server that
   * also serves clients, it is closed when it calls a service that `addForPeers` did not add.
   */
  servePeer(socket: Duplex, onIdle: (isIdle: boolean) => void = () => undefined): void {
    this.#accepted = { socket, onIdle, isPeer: true };
    this.#injector.injectConnection(socket);
  }

  /** Ends every connection at once. */
  close(): void {
    this.#server.forceShutdown();
    for (const session of this.#connections.keys()) session.destroy();
  }

  /** The same handlers; what they refuse is closed also when its client reads no refusal. */
  #closing<Service extends Record<string, Method>>(
    service: Service,
    handlers: Handlers<Service>,
  ): Handlers<Service> {
    const closing = Object.entries(service).map(([name, { requestStream }]) => {
      const handler = handlers[name] as unknown;
      if (!requestStream) return [name, handler];
      const serve = (stream: ServerStream<Method>): void => {
        const guard = this.#entering;
        stream.on("error", () => guard?.endSoon());
        (handler as typeof serve)(stream);
      };
      return [name, serve];
    });
    return Object.fromEntries(closing) as Handlers<Service>;
  }

  #onSession(session: ServerHttp2Session): void {
    const accepted = this.#accepted;
    assert(accepted !== null, "every session is of a connection that was just handed over");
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
    stream.on("error", () => undefined); // it closes as well, which is what matters
    const path = String(headers[":path"]);
    const isOfPeer = this.#isForPeers || this.#peerPaths.has(path);
    if (!isOfPeer && this.#peerConnections.has(connection)) return stream.session?.destroy();
    connection.callBegins();
    stream.once("close", () => connection.callEnds());
    const { received, unread } = this.#budgets;
    const now = (_bytes: number, deliver: () => boolean): boolean => deliver();
    const inTurn: typeof now = (bytes, deliver) => connection.schedule(bytes, deliver);
    const pass = isOfPeer ? now : inTurn;
    const guard = new StreamGuard(stream, connection, {
      messageBytesMax: longMessages.get(path) ?? controlMessageBytesMax,
      ...{ received, unread, pass },
    });
    const encoding = headers["grpc-encoding"] ?? "identity";
    if (encoding !== "identity") return guard.refuse(compressionRefused);
    dropEndlessTimeout(headers);
    const enter = (): void => {
      if (guard.isOver) return; // it was refused while it waited
      this.#entering = guard;
      guard.follow();
      serve();
      this.#entering = null;
    };
    // A peer's own questions do not wait behind the commands that it forwards for its clients.
    const isAsked = this.#unaryPaths.has(path) && !commandPaths.has(path) && !isOfPeer;
    const begin = isAsked ? () => void stream.once("close", connection.beginUnary(enter)) : enter;
    pass(openedStreamBytes, () => {
      if (!guard.isOver) begin();
      return true;
    });
  }

  /** grpc-js calls it in the turn in which a stream is handed to it. */
  readonly #interceptor: ServerInterceptor = (_method, call) => {
    const ended = call as ServerInterceptingCall;
    this.#entering?.bind(({ code, details }) => ended.sendStatus({ code, details }));
    return ended;
  };
}

/** The units of a call's time in which it may be too long for a timer. */
const longUnitsMs = new Map([
  ["S", 1_000],
  ["M", 60_000],
  ["H", 3_600_000],
]);

/**
 * grpc-js takes a time that is too long for one timer for a time that is over. The client keeps the
 * time as well.
 */
function dropEndlessTimeout(headers: IncomingHttpHeaders): void {
  const [, amount, unit = ""] = /^(\d{1,8})(\w)$/.exec(String(headers["grpc-timeout"])) ?? [];
  if (Number(amount) * (longUnitsMs.get(unit) ?? 0) >= 2 ** 31) delete headers["grpc-timeout"];
}

interface ServerInternals {
  commonServerOptions?: Record<string, unknown> & { settings?: Record<string, unknown> };
  _setupHandlers?: (http2Server: NodeJS.EventEmitter, ...rest: unknown[]) => void;
}

interface Watcher {
  readonly onSession: (session: ServerHttp2Session) => void;
  readonly onStream: (
    stream: ServerHttp2Stream,
    headers: IncomingHttpHeaders,
    serve: () => void,
  ) => void;
}

type StreamListener = (stream: ServerHttp2Stream, headers: IncomingHttpHeaders) => void;

/**
 * grpc-js has no option for a server's receive window (at 64 KiB produce streams run at about a
 * third of the speed), nor a place between HTTP/2 and itself, where what arrives can be counted
 * before it is kept. So this reaches into it, at two places; test/server.test.ts notices when they
 * are no longer as expected.
 */
function reachInto(server: Server, { onSession, onStream }: Watcher): void {
  const internals = server as unknown as ServerInternals;
  const common = internals.commonServerOptions;
  if (common !== undefined) {
    common.streamResetBurst = streamResetsMax;
    common.streamResetRate = streamResetsPerSecondMax;
    common.settings = {
      ...common.settings,
      initialWindowSize: receiveWindowBytes,
      maxHeaderListSize: headerBytesMax,
    };
  }
  const setUp = internals._setupHandlers;
  if (setUp === undefined) return;
  internals._setupHandlers = function patched(http2Server, ...rest) {
    http2Server.on("session", onSession);
    setUp.call(this, http2Server, ...rest);
    const [serve] = http2Server.listeners("stream") as StreamListener[];
    if (serve === undefined) return;
    http2Server.removeListener("stream", serve);
    http2Server.on("stream", ((stream, headers) =>
      onStream(stream, headers, () => serve(stream, headers))) satisfies StreamListener);
  };
}
