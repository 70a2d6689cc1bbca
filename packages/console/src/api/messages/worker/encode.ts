import { writeFrame } from "@sordini/schemas/wire";
import type { Encoding, Side } from "../model.ts";
import type { Codecs } from "./codecs.ts";

/** A key, value or header value as the user has written it. */
export interface Content {
  readonly encoding: Encoding;
  readonly text: string;
  /** The schema for the encoding "schema", whose text is JSON. */
  readonly schemaId?: number | undefined;
  /** Selects one of the messages of a Protobuf schema. Default: the first. */
  readonly messageName?: string | undefined;
}

/** Runs the encoder of one part of a record. If it throws, the error names that part. */
export function encodePart(part: string, encode: () => Uint8Array | null): Uint8Array | null {
  try {
    const bytes = encode();
    // A Buffer may be a view of a shared pool, all of which would be copied to the other thread.
    return bytes && new Uint8Array(bytes);
  } catch (error) {
    throw new Error(`The ${part} is invalid: ${(error as Error).message}`, { cause: error });
  }
}

export function encodeContent(content: Content, side: Side, codecs: Codecs): Uint8Array | null {
  const { text } = content;
  switch (content.encoding) {
    case "none":
      return null;
    case "text":
      return Buffer.from(text);
    case "json":
      // The text is only checked, so that its numbers and its layout stay as they were written.
      JSON.parse(text);
      return Buffer.from(text);
    case "hex":
      return encodeHex(text);
    case "int32":
      return encodeInteger(text, 32);
    case "int64":
      return encodeInteger(text, 64);
    case "schema":
      return encodeBySchema(content, side, codecs);
  }
}

function encodeHex(text: string): Uint8Array {
  const digits = text.replaceAll(/\s/g, "");
  const bytes = Buffer.from(digits, "hex");
  if (bytes.length * 2 === digits.length) return bytes;
  throw new Error("expected pairs of hexadecimal digits, such as 00 ff 1a.");
}

function encodeInteger(text: string, bits: 32 | 64): Uint8Array {
  const integer = /^\s*-?\d{1,20}\s*$/.test(text) ? BigInt(text) : null;
  if (integer === null || BigInt.asIntN(bits, integer) !== integer) {
    throw new Error(`expected a whole number that fits ${bits} bits with its sign.`);
  }
  const bytes = Buffer.alloc(8);
  bytes.writeBigInt64BE(integer);
  return bytes.subarray(8 - bits / 8);
}

function encodeBySchema(
  { text, schemaId, messageName }: Content,
  side: Side,
  codecs: Codecs,
): Uint8Array {
  if (schemaId === undefined) throw new Error("choose a schema for it.");
  const found = codecs.find(schemaId, side);
  if (found instanceof Error) throw found;
  return writeFrame(found.id, found.codec.fromJson(text, { messageName }));
}
