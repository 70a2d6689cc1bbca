import { createRequire } from "node:module";
import { setImmediate } from "node:timers";
import { debuglog } from "node:util";
import type * as NativeLz4 from "lz4-napi";
import type * as NativeSnappy from "snappy";
import { nativeBytesPerTickMax } from "./limits.ts";

/** The optional native libraries. `lz4` and `snappy` return null if they are unavailable. */
export interface NativeCodecs {
  readonly lz4: () => Pick<typeof NativeLz4, "compressFrameSync" | "uncompressSync"> | null;
  readonly snappy: () => Pick<typeof NativeSnappy, "compressSync" | "uncompressSync"> | null;
  /** Returns whether a native decoder may allocate this many bytes now, and counts them if so. */
  readonly tryReserve: (bytes: number) => boolean;
}

/** The installed libraries. Bundlers do not follow these calls, so they leave the binaries out. */
export const installedCodecs: NativeCodecs = {
  lz4: onFirstUse(() => createRequire(import.meta.url)("lz4-napi") as typeof NativeLz4),
  snappy: onFirstUse(() => createRequire(import.meta.url)("snappy") as typeof NativeSnappy),
  tryReserve,
};

let allocatedBytes = 0;
let isResetScheduled = false;

/**
 * Node frees a native library's buffers only between event-loop ticks, so a synchronous loop over
 * many batches would keep them all. Beyond the limit, such a loop uses the portable decoders.
 */
function tryReserve(bytes: number): boolean {
  if (!isResetScheduled) {
    isResetScheduled = true;
    setImmediate(() => {
      allocatedBytes = 0;
      isResetScheduled = false;
    });
  }
  if (allocatedBytes + bytes > nativeBytesPerTickMax) return false;
  allocatedBytes += bytes;
  return true;
}

/** Defers loading a library, which takes about 8 ms, and tries it only once. */
function onFirstUse<Library>(load: () => Library): () => Library | null {
  let library: Library | null | undefined;
  return () => {
    if (library !== undefined) return library;
    try {
      library = load();
    } catch (error) {
      debuglog("sordini")("Using a portable codec instead of a native one: %s", String(error));
      library = null;
    }
    return library;
  };
}
