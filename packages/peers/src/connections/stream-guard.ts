import { type Budget, createLease, type Lease } from "@sordini/base";
import { constants, type ServerHttp2Stream } from "node:http2";
import { status } from "@grpc/grpc-js";
import { FrameInParts } from "../rpc/index.ts";
import type { ConnectionAdmission } from "@sordini/security";
import { chunkOverheadBytes, statusMsMax } from "../limits.ts";
import { FrameTracker } from "./frames.ts";
import { RetainedInput } from "./retained-input.ts";

export interface Rejection {
  readonly code: status;
  readonly details: string;
}

export interface GuardOptions {
  /** The size limit for a request message of this method. */
  readonly messageBytesMax: number;
  readonly received: Budget<object>;
  readonly unread: Budget<object>;
  /** Returns the principal that the budgets charge. Default: the anonymous principal. */
  readonly principal?: () => string;
  /** Is charged instead of the budgets until the client has authenticated. */
  readonly admission: ConnectionAdmission;
  /** Calls `deliver` now and returns its result, or calls it in a later tick and returns false. */
  readonly scheduleInput: (bytes: number, deliver: () => boolean) => boolean;
}

/**
 * Sits between one HTTP/2 stream and grpc-js. It rejects an oversized message by its header, and
 * charges incomplete requests and unsent responses to the budgets. To see the bytes, it wraps two
 * public methods of the stream: `push` for input and `write` for output. Its `write` also accepts
 * a FrameInParts.
 */
export class StreamGuard {
  readonly #stream: ServerHttp2Stream;
  readonly #options: GuardOptions;
  readonly #frames: FrameTracker;
  readonly #retained = new RetainedInput();
  readonly #incoming: Lease<object>;
  readonly #outgoing: Lease<object>;
  /** Ends the call with a status in its trailers. Null until grpc-js has the call. */
  #sendStatus: ((rejection: Rejection) => void) | null = null;
  /** Chunks that wait for the scheduler before grpc-js sees them. Null marks the end. */
  #queued: (Buffer | null)[] = [];
  #isEnded = false;

