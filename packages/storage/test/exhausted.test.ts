import { isFailure, Prng } from "@sordini/base";
import { type FileOperation, MemoryFiles } from "@sordini/storage-testing";
import { describe, expect, test } from "vitest";
import { FileError, LogCorruptError, type PartitionLog, withFile } from "../src/index.ts";
import {
  appendMany,
  config,
  createLog,
  directory,
  logId,
  openOn,
  portsWith,
  readAll,
  TestClock,
  tinyLimits,
} from "./world.ts";

const nextTick = (): Promise<void> => new Promise((resolve) => setImmediate(resolve));

/** Makes writes (ENOSPC) or opens (EMFILE) fail until `free` is called. */
function fill(files: MemoryFiles, code: "ENOSPC" | "EMFILE" = "ENOSPC"): { free(): void } {
  const failing: FileOperation["kind"] = code === "ENOSPC" ? "write" : "open";
  files.free = code === "ENOSPC" ? 0 : files.free;
  files.onOperation = ({ kind, path }) => {
    if (kind === failing) throw new FileError(code, `${path}: ${code}`);
  };
  return {
    free() {
      files.free = 1 << 30;
      files.onOperation = undefined;
    },
  };
}

async function fullDirectory() {
  const files = new MemoryFiles();
  const clock = new TestClock();
  const logged: unknown[] = [];
  const note = (message: string, fields?: object): void => void logged.push([message, fields]);
  const log = { debug: note, info: note, warn: note, error: note };
  await files.makeDirectory(directory);
  const world = await openOn(files, { ports: { ...portsWith(files, clock), log } });
  const first = await createLog(world, logId(0), { segmentBytesMax: 1000 });
  const other = await createLog(world, logId(1));
  appendMany(first, 30);
  appendMany(other, 3);
  await world.directory.flush();
  const disk = fill(files);
  appendMany(first, 1);
  await world.directory.flush().catch(() => undefined);
  await nextTick();
  return { files, world, log: first, other, disk, clock, logged };
}

test("an entry that is being journaled when the directory fails is left to recovery", async () => {
  const files = new MemoryFiles();
  await files.makeDirectory(directory);
  const world = await openOn(files);
  const [log, other] = [await createLog(world, logId(0)), await createLog(world, logId(1))];
  for (const each of [log, other]) appendMany(each, 3);
  await world.directory.flush();
  const isWriting = Promise.withResolvers<void>();
  const isFull = Promise.withResolvers<void>();
  files.onOperation = async ({ kind, path }) => {
    if (kind === "write" && path.endsWith(".producers")) throw new FileError("ENOSPC", path);
    if (kind !== "write" || !path.includes("journal")) return;
    isWriting.resolve();
    await isFull.promise;
  };
  const truncating = log.truncateFullyAndStartAt(20);
  truncating.catch(() => undefined);
  await isWriting.promise;
  await expect(other.storeSnapshot(3, [])).rejects.toThrow(FileError);
  isFull.resolve();
  await expect(truncating).rejects.toThrow("the log directory is offline");
  expect(log.logEnd).toBe(3);
  files.onOperation = undefined;
  expect((await openOn(files.kill())).directory.get(logId(0))?.logEnd).toBe(20);
});

