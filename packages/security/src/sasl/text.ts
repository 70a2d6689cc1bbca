// The text encodings in the messages of the SASL mechanisms.

const strictUtf8 = new TextDecoder("utf-8", { fatal: true, ignoreBOM: true });

/** Decodes a message. Returns null if the bytes are not valid UTF-8. */
export function textOf(bytes: Uint8Array): string | null {
  try {
    return strictUtf8.decode(bytes);
  } catch {
    return null;
  }
}

/** Encodes bytes, or the UTF-8 bytes of a string, in base64. */
export function base64Of(bytes: Uint8Array | string): string {
  return Buffer.from(bytes).toString("base64");
}

/** Escapes the two characters that delimit attributes (RFC 5802, section 5.1). */
export function escapeName(name: string): string {
  return name.replaceAll("=", "=3D").replaceAll(",", "=2C");
}

/** Reverses `escapeName`. Returns null for an invalid escape sequence. */
export function unescapeName(escaped: string): string | null {
  if (/=(?!2C|3D)/.test(escaped)) return null;
  return escaped.replaceAll("=2C", ",").replaceAll("=3D", "=");
}
