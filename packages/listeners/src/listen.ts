import { anonymousPrincipal, type LogSink } from "@sordini/base";
import type { Listener } from "@sordini/configs";
import type { Endpoint } from "@sordini/broker";
import { GrpcServer } from "@sordini/peers";
import { checkCallingNode, type NodePolicy, principalOf } from "@sordini/security";
import type { ServerConfig } from "@sordini/server-config";
import { requiresAuthentication } from "@sordini/server-config/listener-security";
import { isLoopback } from "@sordini/server-config/machine";
import { ServerError } from "@sordini/server-config/server-error";
import { type ClientServers, serveBothProtocols } from "./connections/both-protocols.ts";
import { Acceptor, type Serve } from "./connections/acceptor.ts";
import type { ConnectionPools } from "./connections/admission.ts";
import { LazyKafkaServer } from "./connections/lazy-kafka-server.ts";
import type { ListenerContext } from "./connections/listener-context.ts";
import { serveTls } from "./connections/serve-tls.ts";
import { createPeerCheck } from "./node-security/peer-check.ts";

/** An open listener and the servers that handle its connections. */
export interface OpenListener extends Listener {
  readonly server: GrpcServer;
  /** On a listener for other brokers only, it serves nothing but relay streams. */
  readonly kafka: LazyKafkaServer;
  readonly acceptor: Acceptor;
}

/** Which connections a listener serves: those of clients, those of other nodes, or both. */
export type Audience = "clients" | "peers" | "both";

export interface ListenOptions {
  readonly listenerContext: ListenerContext;
  readonly audienceOf: (listener: Listener) => Audience;
  /** Set for a controller's listeners, which also serve Kafka's admin clients (KIP-919). */
  readonly controller?: { readonly enforcesAcls: boolean };
}

/**
 * Opens all listeners, or none if one fails. Each listener has its own server because clients
 * receive the endpoints of the listener that they connected to. Port 0 is replaced by the port that
 * the kernel chose, in the advertised address too.
 *
 * The caller must add the services in the same event-loop tick, or early calls are rejected. Throws
 * ServerError.
 */
export async function openListeners(
  listeners: readonly Listener[],
  options: ListenOptions,
): Promise<OpenListener[]> {
  const results = await Promise.allSettled(listeners.map((listener) => open(listener, options)));
  const opened = results.flatMap((each) => (each.status === "fulfilled" ? [each.value] : []));
  const failed = results.find((each) => each.status === "rejected");
  if (failed === undefined) return opened;
  closeListeners(opened);
  throw failed.reason as Error;
}

async function open(listener: Listener, options: ListenOptions): Promise<OpenListener> {
  const { name, host, advertised } = listener;
  const { listenerContext, audienceOf } = options;
  const audience = audienceOf(listener);
  const servesClients = audience !== "peers";
  const { budgets, log, idleMsMax } = listenerContext;
  const policy = listenerContext.nodes.policyOf(name);
  const server = new GrpcServer({
    log,
    budgets,
    checkPeer: policy === null ? undefined : createPeerCheck(name, policy, listenerContext),
    offersLogin: audience !== "clients",
    isOwnCall: policy?.isOwnCall,
    ...(servesClients ? { idleMsMax } : { isForPeers: true }),
  });
  const servesKafka = servesClients || options.controller !== undefined;
  const kafka = createKafkaServer(name, options);
  const register: ClientServers["register"] = (connection) =>
    listenerContext.connections.add({ ...connection, listener: name });
  const servers = { grpc: server, kafka: servesKafka ? kafka : null, register };
  const serve = serveBothProtocols(servers, listenerContext);
  // The admin clients of a PLAINTEXT controller listener have no way to authenticate.
  const admitsAll = servesClients || (servesKafka && policy?.isOwnCall !== undefined);
  const accepting = {
    ...poolsOf(audience, listenerContext),
    listener: name,
    serve: withSecurity(withAdmission(serve, admitsAll ? null : policy), name, listenerContext),
    onAccepted: () => listenerContext.budgets.inbound.shortenTick(),
  };
  try {
    const acceptor = await Acceptor.open({ host, port: listener.port }, accepting);
    const { port } = acceptor;
    const published = advertised?.port === 0 ? { ...advertised, port } : advertised;
    log.info("Listening", { listener: name, host, port, advertised: published });
    return { ...listener, port, advertised: published, server, kafka, acceptor };
  } catch (error) {
    const { code, message } = error as NodeJS.ErrnoException;
    const address = `${name}://${host}:${listener.port}`;
    throw new ServerError(`Cannot listen on ${address}: ${message}. ${listenAdvice(code, host)}`);
  }
}

