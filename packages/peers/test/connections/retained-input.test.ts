import { expect, test } from "vitest";
import { RetainedInput } from "../../src/connections/retained-input.ts";
import { chunkOverheadBytes } from "../../src/limits.ts";

const readBytes = 64 << 10;

test.each([1, 5_000, 16_384, 63_000])(
  "chunks of %i bytes from separate reads retain little, and all of it is counted",
  (chunkBytes) => {
    const input = new RetainedInput();
    let retainedBytes = 0;
    for (let index = 0; index < 100; index++) {
      const chunk = Buffer.alloc(readBytes, index).subarray(0, chunkBytes);
      const kept = input.add(chunk);
      expect(kept.equals(chunk)).toBe(true);
      retainedBytes += kept.buffer.byteLength;
    }
    expect(input.bytes).toBe(retainedBytes + 100 * chunkOverheadBytes);
    expect(retainedBytes).toBeLessThan(113 * chunkBytes + 2 * readBytes);
    input.release(100 * chunkBytes);
    expect(input.bytes).toBe(0);
  },
);

test("chunks that fill their buffer are not copied, and are released together", () => {
  const input = new RetainedInput();
  const buffer = Buffer.alloc(readBytes);
  for (let position = 0; position < readBytes; position += 16_384) {
    expect(input.add(buffer.subarray(position, position + 16_384)).buffer).toBe(buffer.buffer);
  }
  input.release(readBytes - 1);
  expect(input.bytes).toBe(readBytes + 4 * chunkOverheadBytes);
  input.clear();
  expect(input.bytes).toBe(0);
});
