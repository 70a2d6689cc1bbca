import { totalBytesOf } from "@sordini/base";

/**
 * A message that is already encoded, in parts, so that a leader copies only small record batches.
 * grpc-js reads only the length of a serialized message and calls its `copy`;
 * test/rpc/pushes.test.ts fails if a new version needs more.
 */
export class EncodedMessage {
  readonly length: number;
  readonly byteLength: number;
  readonly parts: readonly Uint8Array[];

  constructor(parts: readonly Uint8Array[]) {
    this.parts = parts;
    this.length = totalBytesOf(parts);
    this.byteLength = this.length;
  }

  /** Writes the whole message into `out` at `position`, and returns its length in bytes. */
  copy(out: Uint8Array, position = 0): number {
    let at = position;
    for (const part of this.parts) {
      out.set(part, at);
      at += part.length;
    }
    return this.length;
  }
}
