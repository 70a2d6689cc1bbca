// As much of protobuf's wire format as a stranger needs: what is sent here is often nothing that a
// generated encoder would write.

/** A length-delimited field: bytes, text or a message. */
export function field(number: number, value: Uint8Array | string): Buffer {
  const bytes = typeof value === "string" ? Buffer.from(value) : value;
  return Buffer.concat([varint(number * 8 + 2), varint(bytes.length), bytes]);
}

/** A varint field; negative numbers take ten bytes, as protobuf wants it. */
export function integer(number: number, value: number): Buffer {
  return Buffer.concat([varint(number * 8), varint(value)]);
}

/** `count` empty elements of a repeated field with a number below 16: two bytes each. */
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
