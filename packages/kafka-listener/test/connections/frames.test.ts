import { MalformedError, Prng, randomBelow } from "@sordini/base";
import { expect, test } from "vitest";
import { FrameReader } from "../../src/connections/frames.ts";
import { frameBytesMin, frameGrowth } from "../../src/limits.ts";

const bytesMax = 4 << 20;

function framed(body: Uint8Array): Buffer {
  const prefix = Buffer.alloc(4);
  prefix.writeInt32BE(body.length);
  return Buffer.concat([prefix, body]);
}

test("requests are assembled regardless of chunk boundaries", () => {
  const prng = new Prng(7);
  const sizes = [1, 2, 70, 5_000, 200_001, 3];
  const sent = sizes.map((size, index) => Buffer.alloc(size, index + 1));
  const stream = Buffer.concat(sent.map(framed));
  for (const chunkBytesMax of [1 << 20, 65_536, 5]) {
    const received: Buffer[] = [];
    const reader = new FrameReader(bytesMax);
    for (let at = 0; at < stream.length;) {
      const end = Math.min(stream.length, at + 1 + randomBelow(prng, chunkBytesMax));
      const chunk = Buffer.from(stream.subarray(at, end));
      for (let read = 0; read < chunk.length;) {
        read += reader.read(chunk.subarray(read));
        const frame = reader.take();
        if (frame !== null) received.push(Buffer.from(frame));
      }
      chunk.fill(0xff); // The socket reuses its buffer.
      at = end;
    }
    expect(received.map((frame) => frame.length)).toEqual(sizes);
    expect(received.every((frame, index) => frame.equals(sent[index] as Buffer))).toBe(true);
    expect(reader.allocatedBytes).toBe(0);
  }
});

test.each([0, -1, bytesMax + 1, 0x7fff_ffff])("a length of %d is rejected", (length) => {
  const prefix = Buffer.alloc(4);
  prefix.writeInt32BE(length);
  expect(() => new FrameReader(bytesMax).read(prefix)).toThrow(MalformedError);
});

test("announcing a large request allocates little memory", () => {
  const reader = new FrameReader(bytesMax);
  const prefix = Buffer.alloc(4);
  prefix.writeInt32BE(bytesMax);
  reader.read(Buffer.concat([prefix, Buffer.of(1)]));
  expect(reader.allocatedBytes).toBe(frameBytesMin);
  reader.read(Buffer.alloc(50_000));
  expect(reader.allocatedBytes).toBeLessThanOrEqual(frameGrowth * 50_001);
  expect(reader.take()).toBeNull();
});

test.each([300_000, 1_400_000, bytesMax])("growing to %i bytes copies at most a third", (size) => {
  const reader = new FrameReader(bytesMax);
  const bytes = framed(new Uint8Array(size));
  let copiedBytes = 0;
  for (let position = 0; position < bytes.length;) {
    const before = reader.allocatedBytes;
    const count = reader.read(bytes.subarray(position, position + 65_536));
    if (reader.allocatedBytes !== before) copiedBytes += position;
    position += count;
  }
  expect(reader.take()?.length).toBe(size);
  expect(copiedBytes).toBeLessThanOrEqual(size / 3);
});
