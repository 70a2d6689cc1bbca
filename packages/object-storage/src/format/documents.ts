// Everything but record batches is stored as a document: a line with the format and a checksum, and
// then JSON. The checksum also covers the object's name, so a misplaced object is detected.

import { type Crc32c, joinBytes, utf8Decode, utf8Encode } from "@sordini/base";
import * as v from "valibot";
import {
  callOptionsFor,
  type ObjectStore,
  ObjectStoreError,
  readBytesMax,
} from "./object-store.ts";

/** What is needed to read from a store. */
export interface ReadPorts {
  readonly store: Pick<ObjectStore, "get" | "list">;
  readonly crc32c: Crc32c;
}

export interface WritePorts extends ReadPorts {
  readonly store: ObjectStore;
}

interface DocumentOptions {
  /** The full name of the object. */
  readonly name: string;
  readonly crc32c: Crc32c;
}

const format = "sordini-1 ";
const headerBytes = format.length + 9;

/** The schema of an offset, a size or a count. */
export const quantity = v.pipe(v.number(), v.safeInteger(), v.minValue(0));

/** Returns the header line and the JSON. They are valid only under the name in `options`. */
export function encodeDocument(value: object, options: DocumentOptions): Uint8Array {
  const body = utf8Encode(JSON.stringify(value));
  return joinBytes([utf8Encode(headerOf(body, options)), body]);
}

/** Verifies and parses a document. Throws an ObjectStoreError of the kind `corrupt`. */
export function decodeDocument<T>(
  bytes: Uint8Array,
  schema: v.GenericSchema<unknown, T>,
  options: DocumentOptions,
): T {
  const body = bytes.subarray(headerBytes);
  if (utf8Decode(bytes.subarray(0, headerBytes)) !== headerOf(body, options)) {
    throw corruptObject(options.name, "it has a wrong checksum or an unknown format");
  }
  const parsed = v.safeParse(v.pipe(v.string(), v.parseJson(), schema), utf8Decode(body));
  if (parsed.success) return parsed.output;
  throw corruptObject(options.name, parsed.issues[0].message);
}

/** Stores a value as a document. Rejects with an ObjectStoreError. */
export async function putDocument(
  { store, crc32c }: WritePorts,
  name: string,
  value: object,
): Promise<void> {
  const bytes = encodeDocument(value, { name, crc32c });
  if (bytes.length > readBytesMax) {
    const problem = `it has ${bytes.length} bytes, and at most ${readBytesMax} can be read back`;
    throw new ObjectStoreError("misconfigured", `Cannot store ${name}: ${problem}`);
  }
  return store.put(name, [bytes], callOptionsFor(bytes.length));
}

/**
 * Downloads and verifies a document. The size of a large document extends the timeout. Rejects with
 * an ObjectStoreError.
 */
export async function getDocument<T>(
  { store, crc32c }: ReadPorts,
  object: string | { readonly name: string; readonly sizeBytes: number },
  schema: v.GenericSchema<unknown, T>,
): Promise<T> {
  const { name, sizeBytes } = typeof object === "string" ? { name: object, sizeBytes: 0 } : object;
  return decodeDocument(await store.get(name, callOptionsFor(sizeBytes)), schema, { name, crc32c });
}

/** Returns the error for an object that fails a check. */
export function corruptObject(name: string, reason: string): ObjectStoreError {
  return new ObjectStoreError("corrupt", `The object ${name} is corrupt: ${reason}`);
}

function headerOf(body: Uint8Array, { name, crc32c }: DocumentOptions): string {
  const checksum = crc32c(body, crc32c(utf8Encode(name)));
  return `${format}${checksum.toString(16).padStart(8, "0")}\n`;
}
