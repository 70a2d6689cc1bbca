/** The message boundaries that a `FrameTracker` reports. */
export interface FrameEvents {
  /** Called when the header of a message has arrived, with the length and flag in it. */
  onHeader(bytes: number, isCompressed: boolean): void;
  /** Called when a message is complete. `bytes` includes its five-byte header. */
  onComplete(bytes: number): void;
}

/**
 * Finds the boundaries of gRPC messages (a flag, a length and the payload) in the chunks of a
 * stream. It keeps no data, because grpc-js assembles the messages.
 */
export class FrameTracker {
  #headerBytesRead = 0;
  #flag = 0;
  #length = 0;
  #remaining = 0;
  readonly #events: FrameEvents;

  constructor(events: FrameEvents) {
    this.#events = events;
  }

  track(chunk: Uint8Array): void {
    let position = 0;
    while (position < chunk.length) {
      if (this.#headerBytesRead === headerBytes) {
        const skipped = Math.min(this.#remaining, chunk.length - position);
        this.#remaining -= skipped;
        position += skipped;
      } else {
        this.#readHeaderByte(chunk[position] as number);
        position += 1;
        if (this.#headerBytesRead < headerBytes) continue;
        this.#events.onHeader(this.#length, this.#flag !== 0);
      }
      if (this.#remaining === 0) this.#end();
    }
  }

  #readHeaderByte(byte: number): void {
    if (this.#headerBytesRead === 0) this.#flag = byte;
    else this.#length = this.#length * 256 + byte;
    this.#headerBytesRead += 1;
    this.#remaining = this.#length;
  }

  #end(): void {
    const bytes = headerBytes + this.#length;
    this.#headerBytesRead = 0;
    this.#length = 0;
    this.#events.onComplete(bytes);
  }
}

const headerBytes = 5;
