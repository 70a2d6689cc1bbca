import { existsSync } from "node:fs";
import { Readable } from "node:stream";
import { expect, test } from "vitest";
import {
  decodeText,
  decodeTextStream,
  readText,
  readTextFile,
  readTextFileSync,
  secretIn,
  textBytesMax,
} from "../src/text.ts";

const text = "Zürich 🚕\r\n";
const marked = `\uFEFF${text}`;

/** Decodes the bytes in chunks of `size`. */
async function streamed(bytes: Buffer, size: number): Promise<string> {
  const chunks = Array.from({ length: Math.ceil(bytes.length / size) }, (_, index) =>
    bytes.subarray(index * size, (index + 1) * size),
  );
  let decoded = "";
  for await (const part of decodeTextStream(Readable.from(chunks), "a.csv")) decoded += part;
  return decoded;
}

test.for([
  ["UTF-8", Buffer.from(text), text],
  ["UTF-8 with a mark", Buffer.from(marked), text],
  ["UTF-16LE with a mark", Buffer.from(marked, "utf16le"), text],
  ["UTF-16BE with a mark", Buffer.from(marked, "utf16le").swap16(), text],
  ["a text that is shorter than a mark", Buffer.from("ü"), "ü"],
  ["a mark alone", Buffer.from("\uFEFF", "utf16le"), ""],
  ["an empty file", Buffer.alloc(0), ""],
] as const)("%s is decoded whole and in chunks of any size", async ([, bytes, expected]) => {
  expect(decodeText(bytes, "a.csv")).toBe(expected);
  for (const size of [1, 2, 3, 4, 5, 100]) expect(await streamed(bytes, size)).toBe(expected);
});

test.for([
  ["Windows-1252", Buffer.from("Zürich", "latin1")],
  ["UTF-16 without a mark", Buffer.from("Bern", "utf16le")],
  ["UTF-32", Buffer.from([0xff, 0xfe, 0, 0, 0x41, 0, 0, 0])],
  ["UTF-8 that ends within a character", Buffer.from("Genè").subarray(0, -1)],
  ["UTF-16 that ends within a character", Buffer.from(marked, "utf16le").subarray(0, -1)],
  ["half a surrogate pair", Buffer.from("\uFEFF\uD83Dab", "utf16le")],
] as const)("%s is refused with the file's name", async ([, bytes]) => {
  const message = "a.csv is not UTF-8 text. Save it as UTF-8.";
  expect(() => decodeText(bytes, "a.csv")).toThrow(message);
  for (const size of [1, 2, 100]) await expect(streamed(bytes, size)).rejects.toThrow(message);
});

test.runIf(existsSync("/dev/zero"))("a device without a size is read up to the limit", async () => {
  expect(() => readTextFileSync("/dev/zero")).toThrow("/dev/zero is too large");
  await expect(readTextFile("/dev/zero")).rejects.toThrow("/dev/zero is too large");
});

test("an endless stream is read only up to the limit", async () => {
  const chunk = Buffer.alloc(2 ** 20, "x");
  let readBytes = 0;
  async function* endless(): AsyncIterable<Uint8Array> {
    for (;;) {
      readBytes += chunk.length;
      yield await Promise.resolve(chunk);
    }
  }
  await expect(readText(endless(), "stdin")).rejects.toThrow(
    "stdin is too large: the limit is 64 MiB.",
  );
  expect(readBytes).toBe(textBytesMax + chunk.length);
});

test.for([
  ["pw\r\n\n", "pw"],
  ["pw\n  \n", "pw"],
  [" pw \n", " pw "],
  ["two\nlines\n", "two\nlines"],
] as const)("the secret in %j is %j", ([file, secret]) => {
  expect(secretIn(file)).toBe(secret);
});
