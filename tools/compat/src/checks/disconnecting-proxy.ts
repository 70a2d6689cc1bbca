import { once } from "node:events";
import { connect, createServer, type Socket } from "node:net";
import type { ListenerProxy, ProxiedListener } from "@sordini/testing";

const host = "127.0.0.1";

/** Forwards the connections to a cluster's listeners, and closes all of them on request. */
export class DisconnectingProxy {
  readonly #sockets = new Set<Socket>();

  /** Implements the `proxy` option of `startCluster`. */
  add({ port, targetPort }: ProxiedListener): ListenerProxy {
    const server = createServer({ noDelay: true }, (client) => {
      const node = connect({ host, port: targetPort, noDelay: true });
      this.#forward(client, node);
      this.#forward(node, client);
    });
    return {
      open: async () => void (await once(server.listen(port, host), "listening")),
      close: () => void server.close(),
    };
  }

  /** Closes the current connections. New ones are still accepted. */
  disconnect(): void {
    for (const socket of this.#sockets) socket.destroy();
  }

  #forward(from: Socket, to: Socket): void {
    this.#sockets.add(from);
    from.pipe(to);
    from.on("error", () => to.destroy());
    from.on("close", () => {
      this.#sockets.delete(from);
      to.destroy();
    });
  }
}
