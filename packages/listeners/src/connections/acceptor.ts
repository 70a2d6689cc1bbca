import { lookup } from "node:dns/promises";
import { createServer, type ListenOptions, type Server, type Socket } from "node:net";
import type { Duplex } from "node:stream";
import type { Endpoint } from "@sordini/broker";
import { type ConnectionIdentity, plaintextIdentity } from "@sordini/security";
import { type Admission, type ConnectionPools, SocketAdmission } from "./admission.ts";
import { backlogMax } from "./limits.ts";

/**
 * A connection that has been accepted. Everything that needs TCP is a field here, so that `stream`
 * can be replaced with any Duplex, such as a TLSSocket around it.
 */
export interface AcceptedConnection {
  readonly stream: Duplex;
  /** The client's `host:port`. */
  readonly address: string;
  readonly identity: ConnectionIdentity;
  readonly admission: Admission;
  /** Reports that the connection has no request in flight (true) or has one. It starts idle. */
  readonly onIdle: (isIdle: boolean) => void;
  /** Reports that the connection has been allowed to make a call that only a node may make. */
  readonly onPeerCall?: (() => void) | undefined;
  /** Closes the connection with a TCP reset. */
  readonly reset: () => void;
  /** Reports that another socket has taken over the connection. See `readIntoFixedBuffer`. */
  readonly onSocketReplaced: (socket: Socket) => void;
}

/** Serves a connection, starting with its first byte. */
export type Serve = (connection: AcceptedConnection) => void;

export interface AcceptorOptions extends ConnectionPools {
  /** The listener's name. */
  readonly listener: string;
  /** A connection is closed at its deadline unless this completes its admission. */
  readonly serve: Serve;
  /**
   * Reports that more connections may be waiting. libuv accepts only one per turn of the event
   * loop, so a busy node whose turns take 10 ms would need 100 seconds for 10,000 clients.
   */
  readonly onAccepted?: () => void;
}

/** A listening port. Each of its connections starts in the stage before authentication. */
export class Acceptor {
  readonly port: number;
  readonly #servers: readonly Server[];
  readonly #sockets: ReadonlySet<Socket>;

  private constructor(servers: readonly [Server, ...Server[]], sockets: ReadonlySet<Socket>) {
    this.#servers = servers;
    this.#sockets = sockets;
    this.port = portOf(servers[0]);
  }

  /**
   * Binds a host as Java does: a name means its IPv4 address if it has one, and 0.0.0.0 includes
   * IPv6. Port 0 lets the kernel choose. Rejects if the port is in use.
   */
  static async open({ host, port }: Endpoint, options: AcceptorOptions): Promise<Acceptor> {
    const sockets = new Set<Socket>();
    const onSocket = (socket: Socket): void => accept(socket, sockets, options);
    const { address } = await lookup(host, { order: "ipv4first" });
    const server = await listen({ host: address, port }, onSocket);
    if (address !== "0.0.0.0") return new Acceptor([server], sockets);
    // A separate IPv6 socket keeps the addresses of IPv4 clients in their usual notation.
    const ipv6 = await listen({ host: "::", port: portOf(server), ipv6Only: true }, onSocket).catch(
      () => null, // Many machines and most containers have no IPv6.
    );
    return new Acceptor(ipv6 === null ? [server] : [server, ipv6], sockets);
  }

  /** Stops listening and closes all connections immediately. */
  close(): void {
    for (const server of this.#servers) server.close();
    for (const socket of this.#sockets) socket.destroy();
  }
}

async function listen(options: ListenOptions, onSocket: (socket: Socket) => void): Promise<Server> {
  const server = createServer({ noDelay: true }, onSocket);
  await new Promise<void>((resolve, reject) => {
    server.once("error", reject);
    server.listen({ ...options, backlog: backlogMax }, resolve);
  });
  server.on("error", () => undefined); // One accept failed; the next may succeed.
  return server;
}

function portOf(server: Server): number {
  return (server.address() as { readonly port: number }).port;
}

function accept(accepted: Socket, sockets: Set<Socket>, options: AcceptorOptions): void {
  // The closures capture only this variable, so that a replaced socket can be garbage collected.
  let socket = accepted;
  socket.on("error", ignoreError);
  const reset = (): void => {
    if (!socket.destroyed) socket.resetAndDestroy();
  };
  const pending = {
    listener: options.listener,
    host: socket.remoteAddress ?? "",
    bytesRead: () => socket.bytesRead,
    close: () => void socket.destroy(),
    reset,
  };
  const admission = SocketAdmission.start(pending, options);
  if (admission === null) return reset();
  options.onAccepted?.();
  const onClose = (): void => {
    sockets.delete(socket);
    admission.onClosed();
  };
  sockets.add(socket.on("close", onClose));
  options.serve({
    stream: socket,
    address: `${socket.remoteAddress}:${socket.remotePort}`,
    identity: plaintextIdentity,
    admission,
    onIdle: admission.onIdle,
    onPeerCall: admission.onPeerCall,
    reset,
    onSocketReplaced: (replacement) => {
      sockets.delete(socket.off("close", onClose));
      socket = replacement;
      sockets.add(socket.on("close", onClose).on("error", ignoreError));
    },
  });
}

function ignoreError(): void {
  // A "close" event follows every socket error.
}
