import { MalformedError } from "@sordini/base";
import { type Compression, DecompressedTooLargeError } from "@sordini/records";
import * as fc from "fast-check";
import { describe, expect, inject, test, vi } from "vitest";
import { nativeBytesPerTickMax } from "../src/limits.ts";
import { installedCodecs } from "../src/native-codecs.ts";
import { createCompression } from "../src/node-compression.ts";

// A panic in a native library would end the process, and so fail these tests.

type Codec = "lz4" | "snappy";

const portable = createCompression({ ...installedCodecs, lz4: () => null, snappy: () => null });
/** These codecs stay native even in a long synchronous loop. */
const native = createCompression({ ...installedCodecs, tryReserve: () => true });
const lz4 = installedCodecs.lz4()!;
const snappy = installedCodecs.snappy()!;

/** Returns the native codecs, and a spy on the calls of their decoders. */
function spied(codec: Codec) {
  const library = codec === "lz4" ? lz4 : snappy;
  const decode = vi.fn((bytes: string | Uint8Array) => library.uncompressSync(bytes) as Buffer);
  const compression = createCompression({
    lz4: () => ({ ...lz4, uncompressSync: decode }),
    snappy: () => ({ ...snappy, uncompressSync: decode }),
    tryReserve: () => true,
  });
  return { compression, decode };
}

/** Generates compressible content, whose blocks are large enough for the native decoders. */
const content = fc
  .record({
    seed: fc.integer({ min: 1, max: 1 << 30 }),
    words: fc.integer({ min: 200, max: 9000 }),
  })
  .map(({ seed, words }) => text(seed, words));

function text(seed: number, words: number): Buffer {
  let state = seed;
  const parts = Array.from({ length: words }, () => {
    state = (state * 48_271) % 0x7fff_ffff;
    return state % 5 === 0 ? state.toString(36) : "gate=7 ".slice(state % 4).repeat(state % 9);
  });
  return Buffer.from(parts.join(""));
}

/** Generates edits, of which half hit the headers at the start. */
const edits = fc.array(
  fc.record({
    at: fc.oneof(fc.nat(30), fc.nat()),
    removed: fc.constantFrom(1, 1, 1, 1, 0, 7),
    byte: fc.oneof(fc.nat(255), fc.constantFrom(0, 0x0f, 0xf0, 0xff)),
  }),
  { minLength: 1, maxLength: 3 },
);

function outcome(read: () => Uint8Array): string {
  try {
    return Buffer.from(read()).toString("latin1");
  } catch (error) {
    if (!(error instanceof MalformedError)) throw error;
    return `${error.constructor.name}: ${error.message}`;
  }
}

function expectAgreement(codec: Codec, bytes: Uint8Array, bytesMax: number): void {
  const read = (compression: Compression) =>
    outcome(() => compression.decompress(codec, bytes, { bytesMax }));
  expect(read(native)).toBe(read(portable));
}

/** Wraps compressed blocks in a frame. The default descriptor means independent 64 KiB blocks. */
function lz4Frame(blocks: readonly Uint8Array[], descriptor = "604082"): Buffer {
  const sized = blocks.flatMap((block) => {
    const size = Buffer.alloc(4);
    size.writeUInt32LE(block.length);
    return [size, block];
  });
  return Buffer.concat([Buffer.from(`04224d18${descriptor}`, "hex"), ...sized, Buffer.alloc(4)]);
}

/** Returns a block that decompresses to `size` bytes, of which all but one are a single match. */
function lz4Repetition(size: number): Buffer {
  const extra = size - 20;
  const length = [...Buffer.alloc(Math.floor(extra / 255), 255), extra % 255];
  return Buffer.from([0x1f, 0x61, 1, 0, ...length, 0]);
}

