import type { Socket } from "node:net";
import type { Server } from "node:tls";

type Entry = [addresses: string, socket: Socket];

/**
 * Limits the connections of a TLS server. At the limit, a new connection replaces the oldest one
 * that has not completed its handshake, so peers without the secret cannot lock out the instances.
 */
export class ConnectionLimiter {
  readonly #countMax: number;
  readonly #sockets = new Set<Socket>();
  /** The sockets that are still in their handshake, oldest first, by `addressesOf`. */
  readonly #unauthenticated = new Map<string, Socket>();

  constructor(server: Server, countMax: number) {
    this.#countMax = countMax;
    server.on("connection", (socket: Socket) => this.#add(socket));
    server.on("secureConnection", (socket) => this.#unauthenticated.delete(addressesOf(socket)));
  }

  /** Closes every connection, including those still in their TLS handshake. */
  closeAll(): void {
    for (const socket of this.#sockets) socket.destroy();
  }

  #add(socket: Socket): void {
    const addresses = addressesOf(socket);
    this.#sockets.add(socket);
    this.#unauthenticated.set(addresses, socket);
    socket.once("close", () => this.#remove(addresses, socket));
    if (this.#sockets.size <= this.#countMax) return;
    // If all other connections are authenticated, the oldest entry is the new socket itself.
    const [oldestAddresses, oldest] = this.#unauthenticated.entries().next().value as Entry;
    this.#remove(oldestAddresses, oldest);
    oldest.destroy();
  }

  #remove(addresses: string, socket: Socket): void {
    this.#sockets.delete(socket);
    if (this.#unauthenticated.get(addresses) === socket) this.#unauthenticated.delete(addresses);
  }
}

/** Node does not expose the TCP socket under a TLS socket, but both have the same addresses. */
function addressesOf({ localAddress, remoteAddress, remotePort }: Socket): string {
  return `${localAddress} ${remoteAddress} ${remotePort}`;
}
