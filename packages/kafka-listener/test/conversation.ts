import { once } from "node:events";
import { connect, type Socket } from "node:net";
import { type Api, decodeResponse, encodeRequest } from "@sordini/wire";

type Request<A extends Api> = Parameters<typeof encodeRequest<A>>[2];
type Response<A extends Api> = ReturnType<typeof decodeResponse<A>>["response"];

/** A raw connection to a broker, on which a test sends single requests in any version. */
export class Conversation {
  readonly #socket: Socket;
  readonly #chunks: AsyncIterator<Buffer>;
  #received = Buffer.alloc(0);
  #lastCorrelationId = 0;
  #lastFrame: Promise<Uint8Array> = Promise.resolve(new Uint8Array(0));

  private constructor(socket: Socket) {
    this.#socket = socket;
    this.#chunks = socket[Symbol.asyncIterator]() as AsyncIterator<Buffer>;
  }

  /** `address` is `host:port`. */
  static async open(address: string): Promise<Conversation> {
    const [host = "", port] = address.split(":");
    const socket = connect({ host, port: Number(port), noDelay: true });
    await once(socket, "connect");
    return new Conversation(socket);
  }

  /** Requests may overlap. Rejects if the broker closes the connection instead of responding. */
  async send<A extends Api>(api: A, apiVersion: number, request: Request<A>): Promise<Response<A>> {
    const correlationId = ++this.#lastCorrelationId;
    const header = { apiVersion, correlationId, clientId: "conversation" };
    this.#socket.write(Buffer.concat(encodeRequest(api, header, request)));
    this.#lastFrame = this.#lastFrame.then(() => this.#frame());
    const reply = decodeResponse(api, apiVersion, await this.#lastFrame);
    if (reply.correlationId !== correlationId)
      throw new Error("the response has the wrong correlation id");
    return reply.response;
  }

  close(): void {
    this.#socket.destroy();
  }

  async #frame(): Promise<Uint8Array> {
    while (this.#received.length < this.#frameEnd) {
      const { done, value } = await this.#chunks.next();
      if (done === true) throw new Error("the broker closed the connection");
      this.#received = Buffer.concat([this.#received, value]);
    }
    const end = this.#frameEnd;
    const frame = Uint8Array.from(this.#received.subarray(4, end));
    this.#received = this.#received.subarray(end);
    return frame;
  }

  get #frameEnd(): number {
    return this.#received.length < 4 ? 4 : 4 + this.#received.readInt32BE(0);
  }
}