describe.each(["lz4", "snappy"] as const)("%s", (codec) => {
  const runs = { numRuns: 200 * inject("runsFactor") };

  test("each implementation reads what the other writes", async () => {
    const limits = { bytesMax: 1 << 20 };
    const property = fc.property(content, (bytes) => {
      const { compression, decode } = spied(codec);
      const fromNative = portable.decompress(codec, compression.compress(codec, bytes), limits);
      const fromPortable = compression.decompress(codec, portable.compress(codec, bytes), limits);
      expect(bytes.equals(fromNative) && bytes.equals(fromPortable)).toBe(true);
      expect(decode).toHaveBeenCalled();
      expect(decode).toHaveReturnedTimes(decode.mock.calls.length);
    });
    await fc.assert(property, { numRuns: 30 });
  });

  test("both implementations agree on corrupt payloads", async () => {
    const limit = fc.oneof(fc.constant(1 << 20), fc.nat(100_000));
    const property = fc.property(content, edits, limit, (plain, changes, bytesMax) => {
      let bytes = native.compress(codec, plain);
      for (const { at, removed, byte } of changes) {
        const start = at % bytes.length;
        const [before, after] = [bytes.subarray(0, start), bytes.subarray(start + removed)];
        bytes = Buffer.concat([before, Uint8Array.of(byte), after]);
      }
      expectAgreement(codec, bytes, bytesMax);
    });
    await fc.assert(property, runs);
  });

  test("both implementations agree on a valid block with a random end", async () => {
    const plain = text(1, 300);
    const valid = codec === "lz4" ? lz4.compressFrameSync(plain) : snappy.compressSync(plain);
    const start = codec === "lz4" ? valid.subarray(11, -4) : valid;
    const property = fc.property(fc.nat(20), fc.uint8Array({ maxLength: 20 }), (removed, end) => {
      const block = Buffer.concat([start.subarray(0, start.length - removed), end]);
      expectAgreement(codec, codec === "lz4" ? lz4Frame([block]) : block, 1 << 20);
    });
    await fc.assert(property, { numRuns: 5 * runs.numRuns });
  });

  test("the library is not called for a block that exceeds the limit", () => {
    const { compression, decode } = spied(codec);
    const plain = text(1, 1000);
    const limits = { bytesMax: plain.length - 1 };
    const read = () => compression.decompress(codec, compression.compress(codec, plain), limits);
    expect(read).toThrow(DecompressedTooLargeError);
    expect(decode).not.toHaveBeenCalled();
  });
});

test("native decoders allocate a limited amount per event-loop tick", async () => {
  await new Promise(setImmediate);
  expect(installedCodecs.tryReserve(nativeBytesPerTickMax)).toBe(true);
  expect(installedCodecs.tryReserve(1)).toBe(false);
  await new Promise(setImmediate);
  expect(installedCodecs.tryReserve(1)).toBe(true);
});

test("snappy does not pass an impossible declared size to the library", () => {
  const { compression, decode } = spied("snappy");
  const block = Buffer.concat([Buffer.from("8080808004", "hex"), Buffer.alloc(1000)]);
  const read = () => compression.decompress("snappy", block, { bytesMax: 1 << 30 });
  expect(read).toThrow("but has 500");
  expect(decode).not.toHaveBeenCalled();
});

test("a valid snappy block that the library rejects is still read", () => {
  // The last literal has a needlessly long length field.
  const parts = [Buffer.from("c901", "hex"), Buffer.alloc(400), Buffer.from("f00000", "hex")];
  const output = native.decompress("snappy", Buffer.concat(parts), { bytesMax: 201 });
  expect(output).toEqual(new Uint8Array(201));
});

test("small LZ4 blocks do not allocate the maximum block size of their frame", () => {
  const { compression, decode } = spied("lz4");
  const tiny = Array.from({ length: 10_000 }, () => Uint8Array.of(0x10, 0x61));
  const frame = lz4Frame([...tiny, lz4Repetition(70_000)], "607073");
  expect(compression.decompress("lz4", frame, { bytesMax: 1 << 30 })).toHaveLength(80_000);
  expect(decode.mock.calls.map(([bytes]) => Buffer.from(bytes).readUInt32LE())).toEqual([70_000]);
});

test("an LZ4 block may not exceed the maximum block size of its frame", () => {
  const read = (size: number) =>
    native.decompress("lz4", lz4Frame([lz4Repetition(size)]), { bytesMax: 1 << 20 });
  expect(read(65_536)).toHaveLength(65_536);
  expect(() => read(65_537)).toThrow("has 65537 bytes, but its frame allows 65536");
});

test.each([0, 2])("an LZ4 match with the offset %i after one literal is rejected", (offset) => {
  const block = lz4Repetition(65_536);
  block[2] = offset;
  const read = () => native.decompress("lz4", lz4Frame([block]), { bytesMax: 1 << 20 });
  expect(read).toThrow(`has the invalid offset ${offset}`);
});

test("large linked LZ4 blocks may copy from the block before them", () => {
  const plain = text(1, 1000);
  const first = lz4.compressFrameSync(plain).subarray(11, -4);
  const second = Buffer.from([0x0f, 100, 0, ...Buffer.alloc(256, 255), 0, 0]);
  const frame = lz4Frame([first, second], "4040c0");
  const output = native.decompress("lz4", frame, { bytesMax: 1 << 20 });
  expect(Buffer.from(output)).toEqual(
    Buffer.concat([plain, Buffer.alloc(19 + 256 * 255, plain.subarray(-100))]),
  );
});

test("LZ4 frames have independent blocks and no options, which every client reads", () => {
  for (const size of [0, 1000, 100_000, 5 << 20]) {
    const frame = Buffer.from(native.compress("lz4", Buffer.alloc(size)));
    expect(frame.toString("hex", 0, 7)).toMatch(/^04224d1860(4082|50fb|6051|7073)$/);
  }
});
