/**
 * A message that is already encoded, in consecutive parts. Protobuf merges concatenated encodings
 * of a message and appends their lists. A large response can therefore be encoded in steps, and its
 * parts can be cached. grpc-js uses it like a GatheredMessage (gathered.ts).
 */
export class EncodedMessage {
  readonly length: number;
  readonly byteLength: number;
  readonly #parts: readonly Uint8Array[];

  constructor(parts: readonly Uint8Array[]) {
    this.#parts = parts;
    this.length = parts.reduce((sum, part) => sum + part.length, 0);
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
}

/** Encodes a field whose value is a message in parts, such as one entry of a list. */
export function encodedField(number: number, parts: readonly Uint8Array[]): Uint8Array {
  const size = parts.reduce((sum, part) => sum + part.length, 0);
  const head = [...varint(number * 8 + lengthDelimited), ...varint(size)];
  const field = new Uint8Array(head.length + size);
  field.set(head);
  let at = head.length;
  for (const part of parts) {
    field.set(part, at);
    at += part.length;
  }
  return field;
}

const lengthDelimited = 2;

function varint(value: number): number[] {
  const bytes: number[] = [];
  let rest = value;
  for (; rest >= 0x80; rest = Math.floor(rest / 128)) bytes.push((rest % 128) | 0x80);
  bytes.push(rest);
  return bytes;
}
