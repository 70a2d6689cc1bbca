import { MalformedError } from "@sordini/base";
import { snappyCompress as rawSnappy } from "@platformatic/wasm-utils";
import { type CompressionCodec, compressionCodecs } from "@sordini/records";
import * as fc from "fast-check";
import { describe, expect, inject, test } from "vitest";
import { nodeCompression } from "../src/node-compression.ts";

const codecs = compressionCodecs.filter((codec) => codec !== "none");

/** Generates a mix of repetitive and random bytes. */
const content = fc
  .array(
    fc.oneof(
      fc.uint8Array({ minLength: 1, maxLength: 200 }),
      fc.record({ byte: fc.nat(255), count: fc.integer({ min: 1, max: 100_000 }) }),
      fc.constant("carrier=SK origin=OSL destination=BGO delay="),
    ),
    { minLength: 1, maxLength: 12 },
  )
  .map((parts) => Uint8Array.from(Buffer.concat(parts.map((part) => bytesOf(part)))));

function bytesOf(part: Uint8Array | string | { byte: number; count: number }): Uint8Array {
  if (typeof part === "string") return Buffer.from(part.repeat(20));
  return part instanceof Uint8Array ? part : Buffer.alloc(part.count, part.byte);
}

function decompress(codec: CompressionCodec, bytes: Uint8Array, bytesMax = 1 << 24): Uint8Array {
  return nodeCompression.decompress(codec, bytes, { bytesMax });
}

function isSame(a: Uint8Array, b: Uint8Array): boolean {
  return Buffer.compare(a, b) === 0;
}

/** Returns "same", "other bytes", "malformed", or the text of an unexpected error. */
function outcome(read: () => Uint8Array, expected: Uint8Array): string {
  try {
    return isSame(read(), expected) ? "same" : "other bytes";
  } catch (error) {
    return error instanceof MalformedError ? "malformed" : String(error);
  }
}

describe.each(codecs)("%s", (codec) => {
  test("round-trips any input", async () => {
    await fc.assert(
      fc.property(content, (bytes) => {
        return isSame(decompress(codec, nodeCompression.compress(codec, bytes)), bytes);
      }),
    );
  });

  test("enforces the size limit exactly", async () => {
    await fc.assert(
      fc.property(content, (bytes) => {
        const compressed = nodeCompression.compress(codec, bytes);
        expect(outcome(() => decompress(codec, compressed, bytes.length), bytes)).toBe("same");
        if (bytes.length === 1) return; // Node's zlib does not accept a limit of 0.
        const tight = () => decompress(codec, compressed, bytes.length - 1);
        expect(outcome(tight, bytes)).toBe("malformed");
      }),
    );
  });

  test("detects truncation at any byte, except at the end of a xerial block", () => {
    const bytes = bytesOf("carrier=SK origin=OSL destination=BGO delay=");
    const compressed = nodeCompression.compress(codec, bytes);
    const ends = Array.from({ length: compressed.length }, (_, end) => end);
    const outcomes = ends.map((end) =>
      outcome(() => decompress(codec, compressed.subarray(0, end)), bytes),
    );
    const wrong = outcomes.filter((found) => found !== "malformed");
    // A xerial stream has no terminator, so its header alone is a valid empty stream.
    expect(wrong).toEqual(codec === "snappy" ? ["other bytes"] : []);
  });

  test("throws only MalformedError for flipped bits and random bytes", async () => {
    await fc.assert(
      fc.property(content, fc.uint8Array({ maxLength: 60 }), fc.nat(), (bytes, noise, bit) => {
        const flipped = Uint8Array.from(nodeCompression.compress(codec, bytes));
        const index = (bit >> 3) % flipped.length;
        flipped[index] = (flipped[index] as number) ^ (1 << (bit & 7));
        expect(outcome(() => decompress(codec, flipped), bytes)).not.toMatch(/Error/);
        expect(outcome(() => decompress(codec, noise), bytes)).not.toMatch(/Error/);
      }),
      { numRuns: 100 * inject("runsFactor") },
    );
  });
});

test.each([256 << 10, 64 << 20])(
  "a zstd frame with less than it declares is malformed, with a limit of %i bytes",
  (bytesMax) => {
    // The header declares 300,000 bytes. A raw block of 20,000 and an empty last block follow.
    const head = Buffer.from("28b52ffda0e0930400007102", "hex");
    const frame = Buffer.concat([head, Buffer.alloc(20_000), Buffer.of(1, 0, 0)]);
    expect(() => nodeCompression.decompress("zstd", frame, { bytesMax })).toThrow(MalformedError);
  },
);

