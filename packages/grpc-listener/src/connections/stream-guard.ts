import { type Budget, createLease, type Lease } from "@sordini/base";
import type { ServerHttp2Stream } from "node:http2";
import { constants } from "node:http2";
import { status } from "@grpc/grpc-js";
import { statusMsMax } from "../limits.ts";
import { FrameFollower } from "./frames.ts";

export interface Refusal {
  readonly code: status;
  readonly details: string;
}

export interface GuardOptions {
  /** Longest message that this method takes. */
  readonly messageBytesMax: number;
  readonly received: Budget<object>;
  readonly unread: Budget<object>;
  /** Delivers what has arrived, now or in a later turn; what `push` says, false for later. */
  readonly pass: (bytes: number, deliver: () => boolean) => boolean;
}

/**
 * Stands between one HTTP/2 stream and grpc-js: sees every byte that arrives before grpc-js does,
 * and every byte that leaves after it. A message that is too long is refused by its head; what is
 * not whole yet, and what is written and not taken yet, is held in the ledgers. It uses what
 * streams offer to everybody: `push` is called for each chunk that arrives, `write` calls back when
 * a chunk has left.
 */
export class StreamGuard {
  readonly #stream: ServerHttp2Stream;
  readonly #options: GuardOptions;
  readonly #frames: FrameFollower;
  readonly #incoming: Lease<object>;
  readonly #outgoing: Lease<object>;
  /** Ends the call well, trailers and all; null before grpc-js has it. */
  #sendStatus: ((refusal: Refusal) => void) | null = null;
  /** Arrived, and not to be seen by grpc-js before its turn. */
  #waiting: (Buffer | null)[] = [];
  #isOver = false;

  constructor(stream: ServerHttp2Stream, connection: object, options: GuardOptions) {
    this.#stream = stream;
    this.#options = options;
    // Nothing is made anew for each chunk: there are 60,000 of them in a gigabyte.
    this.#frames = new FrameFollower({
      onMessage: (bytes, isCompressed) => this.#onMessage(bytes, isCompressed),
      onWhole: (bytes) => {
        this.#options.received.resize(this.#incoming, Math.max(0, this.#incoming.bytes - bytes));
      },
    });
    const tooMuch = (details: string): void =>
      this.refuse({ code: status.RESOURCE_EXHAUSTED, details });
    this.#incoming = createLease(connection, tooMuch);
    this.#outgoing = createLease(connection, () => this.#abandon());
    this.#watchArrivals();
    this.#watchDepartures();
    stream.once("close", () => this.#end());
  }

  /** Refused or closed: grpc-js is not to get it any more. */
  get isOver(): boolean {
    return this.#isOver;
  }

  /** To be called right before grpc-js gets the stream, whose listeners must be the later ones. */
  follow(): void {
    this.#stream.on("data", (chunk: Buffer) => {
      if (!this.#isOver) this.#frames.follow(chunk);
    });
  }

  /** grpc-js has the call now and can end it. */
  bind(sendStatus: (refusal: Refusal) => void): void {
    this.#sendStatus = sendStatus;
  }

  /** Ends the stream with a status, whoever has it, and takes no more of it. */
  refuse(refusal: Refusal): void {
    if (this.#isOver) return;
    this.endSoon();
    const stream = this.#stream;
    if (stream.destroyed) return;
    if (this.#sendStatus === null) respond(stream, refusal);
    else this.#sendStatus(refusal);
    // What the client still sends is not wanted (RFC 9113, 8.1).
    stream.once("finish", () => stream.close(constants.NGHTTP2_NO_ERROR));
  }

  /**
   * Takes no more of the stream, and closes it when its status has left: which it does not while
   * the client does not read, and then it is closed without one.
   */
  endSoon(): void {
    if (this.#isOver) return;
    this.#end();
    const abandon = setTimeout(() => this.#abandon(), statusMsMax);
    abandon.unref();
    this.#stream.once("close", () => clearTimeout(abandon));
  }

  #onMessage(bytes: number, isCompressed: boolean): void {
    const { messageBytesMax } = this.#options;
    if (isCompressed) return this.refuse(compressionRefused);
    if (bytes <= messageBytesMax) return;
    const details = `a message of ${bytes} bytes; this method takes ${messageBytesMax} at most`;
    this.refuse({ code: status.RESOURCE_EXHAUSTED, details });
  }

  #watchArrivals(): void {
    const stream = this.#stream;
    const push = stream.push.bind(stream);
    const deliver = (): boolean => {
      const next = this.#waiting.shift();
      return next === undefined || push(next);
    };
    stream.push = (chunk: Buffer | null) => {
      const bytes = chunk?.length ?? 0;
      if (bytes > 0 && !this.#isOver)
        this.#options.received.resize(this.#incoming, this.#incoming.bytes + bytes);
      if (this.#isOver && chunk !== null) return false; // nobody is to see it
      this.#waiting.push(chunk);
      return this.#options.pass(bytes, deliver);
    };
  }

  #watchDepartures(): void {
    const stream = this.#stream;
    const write = stream.write.bind(stream) as (chunk: Buffer, done: WriteDone) => boolean;
    const watched = (chunk: Buffer, done?: WriteDone): boolean => {
      const bytes = this.#isOver ? 0 : chunk.length;
      if (bytes > 0) this.#options.unread.resize(this.#outgoing, this.#outgoing.bytes + bytes);
      return write(chunk, (error) => {
        this.#options.unread.resize(this.#outgoing, Math.max(0, this.#outgoing.bytes - bytes));
        done?.(error);
      });
    };
    stream.write = watched as typeof stream.write;
  }

  /** The client does not read, so that it would read no status either. */
  #abandon(): void {
    this.#end();
    this.#stream.close(constants.NGHTTP2_ENHANCE_YOUR_CALM);
  }

  #end(): void {
    this.#isOver = true;
    this.#waiting = [];
    const { received, unread } = this.#options;
    received.resize(this.#incoming, 0);
    unread.resize(this.#outgoing, 0);
  }
}

type WriteDone = (error?: Error | null) => void;

/** Inflating is where 64 kB become 64 MB, and record batches are compressed already. */
export const compressionRefused: Refusal = {
  code: status.UNIMPLEMENTED,
  details: "messages are taken as they are: grpc-encoding must be identity",
};

function respond(stream: ServerHttp2Stream, { code, details }: Refusal): void {
  if (stream.headersSent) return stream.close(constants.NGHTTP2_ENHANCE_YOUR_CALM);
  const trailers = { "grpc-status": code, "grpc-message": encodeURI(details) };
  const head = { ":status": 200, "content-type": "application/grpc+proto" };
  stream.respond({ ...head, ...trailers, "grpc-accept-encoding": "identity" }, { endStream: true });
}
