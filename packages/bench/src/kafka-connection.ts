import { connect, type Socket } from "node:net";
import { type Api, decodeResponse, encodeRequest } from "@sordini/wire";

export interface Address {
  readonly host: string;
  readonly port: number;
}

const sizeBytes = 4;

/**
 * Kafka's protocol without a client library: thousands of real consumers would take the cores that
 * the brokers are measured on. Requests may overlap; a broker answers them in order.
 */
export class KafkaConnection implements Disposable {
  readonly #socket: Socket;
  readonly #waiting: PromiseWithResolvers<Uint8Array>[] = [];
  #unread: Buffer = Buffer.alloc(0);
  #failure: Error;

  constructor({ host, port }: Address) {
    this.#failure = new Error(`the connection to ${host}:${port} is closed`);
    this.#socket = connect({ host, port, noDelay: true });
    this.#socket.on("data", (chunk: Buffer) => this.#read(chunk));
    this.#socket.on("error", (error) => (this.#failure = error));
    this.#socket.on("close", () => {
      for (const { reject } of this.#waiting.splice(0)) reject(this.#failure);
    });
  }

  /** Rejects when the connection ends before the answer. */
  async ask<A extends Api>(
    api: A,
    apiVersion: number,
    request: Parameters<typeof encodeRequest<A>>[2],
  ) {
    if (this.#socket.destroyed) throw this.#failure;
    const answer = Promise.withResolvers<Uint8Array>();
    this.#waiting.push(answer);
    const header = { apiVersion, correlationId: 0, clientId: "bench" };
    this.#socket.write(Buffer.concat(encodeRequest(api, header, request)));
    return decodeResponse(api, apiVersion, await answer.promise).response;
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
