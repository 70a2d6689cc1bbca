import { MalformedError } from "@sordini/base";

/** The compression codec of a batch, named as in Kafka's `compression.type`. */
export type CompressionCodec = "none" | "gzip" | "snappy" | "lz4" | "zstd";

/** A codec's index in this list is its number in the low three bits of the batch attributes. */
export const compressionCodecs: readonly CompressionCodec[] = [
  "none",
  "gzip",
  "snappy",
  "lz4",
  "zstd",
];

export function codecNumber(codec: CompressionCodec): number {
  return compressionCodecs.indexOf(codec);
}

/** Returns the codec with this number, or undefined for the unassigned numbers 5 to 7. */
export function codecFromNumber(number: number): CompressionCodec | undefined {
  return compressionCodecs[number];
}

/** The decompressed data would exceed its size limit. The input may otherwise be valid. */
export class DecompressedTooLargeError extends MalformedError {}

/**
 * The port to the compression libraries. It uses the formats of Kafka's Java client: a gzip member,
 * xerial's snappy block stream (a single raw block is also accepted), an LZ4 frame and a zstd
 * frame. Concatenated streams are read as one.
 */
export interface Compression {
  /**
   * Compresses `bytes`, or returns them unchanged for the codec `none`. Only gzip and zstd use
   * `level`, and their default favours speed.
   */
  compress(codec: CompressionCodec, bytes: Uint8Array, level?: number): Uint8Array;
  /**
   * Throws MalformedError if `bytes` are not in the codec's format, and DecompressedTooLargeError
   * if the output would exceed `bytesMax`. The limit is checked before the output is allocated.
   */
  decompress(
    codec: CompressionCodec,
    bytes: Uint8Array,
    limits: { readonly bytesMax: number },
  ): Uint8Array;
}
