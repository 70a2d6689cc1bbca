import { ByteReader, MalformedError, viewOf } from "@sordini/base";
import { DecoderOutput } from "./decoder-output.ts";
import { isSkippable } from "./zstd.ts";

/**
 * Decompresses one or more LZ4 frames with independent or linked blocks, and ignores skippable
 * frames. It does not verify the xxHash checksums, because the record batch has its own CRC. Throws
 * MalformedError if the input is corrupt or the output would exceed `bytesMax`.
 */
export function lz4Decompress(
  bytes: Uint8Array,
  { bytesMax }: { readonly bytesMax: number },
): Uint8Array {
  const reader = new ByteReader(bytes);
  const output = new DecoderOutput({ bytesIn: bytes.length, bytesMax });
  let frameCount = 0;
  while (reader.remaining > 0) {
    const magic = littleEndian32(reader);
    if (isSkippable(magic)) reader.skip(littleEndian32(reader));
    else {
      readFrame(reader, { magic, output });
      frameCount++;
    }
  }
  if (frameCount === 0) throw new MalformedError("no LZ4 frame");
  return output.written;
}

function readFrame(
  reader: ByteReader,
  { magic, output }: { readonly magic: number; readonly output: DecoderOutput },
): void {
  if (magic !== 0x184d_2204) throw new MalformedError(`not an LZ4 frame: 0x${magic.toString(16)}`);
  const descriptor = readDescriptor(reader);
  const frameStart = output.length;
  output.beginWindow();
  if (descriptor.contentBytes !== undefined) output.expect(descriptor.contentBytes);
  for (;;) {
    const sizeAndFlag = littleEndian32(reader);
    if (sizeAndFlag === 0) break;
    const block = reader.view(sizeAndFlag & 0x7fff_ffff);
    if (descriptor.hasIndependentBlocks) output.beginWindow();
    if (sizeAndFlag >= 0x8000_0000) output.append(block);
    else readBlock(block, output);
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
  readonly contentBytes: number | undefined;
}

function readDescriptor(reader: ByteReader): Descriptor {
  const flags = reader.uint8();
  if ((flags & 0xc0) !== 0x40) throw new MalformedError("LZ4 frame of an unknown version");
  if ((flags & 0x01) !== 0) throw new MalformedError("LZ4 frame needs a dictionary");
  reader.skip(1); // Skips the maximum block size.
  const hasContentSize = (flags & 0x08) !== 0;
  const contentBytes = hasContentSize
    ? littleEndian32(reader) + littleEndian32(reader) * 0x1_0000_0000
    : undefined;
  reader.skip(1); // Skips the header checksum.
  return {
    hasIndependentBlocks: (flags & 0x20) !== 0,
    hasBlockChecksums: (flags & 0x10) !== 0,
    hasContentChecksum: (flags & 0x04) !== 0,
    contentBytes,
  };
}

/** Decodes a block. Each sequence has literals and then a match, except for the last one. */
function readBlock(block: Uint8Array, output: DecoderOutput): void {
  const reader = new ByteReader(block);
  for (;;) {
    const token = reader.uint8();
    output.append(reader.view(readLength(reader, token >> 4)));
    if (reader.remaining === 0) return;
    const low = reader.uint8();
    const distance = (reader.uint8() << 8) | low;
    output.repeat({ distance, length: readLength(reader, token & 0x0f) + 4 });
  }
}

function readLength(reader: ByteReader, nibble: number): number {
  if (nibble < 15) return nibble;
  let length = nibble;
  for (;;) {
    const byte = reader.uint8();
    length += byte;
    if (byte < 255) return length;
  }
}

function littleEndian32(reader: ByteReader): number {
  return viewOf(reader.view(4)).getUint32(0, true);
}
