import { createRequire } from "node:module";
import type * as WasmUtils from "@platformatic/wasm-utils";
// A named import of zstd would fail on an old Node before the version check can report it.
import zlib, { constants, gunzipSync, gzipSync } from "node:zlib";
import { MalformedError, unreachable } from "@sordini/base";
import {
  type Compression,
  type CompressionCodec,
  DecompressedTooLargeError,
} from "@sordini/records";
import { plausibleExpansionMax, zstdFrameBytes, zstdFramesMax, zstdFramesMin } from "./limits.ts";
import { lz4Decompress } from "./lz4.ts";
import { installedCodecs, type NativeCodecs } from "./native-codecs.ts";
import { snappyCompress, snappyDecompress } from "./snappy.ts";
import { zstdContentBytes, zstdFrames } from "./zstd.ts";

type WasmCodecs = typeof WasmUtils;

const require = createRequire(import.meta.url);
let wasmCodecs: WasmCodecs | undefined;

/** Loads the WebAssembly codecs on first use, because compiling them takes longer than startup. */
function wasm(): WasmCodecs {
  wasmCodecs ??= require("@platformatic/wasm-utils") as WasmCodecs;
  return wasmCodecs;
}

/** Kafka's four codecs. Node provides gzip and zstd. Snappy and LZ4 are native if possible. */
export const nodeCompression: Compression = createCompression(installedCodecs);

/** Returns the codecs, with portable ones in place of the libraries that `native` lacks. */
export function createCompression(native: NativeCodecs): Compression {
  return {
    compress: (codec, bytes, level = defaultLevel) => compress(codec, bytes, { level, native }),
    decompress: (codec, bytes, { bytesMax }) => decompress(codec, bytes, { bytesMax, native }),
  };
}

// On 64 KiB of JSON-like records, zstd level 1 was the fastest codec and compressed better than
// gzip level 1. Higher gzip levels took three times as long for a gain of a few percent.
const defaultLevel = 1;
/** RFC 8878 recommends that decoders support 8 MiB windows, and zstd's default limit is 128 MiB. */
const usualWindowLog = 23;
const windowLogMax = 27;

function compress(
  codec: CompressionCodec,
  bytes: Uint8Array,
  { level, native }: { readonly level: number; readonly native: NativeCodecs },
): Uint8Array {
  switch (codec) {
    case "none":
      return bytes;
    case "gzip":
      return gzipSync(bytes, { level });
    case "snappy":
      return snappyCompress(
        bytes,
        (block) => native.snappy()?.compressSync(block) ?? wasm().snappyCompress(asBuffer(block)),
      );
    case "lz4":
      return (
        native.lz4()?.compressFrameSync(asBuffer(bytes)) ?? wasm().lz4Compress(asBuffer(bytes))
      );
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
  limits: { readonly bytesMax: number; readonly native: NativeCodecs },
): Uint8Array {
  switch (codec) {
    case "none":
      return bytes;
    case "gzip":
      return withZlib(() => gunzipSync(bytes, zlibOutputOptions(codec, bytes, limits.bytesMax)));
    case "snappy":
      return snappyDecompress(bytes, limits, limits.native);
    case "lz4":
      return lz4Decompress(bytes, limits, limits.native);
    case "zstd":
      return zstdDecompress(bytes, limits);
    default:
      return unreachable(codec);
  }
}

/**
 * Decompresses all frames, with `bytesMax` limiting their total. Even a tiny frame may request a
 * 128 MiB window, which takes almost a millisecond to set up, so a small limit forbids that.
 */
function zstdDecompress(bytes: Uint8Array, { bytesMax }: { bytesMax: number }): Uint8Array {
  const windowLog = bytesMax <= 2 ** usualWindowLog ? usualWindowLog : windowLogMax;
  const params = { [constants.ZSTD_d_windowLogMax]: windowLog };
  const parts: Uint8Array[] = [];
  let remainingBytes = bytesMax;
  const framesMax = Math.min(Math.max(bytesMax / zstdFrameBytes, zstdFramesMin), zstdFramesMax);
  for (const frame of zstdFrames(bytes, framesMax)) {
    const declared = zstdContentBytes(frame);
    const options = { params, ...zlibOutputOptions("zstd", frame, remainingBytes) };
    const part = withZlib(() => zlib.zstdDecompressSync(frame, options));
    if (part.length > remainingBytes)
      throw new DecompressedTooLargeError(`more than ${bytesMax} bytes`);
    // zstd itself checks this only for some chunk sizes, but all readers must agree.
    if (declared !== undefined && declared !== part.length) {
      throw new MalformedError(`zstd frame declares ${declared} bytes, but has ${part.length}`);
    }
    remainingBytes -= part.length;
    parts.push(part);
  }
  return parts.length === 1 ? (parts[0] as Uint8Array) : Buffer.concat(parts);
}

/**
 * Returns the options with which zlib decompresses a gzip payload or a zstd frame. If one chunk
 * holds the declared size, zstd needs no window buffer, Node concatenates nothing, and the thread
 * pool gets one job. The extra byte keeps Node from allocating a second chunk.
 */
export function zlibOutputOptions(
  codec: "gzip" | "zstd",
  bytes: Uint8Array,
  bytesMax: number,
): { readonly maxOutputLength: number; readonly chunkSize: number } {
  const declared = codec === "zstd" ? zstdContentBytes(bytes) : lastGzipMemberBytes(bytes);
  const { Z_DEFAULT_CHUNK, Z_MIN_CHUNK } = constants;
  // A declared size is only a hint. The last of several gzip members may even be empty.
  const isUsable = declared !== undefined && 2 * declared >= bytes.length;
  const expected = isUsable ? declared : Math.max(2 * bytes.length, Z_DEFAULT_CHUNK);
  const plausible = Math.max(bytes.length * plausibleExpansionMax, Z_DEFAULT_CHUNK);
  return {
    maxOutputLength: Math.max(1, bytesMax),
    chunkSize: Math.max(Math.min(expected, plausible, bytesMax) + 1, Z_MIN_CHUNK),
  };
}

/** A gzip member ends with its decompressed size (RFC 1952, 2.3.1). */
function lastGzipMemberBytes(bytes: Uint8Array): number | undefined {
  return bytes.length < 4 ? undefined : asBuffer(bytes).readUInt32LE(bytes.length - 4);
}

/** Runs a zlib call, and converts its errors into those that `Compression` specifies. */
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

/** Converts an error from zlib into MalformedError or DecompressedTooLargeError. */
export function zlibError(error: unknown): MalformedError {
  const { code, message } = error as NodeJS.ErrnoException;
  const Kind = tooLargeCodes.has(code) ? DecompressedTooLargeError : MalformedError;
  return new Kind(`cannot be decompressed: ${message}`, { cause: error });
}

function asBuffer(bytes: Uint8Array): Buffer {
  return Buffer.from(bytes.buffer, bytes.byteOffset, bytes.byteLength);
}
