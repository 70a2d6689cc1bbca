import { connect, type Socket } from "node:net";
import { type ConnectionOptions, connect as connectTls } from "node:tls";
import { type Api, decodeResponse, encodeRequest } from "@sordini/wire";

export interface Address {
  readonly host: string;
  readonly port: number;
  /** Set this if the listener requires TLS. */
  readonly tls?: ConnectionOptions | undefined;
}

const sizeBytes = 4;

/**
 * A connection that speaks Kafka's protocol without a client library, for tests that choose every
 * field and benchmarks that need cheap clients. Requests may overlap; responses arrive in order.
 */
export class KafkaConnection implements Disposable {
  readonly #socket: Socket;
  readonly #waiting: PromiseWithResolvers<Uint8Array>[] = [];
  #unread: Buffer = Buffer.alloc(0);
  #failure: Error;

  constructor({ host, port, tls }: Address) {
    this.#failure = new Error(`The connection to ${host}:${port} is closed`);
    this.#socket = tls === undefined ? connect({ host, port }) : connectTls({ host, port, ...tls });
    this.#socket.setNoDelay();
    this.#socket.on("data", (chunk: Buffer) => this.#read(chunk));
    this.#socket.on("error", (error) => (this.#failure = error));
    this.#socket.on("close", () => {
      for (const { reject } of this.#waiting.splice(0)) reject(this.#failure);
    });
  }

  get isClosed(): boolean {
    return this.#socket.destroyed;
  }

  /** Sends a request and decodes its response. Rejects if the connection closes first. */
  async request<A extends Api>(
    api: A,
    apiVersion: number,
    request: Parameters<typeof encodeRequest<A>>[2],
  ) {
    const header = { apiVersion, correlationId: 0, clientId: "bench" };
    const frame = await this.exchange(Buffer.concat(encodeRequest(api, header, request)));
    return decodeResponse(api, apiVersion, frame).response;
  }

  /** Sends an encoded request, and returns the response frame without its size prefix. */
  exchange(frame: Uint8Array): Promise<Uint8Array> {
    if (this.#socket.destroyed) return Promise.reject(this.#failure);
    const response = Promise.withResolvers<Uint8Array>();
    this.#waiting.push(response);
    this.#socket.write(frame);
    return response.promise;
  }

  /** Sends an encoded request that has no response, such as Produce with acks=0. */
  write(frame: Uint8Array): void {
    this.#socket.write(frame);
  }

  [Symbol.dispose](): void {
    this.#socket.destroy();
  }

  #read(chunk: Buffer): void {
    let unread = this.#unread.length === 0 ? chunk : Buffer.concat([this.#unread, chunk]);
    while (unread.length >= sizeBytes) {
      const end = sizeBytes + unread.readInt32BE();
      if (unread.length < end) break;
      this.#waiting.shift()?.resolve(unread.subarray(sizeBytes, end));
      unread = unread.subarray(end);
    }
    this.#unread = unread;
  }
}
