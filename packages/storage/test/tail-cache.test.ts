import { expect, test } from "vitest";
import { TailCache } from "../src/log/tail-cache.ts";

test.each([100, 1 << 20])("caching %i bytes does not keep their request in memory", (size) => {
  const request = Buffer.alloc(8 << 20);
  const kept = new TailCache(1 << 20).compacted(request.subarray(0, size));
  expect(kept.length).toBe(size);
  expect(kept.buffer.byteLength).toBeLessThan(request.length);
});
