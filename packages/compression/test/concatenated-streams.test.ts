import { gzipSync, zstdCompressSync } from "node:zlib";
import { MalformedError } from "@sordini/base";
import { type CompressionCodec, DecompressedTooLargeError } from "@sordini/records";
import { describe, expect, test } from "vitest";
import { zstdFramesMax } from "../src/limits.ts";
import { nodeCompression } from "../src/node-compression.ts";
import { zstdFrames } from "../src/zstd.ts";

// Other clients may send several concatenated streams, for example after flushing their compressor.

const parts = ["carrier=SK ".repeat(50), "y", "origin=OSL ".repeat(9000), "x"];
const whole = parts.join("");

/** A skippable frame with eight bytes of content, which LZ4 and zstd readers must ignore. */
const skippable = Buffer.from("5e2a4d18080000000102030405060708", "hex");

function compressEach(codec: CompressionCodec): Buffer[] {
  return parts.map((part) => Buffer.from(nodeCompression.compress(codec, Buffer.from(part))));
}

function decompress(codec: CompressionCodec, bytes: Uint8Array, bytesMax = 1 << 20): string {
  return Buffer.from(nodeCompression.decompress(codec, bytes, { bytesMax })).toString();
}

describe.each(["gzip", "snappy", "lz4", "zstd"] as const)("concatenated %s streams", (codec) => {
  const joined = Buffer.concat(compressEach(codec));

  test("are read to the end", () => {
    expect(decompress(codec, joined)).toBe(whole);
  });

  test("share one exact size limit", () => {
    expect(decompress(codec, joined, whole.length)).toBe(whole);
    expect(() => decompress(codec, joined, whole.length - 1)).toThrow(MalformedError);
  });

  test("are malformed if one of them is truncated", () => {
    const [first, , third] = compressEach(codec) as [Buffer, Buffer, Buffer];
    const truncated = third.subarray(0, third.length - 1);
    expect(() => decompress(codec, Buffer.concat([first, truncated]))).toThrow(MalformedError);
  });
});

describe.each(["lz4", "zstd"] as const)("%s", (codec) => {
  test("skippable frames are ignored at any position", () => {
    const between = compressEach(codec).flatMap((frame) => [skippable, frame]);
    expect(decompress(codec, Buffer.concat([...between, skippable]))).toBe(whole);
  });

  test.each([
    ["nothing but a skippable frame", skippable],
    [
      "a truncated skippable frame",
      Buffer.concat([...compressEach(codec), skippable.subarray(0, 9)]),
    ],
    ["a skippable frame of 4 GiB", Buffer.from("502a4d18ffffffff", "hex")],
  ])("%s is malformed", (_, bytes) => {
    expect(() => decompress(codec, bytes)).toThrow(MalformedError);
  });
});

test("zstdFrames finds frame lengths with and without the optional fields", () => {
  const text = Buffer.from(whole);
  const frames = [
    zstdCompressSync(text),
    zstdCompressSync(text, { params: { 201: 1 } }), // ZSTD_c_checksumFlag
    zstdCompressSync(text, { params: { 200: 0 } }), // ZSTD_c_contentSizeFlag
    zstdCompressSync(text.subarray(0, 40), { pledgedSrcSize: 40 }),
    zstdCompressSync(Buffer.alloc(1 << 20)),
  ];
  expect(zstdFrames(Buffer.concat(frames)).map(({ length }) => length)).toEqual(
    frames.map(({ length }) => length),
  );
});

test("the limit on zstd frames counts both empty and skippable ones", () => {
  const frame = Buffer.from(nodeCompression.compress("zstd", Buffer.from("x")));
  const emptyFrame = Buffer.from("28b52ffd2000010000", "hex");
  for (const filler of [emptyFrame, skippable]) {
    const fillers = Array.from({ length: zstdFramesMax - 1 }, () => filler);
    const bytesMax = 64 << 20;
    expect(decompress("zstd", Buffer.concat([frame, ...fillers]), bytesMax)).toBe("x");
    const oneMore = Buffer.concat([frame, ...fillers, filler]);
    expect(() => decompress("zstd", oneMore, bytesMax)).toThrow(
      `more than ${zstdFramesMax} zstd frames`,
    );
  }
});

test("a 128 MiB zstd window is rejected under a small size limit", () => {
  const largeWindow = Buffer.from("28b52ffd008809000078", "hex");
  expect(decompress("zstd", largeWindow, 64 << 20)).toBe("x");
  expect(() => decompress("zstd", largeWindow, 64 << 10)).toThrow(DecompressedTooLargeError);
});

test("gzip members may be followed by zero padding", () => {
  const padded = Buffer.concat([gzipSync("a"), gzipSync("b"), Buffer.alloc(9)]);
  expect(decompress("gzip", padded)).toBe("ab");
});

test("an implausible declared size is not allocated", () => {
  const bytesMax = 1 << 30;
  const before = process.memoryUsage().arrayBuffers;
  // Both inputs declare 1 GiB. The snappy block has one byte, and the LZ4 frame is empty.
  const snappy = Buffer.from("8080808004 0061".replace(" ", ""), "hex");
  const lz4 = Buffer.from("04224d186840000000400000000000 00000000".replace(" ", ""), "hex");
  expect(() => decompress("snappy", snappy, bytesMax)).toThrow("but has 1");
  expect(() => decompress("lz4", lz4, bytesMax)).toThrow("but has 0");
  expect(process.memoryUsage().arrayBuffers - before).toBeLessThan(1 << 20);
});
