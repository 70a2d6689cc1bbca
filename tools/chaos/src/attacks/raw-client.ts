import { once } from "node:events";
import { type ClientHttp2Session, type ClientHttp2Stream, connect } from "node:http2";

// gRPC by hand over HTTP/2, since a well-behaved client would not do what attacks do.

export interface Place {
  readonly host: string;
  readonly port: number;
}

export interface CallShape {
  /** False: what the server answers is never read. Default true. */
  readonly reads?: boolean;
  readonly headers?: Readonly<Record<string, string>>;
}

export class RawConnection {
  readonly session: ClientHttp2Session;

  private constructor(session: ClientHttp2Session) {
    this.session = session;
  }

  /** Rejects when the server refuses the connection. */
  static async open({ host, port }: Place): Promise<RawConnection> {
    const session = connect(`http://${host}:${port}`, { maxSessionMemory: 4096 });
    session.on("error", () => undefined); // an attack goes on with the connections that it has
    await Promise.race([
      once(session, "remoteSettings"),
      once(session, "close").then(() => {
        throw new Error("the connection was refused");
      }),
    ]);
    return new RawConnection(session);
  }

  call(path: string, { reads = true, headers = {} }: CallShape = {}): RawCall {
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
  /** Bytes of answers. */
  receivedBytes = 0;
  /** `grpc-status`, once there is one; "closed" for a stream that ends without. */
  status: string | null = null;
  /** Resolves to the status. Never rejects. */
  readonly ended: Promise<string>;

  constructor(stream: ClientHttp2Stream, reads: boolean) {
    this.#stream = stream;
    const keep = (headers: Readonly<Record<string, unknown>>): void => {
      if (typeof headers["grpc-status"] === "string") this.status = headers["grpc-status"];
    };
    stream.on("response", keep);
    stream.on("trailers", keep);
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

  /** Sends a whole message; resolves once the server has room for more, or the call has ended. */
  send(message: Uint8Array): Promise<void> {
    return this.write(frame(message));
  }

  /** Sends bytes as they are. */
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

/** gRPC's frame: a flag that says whether it is compressed, a length, the message. */
export function frame(message: Uint8Array, isCompressed = false): Buffer {
  return Buffer.concat([frameHead(message.length, isCompressed), message]);
}

export function frameHead(bytes: number, isCompressed = false): Buffer {
  const head = Buffer.alloc(5);
  head.writeUInt8(isCompressed ? 1 : 0, 0);
  head.writeUInt32BE(bytes, 1);
  return head;
}

/** Opens as many connections as the server takes, `count` at most. */
export async function openConnections(place: Place, count: number): Promise<RawConnection[]> {
  const opened = await Promise.allSettled(
    Array.from({ length: count }, () => RawConnection.open(place)),
  );
  return opened.flatMap((each) => (each.status === "fulfilled" ? [each.value] : []));
}
