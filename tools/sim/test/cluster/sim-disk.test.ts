import { assert } from "@sordini/base";
import { FileError, KeyValueStoreError, readWhole, withFile } from "@sordini/storage";
import { Chance } from "@sordini/toolkit/chance";
import { describe, expect, test } from "vitest";
import { instantIo, SimDisk } from "../../src/cluster/sim-disk.ts";
import { SimProcess } from "../../src/world/sim-process.ts";
import { World } from "../../src/world/world.ts";

const sync = { min: 1, max: 2, spike: 0, spikeProbability: 0 };
const path = "/file";

/** A disk with a process that uses it, in virtual time. */
class Machine {
  readonly world: World;
  readonly disk: SimDisk;
  process: SimProcess;

  constructor(seed: number, ioMs = instantIo) {
    this.world = new World({ seed });
    this.disk = new SimDisk(new Chance(seed), sync, ioMs);
    this.process = this.start();
  }

  start(): SimProcess {
    this.process = new SimProcess({
      nodeId: 1,
      world: this.world,
      onRan: () => undefined,
      onThrown: (_, error) => this.world.fail(error),
    });
    this.disk.attach(this.process);
    return this.process;
  }

  /** Waits up to one virtual second, and returns the result and the elapsed time. */
  async outcome<T>(promise: Promise<T>): Promise<{ value?: T; error?: unknown; afterMs: number }> {
    const startMs = this.world.nowMs;
    const result: { value?: T; error?: unknown } = {};
    let isDone = false;
    void promise
      .then(
        (value) => void Object.assign(result, { value }),
        (error: unknown) => void Object.assign(result, { error }),
      )
      .then(() => (isDone = true));
    this.world.after(0, "begins", () => undefined);
    await this.world.run(startMs + 1_000, () => isDone);
    return { ...result, afterMs: this.world.nowMs - startMs };
  }

  async complete<T>(promise: Promise<T>): Promise<T> {
    const { afterMs } = await this.outcome(promise);
    assert(afterMs < 1_000, "it takes longer than a second");
    return promise;
  }

  writing(value: number): Promise<void> {
    return withFile(this.disk.files, { path, mode: "replace" }, async (file) => {
      await file.write([Uint8Array.of(value)], 0);
    });
  }

  async write(value: number): Promise<void> {
    await this.complete(this.writing(value));
  }

  async syncAll(): Promise<void> {
    const { files } = this.disk;
    await this.complete(withFile(files, { path, mode: "write" }, (file) => file.sync()));
    await this.complete(files.syncDirectory("/"));
  }

  async content(): Promise<string> {
    const { files } = this.disk;
    if (!files.paths().includes(path)) return "no file";
    return String(await this.complete(readWhole(files, path)));
  }

  async keys(): Promise<number[]> {
    const store = await this.complete(this.disk.store.open({ createIfMissing: true }));
    const keys: number[] = [];
    const range = { from: Uint8Array.of(), end: Uint8Array.of(255) };
    for await (const { key } of store?.iterate(range) ?? []) keys.push(key[0] as number);
    return keys;
  }
}

describe("latency", () => {
  test("delays opens, writes and reads", async () => {
    const machine = new Machine(1, { probability: 1, max: 0, spike: 10, spikeProbability: 1 });
    expect(await machine.outcome(machine.writing(7))).toMatchObject({ afterMs: 20 });
    const reading = readWhole(machine.disk.files, path);
    expect(await machine.outcome(reading)).toEqual({ value: Uint8Array.of(7), afterMs: 20 });
  });

  test("exposes a log directory that is removed during an operation on it", async () => {
    const machine = new Machine(1);
    const { files } = machine.disk;
    const directory = `/logs/${"A".repeat(22)}-0`;
    machine.disk.holdNext({ matches: () => true, forMs: 100, onHeld: () => undefined });
    const listing = files.list(directory);
    await expect(files.remove(directory)).rejects.toThrow("NoJobOutlivesItsLog");
    expect(await machine.outcome(listing)).toMatchObject({ afterMs: 100 });
    await machine.complete(files.remove(directory));
  });
});

