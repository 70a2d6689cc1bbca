// On an HTTP/2 stream, each gRPC message follows a prefix: one byte that says whether the message
// is compressed, and four bytes with its length. A "frame" here is a message with its prefix
// (https://github.com/grpc/grpc/blob/master/doc/PROTOCOL-HTTP2.md, "Length-Prefixed-Message").

import { EncodedMessage } from "./encoded.ts";

const prefixBytes = 5;
const lengthAtByte = 1;

/**
 * Parts below this size are copied. In benchmarks, a separate write for each 16 KiB batch cost more
 * than the copy.
 */
const separatePartBytesMin = 64 << 10;

/** A frame whose consecutive parts are written to the stream without being joined first. */
export class FrameInParts {
  /** The size of all parts together, in bytes. */
  readonly length: number;
  readonly parts: readonly Uint8Array[];

  constructor(parts: readonly Uint8Array[], length: number) {
    this.parts = parts;
    this.length = length;
  }
}

/**
 * Returns the uncompressed frame of a serialized message. The large parts of an EncodedMessage are
 * not copied, so they must not change until the frame has been written.
 */
export function frameOf(message: Buffer | EncodedMessage): Buffer | FrameInParts {
  const isInParts = message instanceof EncodedMessage && message.length >= separatePartBytesMin;
  const start = Buffer.allocUnsafe(prefixBytes + (isInParts ? 0 : message.length));
  start[0] = 0;
  start.writeUInt32BE(message.length, lengthAtByte);
  if (!isInParts) {
    message.copy(start, prefixBytes);
    return start;
  }
  const parts: Uint8Array[] = [];
  let small: Uint8Array[] = [start];
  for (const part of message.parts) {
    if (shouldCopy(part)) {
      small.push(part);
      continue;
    }
    if (small.length > 0) parts.push(joined(small));
    parts.push(part);
    small = [];
  }
  if (small.length > 0) parts.push(joined(small));
  return new FrameInParts(parts, prefixBytes + message.length);
}

/**
 * Returns true for a small part, and for a view of less than a quarter of its buffer. Such a view
 * would keep the whole buffer in memory, while a slow client's budget is charged only for the view.
 * The tail cache uses the same ratio.
 */
function shouldCopy(part: Uint8Array): boolean {
  return part.length < separatePartBytesMin || part.length * 4 < part.buffer.byteLength;
}

/**
 * Concatenates the parts. `Buffer.concat` is slower, because it moves each tiny array out of V8's
 * heap to read it.
 */
function joined(parts: readonly Uint8Array[]): Buffer {
  const message = new EncodedMessage(parts);
  const bytes = Buffer.allocUnsafe(message.length);
  message.copy(bytes);
  return bytes;
}

/** Returns whether `bytes` is exactly one complete frame. */
export function isOneFrame(bytes: Buffer): boolean {
  if (bytes.length < prefixBytes) return false;
  return bytes.length === prefixBytes + bytes.readUInt32BE(lengthAtByte);
}

/**
 * Assembles the frames of one stream. Each frame gets a new buffer of its exact size, which is
 * never reused. The buffer is allocated as soon as the prefix has arrived, so an untrusted client
 * could make it allocate a lot of memory. Do not use this class for client requests.
 */
export class FrameAssembler {
  readonly #messageBytesMax: number;
  readonly #onFrame: (frame: Buffer) => void;
  readonly #prefix = Buffer.alloc(prefixBytes);
  /** The buffer that is being filled: first the prefix, and then the frame. */
  #target = this.#prefix;
  #filled = 0;
  #hasFailed = false;

  /**
   * If a message exceeds `messageBytesMax`, `onFrame` receives only its prefix, and all further
   * input is discarded.
   */
  constructor(messageBytesMax: number, onFrame: (frame: Buffer) => void) {
    this.#messageBytesMax = messageBytesMax;
    this.#onFrame = onFrame;
  }

  /** Consumes the first `length` bytes of `chunk`, and keeps no reference to it. */
  write(chunk: Buffer, length: number): void {
    for (let position = 0; position < length && !this.#hasFailed;) {
      const count = chunk.copy(this.#target, this.#filled, position, length);
      position += count;
      this.#filled += count;
      if (this.#target === this.#prefix && this.#filled === prefixBytes) this.#startFrame();
      if (this.#filled === this.#target.length) this.#finishFrame();
    }
  }

  #startFrame(): void {
    const messageBytes = this.#prefix.readUInt32BE(lengthAtByte);
    this.#hasFailed = messageBytes > this.#messageBytesMax;
    this.#target = Buffer.allocUnsafe(prefixBytes + (this.#hasFailed ? 0 : messageBytes));
    this.#target.set(this.#prefix);
  }

  #finishFrame(): void {
    const frame = this.#target;
    this.#target = this.#prefix;
    this.#filled = 0;
    this.#onFrame(frame);
  }
}