describe("a directory whose disk is full", () => {
  test("is exhausted rather than failed, and still serves durable records from disk", async () => {
    const { world, log } = await fullDirectory();
    expect(world.directory).toMatchObject({ online: false, outage: "exhausted" });
    expect(world.offline).toEqual([expect.stringContaining("ENOSPC")]);
    expect((await readAll(log, { end: log.durableEnd })).length).toBeGreaterThan(30 * 40);
  });

  // If the commit reported a failed disk instead of a full one, the broker would stop waiting for
  // free space and stay fenced.
  test("stays exhausted when a group commit was waiting for journal space", async () => {
    const files = new MemoryFiles();
    await files.makeDirectory(directory);
    const world = await openOn(files);
    const log = await createLog(world, logId(0));
    // The journal cannot reuse a file until a checkpoint ends, so holding one fills the journal.
    const diskFills = Promise.withResolvers<void>();
    files.onOperation = async ({ kind, path }) => {
      if (kind !== "write" || !path.includes("checkpoint")) return;
      await diskFills.promise;
      throw new FileError("ENOSPC", `${path}: no space left on device`);
    };
    do {
      appendMany(log, 3);
      for (let tick = 0; tick < 20 && log.durableEnd < log.logEnd; tick++) await nextTick();
    } while (log.durableEnd === log.logEnd);
    const flushed = world.directory.flush();
    diskFills.resolve();
    await expect(flushed).rejects.toThrow("no space left on device");
    await nextTick();
    expect(world.directory.outage).toBe("exhausted");
    expect(world.offline).toHaveLength(1);
  });

  test("reports a second outage when its device fails afterwards", async () => {
    const files = new MemoryFiles();
    await files.makeDirectory(directory);
    const world = await openOn(files);
    const log = await createLog(world, logId(0));
    appendMany(log, 3);
    await world.directory.flush();
    const isSyncing = Promise.withResolvers<void>();
    const deviceFails = Promise.withResolvers<void>();
    files.onOperation = async ({ kind, path }) => {
      if (kind === "write" && path.endsWith(".producers")) throw new FileError("ENOSPC", path);
      if (kind !== "sync" || !path.includes("journal")) return;
      isSyncing.resolve();
      await deviceFails.promise;
      throw new FileError("EIO", `${path}: input/output error`);
    };
    const creating = world.directory.create(logId(1), config);
    await isSyncing.promise;
    await expect(log.storeSnapshot(3, [])).rejects.toThrow(FileError);
    await nextTick();
    deviceFails.resolve();
    await creating;
    expect(world.directory.outage).toBe("failed");
    expect(world.offline).toEqual([
      expect.stringContaining(".producers"),
      expect.stringContaining("input/output error"),
    ]);
  });

  test("deletes its reserve, so that the metadata log can still be written", async () => {
    const { files } = await fullDirectory();
    expect(files.paths()).not.toContain(`${directory}/reserve`);
  });

  test("does not touch the disk to check for free space after it is closed", async () => {
    const { files, world, disk } = await fullDirectory();
    disk.free();
    let isClosed = false;
    const late: string[] = [];
    files.onOperation = async ({ kind, path }) => {
      if (isClosed) late.push(`${kind} ${path}`);
      await nextTick();
    };
    const checking = world.directory.hasFreeSpace();
    await world.directory.close();
    isClosed = true;
    await checking;
    expect(await world.directory.hasFreeSpace()).toBe(false);
    expect(late).toEqual([]);
  });

  test("detects that space was freed, and recovers all durable records on reopening", async () => {
    const { files, world, log, disk } = await fullDirectory();
    expect(await world.directory.hasFreeSpace()).toBe(false);
    files.free = 1 << 30; // This simulates a quota: space is reported free, but writes fail.
    expect(await world.directory.hasFreeSpace()).toBe(false);
    expect(files.paths()).not.toContain(`${directory}/reserve`);
    disk.free();
    expect(await world.directory.hasFreeSpace()).toBe(true);
    await world.directory.close();
    const again = await openOn(files);
    const recovered = again.directory.get(logId(0)) as PartitionLog;
    expect(recovered.logEnd).toBeGreaterThanOrEqual(log.durableEnd);
    appendMany(recovered, 3);
    await again.directory.flush();
    expect(files.paths()).toContain(`${directory}/reserve`);
  });

  test("logs how much free space it is waiting for", async () => {
    const { files, world, clock, logged, disk } = await fullDirectory();
    for (let second = 0; second < 5; second++) {
      files.free = 3000;
      expect(await world.directory.hasFreeSpace()).toBe(false);
      clock.nowMs += 1000;
    }
    disk.free();
    expect(await world.directory.hasFreeSpace()).toBe(true);
    expect(world.directory.requiredFreeBytes).toBe(5120);
    const { freeBytes, wantedBytes } = { freeBytes: 3000, wantedBytes: 5120 };
    expect(logged.slice(-2)).toEqual([
      ["Waiting for free disk space", { directory, freeBytes, wantedBytes, forMs: 2000 }],
      ["The disk has enough free space again", { afterMs: 5000 }],
    ]);
  });

  test("does not retry a sync that failed with ENOSPC", async () => {
    const files = new MemoryFiles();
    const world = await openOn(files);
    const log = await createLog(world, logId(0));
    let syncs = 0;
    files.onOperation = ({ kind }) => {
      if (kind !== "sync") return;
      syncs += 1;
      if (syncs === 1) throw new FileError("ENOSPC", "quota exceeded");
    };
    appendMany(log, 1);
    await expect(world.directory.flush()).rejects.toThrow("offline: quota exceeded");
    await nextTick();
    expect([world.directory.outage, syncs]).toEqual(["exhausted", 1]);
  });

  test("becomes failed if the device then fails too", async () => {
    const { files, world } = await fullDirectory();
    files.onOperation = ({ kind, path }) => {
      if (kind === "rename") throw new FileError("EIO", `${path}: input/output error`);
    };
    await expect(world.directory.delete(logId(1))).rejects.toThrow("input/output error");
    expect(world.directory.outage).toBe("failed");
  });

  test.each(["kill", "power loss"] as const)(
    "deletes logs durably, even if a %s follows",
    async (end) => {
      const { files, world, other } = await fullDirectory();
      await world.directory.delete(other.id);
      expect(world.directory.get(other.id)).toBeUndefined();
      expect(files.paths().filter((path) => path.includes(other.id.topicId))).toEqual([]);
      const left = end === "kill" ? files.kill() : files.losePower(new Prng(1));
      const again = await openOn(left);
      expect(again.directory.get(other.id)).toBeUndefined();
      expect(again.directory.corruptLogs()).toEqual([]);
      const recreated = await createLog(again, other.id);
      appendMany(recreated, 2);
      await again.directory.flush();
      const last = await openOn(left.losePower(new Prng(2)));
      expect(last.directory.get(other.id)?.logEnd).toBe(2);
    },
  );

  test("does not fail for a snapshot that is read while its log is deleted", async () => {
    const files = new MemoryFiles();
    const world = await openOn(files);
    const log = await createLog(world, logId(0));
    appendMany(log, 3);
    await log.storeSnapshot(3, []);
    fill(files);
    appendMany(log, 1);
    await world.directory.flush().catch(() => undefined);
    let loading: Promise<unknown> | undefined;
    files.onOperation = async ({ kind }) => {
      if (kind === "rename") loading = log.loadSnapshot().catch(() => null);
      if (kind === "rename" || kind === "open") await nextTick();
    };
    await world.directory.delete(log.id);
    await loading;
    expect(world.directory.outage).toBe("exhausted");
  });

  test("fails to open with advice, and removes only its reserve", async () => {
    const files = new MemoryFiles();
    const world = await openOn(files);
    appendMany(await createLog(world, logId(0)), 3);
    await world.directory.flush();
    const left = files.kill();
    const before = left.paths().filter((path) => !path.endsWith("/reserve"));
    fill(left);
    await expect(openOn(left)).rejects.toThrow(
      /^Cannot open \/data: .*ENOSPC; .*free some disk space/,
    );
    expect(left.paths()).toEqual(before);
    left.onOperation = undefined;
    expect((await openOn(left)).directory.get(logId(0))?.logEnd).toBe(3);
  });
});

