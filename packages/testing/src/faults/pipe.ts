import type { Socket } from "node:net";
import type { Link } from "./link.ts";

/** A pipe stops reading above this size, so that the sender sees backpressure as on a network. */
const heldBytesMax = 256 * 1024;

type Ending = "end" | "reset";

interface Chunk {
  readonly content: Uint8Array | Ending;
  readonly dueMs: number;
}

export interface PipeEnds {
  readonly from: Socket;
  readonly to: Socket;
  readonly link: Link;
}

/**
 * Forwards one direction of a connection under the conditions of its link. FIN and RST are queued
 * like data, so an isolated node does not learn that its peer has died.
 */
export class Pipe {
  readonly #ends: PipeEnds;
  readonly #chunks: Chunk[] = [];
  #unsubscribe: () => void = () => undefined;
  #heldBytes = 0;
  /** The time at which the bandwidth limit lets the last queued chunk leave. */
  #departedMs = 0;
  #timer: NodeJS.Timeout | undefined;
  #isFull = false;
  #isClosed = false;

  constructor(ends: PipeEnds) {
    this.#ends = ends;
  }

  /** Forwards bytes until the receiving socket closes. */
  start(): void {
    const { from, to, link } = this.#ends;
    this.#unsubscribe = link.onChange(() => this.#deliver());
    let hasEnded = false;
    from.on("data", (bytes: Uint8Array) => this.#enqueue(bytes, bytes.length));
    from.once("end", () => {
      hasEnded = true;
      this.#enqueue("end", 0);
    });
    // A close that follows an orderly FIN is not a reset.
    from.once("close", (hadError) => {
      if (hadError || !hasEnded) this.#enqueue("reset", 0);
    });
    to.on("drain", () => {
      this.#isFull = false;
      this.#deliver();
    });
    to.once("close", () => this.#close());
    this.#deliver();
  }

  #close(): void {
    this.#isClosed = true;
    this.#unsubscribe();
    clearTimeout(this.#timer);
    this.#chunks.length = 0;
    this.#ends.from.pause();
  }

  #enqueue(content: Uint8Array | Ending, sizeBytes: number): void {
    if (this.#isClosed) return;
    const { link } = this.#ends;
    const { isBlocked, delayMs, bytesPerSecond } = link.conditions;
    const nowMs = performance.now();
    this.#departedMs = Math.max(this.#departedMs, nowMs) + (sizeBytes * 1000) / bytesPerSecond;
    const dueMs = this.#departedMs + delayMs;
    if (isBlocked) link.count("heldBytes", sizeBytes);
    if (dueMs > nowMs) link.count("delayedBytes", sizeBytes);
    this.#chunks.push({ content, dueMs });
    this.#heldBytes += sizeBytes;
    this.#deliver();
  }

  #deliver(): void {
    clearTimeout(this.#timer);
    const { from, link } = this.#ends;
    while (!link.conditions.isBlocked && !this.#isFull) {
      const [chunk] = this.#chunks;
      if (chunk === undefined) break;
      const waitMs = chunk.dueMs - performance.now();
      if (waitMs > 0) {
        this.#timer = setTimeout(() => this.#deliver(), waitMs);
        break;
      }
      this.#chunks.shift();
      this.#write(chunk.content);
    }
    if (this.#heldBytes >= heldBytesMax) from.pause();
    else if (!this.#isClosed) from.resume();
  }

  #write(content: Uint8Array | Ending): void {
    const { to } = this.#ends;
    if (content === "reset") {
      resetSocket(to);
    } else if (content === "end") {
      to.end();
    } else {
      this.#heldBytes -= content.length;
      this.#isFull = !to.write(content);
    }
  }
}

/**
 * Resets a socket. One that is sending a FIN is destroyed instead, because libuv would leave it
 * open after a reset.
 */
export function resetSocket(socket: Socket): void {
  if (socket.writableEnded) socket.destroy();
  else socket.resetAndDestroy();
}
