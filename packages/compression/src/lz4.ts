import { ByteReader, MalformedError } from "@sordini/base";
import { DecoderOutput } from "./decoder-output.ts";
import { nativeBlockBytesMin } from "./limits.ts";
import type { NativeCodecs } from "./native-codecs.ts";
import { isSkippable } from "./zstd.ts";

/**
 * Decompresses one or more LZ4 frames with independent or linked blocks, and ignores skippable
 * frames. It does not verify the xxHash checksums, because the record batch has its own CRC. Throws
 * MalformedError if the input is corrupt or the output would exceed `bytesMax`.
 */
export function lz4Decompress(
  bytes: Uint8Array,
  { bytesMax }: { readonly bytesMax: number },
  native: NativeCodecs,
): Uint8Array {
  const reader = new ByteReader(bytes);
  const output = new DecoderOutput({ bytesIn: bytes.length, bytesMax });
  let frameCount = 0;
  while (reader.remaining > 0) {
    const magic = littleEndian32(reader);
    if (isSkippable(magic)) reader.skip(littleEndian32(reader));
    else {
      readFrame(reader, { magic, output, native });
      frameCount++;
    }
  }
  if (frameCount === 0) throw new MalformedError("no LZ4 frame");
  return output.written;
}

interface FrameOptions {
  readonly magic: number;
  readonly output: DecoderOutput;
  readonly native: NativeCodecs;
}

function readFrame(reader: ByteReader, { magic, output, native }: FrameOptions): void {
  if (magic !== 0x184d_2204) throw new MalformedError(`not an LZ4 frame: 0x${magic.toString(16)}`);
  const descriptor = readDescriptor(reader);
  const frameStart = output.length;
  output.beginWindow();
  if (descriptor.contentBytes !== undefined) output.expect(descriptor.contentBytes);
  for (;;) {
    const sizeAndFlag = littleEndian32(reader);
    if (sizeAndFlag === 0) break;
    const block = reader.view(sizeAndFlag & 0x7fff_ffff);
    const isStored = sizeAndFlag >= 0x8000_0000;
    const blockBytes = isStored ? block.length : measureBlock(block, descriptor);
    if (blockBytes > descriptor.blockBytesMax) {
      const limit = descriptor.blockBytesMax;
      throw new MalformedError(`LZ4 block has ${blockBytes} bytes, but its frame allows ${limit}`);
    }
    output.expect(blockBytes);
    if (descriptor.hasIndependentBlocks) output.beginWindow();
    if (isStored) output.append(block, 0, blockBytes);
    else {
      const isForNative = descriptor.hasIndependentBlocks && block.length >= nativeBlockBytesMin;
      const library = isForNative ? native.lz4() : null;
      const isDecoded =
        library !== null &&
        native.tryReserve(blockBytes) &&
        output.appendNative(() => library.uncompressSync(withSize(block, blockBytes)));
      if (!isDecoded) readBlock(block, output);
    }
    if (descriptor.hasBlockChecksums) reader.skip(4);
  }
  if (descriptor.hasContentChecksum) reader.skip(4);
  const size = output.length - frameStart;
  if (descriptor.contentBytes !== undefined && descriptor.contentBytes !== size) {
    throw new MalformedError(
      `LZ4 frame declares ${descriptor.contentBytes} bytes, but has ${size}`,
    );
  }
}

interface Descriptor {
  readonly hasIndependentBlocks: boolean;
  readonly hasBlockChecksums: boolean;
  readonly hasContentChecksum: boolean;
  readonly blockBytesMax: number;
  readonly contentBytes: number | undefined;
}

function readDescriptor(reader: ByteReader): Descriptor {
  const flags = reader.uint8();
  if ((flags & 0xc0) !== 0x40) throw new MalformedError("LZ4 frame of an unknown version");
  if ((flags & 0x01) !== 0) throw new MalformedError("LZ4 frame needs a dictionary");
  const sizeCode = (reader.uint8() >> 4) & 0b111;
  if (sizeCode < 4) throw new MalformedError("LZ4 frame has an unknown maximum block size");
  const hasContentSize = (flags & 0x08) !== 0;
  const contentBytes = hasContentSize
    ? littleEndian32(reader) + littleEndian32(reader) * 0x1_0000_0000
    : undefined;
  reader.skip(1); // Skips the header checksum.
  return {
    hasIndependentBlocks: (flags & 0x20) !== 0,
    hasBlockChecksums: (flags & 0x10) !== 0,
    hasContentChecksum: (flags & 0x04) !== 0,
    blockBytesMax: 1 << (8 + 2 * sizeCode),
    contentBytes,
  };
}

/**
 * Returns the decompressed size of a block, which the format does not store. Allocating the frame's
 * maximum block size instead would let a few bytes declare 4 MiB. Throws MalformedError if the
 * block is truncated or a match starts outside it, so that this never depends on a library. Each
 * sequence has literals and then a match, except for the last one.
 */
function measureBlock(
  block: Uint8Array,
  frame: { readonly hasIndependentBlocks: boolean },
): number {
  const end = block.length;
  let size = 0;
  let at = 0;
  while (at < end) {
    const token = block[at++] as number;
    let literals = token >> 4;
    if (literals === 15) {
      do literals += block[at] ?? 0;
      while (block[at++] === 255);
    }
    at += literals;
    size += literals;
    if (at === end) return size;
    if (at + 2 > end) break;
    const distance = (block[at] as number) | ((block[at + 1] as number) << 8);
    if (frame.hasIndependentBlocks && (distance === 0 || distance > size)) {
      throw new MalformedError(`an LZ4 match at byte ${size} has the invalid offset ${distance}`);
    }
    at += 2;
    size += (token & 15) + 4;
    if ((token & 15) === 15) {
      do size += block[at] ?? 0;
      while (block[at++] === 255);
    }
  }
  throw new MalformedError(`the LZ4 block of ${end} bytes is truncated`);
}

/** Decodes a block that `measureBlock` has accepted. */
function readBlock(block: Uint8Array, output: DecoderOutput): void {
  for (let at = 0; ;) {
    const token = block[at++] as number;
    let literals = token >> 4;
    if (literals === 15) {
      do literals += block[at] as number;
      while (block[at++] === 255);
    }
    output.append(block, at, literals);
    at += literals;
    if (at === block.length) return;
    const distance = (block[at] as number) | ((block[at + 1] as number) << 8);
    at += 2;
    let length = (token & 15) + 4;
    if ((token & 15) === 15) {
      do length += block[at] as number;
      while (block[at++] === 255);
    }
    output.repeat({ distance, length });
  }
}

/** Blocks of the usual sizes share this buffer, because the library does not keep its input. */
let scratch: Buffer | undefined;
const scratchBytes = 128 << 10;

/** Returns the block after its decompressed size, which is the form that the library reads. */
function withSize(block: Uint8Array, size: number): Uint8Array {
  const length = 4 + block.length;
  scratch ??= Buffer.allocUnsafeSlow(scratchBytes);
  const bytes = length <= scratchBytes ? scratch.subarray(0, length) : Buffer.allocUnsafe(length);
  bytes.writeUInt32LE(size);
  bytes.set(block, 4);
  return bytes;
}

function littleEndian32(reader: ByteReader): number {
  const start = reader.position;
  reader.skip(4);
  const { bytes } = reader;
  let value = 0;
  for (let i = 3; i >= 0; i--) value = value * 256 + (bytes[start + i] as number);
  return value;
}
