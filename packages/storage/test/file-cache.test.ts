import { setImmediate } from "node:timers/promises";
import { expect, test } from "vitest";
import { FileCache } from "../src/ports/file-cache.ts";
import { memoryFiles } from "./world.ts";

/** Returns a cache over two existing files that keeps `sizeMax` of them open. */
async function openCache(sizeMax: number): Promise<FileCache> {
  const files = memoryFiles();
  for (const path of ["/a", "/b"]) {
    const file = await files.open(path, "create");
    await file.write([new TextEncoder().encode(path)], 0);
    await file.close();
  }
  return new FileCache(files, sizeMax);
}

async function contentOf(cache: FileCache, path: string): Promise<string> {
  const bytes = await cache.use(path, (file) => file.read({ position: 0, length: 10 }));
  return new TextDecoder().decode(bytes);
}

// MemoryFiles asserts that a closed file is never used.
test("a file that is forgotten while it is being opened stays open for its waiters", async () => {
  const cache = await openCache(2);
  for (const delay of Array.from({ length: 12 }, (_, index) => index)) {
    const reading = [contentOf(cache, "/a"), contentOf(cache, "/a")];
    for (let tick = 0; tick < delay; tick++) await Promise.resolve();
    await cache.forget("/a");
    expect(await Promise.all(reading)).toEqual(["/a", "/a"]);
  }
});

test("evicted files are reopened on use", async () => {
  const cache = await openCache(1);
  const reads = ["/a", "/b", "/a", "/a", "/b"].map((path) => contentOf(cache, path));
  expect(await Promise.all(reads)).toEqual(["/a", "/b", "/a", "/a", "/b"]);
  await cache.closeAll();
  expect(await contentOf(cache, "/b")).toBe("/b");
});

// The caller may rename the log's directory next.
test("forgetting a file waits for a close that another call has begun", async () => {
  const cache = await openCache(2);
  const events: string[] = [];
  const { promise: released, resolve: release } = Promise.withResolvers<void>();
  await cache.use("/a", (file) => {
    const close = file.close.bind(file);
    file.close = () => released.then(close).then(() => void events.push("closed"));
  });
  const first = cache.forget("/a");
  const second = cache.forget("/a").then(() => events.push("forgotten"));
  await contentOf(cache, "/b");
  release();
  await Promise.all([first, second]);
  expect(events).toEqual(["closed", "forgotten"]);
});

test("forgetting a reopened file also waits for its earlier close", async () => {
  const cache = await openCache(2);
  const events: string[] = [];
  const { promise: released, resolve: release } = Promise.withResolvers<void>();
  await cache.use("/a", (file) => {
    const close = file.close.bind(file);
    file.close = async () => {
      events.push("closing");
      await released.then(close);
      events.push("closed");
    };
  });
  const first = cache.forget("/a");
  await expect.poll(() => events).toEqual(["closing"]);
  await contentOf(cache, "/a");
  const second = cache.forget("/a").then(() => events.push("forgotten"));
  await setImmediate(); // The in-memory files need only microtasks, so the second close has ended.
  release();
  await Promise.all([first, second]);
  expect(events).toEqual(["closing", "closed", "forgotten"]);
});
