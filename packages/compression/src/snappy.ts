import { ByteReader, ByteWriter, MalformedError } from "@sordini/base";
import { DecoderOutput } from "./decoder-output.ts";
import { nativeBlockBytesMin, plausibleExpansionMax } from "./limits.ts";
import type { NativeCodecs } from "./native-codecs.ts";

// Kafka's Java client and kafkajs wrap snappy in the xerial library's block stream, whereas
// librdkafka writes one raw block. Like other clients, this module reads both and writes xerial's
// format.
const xerialMagic = [0x82, 0x53, 0x4e, 0x41, 0x50, 0x50, 0x59, 0x00];
const xerialHeaderBytes = 16; // magic, version, oldest compatible version
/** Readers accept any size. A batch in one block is smaller, and is read without a copy. */
const xerialBlockBytes = 1 << 20;

/** Compresses `bytes` into a xerial stream. `compressBlock` must return one raw snappy block. */
export function snappyCompress(
  bytes: Uint8Array,
  compressBlock: (block: Uint8Array) => Uint8Array,
): Uint8Array {
  const writer = new ByteWriter(xerialHeaderBytes + bytes.length);
  writer.raw(Uint8Array.from(xerialMagic)).int32(1).int32(1);
  for (let start = 0; start < bytes.length; start += xerialBlockBytes) {
    const block = compressBlock(bytes.subarray(start, start + xerialBlockBytes));
    writer.int32(block.length).raw(block);
  }
  return writer.written;
}

/**
 * Decompresses a xerial stream or a raw snappy block. Throws MalformedError if the input is corrupt
 * or the output would exceed `bytesMax`.
 */
export function snappyDecompress(
  bytes: Uint8Array,
  { bytesMax }: { readonly bytesMax: number },
  native: NativeCodecs,
): Uint8Array {
  let bytesExpected = 0;
  for (const block of blocksOf(bytes)) bytesExpected += declaredBytesOf(block);
  const output = new DecoderOutput({ bytesIn: bytes.length, bytesMax });
  output.expect(bytesExpected);
  for (const block of blocksOf(bytes)) {
    const library = isForNative(block) ? native.snappy() : null;
    const isDecoded =
      library !== null &&
      native.tryReserve(declaredBytesOf(block)) &&
      output.appendNative(() => library.uncompressSync(block) as Buffer);
    if (!isDecoded) readBlock(block, output);
  }
  return output.written;
}

/** Decompresses one raw block, without a native library. Throws MalformedError if it is corrupt. */
export function snappyDecompressBlock(block: Uint8Array): Uint8Array {
  const output = new DecoderOutput({ bytesIn: block.length, bytesMax: declaredBytesOf(block) });
  readBlock(block, output);
  return output.written;
}

function declaredBytesOf(block: Uint8Array): number {
  return new ByteReader(block).uvarint();
}

/** The library allocates the declared size, although no valid block expands more than 22 times. */
function isForNative(block: Uint8Array): boolean {
  if (block.length < nativeBlockBytesMin) return false;
  return declaredBytesOf(block) <= block.length * plausibleExpansionMax;
}

function isXerialAt(bytes: Uint8Array, at: number): boolean {
  return (
    bytes.length - at >= xerialHeaderBytes && xerialMagic.every((byte, i) => bytes[at + i] === byte)
  );
}

/**
 * Yields the blocks lazily, because a view takes far more memory than a five-byte block.
 * Concatenated streams repeat the header, which cannot be mistaken for a length because it would be
 * negative.
 */
function* blocksOf(bytes: Uint8Array): Generator<Uint8Array, void> {
  if (!isXerialAt(bytes, 0)) return yield bytes;
  const reader = new ByteReader(bytes);
  while (reader.remaining > 0) {
    if (isXerialAt(bytes, reader.position)) reader.skip(xerialHeaderBytes);
    else yield reader.view(reader.int32());
  }
}

/** Decodes a block: its uncompressed length, followed by literals and copies of earlier output. */
function readBlock(block: Uint8Array, output: DecoderOutput): void {
  const reader = new ByteReader(block);
  const blockStart = output.length;
  output.beginWindow();
  const declared = reader.uvarint();
  while (reader.remaining > 0) readElement(reader, output);
  const size = output.length - blockStart;
  if (size !== declared) {
    throw new MalformedError(`snappy block declares ${declared} bytes, but has ${size}`);
  }
}

function readElement(reader: ByteReader, output: DecoderOutput): void {
  const tag = reader.uint8();
  switch (tag & 0b11) {
    case 0: {
      const short = tag >> 2;
      const length = short < 60 ? short : littleEndian(reader, short - 59);
      const { position } = reader;
      reader.skip(length + 1);
      output.append(reader.bytes, position, length + 1);
      return;
    }
    case 1: {
      const distance = ((tag & 0xe0) << 3) | littleEndian(reader, 1);
      output.repeat({ distance, length: ((tag >> 2) & 0b111) + 4 });
      return;
    }
    default: {
      const distance = littleEndian(reader, (tag & 0b11) === 2 ? 2 : 4);
      output.repeat({ distance, length: (tag >> 2) + 1 });
    }
  }
}

/** Reads an unsigned little-endian integer of 1 to 4 bytes. */
function littleEndian(reader: ByteReader, byteCount: number): number {
  let value = 0;
  for (let i = 0; i < byteCount; i++) value |= reader.uint8() << (8 * i);
  return value >>> 0;
}