test.each(["EACCES", "EROFS", "EMFILE"] as const)(
  "%s at any operation of a start marks no log as corrupt",
  async (code) => {
    const files = new MemoryFiles();
    const world = await openOn(files);
    const log = await createLog(world, logId(0), { segmentBytesMax: 1000 });
    appendMany(log, 30);
    await world.directory.flush();
    let disk = files.kill();
    for (let k = 1; k < 60; k++) {
      let count = 0;
      disk.onOperation = ({ kind, path }) => {
        if (kind !== "lock" && ++count === k) throw new FileError(code, `${path}: ${code}`);
      };
      const opened = await openOn(disk).catch((error: Error) => error);
      const isRefused = opened instanceof Error;
      expect(isRefused ? opened.message : code).toContain(code);
      expect(isRefused ? [] : opened.directory.corruptLogs()).toEqual([]);
      disk = disk.kill();
    }
    const last = await openOn(disk);
    expect(last.directory.corruptLogs()).toEqual([]);
    expect(last.directory.get(logId(0))?.logEnd).toBe(30);
  },
);

describe("when file descriptors run out", () => {
  test("idle files are closed and the open is retried", async () => {
    const files = new MemoryFiles();
    const world = await openOn(files, { limits: { ...tinyLimits, openFilesMax: 100 } });
    const logs: PartitionLog[] = [];
    for (let index = 0; index < 20; index++) logs.push(await createLog(world, logId(index)));
    for (const log of logs) appendMany(log, 3);
    await world.directory.flush();
    let refusals = 0;
    files.onOperation = ({ kind, path }) => {
      if (kind !== "open" || !path.endsWith(".log") || ++refusals > 3) return;
      throw new FileError("EMFILE", "too many open files");
    };
    const late = await createLog(world, logId(21));
    appendMany(late, 3);
    await world.directory.flush();
    expect(refusals).toBeGreaterThan(3);
    expect([world.directory.online, late.durableEnd]).toEqual([true, 3]);
    for (const log of logs) expect((await readAll(log)).length).toBeGreaterThan(100);
  });

  test("appends to open files continue, and a segment roll exhausts the directory", async () => {
    const files = new MemoryFiles();
    const world = await openOn(files);
    const log = await createLog(world, logId(0), { segmentBytesMax: 1000 });
    appendMany(log, 3);
    await world.directory.flush();
    const disk = fill(files, "EMFILE");
    appendMany(log, 1);
    await world.directory.flush();
    appendMany(log, 30);
    await world.directory.flush().catch(() => undefined);
    await nextTick();
    expect(world.directory.outage).toBe("exhausted");
    expect(await world.directory.hasFreeSpace()).toBe(false);
    disk.free();
    expect(await world.directory.hasFreeSpace()).toBe(true);
  });
});