test.each(["gzip", "zstd"] as const)("%s compresses better at a higher level", (codec) => {
  const words = ["OSL", "BGO", "TRD", "SVG", "delay", "on time", "gate"];
  const text = Array.from({ length: 5000 }, (_, i) => words[(i * i + (i >> 3)) % words.length]);
  const bytes = bytesOf(text.join(" "));
  const sizes = [1, 9].map((level) => nodeCompression.compress(codec, bytes, level).length);
  expect(sizes[1]).toBeLessThan(sizes[0] as number);
});

test("the codec none returns its input", () => {
  const bytes = Uint8Array.of(1, 2, 3);
  expect(nodeCompression.compress("none", bytes)).toBe(bytes);
  expect(decompress("none", bytes)).toBe(bytes);
});

describe("snappy", () => {
  test("a raw block, as librdkafka writes it, is read too", async () => {
    await fc.assert(
      fc.property(content, (bytes) => isSame(decompress("snappy", rawBlock(bytes)), bytes)),
    );
  });

  test("is written as xerial's stream of 1 MiB blocks", () => {
    const compressed = Buffer.from(nodeCompression.compress("snappy", new Uint8Array(1_100_000)));
    expect(compressed.subarray(0, 16).toString("hex")).toBe("82534e41505059000000000100000001");
    const firstBlockEnd = 20 + compressed.readInt32BE(16);
    expect(firstBlockEnd + 4 + compressed.readInt32BE(firstBlockEnd)).toBe(compressed.length);
  });

  test("an excessive declared length is rejected before anything is allocated", () => {
    const huge = Uint8Array.of(0xff, 0xff, 0xff, 0xff, 0x0f, 0x00);
    expect(() => decompress("snappy", huge)).toThrow("4294967295 bytes when decompressed");
  });

  test.each([
    ["a length that the elements do not reach", "0500 61"],
    ["a copy from before the start", "0400 61 0502"],
    ["a copy with distance 0", "0500 61 0100"],
    ["a literal beyond the end", "0508 61"],
  ])("%s is malformed", (_, hex) => {
    const bytes = Buffer.from(hex.replaceAll(" ", ""), "hex");
    expect(() => decompress("snappy", bytes)).toThrow(MalformedError);
  });

  test("literals and copies of every form", () => {
    const forms = ["0c 08 616263", "f000 64", "01 04", "0a 0100", "03 01000000"];
    const bytes = Buffer.from(forms.join("").replaceAll(" ", ""), "hex");
    expect(Buffer.from(decompress("snappy", bytes)).toString()).toBe("abcdabcddddd");
  });
});

function rawBlock(bytes: Uint8Array): Uint8Array {
  return rawSnappy(Buffer.from(bytes));
}

describe("lz4", () => {
  const descriptor = "04224d18";
  const lz4 = (hex: string) =>
    Buffer.from(
      decompress("lz4", Buffer.from(descriptor + hex.replaceAll(" ", ""), "hex")),
    ).toString();

  test("reads uncompressed blocks, and frames with every option except a dictionary", () => {
    expect(lz4("60 40 82 03000080 616263 00000000")).toBe("abc");
    // The flags are: independent blocks, block checksums, content size and content checksum.
    expect(lz4("7c 40 0300000000000000 00 03000080 616263 11111111 00000000 22222222")).toBe("abc");
  });

  test("a linked block may copy from the one before it", () => {
    expect(lz4("40 40 00 04000080 61626364 04000000 00 0400 00 00000000")).toBe("abcdabcd");
  });

  test.each([
    ["another magic number", "", "not an LZ4 frame"],
    ["an unknown version", "a0 40 00 00000000", "unknown version"],
    ["a dictionary", "61 40 00000000 00 00000000", "needs a dictionary"],
    ["no end mark", "60 40 82 03000080 616263", "only 0 are left"],
    ["bytes after the end mark", "60 40 82 00000000 00", "needs 4 bytes"],
    [
      "a copy from the block before an independent one",
      "60 40 82 04000080 61626364 04000000 00 0400 00 00000000",
      "at byte 0 has the invalid offset 4",
    ],
    ["a wrong content size", "68 40 0900000000000000 00 00000000", "declares 9 bytes, but has 0"],
    [
      "a copy from before the start",
      "60 40 82 05000000 10 61 0200 00 00000000",
      "at byte 1 has the invalid offset 2",
    ],
  ])("%s is malformed", (_, hex, message) => {
    const read = () => (hex === "" ? decompress("lz4", Buffer.from("00000000", "hex")) : lz4(hex));
    expect(read).toThrow(message);
  });
});