describe("a disk error", () => {
  test("hits only the next operation of its kind, and is counted", async () => {
    const machine = new Machine(1);
    const { disk } = machine;
    await machine.write(1);
    disk.failNext({ code: "EIO", operation: "sync" });
    expect(await machine.content()).toBe("1");
    expect(disk.injectedErrors).toBe(0);
    const synced = () => withFile(disk.files, { path, mode: "write" }, (file) => file.sync());
    const { error } = await machine.outcome(synced());
    expect(error).toMatchObject({ name: "FileError", code: "EIO" });
    expect(disk.injectedErrors).toBe(1);
    await machine.complete(synced());
    machine.start();
    expect(disk.injectedErrors).toBe(0);
  });

  test("surfaces as a KeyValueStoreError in a sync of the key-value store", async () => {
    const machine = new Machine(1);
    const store = await machine.complete(machine.disk.store.open({ createIfMissing: true }));
    machine.disk.failNext({ code: "EIO", operation: "sync" });
    const batch = store?.batch([{ kind: "put", key: Uint8Array.of(1), value: Uint8Array.of() }]);
    const { error } = await machine.outcome(Promise.resolve(batch));
    expect(error).toBeInstanceOf(KeyValueStoreError);
    expect(machine.disk.injectedErrors).toBe(1);
  });

  test("is discarded when the process dies or the disk is healed", async () => {
    const machine = new Machine(1);
    machine.disk.failNext({ code: "EIO", operation: "open" });
    machine.disk.kill();
    machine.start();
    await machine.write(1);
    machine.disk.failNext({ code: "EIO", operation: "open" });
    machine.disk.heal();
    await machine.write(2);
    expect(await machine.content()).toBe("2");
  });

  test("on a full disk fails some writes but no syncs, until space is freed", async () => {
    const machine = new Machine(1);
    await machine.write(1);
    machine.disk.isFull = true;
    let failures = 0;
    for (let i = 0; i < 20; i++) {
      const { error } = await machine.outcome(machine.writing(1));
      if (error === undefined) continue;
      expect(error).toBeInstanceOf(FileError);
      expect(error).toMatchObject({ code: "ENOSPC" });
      failures += 1;
    }
    expect(failures).toBeGreaterThan(0);
    expect(failures).toBeLessThan(20);
    expect(machine.disk.injectedErrors).toBe(failures);
    await machine.syncAll();
    machine.disk.isFull = false;
    for (let i = 0; i < 10; i++) await machine.write(1);
  });
});

test("an open fault fails opens until the disk is healed", async () => {
  const machine = new Machine(1);
  await machine.write(1);
  machine.disk.openRefusal = "EMFILE";
  let failures = 0;
  for (let i = 0; i < 20; i++) {
    const { error } = await machine.outcome(machine.writing(1));
    failures += error instanceof FileError && error.code === "EMFILE" ? 1 : 0;
  }
  expect(failures).toBeGreaterThan(0);
  expect(machine.disk.injectedErrors).toBe(failures);
  machine.disk.heal();
  for (let i = 0; i < 10; i++) await machine.write(1);
});

describe("device timing", () => {
  test("a sync takes the drawn time, and a write takes none", async () => {
    const machine = new Machine(1);
    const { files } = machine.disk;
    const file = await machine.complete(files.open(path, "create"));
    expect((await machine.outcome(Promise.resolve(file.write([], 0)))).afterMs).toBe(0);
    const { afterMs } = await machine.outcome(file.sync());
    expect(afterMs).toBeGreaterThanOrEqual(sync.min);
    expect(afterMs).toBeLessThan(sync.max + 0.01);
  });

  test("no operation completes while the device is stalled", async () => {
    const machine = new Machine(1);
    await machine.write(1);
    machine.disk.stall(300);
    const { afterMs } = await machine.outcome(machine.disk.files.open(path, "read"));
    expect(afterMs).toBeGreaterThanOrEqual(300);
    expect((await machine.outcome(machine.disk.files.open(path, "read"))).afterMs).toBe(0);
  });
});

describe("the content of the disk", () => {
  test("keeps all writes and a prefix of the batches in flight after a kill", async () => {
    const found = new Set<string>();
    for (let seed = 0; seed < 20; seed++) {
      const machine = new Machine(seed);
      await machine.write(7);
      const store = await machine.complete(machine.disk.store.open({ createIfMissing: true }));
      const put = (n: number) =>
        store?.batch([{ kind: "put", key: Uint8Array.of(n), value: Uint8Array.of(n) }]);
      await machine.complete(Promise.resolve(put(1)));
      void put(2);
      void put(3);
      machine.process.kill();
      machine.disk.kill();
      machine.start();
      expect(await machine.content()).toBe("7");
      found.add(String(await machine.keys()));
    }
    expect([...found].toSorted()).toEqual(["1", "1,2", "1,2,3"]);
  });

  test("keeps synced data after a power loss, and may keep more", async () => {
    const unsynced = new Set<string>();
    for (let seed = 0; seed < 30; seed++) {
      const machine = new Machine(seed);
      await machine.write(1);
      machine.disk.losePower();
      machine.start();
      unsynced.add(await machine.content());
      await machine.write(2);
      await machine.syncAll();
      machine.disk.losePower();
      machine.start();
      expect(await machine.content()).toBe("2");
    }
    expect([...unsynced].toSorted()).toEqual(["", "0", "1", "no file"]);
  });

  test("is empty after a replacement", async () => {
    const machine = new Machine(1);
    await machine.write(1);
    await machine.syncAll();
    machine.disk.kill();
    machine.disk.replace();
    machine.start();
    expect(await machine.content()).toBe("no file");
    expect(await machine.complete(machine.disk.store.open({ createIfMissing: false }))).toBeNull();
  });

  test("a sync that is in flight when the process dies never completes", async () => {
    const machine = new Machine(1);
    const file = await machine.complete(machine.disk.files.open(path, "create"));
    let hasEnded = false;
    const ended = (): void => void (hasEnded = true);
    void file.sync().then(ended, ended);
    machine.process.kill();
    machine.disk.kill();
    await machine.world.run(5_000);
    expect(hasEnded).toBe(false);
  });
});
