import { connect, type Socket } from "node:net";
import type { Place } from "../raw-client.ts";

export interface SocketShape {
  /** False: what the server answers is never read. Default true. */
  readonly reads?: boolean;
  /** Who seems to come: any address of 127.0.0.0/8. Default 127.0.0.1. */
  readonly from?: string;
}

/** A connection on which every byte is chosen by hand: Kafka's clients would not send these. */
export class RawSocket {
  readonly #socket: Socket;
  /** Bytes of answers. */
  receivedBytes = 0;
  /** Resolves once it is closed, by whomever. Never rejects. */
  readonly closed: Promise<void>;

  private constructor(socket: Socket, reads: boolean) {
    this.#socket = socket;
    if (reads) socket.on("data", (chunk: Buffer) => (this.receivedBytes += chunk.length));
    this.closed = new Promise((resolve) => socket.once("close", () => resolve()));
  }

  /** Null: the server does not take it. */
  static open(place: Place, { reads = true, from }: SocketShape = {}): Promise<RawSocket | null> {
    const local = from === undefined ? {} : { localAddress: from };
    const socket = connect({ ...place, ...local, noDelay: true });
    socket.on("error", () => undefined); // it closes as well
    return new Promise((resolve) => {
      socket.once("connect", () => resolve(new RawSocket(socket, reads)));
      socket.once("close", () => resolve(null));
    });
  }

  get isOpen(): boolean {
    return !this.#socket.destroyed;
  }

  /** Resolves once there is room for more, or the connection is closed. */
  async write(bytes: Uint8Array): Promise<void> {
    if (!this.isOpen || this.#socket.write(bytes)) return;
    const drained = Promise.withResolvers<void>();
    this.#socket.once("drain", drained.resolve);
    await Promise.race([drained.promise, this.closed]);
  }

  /** Says that no more comes, and still hears what is answered. */
  end(): void {
    this.#socket.end();
  }

  /** Leaves nothing behind, on either side. */
  reset(): void {
    this.#socket.resetAndDestroy();
  }
}

/** Opens as many as the server takes, `count` at most. */
export async function openSockets(
  place: Place,
  count: number,
  shape?: SocketShape,
): Promise<RawSocket[]> {
  const opened = await Promise.all(
    Array.from({ length: count }, () => RawSocket.open(place, shape)),
  );
  return opened.filter((socket) => socket !== null);
}

/** What an attack reports of connections that it meant to keep. */
export function stillOpen(sockets: readonly RawSocket[]): string {
  return `${sockets.filter(({ isOpen }) => isOpen).length} of ${sockets.length} still open`;
}
