// A message that is assembled directly in grpc-js's frame buffer, so that outgoing record batches
// are copied once instead of twice (docs/non-obvious.md). grpc-js reads only the length of a
// serialized message and calls its `copy`; test/gathered.test.ts fails if a new version needs more.

/** One length-delimited field. Its value is `head`, then a bytes field made of `recordSets`. */
export interface GatheredField {
  readonly head: Uint8Array;
  readonly recordSets: readonly Uint8Array[];
}

export interface GatheredShape {
  /** Encoded fields that come before the repeated one. */
  readonly prefix: Uint8Array;
  readonly fieldNumber: number;
  readonly bytesFieldNumber: number;
  readonly fields: readonly GatheredField[];
}

const lengthDelimited = 2;

export class GatheredMessage {
  readonly length: number;
  readonly byteLength: number;
  readonly #parts: Uint8Array[];

  constructor(shape: GatheredShape) {
    this.#parts = [shape.prefix];
    for (const field of shape.fields) this.#addField(shape, field);
    this.length = this.#parts.reduce((sum, part) => sum + part.length, 0);
    this.byteLength = this.length;
  }

  /** Writes the whole message into `out` at `position`, and returns its length in bytes. */
  copy(out: Uint8Array, position = 0): number {
    let at = position;
    for (const part of this.#parts) {
      out.set(part, at);
      at += part.length;
    }
    return this.length;
  }

  #addField(shape: GatheredShape, { head, recordSets }: GatheredField): void {
    const payloadBytes = recordSets.reduce((sum, chunk) => sum + chunk.length, 0);
    const payloadHead =
      payloadBytes === 0 ? empty : fieldHead(shape.bytesFieldNumber, payloadBytes);
    const fieldBytes = head.length + payloadHead.length + payloadBytes;
    this.#parts.push(fieldHead(shape.fieldNumber, fieldBytes), head, payloadHead, ...recordSets);
  }
}

const empty = new Uint8Array(0);

/** Encodes the tag and length of a length-delimited field. */
function fieldHead(fieldNumber: number, bytes: number): Uint8Array {
  const head: number[] = [];
  pushVarint(head, fieldNumber * 8 + lengthDelimited);
  pushVarint(head, bytes);
  return Uint8Array.from(head);
}

function pushVarint(into: number[], value: number): void {
  let rest = value;
  while (rest >= 0x80) {
    into.push((rest % 128) | 0x80);
    rest = Math.floor(rest / 128);
  }
  into.push(rest);
}
