import { once } from "node:events";
import { type ClientHttp2Session, type ClientHttp2Stream, connect } from "node:http2";

// A minimal gRPC client on top of HTTP/2, which can misbehave in ways that a library would not.

export interface Endpoint {
  readonly host: string;
  readonly port: number;
}

export interface CallOptions {
  /** If false, responses are never read. Defaults to true. */
  readonly reads?: boolean;
  readonly headers?: Readonly<Record<string, string>>;
}

export class RawConnection {
  readonly session: ClientHttp2Session;

  private constructor(session: ClientHttp2Session) {
    this.session = session;
  }

  /** Connects. Rejects if the server refuses the connection. */
  static async open({ host, port }: Endpoint): Promise<RawConnection> {
    const session = connect(`http://${host}:${port}`, { maxSessionMemory: 4096 });
    session.on("error", () => undefined); // The attack continues on its other connections.
    await Promise.race([
      once(session, "remoteSettings"),
      once(session, "close").then(() => {
        throw new Error("The connection was refused");
      }),
    ]);
    return new RawConnection(session);
  }

  call(path: string, { reads = true, headers = {} }: CallOptions = {}): RawCall {
    const stream = this.session.request({
      ":method": "POST",
      ":path": path,
      "content-type": "application/grpc",
      te: "trailers",
      ...headers,
    });
    return new RawCall(stream, reads);
  }

  close(): void {
    this.session.destroy();
  }
}

export class RawCall {
  readonly #stream: ClientHttp2Stream;
  /** The number of response bytes received. */
  receivedBytes = 0;
  /** The `grpc-status` once it has arrived, or "closed" if the stream ended without one. */
  status: string | null = null;
  /** Resolves to the status. Never rejects. */
  readonly ended: Promise<string>;

  constructor(stream: ClientHttp2Stream, reads: boolean) {
    this.#stream = stream;
    const readStatus = (headers: Readonly<Record<string, unknown>>): void => {
      if (typeof headers["grpc-status"] === "string") this.status = headers["grpc-status"];
    };
    stream.on("response", readStatus);
    stream.on("trailers", readStatus);
    stream.on("error", () => undefined);
    if (reads) stream.on("data", (chunk: Buffer) => (this.receivedBytes += chunk.length));
    this.ended = new Promise((resolve) => {
      stream.once("close", () => {
        this.status ??= "closed";
        resolve(this.status);
      });
    });
  }

  get isOpen(): boolean {
    return !this.#stream.closed && !this.#stream.destroyed;
  }

  /** Sends a framed message, and waits until the stream has drained or ended. */
  send(message: Uint8Array): Promise<void> {
    return this.write(frame(message));
  }

  /** Sends raw bytes without framing. */
  async write(bytes: Uint8Array): Promise<void> {
    if (!this.isOpen || this.#stream.write(bytes)) return;
    await Promise.race([
      new Promise<void>((resolve) => this.#stream.once("drain", resolve)),
      this.ended,
    ]);
  }

  end(): void {
    this.#stream.end();
  }

  reset(): void {
    this.#stream.close(8);
  }
}

/** Wraps a message in a gRPC frame: a compression flag, the length and the message. */
export function frame(message: Uint8Array, isCompressed = false): Buffer {
  return Buffer.concat([frameHead(message.length, isCompressed), message]);
}

export function frameHead(bytes: number, isCompressed = false): Buffer {
  const head = Buffer.alloc(5);
  head.writeUInt8(isCompressed ? 1 : 0, 0);
  head.writeUInt32BE(bytes, 1);
  return head;
}

/** Tries to open `count` connections, and returns those that the server accepted. */
export async function openConnections(endpoint: Endpoint, count: number): Promise<RawConnection[]> {
  const opened = await Promise.allSettled(
    Array.from({ length: count }, () => RawConnection.open(endpoint)),
  );
  return opened.flatMap((each) => (each.status === "fulfilled" ? [each.value] : []));
}
