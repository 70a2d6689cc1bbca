// Codecs convert keys and values to the text of stores and repartition topics. The text of a value
// never contains a line break, so an entry can hold a list of values.

import { quoted, utf8Encode } from "@sordini/base";
import { type Bytes, type Serde, string } from "@sordini/client";

export type AnySerde = Serde<unknown>;

export interface Codec {
  /** Names the encoding in a store's layout. */
  readonly description: string;
  /** Throws if `decode` would not return an equal value. */
  encode(value: unknown): string;
  decode(text: string): unknown;
}

/** A codec for keys. The encoded keys sort in the same order as their serialized bytes. */
export interface KeyCodec extends Codec {
  /** Returns the key as a record carries it, which determines its partition. */
  serialize(key: unknown): Bytes;
}

export const textKeys: KeyCodec = {
  description: "text keys",
  serialize: checkedText,
  encode: checkedText,
  decode: (text) => text,
};

export const jsonValues: Codec = {
  description: "JSON values",
  encode: toJson,
  decode: (text) => JSON.parse(text) as unknown,
};

export function keyCodecOf(serde: AnySerde): KeyCodec {
  if (serde === string) return textKeys;
  const serialize = (key: unknown): Bytes => {
    const bytes = serializeWith(serde, key);
    return typeof bytes === "string" ? checkedText(bytes) : bytes;
  };
  return {
    description: "keys from a serde",
    serialize,
    encode: (key) => bufferOf(serialize(key)).toString("hex"),
    decode: (text) => serde.deserialize(new Uint8Array(Buffer.from(text, "hex"))),
  };
}

export function valueCodecOf(serde: AnySerde | undefined): Codec {
  if (serde === undefined) return jsonValues;
  return {
    description: "values from a serde",
    encode: (value) => bufferOf(serializeWith(serde, value)).toString("base64"),
    decode: (text) => serde.deserialize(new Uint8Array(Buffer.from(text, "base64"))),
  };
}

/** Serializes a key or value. Without a serde, it must already be bytes or a string. */
export function serializeWith(serde: AnySerde | undefined, value: unknown): Bytes {
  if (value === undefined) throw undefinedError();
  const bytes = serde === undefined ? value : serde.serialize(value);
  if (typeof bytes === "string" || bytes instanceof Uint8Array) return bytes;
  throw new TypeError(
    `Cannot write a key or value of type ${typeof bytes}. ` +
      "Use a serde that converts it to bytes or a string.",
  );
}

/** A value and its event time. */
export interface Timed {
  readonly timeMs: number;
  readonly value: unknown;
}

/** Returns the time and the value, separated by a space, or only the time if the value is null. */
export function encodeTimed(codec: Codec, timeMs: number, value: unknown): string {
  return value === null ? String(timeMs) : `${timeMs} ${codec.encode(value)}`;
}

export function decodeTimed(codec: Codec, text: string): Timed {
  const space = text.indexOf(" ");
  if (space === -1) return { timeMs: Number(text), value: null };
  return { timeMs: Number(text.slice(0, space)), value: codec.decode(text.slice(space + 1)) };
}

/** The range that contains every result of `stateKey`. */
export const stateKeys = { from: "k", to: "l" } as const;

/**
 * Returns the store key for the state of a record key. The prefix keeps it distinct from reserved
 * and scheduled keys.
 */
export function stateKey(encodedKey: string): string {
  return stateKeys.from + encodedKey;
}

export function parseStateKey(key: string): string {
  return key.slice(stateKeys.from.length);
}

function checkedText(key: unknown): string {
  if (typeof key !== "string") {
    throw new TypeError(
      `The key has the type ${typeof key}. Use a string, or pass a keySerde to keyBy.`,
    );
  }
  if (key.isWellFormed()) return key;
  // UTF-8 replaces every lone surrogate with U+FFFD, so different keys would become equal.
  throw new TypeError(
    `The key ${quoted(key)} contains half of a surrogate pair, which UTF-8 cannot represent. ` +
      "Call toWellFormed() on it.",
  );
}

function bufferOf(serialized: Bytes): Buffer {
  const bytes = typeof serialized === "string" ? utf8Encode(serialized) : serialized;
  return Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length);
}

function toJson(value: unknown): string {
  if (value === undefined) throw undefinedError();
  checkJsonValue(value);
  const text = JSON.stringify(value);
  // JSON.stringify turns NaN, Infinity and undefined elements into null. A replacer makes it
  // several times slower, so the nested values are only checked if the text contains that word.
  if (text.includes("null")) JSON.stringify(value, checkNestedValue);
  return text;
}

function checkNestedValue(this: Record<string, unknown>, name: string, value: unknown): unknown {
  // An undefined property is left out, and is still undefined when it is read.
  if (value !== undefined || Array.isArray(this)) checkJsonValue(this[name]);
  return value;
}

function checkJsonValue(value: unknown): void {
  const found = describeNonJson(value);
  if (found === null) return;
  throw new TypeError(`JSON cannot represent ${found}. Change the value, or pass a serde.`);
}

function describeNonJson(value: unknown): string | null {
  switch (typeof value) {
    case "string":
    case "boolean":
      return null;
    case "number":
      return Number.isFinite(value) ? null : String(value);
    case "object": {
      if (value === null || value.constructor === Object || Array.isArray(value)) return null;
      const type = Object.prototype.toString.call(value).slice("[object ".length, -1);
      return type === "Object" ? null : `a value of type ${type}`;
    }
    default:
      return `a value of type ${typeof value}`;
  }
}

function undefinedError(): TypeError {
  return new TypeError("Cannot write undefined. Use null for a missing value.");
}
