import { Prng, randomBelow } from "@sordini/base";
import { FileError, type KeyValueStore, KeyValueStoreError } from "@sordini/storage";
import { MemoryFiles } from "@sordini/storage-testing";
import { expect, test } from "vitest";
import { PortableStore, portableFileName } from "../../src/raft-store/portable-store.ts";

const path = `/log/${portableFileName}`;
const keys = [Uint8Array.of(1), Uint8Array.of(2)];

test("repeated crashes keep every acknowledged batch, and never half of one", async () => {
  for (let seed = 0; seed < 30; seed++) {
    const rng = new Prng(seed);
    let files = new MemoryFiles();
    let durable = 0;
    for (let crashes = 0; crashes < 20; crashes++) {
      const disk = files;
      const crashed = Promise.withResolvers<MemoryFiles>();
      let remaining = randomBelow(rng, 26);
      disk.onOperation = () => {
        if (remaining-- !== 0) return;
        crashed.resolve(randomBelow(rng, 3) === 0 ? disk.kill() : disk.losePower(rng));
      };
      const writeUntilCrash = async (): Promise<never> => {
        const store = await open(disk);
        const found = await versionOf(store);
        expect([durable, durable + 1], `seed ${seed}`).toContain(found);
        for (durable = found; ; durable++)
          await write(store, durable + 1, 1 + randomBelow(rng, 900));
      };
      files = await Promise.race([crashed.promise, writeUntilCrash()]);
    }
    expect(durable).toBeGreaterThan(0);
  }
});

test("a flipped bit is corruption unless it is in the last batch", async () => {
  const files = new MemoryFiles();
  const store = await open(files);
  await write(store, 1);
  const second = files.bytesOf(path).length;
  await write(store, 2);
  const last = files.bytesOf(path).length;
  await write(store, 3);
  await store.close();
  const original = files.bytesOf(path);
  for (const [position, byte] of original.entries()) {
    const bytes = original.with(position, byte ^ 16);
    files.plant(path, bytes);
    const isCorrupt = position < last;
    const outcome = await open(files).then(
      (opened) => opened.close(),
      (error: unknown) => (error instanceof KeyValueStoreError ? error.code : error),
    );
    expect(outcome).toBe(isCorrupt ? "CORRUPTED" : undefined);
    const rest = await PortableStore.open({ files, directory: "/log", salvage: isCorrupt });
    expect(await versionOf(rest)).toBe([second, last].filter((end) => end <= position).length);
    await rest.close();
    expect(files.bytesOf(path)).toEqual(bytes);
  }
  files.plant(path, new Uint8Array());
  await expect(open(files)).rejects.toMatchObject({ code: "CORRUPTED" });
});

test("the first write truncates a torn tail", async () => {
  const files = new MemoryFiles();
  const store = await open(files);
  await write(store, 1, 500);
  await store.close();
  files.plant(path, files.bytesOf(path).subarray(0, -1));
  await write(await open(files), 2);
  expect(files.bytesOf(path).length).toBeLessThan(100);
  expect(await versionOf(await open(files.kill()))).toBe(2);
});

test("a rewrite drops garbage and keeps the other pairs", async () => {
  const files = new MemoryFiles();
  const store = await open(files);
  const key = Uint8Array.of(9);
  await store.batch([{ kind: "put", key, value: key }]);
  for (let version = 1; version <= 100; version++) await write(store, version, 200);
  expect(files.bytesOf(path).length).toBeLessThan(5_000);
  expect(await (await open(files.kill())).get(key)).toEqual(key);
});

test("after a failed sync, the batch is invisible and no later batch is written", async () => {
  const files = new MemoryFiles();
  const store = await open(files);
  files.onOperation = ({ kind }) => {
    if (kind === "sync") throw new FileError("EIO", "The disk failed");
  };
  await expect(write(store, 1)).rejects.toMatchObject({ name: "KeyValueStoreError", code: "EIO" });
  files.onOperation = undefined;
  await expect(write(store, 2)).rejects.toMatchObject({ code: "EIO" });
  expect(await versionOf(store)).toBe(0);
});

function open(files: MemoryFiles): Promise<KeyValueStore> {
  return PortableStore.open({
    files,
    directory: "/log",
    createIfMissing: true,
    rewriteBytesMin: 4_000,
  });
}

/** Sets both keys to the same value in one batch. */
function write(store: KeyValueStore, version: number, valueBytes = 1): Promise<void> {
  const value = new Uint8Array(valueBytes).fill(version);
  return store.batch(keys.map((key) => ({ kind: "put", key, value })));
}

async function versionOf(store: KeyValueStore): Promise<number> {
  const [first, second] = await Promise.all(keys.map((key) => store.get(key)));
  expect(first?.join()).toBe(second?.join());
  return first?.[0] ?? 0;
}
