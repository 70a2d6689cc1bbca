import { fstatSync, writeSync } from "node:fs";
import { Socket } from "node:net";
import { Fifo } from "@sordini/base";
import { reopenNonBlocking, supports } from "@sordini/platform";

// This module writes a server's stdout and stderr. The reader may stall (Ctrl-S in a terminal, a
// stuck log collector), exit or run out of disk space, and none of that may block or crash the
// server. Lines are written in order on the main thread through a non-blocking descriptor, and wait
// in a bounded queue while it is full. A writer thread would not help because Node waits for its
// threads before it exits.

/** The capacity of the queue. Further lines are dropped and counted. */
export const waitingBytesMax = 1 << 20;
/** The delay before a failed write is retried. */
const retryMs = 100;
/** How long an exiting process waits for a stalled reader. */
const flushMsMax = 200;
const flushPauseMs = 5;

export interface LineOutputOptions {
  /** The file descriptor: 1 or 2, except in tests. */
  readonly descriptor: number;
  readonly waitingBytesMax?: number;
}

/** Writes lines to a file descriptor without ever blocking or throwing. */
export class LineOutput {
  readonly #descriptor: number;
  readonly #bytesMax: number;
  readonly #waiting = new Fifo<Buffer>();
  /** How many bytes of the first waiting line have been written. */
  #position = 0;
  #onLost: (count: number) => void = () => undefined;
  #waitingBytes = 0;
  #lost = 0;
  #retry: NodeJS.Timeout | undefined;
  #isClosed = false;

  constructor({ descriptor, waitingBytesMax: bytesMax }: LineOutputOptions) {
    this.#descriptor = withoutBlocking(descriptor);
    this.#bytesMax = bytesMax ?? waitingBytesMax;
  }

  /** Sets the callback that receives the number of dropped lines once the queue has drained. */
  onLinesDropped(onLost: (count: number) => void): void {
    this.#onLost = onLost;
  }

  /** Writes or queues one or more lines, including their line endings. */
  write(text: string): void {
    if (this.#isClosed) return;
    const bytes = Buffer.from(text);
    if (this.#waitingBytes + bytes.length > this.#bytesMax) {
      this.#lost++;
      return;
    }
    this.#waiting.push(bytes);
    this.#waitingBytes += bytes.length;
    if (this.#retry === undefined) this.#writeWaiting();
  }

  /** Writes the queued lines before the process exits, blocking briefly if the reader is slow. */
  flushBeforeExit(): void {
    const deadlineMs = performance.now() + flushMsMax;
    const pause = new Int32Array(new SharedArrayBuffer(4));
    while (this.#attempt() === "busy" && performance.now() < deadlineMs) {
      Atomics.wait(pause, 0, 0, flushPauseMs);
    }
  }

  /**
   * Drops the queued lines and all later ones. Call this before closing the descriptor, because a
   * retry would otherwise write to the next file or socket that receives the same number.
   */
  close(): void {
    this.#isClosed = true;
    this.#waiting.drain();
    clearTimeout(this.#retry);
  }

  #writeWaiting(): void {
    this.#retry = undefined;
    const outcome = this.#attempt();
    if (this.#isClosed) return;
    if (outcome !== "done") {
      this.#retry = setTimeout(() => this.#writeWaiting(), retryMs);
      this.#retry.unref();
      return;
    }
    if (this.#lost === 0) return;
    const lost = this.#lost;
    this.#lost = 0;
    this.#onLost(lost);
  }

  /**
   * Returns "busy" if the reader is behind, and "refused" if the disk is full or the reader exited.
   */
  #attempt(): "done" | "busy" | "refused" {
    for (;;) {
      const { first } = this.#waiting;
      if (first === undefined) return "done";
      try {
        const written = writeSync(this.#descriptor, first, this.#position);
        this.#waitingBytes -= written;
        this.#position += written;
        if (this.#position < first.length) continue;
        this.#waiting.shift();
        this.#position = 0;
      } catch (error) {
        const { code } = error as NodeJS.ErrnoException;
        if (code === "EBADF") this.close();
        return code === "EAGAIN" ? "busy" : "refused";
      }
    }
  }
}

/** Keeps the sockets alive, because a garbage-collected socket would close its descriptor. */
const holders: Socket[] = [];

/**
 * Returns a non-blocking descriptor for the same destination. It reopens the destination if
 * possible, so that other processes that share the pipe or terminal keep their mode. A destination
 * without a path, such as journald's socket, is switched to non-blocking mode, as Node's streams
 * do.
 */
function withoutBlocking(descriptor: number): number {
  if (!supports.nonBlockingIo) return descriptor;
  try {
    const stat = fstatSync(descriptor);
    if (!stat.isFIFO() && !stat.isCharacterDevice() && !stat.isSocket()) return descriptor;
  } catch {
    return descriptor; // The descriptor is closed, so every line will be dropped.
  }
  const reopened = reopenNonBlocking(descriptor);
  if (reopened !== null) return reopened;
  try {
    holders.push(new Socket({ fd: descriptor, readable: false, writable: true }));
  } catch {
    // The destination is a terminal, so writes may block.
  }
  return descriptor;
}
