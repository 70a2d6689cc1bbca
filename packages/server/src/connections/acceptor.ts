import { lookup } from "node:dns/promises";
import { createServer, type ListenOptions, type Server, type Socket } from "node:net";
import type { Endpoint } from "@sordini/broker";
import type { Admission } from "./connection-quota.ts";
import { backlogMax } from "./limits.ts";

/**
 * Serves a connection from its first byte; is to say when it has no call any more, or has one, and
 * when another socket has taken it over, so that the first one is not kept.
 */
export type Serve = (
  socket: Socket,
  onIdle: (isIdle: boolean) => void,
  onTaken: (taken: Socket) => void,
) => void;

/** A limit on connections, and what serves the connections that it admits. */
export interface ConnectionPool {
  readonly admission: Admission;
  readonly serve: Serve;
}

/** A listening port. It hands each connection to the first pool that admits it. */
export class FrontDoor {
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
   * IPv6. Port 0 lets the kernel choose. Rejects when the port is taken.
   */
  static async open(
    { host, port }: Endpoint,
    pools: readonly ConnectionPool[],
  ): Promise<FrontDoor> {
    const sockets = new Set<Socket>();
    const accept = (socket: Socket): void => receive(socket, sockets, pools);
    const { address } = await lookup(host, { order: "ipv4first" });
    const server = await listen({ host: address, port }, accept);
    if (address !== "0.0.0.0") return new FrontDoor([server], sockets);
    // A separate IPv6 socket keeps the addresses of IPv4 clients in their usual notation.
    const ipv6 = await listen({ host: "::", port: portOf(server), ipv6Only: true }, accept).catch(
      () => null, // Many machines and most containers have no IPv6.
    );
    return new FrontDoor(ipv6 === null ? [server] : [server, ipv6], sockets);
  }

  /** Ends every connection at once. */
  close(): void {
    for (const server of this.#servers) server.close();
    for (const socket of this.#sockets) socket.destroy();
  }
}

async function listen(options: ListenOptions, accept: (socket: Socket) => void): Promise<Server> {
  const server = createServer({ noDelay: true }, accept);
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

function admit(pools: readonly ConnectionPool[], connection: Parameters<Admission["admit"]>[0]) {
  for (const { admission, serve } of pools) {
    const admitted = admission.admit(connection);
    if (admitted !== null) return { ...admitted, serve };
  }
  return null;
}

function receive(accepted: Socket, sockets: Set<Socket>, pools: readonly ConnectionPool[]): void {
  let socket = accepted;
  socket.on("error", ignore); // it closes as well
  const address = socket.remoteAddress ?? "";
  const admitted = admit(pools, { address, sendAway: () => socket.destroy() });
  if (admitted === null) {
    socket.resetAndDestroy();
    return;
  }
  const { onIdle, onGone, serve } = admitted;
  const left = (): void => {
    sockets.delete(socket);
    onGone();
  };
  sockets.add(socket);
  socket.on("close", left);
  const onTaken = (taken: Socket): void => {
    socket.off("close", left);
    sockets.delete(socket);
    socket = taken;
    sockets.add(socket);
    socket.on("close", left);
  };
  serve(socket, onIdle, onTaken);
}

function ignore(): void {
  // Told otherwise.
}
