import { connect, createServer, type Server, type Socket } from "node:net";
import type { ListenerProxy, ProxiedListener } from "@sordini/testing";
import type { Link } from "./link.ts";
import { Pipe, resetSocket } from "./pipe.ts";

/** The two links that a connection through the proxy uses. */
export interface Route {
  readonly there: Link;
  readonly back: Link;
}

export interface ProxyDoorOptions extends ProxiedListener {
  /** Returns the links of a connection, based on who opened it, or null if it has closed. */
  readonly routeOf: (socket: Socket) => Promise<Route | null>;
}

const host = "127.0.0.1";

/** A TCP proxy in front of one listener. It opens one upstream connection per client connection. */
export class ProxyDoor implements ListenerProxy {
  readonly #options: ProxyDoorOptions;
  #server: Server | null = null;

  constructor(options: ProxyDoorOptions) {
    this.#options = options;
  }

  open(): Promise<void> {
    const { port } = this.#options;
    const server = createServer(
      { allowHalfOpen: true, pauseOnConnect: true, noDelay: true },
      (socket) => void this.#welcome(socket),
    );
    this.#server = server;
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

  async #welcome(outside: Socket): Promise<void> {
    outside.on("error", () => undefined); // The "close" event that follows handles the error.
    const route = await this.#options.routeOf(outside);
    if (route === null || outside.destroyed) {
      outside.destroy();
      return;
    }
    if (!(await untilOpen(route, outside))) return;
    const inside = connect({
       host, port: this.#options.targetPort, allowHalfOpen: true, noDelay: true,
    });
    const forget = [route.there, route.back].map((link) =>
      link.onReset(() => {
        resetSocket(outside);
        resetSocket(inside);
      }),
    );
    inside.on("error", () => undefined);
    // If the node refuses the connection, its "close" event resets the client's side.
    new Pipe({ from: outside, to: inside, link: route.there }).start();
    new Pipe({ from: inside, to: outside, link: route.back }).start();
    for (const socket of [outside, inside]) {
      socket.once("close", () => {
        if (outside.closed && inside.closed) for (const each of forget) each();
      });
    }
  }
}

/**
 * Waits until neither link is blocked, because a TCP handshake needs both directions. Returns false
 * if the client disconnects first.
 */
async function untilOpen({ there, back }: Route, outside: Socket): Promise<boolean> {
  const isOpen = (): boolean => !there.weather.isCut && !back.weather.isCut;
  if (isOpen()) return true;
  for (const link of [there, back]) if (link.weather.isCut) link.count("heldConnections", 1);
  const { promise, resolve } = Promise.withResolvers<boolean>();
  const look = (): void => {
    if (isOpen()) resolve(true);
  };
  const gaveUp = (): void => resolve(false);
  outside.once("close", gaveUp);
  const forget = [there, back].map((link) => link.onChange(look));
  const opened = await promise;
  outside.off("close", gaveUp);
  for (const each of forget) each();
  return opened;
}
