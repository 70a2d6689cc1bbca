import { isUtf8 } from "node:buffer";
import { utf8Decode } from "@sordini/base";

export type Side = "key" | "value";

/** A key or value as users see it. */
export interface Part {
  /** "json" is only a guess for bytes without a schema, so the text may turn out not to parse. */
  readonly format: "json" | "text" | "integer" | "binary";
  /** For binary data, two hexadecimal digits for each byte. */
  readonly text: string;
  /** The type of a Protobuf message, which the console shows beside it. */
  readonly messageName?: string | undefined;
}

/** What the matcher and the CSV writer need to know about a record. */
export interface SearchedRecord {
  readonly partition: number;
  readonly offset: number;
  readonly timestampMs: number;
  readonly key: Uint8Array | null;
  readonly value: Uint8Array | null;
  readonly headers: readonly { readonly key: string; readonly value: Uint8Array | null }[];
  /** Returns what a schema or the user's decoder makes of the bytes, or null if neither applies. */
  decoded(side: Side): Part | null;
}

/** Returns a record's key or value, or null if it has none. */
export function partOf(record: SearchedRecord, side: Side): Part | null {
  const bytes = side === "key" ? record.key : record.value;
  if (bytes === null) return null;
  return record.decoded(side) ?? guessPart(bytes, side);
}

/** Reads bytes without a schema in the format that `guessFormat` returns. */
export function guessPart(bytes: Uint8Array, side: Side): Part {
  const format = guessFormat(bytes, side);
  if (format === "json" || format === "text") return { format, text: utf8Decode(bytes) };
  const buffer = bufferOf(bytes);
  if (format === "binary") return { format, text: buffer.toString("hex") };
  const integer = buffer.length === 8 ? buffer.readBigInt64BE() : buffer.readInt32BE();
  return { format, text: String(integer) };
}

/** Guesses the format of bytes without a schema. An integer is a key as Java writes it. */
export function guessFormat(bytes: Uint8Array, side: Side): Part["format"] {
  if (!looksLikeText(bytes)) {
    return side === "key" && (bytes.length === 4 || bytes.length === 8) ? "integer" : "binary";
  }
  let index = 0;
  while (index < bytes.length && (bytes[index] as number) <= 0x20) index++;
  const first = bytes[index];
  return first === openingBrace || first === openingBracket ? "json" : "text";
}

const openingBrace = 0x7b;
const openingBracket = 0x5b;

/** Binary data can be valid UTF-8, but then it has many control characters. */
function looksLikeText(bytes: Uint8Array): boolean {
  const length = Math.min(bytes.length, 256);
  let controls = 0;
  for (let index = 0; index < length; index++) {
    const byte = bytes[index] as number;
    if (byte < 0x09 || (byte > 0x0d && byte < 0x20)) controls++;
  }
  return bytes[0] !== 0 && controls * 8 <= length && isUtf8(bytes);
}

/** Returns a Buffer that shares the memory of `bytes`. */
export function bufferOf(bytes: Uint8Array): Buffer {
  if (bytes instanceof Buffer) return bytes;
  return Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length);
}
