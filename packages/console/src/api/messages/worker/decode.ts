import { isUtf8 } from "node:buffer";
import { describeTooLarge, isTooLargeToParse } from "@sordini/base";
import { isJson } from "@sordini/schemas/exact-json";
import { guessRecordFrame } from "@sordini/schemas/wire";
import { guessFormat } from "@sordini/search";
import type { Decoder, Field, Side } from "../model.ts";
import type { Codecs } from "./codecs.ts";

interface GuessOptions {
  readonly side: Side;
  /** The text is truncated to this many characters. */
  readonly lengthMax: number;
}

export interface DecodeOptions extends GuessOptions {
  readonly decoder: Decoder;
  readonly codecs: Pick<Codecs, "find">;
  /** The value of the header that names this side's schema, if there is one. */
  readonly schemaHeader?: Uint8Array | null | undefined;
  /** Returns the record's original topic, if it is a dead letter. */
  readonly originOf?: () => string | null;
}

type Decoded = Omit<Field, "isTruncated" | "sizeBytes">;

const schemaFormats = { AVRO: "avro", PROTOBUF: "protobuf", JSON: "json-schema" } as const;
const problemLengthMax = 300;

/** Decodes any bytes. If the decoder does not fit, the result is text or hex with a `problem`. */
export function decode(bytes: Uint8Array, options: DecodeOptions): Field {
  const parses = options.decoder !== "text" && options.decoder !== "hex";
  return toField(bytes, options, parses && isTooLargeToParse(bytes.length) ? asTooLarge : decodeAs);
}

/** Decodes the value of a header as JSON, text or hex. */
export function decodeHeader(bytes: Uint8Array, lengthMax: number): Field {
  return toField(
    bytes,
    { side: "value", lengthMax },
    isTooLargeToParse(bytes.length) ? asTooLarge : guess,
  );
}

/** Shortens text without splitting a surrogate pair. */
export function truncate(text: string, lengthMax: number): string {
  if (text.length <= lengthMax) return text;
  const isSplit = (text.codePointAt(lengthMax - 1) ?? 0) > 0xffff;
  return text.slice(0, isSplit ? lengthMax - 1 : lengthMax);
}

function toField<Options extends GuessOptions>(
  bytes: Uint8Array,
  options: Options,
  read: (bytes: Buffer, options: Options) => Decoded,
): Field {
  const decoded = read(Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length), options);
  const text = truncate(decoded.text, options.lengthMax);
  const isTruncated = text.length < decoded.text.length;
  return { ...decoded, text, isTruncated, sizeBytes: bytes.length };
}

function decodeAs(bytes: Buffer, options: DecodeOptions): Decoded {
  const instead = (problem: string): Decoded => {
    return { ...guess(bytes, options), problem: truncate(problem, problemLengthMax) };
  };
  switch (options.decoder) {
    case "text":
      return asText(bytes, options);
    case "hex":
      return asHex(bytes, options);
    case "json":
      return asJson(bytes) ?? instead("It is not valid JSON.");
    case "integer":
      return asInteger(bytes) ?? instead(`An integer has 1, 2, 4 or 8 bytes, not ${bytes.length}.`);
    case "schema":
    case "auto": {
      const decoded = bySchema(bytes, options);
      if (decoded instanceof Error) return instead(decoded.message);
      if (decoded !== null) return decoded;
      return options.decoder === "auto" ? guess(bytes, options) : instead("It has no schema id.");
    }
  }
}

function asTooLarge(bytes: Buffer, options: GuessOptions): Decoded {
  const isBinary = guessFormat(bytes, options.side) === "binary";
  const shown = isBinary ? asHex(bytes, options) : asText(bytes, options);
  return { ...shown, problem: describeTooLarge("It") };
}

function bySchema(
  bytes: Buffer,
  { side, codecs, schemaHeader, originOf }: DecodeOptions,
): Decoded | Error | null {
  const frame = guessRecordFrame(bytes, schemaHeader);
  if (frame === null) return null;
  const found = codecs.find(frame.id, side, originOf);
  if (found instanceof Error) return found;
  try {
    const text = found.codec.toJson(frame.payload);
    const messageName = found.codec.messageTypes?.nameOf(frame.payload);
    return { format: schemaFormats[found.schemaType], text, schemaId: found.id, messageName };
  } catch (error) {
    return new Error(`It does not match schema ${found.id}: ${(error as Error).message}`);
  }
}

function guess(bytes: Buffer, options: GuessOptions): Decoded {
  const format = guessFormat(bytes, options.side);
  if (format === "binary") return asHex(bytes, options);
  if (format === "integer") return asInteger(bytes) ?? asHex(bytes, options);
  return (format === "json" ? asJson(bytes) : null) ?? asText(bytes, options);
}

function asJson(bytes: Buffer): Decoded | null {
  if (!isUtf8(bytes)) return null;
  const text = bytes.toString();
  return isJson(text) ? { format: "json", text } : null;
}

function asInteger(bytes: Buffer): Decoded | null {
  if (![1, 2, 4, 8].includes(bytes.length)) return null;
  const integer = bytes.length === 8 ? bytes.readBigInt64BE() : bytes.readIntBE(0, bytes.length);
  return { format: "integer", text: String(integer) };
}

function asHex(bytes: Buffer, { lengthMax }: GuessOptions): Decoded {
  return { format: "hex", text: bytes.subarray(0, lengthMax).toString("hex") };
}

/** Matches one well-formed UTF-8 sequence (Unicode, table 3-7), or else one byte above 0x7f. */
const nonAscii = new RegExp(
  [
    /[\xc2-\xdf][\x80-\xbf]/,
    /(?:\xe0[\xa0-\xbf]|\xed[\x80-\x9f]|[\xe1-\xec\xee\xef][\x80-\xbf])[\x80-\xbf]/,
    /(?:\xf0[\x90-\xbf]|\xf4[\x80-\x8f]|[\xf1-\xf3][\x80-\xbf])[\x80-\xbf]{2}/,
    /[\x80-\xff]/,
  ]
    .map(({ source }) => source)
    .join("|"),
  "g",
);

function asText(whole: Buffer, { lengthMax }: GuessOptions): Decoded {
  // These bytes hold more than `lengthMax` characters, so a split sequence is truncated anyway.
  const bytes = whole.subarray(0, 4 * (lengthMax + 1));
  if (isUtf8(bytes)) return { format: "text", text: bytes.toString() };
  const text = bytes
    .toString("latin1")
    .replace(nonAscii, (sequence) =>
      sequence.length === 1
        ? String.fromCharCode(0xdc00 + sequence.charCodeAt(0))
        : Buffer.from(sequence, "latin1").toString(),
    );
  return { format: "text", text };
}
