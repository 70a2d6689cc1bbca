// Every JavaScript runtime has these classes, but TypeScript's ECMAScript libraries lack them.
declare class TextEncoder {
  encode(text: string): Uint8Array;
  encodeInto(text: string, into: Uint8Array): { read: number; written: number };
}
declare class TextDecoder {
  constructor(label?: string, options?: { ignoreBOM?: boolean; fatal?: boolean });
  decode(bytes: Uint8Array): string;
}
const encoder = new TextEncoder();
// `ignoreBOM` preserves a leading byte order mark, which matters because a key may start with one.
const decoder = new TextDecoder("utf-8", { ignoreBOM: true });
const exactDecoder = new TextDecoder("utf-8", { ignoreBOM: true, fatal: true });

/**
 * Up to this length, which covers most ids and keys, a loop is five times faster than TextEncoder.
 */
export const shortTextMax = 64;

export function utf8Encode(text: string): Uint8Array {
  return (text.length <= shortTextMax ? asciiEncode(text) : null) ?? encoder.encode(text);
}

/** Returns null if the text is not ASCII. */
function asciiEncode(text: string): Uint8Array | null {
  const bytes = new Uint8Array(text.length);
  for (let i = 0; i < text.length; i++) {
    const code = text.charCodeAt(i);
    if (code > 0x7f) return null;
    bytes[i] = code;
  }
  return bytes;
}

/**
 * Encodes as much of `text` as fits. `read` counts UTF-16 code units, and `written` counts bytes.
 */
export function utf8EncodeInto(
  text: string,
  into: Uint8Array,
): { readonly read: number; readonly written: number } {
  return encoder.encodeInto(text, into);
}

/** Decodes UTF-8. Invalid sequences become U+FFFD, as in Kafka's Java clients. */
export function utf8Decode(bytes: Uint8Array): string {
  return bytes.length === 0 ? "" : decoder.decode(bytes);
}

/** Decodes UTF-8. Returns null if the bytes are invalid. */
export function utf8DecodeExact(bytes: Uint8Array): string | null {
  try {
    return exactDecoder.decode(bytes);
  } catch {
    return null;
  }
}

const surrogateBase = 0xdc00;

/**
 * Decodes UTF-8. If the bytes are invalid, each one from 0x80 up becomes a lone surrogate from
 * U+DC80 up, much as in Python's PEP 383. UTF-8 never decodes to a lone surrogate, so the string
 * identifies the bytes.
 */
export function utf8DecodeEscaped(bytes: Uint8Array): string {
  const characterOf = (byte: number) =>
    String.fromCharCode(byte < 0x80 ? byte : surrogateBase + byte);
  return utf8DecodeExact(bytes) ?? Array.from(bytes, characterOf).join("");
}

/** Returns the invalid UTF-8 that `utf8DecodeEscaped` turns into `text`, or else null. */
export function escapedBytesOf(text: string): Uint8Array | null {
  if (text.isWellFormed()) return null;
  const bytes = Uint8Array.from(text, (character) => character.charCodeAt(0));
  return utf8DecodeEscaped(bytes) === text ? bytes : null;
}
