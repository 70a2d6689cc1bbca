import { gzipSync, zstdCompressSync } from "node:zlib";
import { MalformedError } from "@sordini/base";
import { type CompressionCodec, DecompressedTooLargeError } from "@sordini/records";
import { describe, expect, test } from "vitest";
import { zstdFramesMax } from "../src/limits.ts";
import { nodeCompression } from "../src/node-compression.ts";
import { zstdFrames } from "../src/zstd.ts";

// What clients of other makers write: a stream that was flushed, or put together from several.

const parts = ["carrier=SK ".repeat(50), "y", "origin=OSL ".repeat(9000), "x"];
const whole = parts.join("");

/** Eight bytes that belong to nobody, in the frame that LZ4 and zstd readers pass over. */
const skippable = Buffer.from("5e2a4d18080000000102030405060708", "hex");

function packEach(codec: CompressionCodec): Buffer[] {
  return parts.map((part) => Buffer.from(nodeCompression.compress(codec, Buffer.from(part))));
}

function unpack(codec: CompressionCodec, bytes: Uint8Array, bytesMax = 1 << 20): string {
  return Buffer.from(nodeCompression.decompress(codec, bytes, { bytesMax })).toString();
}

describe.each(["gzip", "snappy", "lz4", "zstd"] as const)("%s, several in a row", (codec) => {
  const joined = Buffer.concat(packEach(codec));

  test("are read to the end", () => {
    expect(unpack(codec, joined)).toBe(whole);
  });

  test("are bounded together, exactly", () => {
    expect(unpack(codec, joined, whole.length)).toBe(whole);
    expect(() => unpack(codec, joined, whole.length - 1)).toThrow(MalformedError);
  });

  test("with a broken one among them are malformed", () => {
    const [first, , third] = packEach(codec) as [Buffer, Buffer, Buffer];
    const cut = third.subarray(0, third.length - 1);
    expect(() => unpack(codec, Buffer.concat([first, cut]))).toThrow(MalformedError);
  });
});

describe.each(["lz4", "zstd"] as const)("%s", (codec) => {
  test("skippable frames are passed over, before, between and after", () => {
    const between = packEach(codec).flatMap((frame) => [skippable, frame]);
    expect(unpack(codec, Buffer.concat([...between, skippable]))).toBe(whole);
  });

  test.each([
    ["nothing but a skippable frame", skippable],
    [
      "a skippable frame that is cut",
      Buffer.concat([...packEach(codec), skippable.subarray(0, 9)]),
    ],
    ["a skippable frame of 4 GiB", Buffer.from("502a4d18ffffffff", "hex")],
  ])("%s is malformed", (_, bytes) => {
    expect(() => unpack(codec, bytes)).toThrow(MalformedError);
  });
});

test("frames of zstd with checksum, content size and none of it have the lengths they say", () => {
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

test("zstd frames are bounded in number, of whatever kind they are", () => {
  const frame = Buffer.from(nodeCompression.compress("zstd", Buffer.from("x")));
  const emptyFrame = Buffer.from("28b52ffd2000010000", "hex");
  for (const filler of [emptyFrame, skippable]) {
    const fillers = Array.from({ length: zstdFramesMax - 1 }, () => filler);
    const bytesMax = 64 << 20;
    expect(unpack("zstd", Buffer.concat([frame, ...fillers]), bytesMax)).toBe("x");
    const oneMore = Buffer.concat([frame, ...fillers, filler]);
    expect(() => unpack("zstd", oneMore, bytesMax)).toThrow(
      `more than ${zstdFramesMax} zstd frames`,
    );
  }
});

test("a zstd frame with a window of 128 MiB is too much where little may come out", () => {
  const wide = Buffer.from("28b52ffd008809000078", "hex");
  expect(unpack("zstd", wide, 64 << 20)).toBe("x");
  expect(() => unpack("zstd", wide, 64 << 10)).toThrow(DecompressedTooLargeError);
});

test("members of gzip and zeros behind them, as a padded stream has", () => {
  const padded = Buffer.concat([gzipSync("a"), gzipSync("b"), Buffer.alloc(9)]);
  expect(unpack("gzip", padded)).toBe("ab");
});

test("an announced length that the input cannot hold takes no memory", () => {
  const bytesMax = 1 << 30;
  const before = process.memoryUsage().arrayBuffers;
  // Snappy: 1 GiB announced, one byte held. LZ4: a frame of 1 GiB, empty.
  const snappy = Buffer.from("8080808004 0061".replace(" ", ""), "hex");
  const lz4 = Buffer.from("04224d186840000000400000000000 00000000".replace(" ", ""), "hex");
  expect(() => unpack("snappy", snappy, bytesMax)).toThrow("holds 1");
  expect(() => unpack("lz4", lz4, bytesMax)).toThrow("holds 0");
  expect(process.memoryUsage().arrayBuffers - before).toBeLessThan(1 << 20);
});
