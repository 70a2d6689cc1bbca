/** A message that is already encoded, in parts. gathered.ts describes how grpc-js uses it. */
export class EncodedMessage {
  readonly length: number;
  readonly byteLength: number;
  readonly parts: readonly Uint8Array[];

  constructor(parts: readonly Uint8Array[]) {
    this.parts = parts;
    this.length = parts.reduce((sum, part) => sum + part.length, 0);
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

const lengthDelimited = 2;

/** Encodes the tag and length of a length-delimited field. */
export function fieldHead(fieldNumber: number, bytes: number): Uint8Array {
  const head: number[] = [];
  pushVarint(head, fieldNumber * 8 + lengthDelimited);
  pushVarint(head, bytes);
  return new Uint8Array(head);
}

function pushVarint(into: number[], value: number): void {
  let rest = value;
  while (rest >= 0x80) {
    into.push((rest % 128) | 0x80);
    rest = Math.floor(rest / 128);
  }
  into.push(rest);
}
