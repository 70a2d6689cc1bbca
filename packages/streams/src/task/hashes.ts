import { crc32 } from "node:zlib";
import type { Bytes } from "@sordini/client";
import { bufferOf } from "../operators/codecs.ts";

/** Returns a hash of 53 bits, which keeps pins small and keys out of the metadata topic. */
export function hashOf(content: Bytes): number {
  const bytes = typeof content === "string" ? bufferOf(content) : content;
  return crc32(bytes) * 2 ** 21 + (fnv1a(bytes) >>> 11);
}

/** Returns the 32-bit FNV-1a hash as a signed integer. */
export function fnv1a(bytes: Uint8Array): number {
  let hash = 0x811c_9dc5 | 0;
  for (const byte of bytes) hash = Math.imul(hash ^ byte, 0x0100_0193);
  return hash;
}
