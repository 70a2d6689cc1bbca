import { connect, type Socket } from "node:net";
import type { Endpoint } from "../raw-client.ts";

export interface SocketOptions {
  /** If false, responses are never read. Defaults to true. */
  readonly reads?: boolean;
  /** The source address, which may be any address in 127.0.0.0/8. Defaults to 127.0.0.1. */
  readonly from?: string;
}

/** A TCP connection for sending arbitrary bytes, which a Kafka client library would not send. */
export class RawSocket {
  readonly #socket: Socket;
  /** The number of response bytes received. */
  receivedBytes = 0;
  /** Resolves when either side closes the connection. Never rejects. */
  readonly closed: Promise<void>;

  private constructor(socket: Socket, reads: boolean) {
    this.#socket = socket;
    if (reads) socket.on("data", (chunk: Buffer) => (this.receivedBytes += chunk.length));
    this.closed = new Promise((resolve) => socket.once("close", () => resolve()));
  }

  /** Connects, or returns null if the server refuses the connection. */
  static open(
    endpoint: Endpoint,
    { reads = true, from }: SocketOptions = {},
  ): Promise<RawSocket | null> {
    const local = from === undefined ? {} : { localAddress: from };
    const socket = connect({ ...endpoint, ...local, noDelay: true });
    socket.on("error", () => undefined); // A "close" event follows.
    return new Promise((resolve) => {
      socket.once("connect", () => resolve(new RawSocket(socket, reads)));
      socket.once("close", () => resolve(null));
    });
  }

  get isOpen(): boolean {
    return !this.#socket.destroyed;
  }

  /** Writes `bytes`, and waits until the socket has drained or closed. */
  async write(bytes: Uint8Array): Promise<void> {
    if (!this.isOpen || this.#socket.write(bytes)) return;
    const drained = Promise.withResolvers<void>();
    this.#socket.once("drain", drained.resolve);
    await Promise.race([drained.promise, this.closed]);
  }

  /** Half-closes the connection. Responses are still received. */
  end(): void {
    this.#socket.end();
  }

  /** Resets the connection, which leaves no TIME_WAIT state on either side. */
  reset(): void {
    this.#socket.resetAndDestroy();
  }
}

/** Tries to open `count` connections, and returns those that the server accepted. */
export async function openSockets(
  endpoint: Endpoint,
  count: number,
  options?: SocketOptions,
): Promise<RawSocket[]> {
  const opened = await Promise.all(
    Array.from({ length: count }, () => RawSocket.open(endpoint, options)),
  );
  return opened.filter((socket) => socket !== null);
}

/** Describes how many of the connections are still open. */
export function stillOpen(sockets: readonly RawSocket[]): string {
  return `${sockets.filter(({ isOpen }) => isOpen).length} of ${sockets.length} still open`;
}
