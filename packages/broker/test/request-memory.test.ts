import { expect, test } from "vitest";
import { pooledBufferBytesMax } from "../src/limits.ts";

test("a small request is not charged for the rest of Node's pool of Buffers", () => {
  expect(Buffer.allocUnsafe(1).buffer.byteLength).toBeLessThanOrEqual(pooledBufferBytesMax);
});
