import { connect, createServer, type Server, type Socket } from "node:net";
import type { ListenerProxy, ProxiedListener } from "../proxy.ts";
import type { Link } from "./link.ts";
import { Pipe, resetSocket } from "./pipe.ts";

/** The two links that a connection through the proxy uses. */
export interface Route {
  readonly outbound: Link;
  readonly inbound: Link;
}

export interface TcpProxyOptions extends ProxiedListener {
  /** Returns the links of a connection, based on who opened it, or null if it has closed. */
  readonly routeOf: (socket: Socket) => Promise<Route | null>;
}

const host = "127.0.0.1";

/** A TCP proxy in front of one listener. It opens one upstream connection per client connection. */
export class TcpProxy implements ListenerProxy {
  readonly #options: TcpProxyOptions;
  #server: Server | null = null;

  constructor(options: TcpProxyOptions) {
    this.#options = options;
  }

  open(): Promise<void> {
    const { port } = this.#options;
    const server = createServer(
      { allowHalfOpen: true, pauseOnConnect: true, noDelay: true },
      (socket) => void this.#accept(socket),
    );
    // Like the nodes behind it, the proxy does not keep this process alive.
    this.#server = server.unref();
    return new Promise((resolve, reject) => {
      server.once("error", reject);
      server.listen(port, host, resolve);
    });
  }

  /** Stops listening. Existing connections stay open. */
  close(): void {
    this.#server?.close();
    this.#server = null;
  }

  async #accept(downstream: Socket): Promise<void> {
    downstream.unref();
    downstream.on("error", () => undefined); // The "close" event that follows handles the error.
    const route = await this.#options.routeOf(downstream);
    if (route === null || downstream.destroyed) {
      downstream.destroy();
      return;
    }
    if (!(await untilOpen(route, downstream))) return;
    const upstream = connect({
      host,
      port: this.#options.targetPort,
      allowHalfOpen: true,
      noDelay: true,
    });
    const unsubscribers = [route.outbound, route.inbound].map((link) =>
      link.onReset(() => {
        resetSocket(downstream);
        resetSocket(upstream);
      }),
    );
    upstream.unref();
    upstream.on("error", () => undefined);
    // If the node refuses the connection, its "close" event resets the client's side.
    new Pipe({ from: downstream, to: upstream, link: route.outbound }).start();
    new Pipe({ from: upstream, to: downstream, link: route.inbound }).start();
    for (const socket of [downstream, upstream]) {
      socket.once("close", () => {
        if (downstream.closed && upstream.closed)
          for (const unsubscribe of unsubscribers) unsubscribe();
      });
    }
  }
}

/**
 * Waits until neither link is blocked, because a TCP handshake needs both directions. Returns false
 * if the client disconnects first.
 */
async function untilOpen({ outbound, inbound }: Route, downstream: Socket): Promise<boolean> {
  const isOpen = (): boolean => !outbound.conditions.isBlocked && !inbound.conditions.isBlocked;
  if (isOpen()) return true;
  for (const link of [outbound, inbound])
    if (link.conditions.isBlocked) link.count("heldConnections", 1);
  const { promise, resolve } = Promise.withResolvers<boolean>();
  const onChange = (): void => {
    if (isOpen()) resolve(true);
  };
  const gaveUp = (): void => resolve(false);
  downstream.once("close", gaveUp);
  const unsubscribers = [outbound, inbound].map((link) => link.onChange(onChange));
  const opened = await promise;
  downstream.off("close", gaveUp);
  for (const unsubscribe of unsubscribers) unsubscribe();
  return opened;
}