describe("removed logs", () => {
  async function withRecords() {
    const files = new MemoryFiles();
    const world = await openOn(files);
    const log = await createLog(world, logId(0));
    appendMany(log, 5);
    await world.directory.flush();
    return { files, world, log };
  }

  const segmentPaths = (files: MemoryFiles): string[] =>
    files.paths().filter((path) => path.endsWith(".log"));

  test("a stray log is quarantined with its files, and its id can be reused", async () => {
    const { files, world, log } = await withRecords();
    const path = await world.directory.quarantine(log.id, "stray");
    expect(path).toMatch(/-0\.\d+-stray$/);
    expect(segmentPaths(files)).toEqual([`${path}/${"0".repeat(20)}.log`]);
    await createLog(world, log.id);
    await world.directory.close();
    const again = await openOn(files);
    expect(again.directory.get(log.id)?.logEnd).toBe(0);
    expect(segmentPaths(files)).toEqual([`${path}/${"0".repeat(20)}.log`]);
  });

  test("a quarantine during a snapshot write keeps the directory online", async () => {
    const { files, world, log: written } = await withRecords();
    await world.directory.close();
    const again = await openOn(files);
    const log = again.directory.get(written.id) as PartitionLog;
    const mayFinishSync = Promise.withResolvers<void>();
    files.onOperation = ({ kind, path }) =>
      kind === "sync" && path.endsWith(".producers") ? mayFinishSync.promise : undefined;
    const storing = log.storeSnapshot(5, []).catch(() => undefined);
    const [segment] = segmentPaths(files) as [string];
    files.plant(segment, new Uint8Array(files.bytesOf(segment).length));
    await expect(readAll(log)).rejects.toThrow(LogCorruptError);
    const quarantining = again.directory.quarantine(log.id, "damaged");
    await nextTick();
    mayFinishSync.resolve();
    await Promise.all([storing, quarantining]);
    expect(again.directory.outage).toBeNull();
  });

  test("a crash during a quarantine loses no file", async () => {
    for (let k = 1; k < 12; k++) {
      const { files, world, log } = await withRecords();
      let count = 0;
      let left: MemoryFiles | undefined;
      files.onOperation = () => {
        count += 1;
        if (count === k) left = files.losePower(new Prng(k));
      };
      void world.directory.quarantine(log.id, "damaged").catch(() => undefined);
      for (let tick = 0; tick < 5; tick++) await nextTick();
      left ??= files.losePower(new Prng(k));
      const again = await openOn(left);
      const inService = again.directory.get(log.id)?.logEnd === 5;
      const quarantined = segmentPaths(left).find((path) => /-(stray|damaged)\//.test(path));
      expect(inService || left.bytesOf(quarantined as string).length > 5 * 40).toBe(true);
    }
  });

  test("a log whose directory is missing can be quarantined and created again", async () => {
    const { files, world, log } = await withRecords();
    await world.directory.close();
    await files.remove(`${directory}/${log.id.topicId}-0`);
    const again = await openOn(files);
    expect(again.directory.corruptLogs()).toHaveLength(1);
    await again.directory.quarantine(log.id, "damaged");
    expect(again.directory.online).toBe(true);
    appendMany(await createLog(again, log.id), 2);
    await again.directory.flush();
  });

  test("recovery finishes a deletion that a crash interrupted", async () => {
    const { files, world, log } = await withRecords();
    files.onOperation = ({ kind }) =>
      kind === "remove" ? new Promise(() => undefined) : undefined;
    void world.directory.delete(log.id);
    for (let tick = 0; tick < 5; tick++) await nextTick();
    expect(segmentPaths(files)).toHaveLength(1);
    const left = files.kill();
    await openOn(left);
    expect(segmentPaths(left)).toEqual([]);
  });

  // Without the journal entry of the deletion, recovery would quarantine the log.
  test.each(["rename", "remove"])(
    "a checkpoint does not forget a deletion whose %s is slow",
    async (slowKind) => {
      const { files, world, log } = await withRecords();
      const other = await createLog(world, logId(1));
      const isOfLog = (path: string) => path.includes(log.id.topicId);
      files.onOperation = ({ kind, path }) =>
        kind === slowKind && isOfLog(path) ? new Promise(() => undefined) : undefined;
      void world.directory.delete(log.id);
      await nextTick();
      appendMany(other, 20, { valueBytes: 1000 }); // These start a checkpoint.
      await nextTick();
      const left = files.kill();
      await openOn(left);
      expect(left.paths().filter(isOfLog)).toEqual([]);
    },
  );

  // If a crash interrupts the quarantine of a corrupt log, recovery must not take it for a stray.
  test.each(["deleted", "damaged"])(
    "a log stays %s if its removal and the recovery both crash",
    async (outcome) => {
      const { files, world, log } = await withRecords();
      await world.directory.close();
      files.plant(segmentPaths(files)[0] as string, new Uint8Array(1));
      const { directory: opened } = await openOn(files);
      const holdRemovals = (disk: MemoryFiles): void => {
        disk.onOperation = ({ kind, path }) =>
          ["rename", "remove"].includes(kind) && path.includes(log.id.topicId)
            ? new Promise(() => undefined)
            : undefined;
      };
      holdRemovals(files);
      void (outcome === "deleted" ? opened.delete(log.id) : opened.quarantine(log.id, "damaged"));
      await nextTick();
      const recovering = files.kill();
      holdRemovals(recovering);
      void openOn(recovering);
      await nextTick();
      const left = recovering.kill();
      await openOn(left);
      const kept = segmentPaths(left).map((path) => /-(damaged|stray)\//.exec(path)?.[1]);
      expect(kept).toEqual(outcome === "deleted" ? [] : ["damaged"]);
    },
  );

  test("an unknown log directory is quarantined instead of being adopted", async () => {
    const { files, world } = await withRecords();
    await world.directory.close();
    const unknownPath = `${directory}/${logId(7).topicId}-7`;
    await files.makeDirectory(unknownPath);
    await withFile(
      files,
      { path: `${unknownPath}/${"0".repeat(20)}.log`, mode: "create" },
      (file) => Promise.resolve(file.write([new Uint8Array(100)], 0)),
    );
    const again = await openOn(files);
    expect(isFailure(await again.directory.create(logId(7), config))).toBe(false);
    expect(files.paths().filter((path) => path.includes("-stray/"))).toHaveLength(1);
  });
});
