import { utf8Encode } from "@sordini/base";
import { defaultPartitionOf } from "@sordini/records";
import type { Bytes } from "../types/serde.ts";

/**
 * Chooses a key's partition exactly as the Java client does, so that all clients agree. Strings are
 * hashed as UTF-8. An empty key is hashed like any other.
 */
export function partitionOfKey(key: Bytes, partitionCount: number): number {
  return defaultPartitionOf(bytesOf(key), partitionCount);
}

const shortKeyLengthMax = 64;
const scratch = new Uint8Array(shortKeyLengthMax);
/** A view of each length, because creating one takes longer than hashing it. */
const views: Uint8Array[] = [];

function bytesOf(key: Bytes): Uint8Array {
  if (typeof key !== "string") return key;
  if (key.length > shortKeyLengthMax || !copyAscii(key)) return utf8Encode(key);
  return (views[key.length] ??= scratch.subarray(0, key.length));
}

// Most keys are short ASCII strings, for which this loop is five times faster than TextEncoder.
function copyAscii(key: string): boolean {
  for (let i = 0; i < key.length; i++) {
    const code = key.charCodeAt(i);
    if (code > 0x7f) return false;
    scratch[i] = code;
  }
  return true;
}
