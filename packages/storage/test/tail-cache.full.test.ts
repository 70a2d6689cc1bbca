import { queryObjects } from "node:v8";
import { Fifo } from "@sordini/base";
import { expect, test } from "vitest";
import type { QueuedAppend } from "../src/journal/queued-append.ts";
import { TailCache, type TailedLog } from "../src/log/tail-cache.ts";

test.each([100, 1 << 20])("caching %i bytes does not keep their request in memory", (size) => {
  const request = Buffer.alloc(8 << 20);
  const kept = new TailCache(1 << 20).compacted(request.subarray(0, size));
  expect(kept.length).toBe(size);
  expect(kept.buffer.byteLength).toBeLessThan(request.length);
});

test("the number of small appends is bounded, because each also takes heap", () => {
  const cache = new TailCache(32 << 20);
  const log = new Log();
  const bytes = new Uint8Array(70);
  for (let count = 0; count < 100_000; count++) log.append(cache, bytes);
  expect(log.tail.length).toBe(65_536);
});

test("closed logs leave the memory, and their budget goes to the others", () => {
  const cache = new TailCache(100_000);
  const lasting = new Log();
  lasting.append(cache, new Uint8Array(100));
  for (let count = 0; count < 2_000; count++) {
    const log = new Log();
    log.append(cache, new Uint8Array(100));
    cache.forget(log.tail);
  }
  expect(queryObjects(Log, { format: "count" })).toBeLessThan(100);
  expect(lasting.tail.length).toBe(1);
  lasting.append(cache, new Uint8Array(100_000));
  expect(lasting.tail.length).toBe(1);
});

class Log {
  readonly tail = new Fifo<QueuedAppend>();

  append(cache: TailCache, bytes: Uint8Array): void {
    const append = { log: this, bytes, baseOffset: 0, isWritten: true };
    cache.add(append as unknown as QueuedAppend<TailedLog>);
  }
}
