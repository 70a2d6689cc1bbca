import { ConnectError } from "@sordini/security";
import { responseBytesMax } from "../limits.ts";

const sizeBytes = 4;
/** The first two bytes of the alert with which a TLS server rejects plaintext. */
const tlsAlertPrefix = 0x1503;

/** Splits received bytes into responses. Each response is copied into memory of its own. */
export class ResponseFrames {
  readonly #onFrame: (frame: Uint8Array) => void;
  #size = 0;
  #sizeBytesRead = 0;
  /** The response that is being assembled. */
  #partial: Uint8Array | null = null;
  #filled = 0;

  constructor(onFrame: (frame: Uint8Array) => void) {
    this.#onFrame = onFrame;
  }

  /** Whether only a part of a response has arrived. */
  get isIncomplete(): boolean {
    return this.#sizeBytesRead > 0;
  }

  /** Throws a ConnectError if the peer does not speak Kafka's protocol. */
  push(chunk: Uint8Array): void {
    let position = 0;
    while (position < chunk.length) {
      if (this.#sizeBytesRead < sizeBytes) {
        this.#size = this.#size * 256 + (chunk[position++] as number);
        if (++this.#sizeBytesRead === sizeBytes) checkSize(this.#size);
        continue;
      }
      const part = chunk.subarray(position, position + this.#size - this.#filled);
      position += part.length;
      (this.#partial ??= Buffer.allocUnsafe(this.#size)).set(part, this.#filled);
      this.#filled += part.length;
      if (this.#filled === this.#size) this.#complete(this.#partial);
    }
  }

  #complete(frame: Uint8Array): void {
    this.#partial = null;
    this.#size = 0;
    this.#sizeBytesRead = 0;
    this.#filled = 0;
    this.#onFrame(frame);
  }
}

function checkSize(size: number): void {
  if (size >= sizeBytes && size <= responseBytesMax) return;
  if (size >>> 16 === tlsAlertPrefix) throw new ConnectError("tlsRequired", "it expects TLS");
  throw new ConnectError(null, "it does not speak Kafka's protocol; check the port");
}