function poolsOf(
  audience: Audience,
  { pending, clients, peers }: ListenerContext,
): ConnectionPools {
  if (audience === "peers") return { pending, quota: peers };
  // Followers can still connect when clients have reached max.connections.
  return { pending, quota: clients, nodeQuota: audience === "both" ? peers : undefined };
}

/**
 * Admits a connection that needs no further authentication. Any other stays pending.
 *
 * @param policy The check that a caller without a certificate must pass, or null if there is none.
 */
function withAdmission(serve: Serve, policy: NodePolicy | null): Serve {
  return (connection) => {
    const { identity } = connection;
    const lacksCertificate =
      policy !== null &&
      identity.certificate === null &&
      checkCallingNode(connection, { role: null, nodeId: null }, policy) !== null;
    const staysPending = identity.sasl !== null || lacksCertificate;
    if (staysPending || connection.admission.complete()) serve(connection);
  };
}

/** A new connection passes the TLS handshake and then gets its SASL session. */
function withSecurity(serveProtocols: Serve, listener: string, context: ListenerContext): Serve {
  const { tls, sasl, log, logins: audit } = context;
  const serve = sasl.withSessions(listener, serveProtocols);
  const server = tls.serverOf(listener);
  if (server === null) return serve;
  const servePlaintext = tls.acceptsPlaintext(listener) ? serve : null;
  return serveTls({ listener, server, serveSecure: serve, servePlaintext, log, audit });
}

/**
 * Unless ACLs are enforced, an admin client of a controller can do what a node can. It must then
 * pass the same check, or it would bypass `sordini.node.principals`. So must an anonymous client
 * of a strict node, because `super.users` often lists User:ANONYMOUS for another listener.
 */
function createKafkaServer(
  listener: string,
  { listenerContext, controller }: ListenOptions,
): LazyKafkaServer {
  const policy = listenerContext.nodes.policyOf(listener);
  const options = { listener, ...listenerContext };
  if (controller === undefined || policy === null) return new LazyKafkaServer(options);
  const isStrict = policy.hasClusterAction === undefined;
  return new LazyKafkaServer({
    ...options,
    checkIdentity(identity) {
      const lacksPrincipal = isStrict && principalOf(identity) === anonymousPrincipal;
      if (controller.enforcesAcls && !lacksPrincipal) return null;
      // Only ACLs depend on the address.
      const caller = { identity, address: "" };
      const reason = checkCallingNode(caller, { role: null, nodeId: null }, policy);
      return (
        reason &&
        `Without a principal and enforced ACLs, this controller serves only nodes. ${reason}`
      );
    },
  });
}

function listenAdvice(code: string | undefined, host: string): string {
  const bindAdvice =
    "Listen on 0.0.0.0 or a local address, and put the public address in `advertised.listeners`.";
  switch (code) {
    case "EMFILE":
    case "ENFILE":
      return "Raise the limit on open files (see `ulimit -n`).";
    case "EADDRINUSE":
      return "Stop the program that is using the port, or change `listeners`.";
    case "EADDRNOTAVAIL":
      return `No interface of this machine has the address ${host}. ${bindAdvice}`;
    case "ENOTFOUND":
    case "EAI_AGAIN":
      return `The host name ${host} cannot be resolved. ${bindAdvice}`;
    case "EACCES":
      return "This user may not bind that port. Use port 1024 or higher in `listeners`.";
    default:
      return "Check `listeners`.";
  }
}

/** Logs a warning for each listener that other machines can use without authentication. */
export function warnAboutExposedListeners(
  listeners: readonly OpenListener[],
  { config, log }: { readonly config: ServerConfig; readonly log: LogSink },
): void {
  for (const { name, host, port } of listeners) {
    if (isLoopback(host) || requiresAuthentication(config, name)) continue;
    log.warn("A listener is open to the network without authentication", {
      listener: name,
      host,
      port,
      advice: "Require SASL or client certificates, or allow only trusted machines to reach it",
    });
  }
}

/** Closes the listeners and all their connections immediately. */
export function closeListeners(listeners: readonly OpenListener[]): void {
  for (const { server, kafka, acceptor } of listeners) {
    acceptor.close();
    server.close();
    kafka.close();
  }
}

/** Returns the addresses that the listeners are bound to. */
export function boundEndpointsOf(
  listeners: readonly OpenListener[],
): (Endpoint & { readonly name: string })[] {
  return listeners.map(({ name, host, port }) => ({ name, host, port }));
}
