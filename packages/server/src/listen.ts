import type { LogSink } from "@sordini/base";
import type { Listener } from "@sordini/configs";
import type { Endpoint } from "@sordini/broker";
import { GrpcServer } from "@sordini/grpc-listener";
import { opennessOf } from "./config/peer-places.ts";
import { serveBothProtocols } from "./connections/both-protocols.ts";
import { type ConnectionPool, Acceptor } from "./connections/acceptor.ts";
import { LazyKafkaServer } from "./connections/lazy-kafka-server.ts";
import type { ListenerContext } from "./connections/listener-context.ts";
import { ServerError } from "./server-error.ts";

/** A listener that is open, and who serves what arrives there. */
export interface OpenListener extends Listener {
  readonly server: GrpcServer;
  /** Null where no clients are expected. */
  readonly kafka: LazyKafkaServer | null;
  readonly acceptor: Acceptor;
}

/** Which connections a listener serves: those of clients, those of other nodes, or both. */
export type Audience = "clients" | "peers" | "both";

export interface ListenOptions {
  readonly listenerContext: ListenerContext;
  readonly audienceOf: (listener: Listener) => Audience;
}

/**
 * Listens everywhere or nowhere: a server for each listener, since clients are told the endpoints
 * of the one through which they came. Port 0 is replaced by the kernel's choice, in the
 * advertisement too. Add the services in the same turn: a call that finds none is refused. Throws
 * ServerError.
 */
export async function openListeners(
  listeners: readonly Listener[],
  options: ListenOptions,
): Promise<OpenListener[]> {
  const results = await Promise.allSettled(listeners.map((listener) => open(listener, options)));
  const opened = results.flatMap((each) => (each.status === "fulfilled" ? [each.value] : []));
  const refused = results.find((each) => each.status === "rejected");
  if (refused === undefined) return opened;
  closeListeners(opened);
  throw refused.reason as Error;
}

async function open(listener: Listener, options: ListenOptions): Promise<OpenListener> {
  const { name, host, advertised } = listener;
  const { listenerContext, audienceOf } = options;
  const audience = audienceOf(listener);
  const areClients = audience !== "peers";
  const { budgets, log, idleMsMax } = listenerContext;
  const server = new GrpcServer({
    log,
    budgets,
    ...(areClients ? { idleMsMax } : { isForPeers: true }),
  });
  const kafka = areClients ? new LazyKafkaServer({ listener: name, ...listenerContext }) : null;
  const pools = poolsOf(audience, { server, kafka }, listenerContext);
  try {
    const acceptor = await Acceptor.open({ host, port: listener.port }, pools);
    const { port } = acceptor;
    const told = advertised?.port === 0 ? { ...advertised, port } : advertised;
    log.info("listens", { listener: name, host, port, advertised: told });
    return { ...listener, port, advertised: told, server, kafka, acceptor };
  } catch (error) {
    const { code, message } = error as NodeJS.ErrnoException;
    const place = `${name}://${host}:${listener.port}`;
    throw new ServerError(`cannot listen on ${place}: ${message}: ${cureOf(code, host)}`);
  }
}

function poolsOf(
  audience: Audience,
  { server, kafka }: Pick<OpenListener, "server" | "kafka">,
  shared: ListenOptions["listenerContext"],
): ConnectionPool[] {
  const servePeer: GrpcServer["servePeer"] = (socket, onIdle) => server.servePeer(socket, onIdle);
  if (audience === "peers")
    return [{ quota: shared.peers, serve: ({ stream, onIdle }) => servePeer(stream, onIdle) }];
  const clients = {
    quota: shared.clients,
    serve: serveBothProtocols({ grpc: server, kafka }, shared),
  };
  if (audience === "clients") return [clients];
  // Followers still get in when clients have reached max.connections.
  const serveOverflow = serveBothProtocols({ grpc: { serve: servePeer }, kafka: null }, shared);
  return [clients, { quota: shared.peers, serve: serveOverflow }];
}

function cureOf(code: string | undefined, host: string): string {
  const elsewhere =
    "listen on 0.0.0.0 or on an address of this machine; where others find it is for " +
    "`advertised.listeners` to say";
  switch (code) {
    case "EMFILE":
    case "ENFILE":
      return "this process may open too few files (see `ulimit -n`)";
    case "EADDRINUSE":
      return "is another program using the port? Stop it, or change `listeners`";
    case "EADDRNOTAVAIL":
      return `no interface of this machine has the address ${host}: ${elsewhere}`;
    case "ENOTFOUND":
    case "EAI_AGAIN":
      return `the name ${host} cannot be resolved here: ${elsewhere}`;
    case "EACCES":
      return "this user may not listen there: take a port from 1024 on in `listeners`";
    default:
      return "change `listeners`";
  }
}

/** Those for peers that other machines get to: once, at the start. */
export function warnOfOpenListeners(listeners: readonly OpenListener[], log: LogSink): void {
  for (const listener of listeners) {
    const openness = opennessOf(listener);
    if (openness !== null) log.warn(openness);
  }
}

/** Ends every connection at once. */
export function closeListeners(listeners: readonly OpenListener[]): void {
  for (const { server, kafka, acceptor } of listeners) {
    acceptor.close();
    server.close();
    kafka?.close();
  }
}

/** Where the listeners really are. */
export function placesOf(
  listeners: readonly OpenListener[],
): (Endpoint & { readonly name: string })[] {
  return listeners.map(({ name, host, port }) => ({ name, host, port }));
}
