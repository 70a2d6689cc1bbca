import { createRequire } from "node:module";
import type * as WasmUtils from "@platformatic/wasm-utils";
// zstd is not imported by name: a Node without it must get as far as the check of its version.
import zlib, { constants, gunzipSync, gzipSync } from "node:zlib";
import { MalformedError, unreachable } from "@sordini/base";
import {
  type Compression,
  type CompressionCodec,
  DecompressedTooLargeError,
} from "@sordini/records";
import { zstdFrameBytes, zstdFramesMax, zstdFramesMin } from "./limits.ts";
import { lz4Decompress } from "./lz4.ts";
import { snappyCompress, snappyDecompress } from "./snappy.ts";
import { zstdFrames } from "./zstd.ts";

type WasmCodecs = typeof WasmUtils;

const require = createRequire(import.meta.url);
let wasmCodecs: WasmCodecs | undefined;

/** Compiled when first used: that takes longer than a server's whole start. */
function wasm(): WasmCodecs {
  wasmCodecs ??= require("@platformatic/wasm-utils") as WasmCodecs;
  return wasmCodecs;
}

/** Kafka's four codecs: gzip and zstd by Node, snappy and LZ4 without a native build. */
export const nodeCompression: Compression = { compress, decompress };

// Levels by measurement on JSON-like records (64 KiB): zstd 1 is the quickest codec here and packs
// better than gzip 1, whose higher levels cost three times as much for a few per cent.
const quickLevel = 1;
/** What RFC 8878 asks of every decoder, and the most that zstd itself takes unasked. */
const usualWindowLog = 23;
const windowLogMax = 27;

function compress(
  codec: CompressionCodec,
  bytes: Uint8Array,
  level: number = quickLevel,
): Uint8Array {
  switch (codec) {
    case "none":
      return bytes;
    case "gzip":
      return gzipSync(bytes, { level });
    case "snappy":
      return snappyCompress(bytes, (block) => wasm().snappyCompress(asBuffer(block)));
    case "lz4":
      return wasm().lz4Compress(asBuffer(bytes));
    case "zstd":
      return zlib.zstdCompressSync(bytes, {
        params: { [constants.ZSTD_c_compressionLevel]: level },
      });
    default:
      return unreachable(codec);
  }
}

function decompress(
  codec: CompressionCodec,
  bytes: Uint8Array,
  limits: { readonly bytesMax: number },
): Uint8Array {
  switch (codec) {
    case "none":
      return bytes;
    case "gzip":
      return withZlib(() => gunzipSync(bytes, { maxOutputLength: limits.bytesMax }));
    case "snappy":
      return snappyDecompress(bytes, limits);
    case "lz4":
      return lz4Decompress(bytes, limits);
    case "zstd":
      return zstdDecompress(bytes, limits);
    default:
      return unreachable(codec);
  }
}

/**
 * The bound is that of all frames together. A frame may also ask for a window of up to 128 MiB for
 * nothing: that alone takes most of a millisecond, so where little may come out it is too much.
 */
function zstdDecompress(bytes: Uint8Array, { bytesMax }: { bytesMax: number }): Uint8Array {
  const windowLog = bytesMax <= 2 ** usualWindowLog ? usualWindowLog : windowLogMax;
  const params = { [constants.ZSTD_d_windowLogMax]: windowLog };
  const parts: Uint8Array[] = [];
  let room = bytesMax;
  const framesMax = Math.min(Math.max(bytesMax / zstdFrameBytes, zstdFramesMin), zstdFramesMax);
  for (const frame of zstdFrames(bytes, framesMax)) {
    const options = { maxOutputLength: Math.max(1, room), params };
    const part = withZlib(() => zlib.zstdDecompressSync(frame, options));
    if (part.length > room) throw new DecompressedTooLargeError(`more than ${bytesMax} bytes`);
    room -= part.length;
    parts.push(part);
  }
  return parts.length === 1 ? (parts[0] as Uint8Array) : Buffer.concat(parts);
}

/** Node's zlib refuses damaged input, and output beyond its limit, with errors of its own. */
function withZlib(inflate: () => Uint8Array): Uint8Array {
  try {
    return inflate();
  } catch (error) {
    throw zlibError(error);
  }
}

const tooLargeCodes: ReadonlySet<string | undefined> = new Set([
  "ERR_BUFFER_TOO_LARGE",
  "ZSTD_error_frameParameter_windowTooLarge",
]);

/** What the port of @sordini/records says of it. */
export function zlibError(error: unknown): MalformedError {
  const { code, message } = error as NodeJS.ErrnoException;
  const Kind = tooLargeCodes.has(code) ? DecompressedTooLargeError : MalformedError;
  return new Kind(`cannot be decompressed: ${message}`, { cause: error });
}

function asBuffer(bytes: Uint8Array): Buffer {
  return Buffer.from(bytes.buffer, bytes.byteOffset, bytes.byteLength);
}
