// A minimal protobuf encoder. The attacks need messages that a generated encoder would not write.

/** Encodes a length-delimited field: bytes, a string or a nested message. */
export function field(number: number, value: Uint8Array | string): Buffer {
  const bytes = typeof value === "string" ? Buffer.from(value) : value;
  return Buffer.concat([varint(number * 8 + 2), varint(bytes.length), bytes]);
}

/** Encodes a varint field. A negative number takes ten bytes, as protobuf specifies. */
export function integer(number: number, value: number): Buffer {
  return Buffer.concat([varint(number * 8), varint(value)]);
}

/** Encodes `count` empty elements of a repeated field, whose number must be below 16. */
export function emptyFields(number: number, count: number): Buffer {
  return Buffer.alloc(2 * count, Buffer.of(number * 8 + 2, 0));
}

function varint(value: number): Buffer {
  let rest = BigInt.asUintN(64, BigInt(value));
  const bytes: number[] = [];
  for (; rest >= 0x80n; rest >>= 7n) bytes.push(Number(rest & 0x7fn) | 0x80);
  bytes.push(Number(rest));
  return Buffer.from(bytes);
}