  constructor(stream: ServerHttp2Stream, connection: object, options: GuardOptions) {
    this.#stream = stream;
    this.#options = options;
    // These callbacks are created once, because a gigabyte arrives in 60,000 chunks.
    this.#frames = new FrameTracker({
      onHeader: (bytes, isCompressed) => this.#onHeader(bytes, isCompressed),
      onComplete: (bytes) => {
        this.#retained.release(bytes);
        this.#chargeInput(chunkOverheadBytes);
      },
    });
    const onEvicted = (details: string): void =>
      this.reject({ code: status.RESOURCE_EXHAUSTED, details });
    this.#incoming = createLease(connection, onEvicted, options.principal);
    this.#outgoing = createLease(connection, () => this.#reset(), options.principal);
    this.#interceptInput();
    this.#interceptOutput();
    stream.once("close", () => this.#end());
  }

  /** Whether the stream was rejected or has closed. If so, it must not be handed to grpc-js. */
  get isEnded(): boolean {
    return this.#isEnded;
  }

  /** Call this right before grpc-js gets the stream, so that the guard sees each chunk first. */
  startTracking(): void {
    this.#stream.on("data", (chunk: Buffer) => {
      if (!this.#isEnded) this.#frames.track(chunk);
    });
  }

  /** Makes `reject` send its status through grpc-js, which now owns the call. */
  bind(sendStatus: (rejection: Rejection) => void): void {
    this.#sendStatus = sendStatus;
  }

  /**
   * Ends the call with a status and discards further input. The stream is not reset at once,
   * because Node has no event for a status that has left, and a reset would replace it.
   */
  reject(rejection: Rejection): void {
    if (this.#isEnded) return;
    this.endSoon();
    const stream = this.#stream;
    if (stream.destroyed) return;
    if (this.#sendStatus === null) respond(stream, rejection);
    else this.#sendStatus(rejection);
  }

  /**
   * Discards further input and gives the client a short time to read the status and close the
   * stream. After that, a reset tells it to stop sending (RFC 9113, section 8.1).
   */
  endSoon(): void {
    if (this.#isEnded) return;
    this.#end();
    const reset = setTimeout(() => {
      if (this.#stream.state.localClose) this.#stream.close(constants.NGHTTP2_NO_ERROR);
      else this.#reset();
    }, statusMsMax);
    reset.unref();
    this.#stream.once("close", () => clearTimeout(reset));
  }

  #onHeader(bytes: number, isCompressed: boolean): void {
    const { messageBytesMax } = this.#options;
    if (isCompressed) return this.reject(compressionUnsupported);
    if (bytes <= messageBytesMax) return;
    const details = `A message of ${bytes} bytes exceeds this method's limit of ${messageBytesMax}`;
    this.reject({ code: status.RESOURCE_EXHAUSTED, details });
  }

  #interceptInput(): void {
    const stream = this.#stream;
    const push = stream.push.bind(stream);
    const deliver = (): boolean => {
      const next = this.#queued.shift();
      return next === undefined || push(next);
    };
    stream.push = (chunk: Buffer | null) => {
      const kept = chunk === null || this.#isEnded ? chunk : this.#retain(chunk);
      if (this.#isEnded && chunk !== null) return false;
      this.#queued.push(kept);
      return this.#options.scheduleInput(chunk?.length ?? 0, deliver);
    };
  }

  #retain(chunk: Buffer): Buffer {
    const bytesBefore = this.#retained.bytes;
    const kept = this.#retained.add(chunk);
    this.#chargeInput(this.#retained.bytes - bytesBefore);
    return kept;
  }

  /** A pending connection pays for each allocation, and any other for what it retains now. */
  #chargeInput(allocatedBytes: number): void {
    const { admission, received } = this.#options;
    if (!admission.isPending) received.resize(this.#incoming, this.#retained.bytes);
    else if (!admission.charge(allocatedBytes)) this.#end();
  }

  #interceptOutput(): void {
    const stream = this.#stream;
    const write = stream.write.bind(stream) as (chunk: Uint8Array, done?: WriteDone) => boolean;
    const writeFrame = (frame: Buffer | FrameInParts, done: WriteDone): boolean => {
      if (!(frame instanceof FrameInParts)) return write(frame, done);
      const last = frame.parts.length - 1;
      stream.cork();
      for (const [index, part] of frame.parts.entries()) {
        write(part, index === last ? done : undefined);
      }
      stream.uncork();
      return !stream.writableNeedDrain;
    };
    const countingWrite = (chunk: Buffer | FrameInParts, done?: WriteDone): boolean => {
      const bytes = this.#isEnded || this.#options.admission.isPending ? 0 : chunk.length;
      if (bytes > 0) this.#options.unread.resize(this.#outgoing, this.#outgoing.bytes + bytes);
      return writeFrame(chunk, (error) => {
        this.#options.unread.resize(this.#outgoing, Math.max(0, this.#outgoing.bytes - bytes));
        done?.(error);
      });
    };
    stream.write = countingWrite as typeof stream.write;
  }

  /** Resets the stream. No status is sent, since a client that does not read would never see it. */
  #reset(): void {
    this.#end();
    this.#stream.close(constants.NGHTTP2_ENHANCE_YOUR_CALM);
  }

  #end(): void {
    this.#isEnded = true;
    this.#queued = [];
    this.#retained.clear();
    const { received, unread } = this.#options;
    received.resize(this.#incoming, 0);
    unread.resize(this.#outgoing, 0);
  }
}

type WriteDone = (error?: Error | null) => void;

/** Decompression could turn 64 kB into 64 MB, and record batches are compressed already. */
export const compressionUnsupported: Rejection = {
  code: status.UNIMPLEMENTED,
  details: "Compressed messages are not supported: grpc-encoding must be identity",
};

function respond(stream: ServerHttp2Stream, { code, details }: Rejection): void {
  if (stream.headersSent) return stream.close(constants.NGHTTP2_ENHANCE_YOUR_CALM);
  const trailers = { "grpc-status": code, "grpc-message": encodeURI(details.toWellFormed()) };
  const headers = { ":status": 200, "content-type": "application/grpc+proto" };
  stream.respond(
    { ...headers, ...trailers, "grpc-accept-encoding": "identity" },
    { endStream: true },
  );
}
