import * as fc from "fast-check";
import { expect, test } from "vitest";
import { EncodedMessage } from "../../src/rpc/encoded.ts";
import { FrameAssembler, FrameInParts, frameOf, isOneFrame } from "../../src/rpc/framing.ts";

function plainFrame(message: Uint8Array): Buffer {
  const prefix = Buffer.alloc(5);
  prefix.writeUInt32BE(message.length, 1);
  return Buffer.concat([prefix, message]);
}

/** Feeds `bytes` to an assembler through one buffer, which is overwritten after each chunk. */
function assemble(bytes: Buffer, { chunkBytes = 16, messageBytesMax = 100 }): Buffer[] {
  const frames: Buffer[] = [];
  const assembler = new FrameAssembler(messageBytesMax, (frame) => frames.push(frame));
  const chunk = Buffer.alloc(chunkBytes + 3);
  for (let at = 0; at < bytes.length; at += chunkBytes) {
    assembler.write(chunk, bytes.copy(chunk, 0, at, at + chunkBytes));
    chunk.fill(0xff);
  }
  return frames;
}

test("a frame has the same bytes whatever the sizes of its parts", async () => {
  const sizes = fc.array(fc.constantFrom(0, 1, 70, 65_535, 65_536, 80_000), { maxLength: 6 });
  await fc.assert(
    fc.property(sizes, (lengths) => {
      const parts = lengths.map((length, index) => new Uint8Array(length).fill(index + 1));
      const frame = frameOf(new EncodedMessage(parts));
      const bytes = frame instanceof FrameInParts ? Buffer.concat(frame.parts) : frame;
      return frame.length === bytes.length && bytes.equals(plainFrame(Buffer.concat(parts)));
    }),
  );
});

test("large parts are not copied, and the small ones between them are joined", () => {
  const [small, large] = [Uint8Array.of(1, 2), new Uint8Array(70_000)];
  const { parts } = frameOf(new EncodedMessage([small, large, small, small])) as FrameInParts;
  expect(parts.map(({ length }) => length)).toEqual([7, 70_000, 4]);
  expect(parts[1]).toBe(large);
});

test("a small view of a large buffer is copied, so the frame does not retain the buffer", () => {
  const read = new Uint8Array(1 << 20).fill(7);
  const batch = read.subarray(0, 70_000);
  const { parts } = frameOf(new EncodedMessage([batch])) as FrameInParts;
  expect(parts.some(({ buffer }) => buffer === read.buffer)).toBe(false);
  expect(Buffer.concat(parts).equals(plainFrame(batch))).toBe(true);
});

test("a plain Buffer is framed like any other message", () => {
  const message = Buffer.of(1, 2, 3);
  expect(frameOf(message)).toEqual(plainFrame(message));
});

test("frames are assembled regardless of the chunk boundaries", async () => {
  const messages = fc.array(fc.uint8Array({ maxLength: 40 }));
  await fc.assert(
    fc.property(messages, fc.integer({ min: 1, max: 100 }), (sent, chunkBytes) => {
      const frames = sent.map(plainFrame);
      expect(assemble(Buffer.concat(frames), { chunkBytes })).toEqual(frames);
    }),
  );
});

test("only the prefix of an oversized message is passed on, and nothing after it", () => {
  const [largest, oversized] = [plainFrame(Buffer.alloc(100)), plainFrame(Buffer.alloc(101))];
  const frames = assemble(Buffer.concat([largest, oversized, largest]), { messageBytesMax: 100 });
  expect(frames).toEqual([largest, oversized.subarray(0, 5)]);
});

test("isOneFrame is false for a partial frame and for two frames", () => {
  const frame = plainFrame(Buffer.of(1));
  const chunks = [frame, frame.subarray(0, 3), frame.subarray(0, 5), Buffer.concat([frame, frame])];
  expect(chunks.map(isOneFrame)).toEqual([true, false, false, false]);
});
