import { createRequire } from "node:module";
import { debuglog } from "node:util";
import type * as NativeCrc from "@node-rs/crc32";
import { type Crc32c, crc32c as portable } from "@sordini/base";

// A native call costs about as much as checksumming 200 bytes in JavaScript.
const nativeBytesMin = 256;

const fastest = loadNative() ?? portable;

/** Whether the optional native module is in use. JavaScript is about four times slower. */
export const hasNativeCrc: boolean = fastest !== portable;

/** The fastest CRC-32C that is available on this machine. */
export const systemCrc32c: Crc32c = (bytes, seed = 0) =>
  bytes.length < nativeBytesMin ? portable(bytes, seed) : fastest(bytes, seed);

function loadNative(): Crc32c | null {
  try {
    // Bundlers do not follow this call, so they do not try to bundle the native module.
    return (createRequire(import.meta.url)("@node-rs/crc32") as typeof NativeCrc).crc32c;
  } catch (error) {
    debuglog("sordini")("Computing CRC-32C in JavaScript: %s", String(error));
    return null;
  }
}
