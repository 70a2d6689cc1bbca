import { Prng } from "@sordini/base";
import { crcAtByte } from "@sordini/records";
import { MemoryFiles } from "@sordini/storage-testing";
import { describe, expect, test } from "vitest";
import { type PartitionLog } from "../src/index.ts";
import { path, oneSegment, withFileChanged } from "./corruption-world.ts";
import {
  appendMany,
  batchAt,
  concatenated,
  createLog,
  logId,
  memoryFiles,
  openOn,
  readAll,
  recordSetAt,
  tinyLimits,
} from "./world.ts";

/** Kills a start at each of its file operations in turn, and yields each resulting disk. */
async function* killedStarts(files: MemoryFiles): AsyncGenerator<MemoryFiles> {
  for (let operations = 0, hasOpened = false; !hasOpened; operations++) {
    const dying = new MemoryFiles(files.image());
    let left = operations;
    const killed = new Promise<MemoryFiles>((resolve) => {
      dying.onOperation = () => {
        if (left-- === 0) resolve(dying.kill());
      };
    });
    const disk = await Promise.race([killed, openOn(dying).then(() => null)]);
    hasOpened = disk === null;
    yield disk ?? dying.kill();
  }
}

describe("with files truncated at every byte", () => {
  const batches = Array.from({ length: 8 }, (_, index) => batchAt(index, { valueBytes: 10 }));

  test("a page-cache segment recovers its longest valid prefix", async () => {
    const files = memoryFiles();
    const opened = await openOn(files);
    const log = await createLog(opened, logId(0), { ...oneSegment, durability: "page-cache" });
    appendMany(log, 1, { valueBytes: 10 }); // This starts the epoch, so it is journaled.
    await opened.directory.flush();
    appendMany(log, batches.length - 1, { valueBytes: 10 });
    await opened.directory.flush();
    const disk = files.kill();
    const bytes = disk.bytesOf(path);
    let previousEnd = 0;
    for (let length = sizeOf(1); length <= bytes.length; length++) {
      const changed = withFileChanged(disk, { [path]: bytes.subarray(0, length) });
      const again = (await openOn(changed)).directory.get(logId(0)) as PartitionLog;
      expect(again.logEnd).toBe(batches.filter((_, index) => sizeOf(index + 1) <= length).length);
      expect(again.logEnd).toBeGreaterThanOrEqual(previousEnd);
      expect(await readAll(again)).toEqual(concatenated(batches.slice(0, again.logEnd)));
      previousEnd = again.logEnd;
    }

    function sizeOf(count: number): number {
      return concatenated(batches.slice(0, count)).length;
    }
  });

  test("a truncated journal and an empty segment recover a valid prefix", async () => {
    const files = memoryFiles();
    const limits = { ...tinyLimits, journalFileBytes: 16_384 };
    const opened = await openOn(files, { limits });
    const log = await createLog(opened, logId(0), oneSegment);
    for (const [index, bytes] of batches.entries()) {
      log.append({ bytes, baseOffset: index, nextOffset: index + 1 });
      await opened.directory.flush();
    }
    const disk = files.kill();
    const journalPath = disk.paths().find((each) => each.includes("journal-0")) as string;
    const journal = disk.bytesOf(journalPath);
    const ends = new Set<number>();
    for (let lost = 0; lost <= journal.length; lost += 3) {
      const length = journal.length - lost;
      const empty = { [path]: new Uint8Array(0), [journalPath]: journal.subarray(0, length) };
      const again = (await openOn(withFileChanged(disk, empty))).directory.get(logId(0));
      ends.add(again?.logEnd ?? -1);
      const found = again === undefined ? new Uint8Array(0) : await readAll(again);
      expect(found).toEqual(concatenated(batches.slice(0, again?.logEnd ?? 0)));
    }
    expect(ends.size).toBe(batches.length + 2); // Each prefix occurs, and so does a missing log.
  });
});

describe("unjournaled batches", () => {
  /** Appends and flushes one batch for each of `epochs`, and then kills the process. */
  async function killedAfter(epochs: readonly number[], { logStart = 0 } = {}) {
    const files = memoryFiles();
    const opened = await openOn(files);
    const segments = logStart === 0 ? oneSegment : { segmentBytesMax: 1 };
    const log = await createLog(opened, logId(0), { ...segments, durability: "page-cache" });
    for (const epoch of epochs) {
      appendMany(log, 1, { epoch });
      await opened.directory.flush();
    }
    await log.raiseLogStart(logStart);
    return files.kill();
  }

  // A replica would wait forever for a corrupt epoch that the cluster never reaches.
  test("cannot start an epoch, because no CRC would reveal a corrupt one", async () => {
    const disk = await killedAfter([3, 3]);
    const corrupted = concatenated([disk.bytesOf(path), batchAt(2, { epoch: 3 + 64 })]);
    const again = await openOn(withFileChanged(disk, { [path]: corrupted }));
    const { logEnd, epochs } = again.directory.get(logId(0)) as PartitionLog;
    expect([logEnd, epochs.lastEpoch]).toEqual([2, 3]);
  });

  // A corrupt, higher base offset looked like a compaction gap, so those records were never
  // fetched.
  test("are dropped if any bit before their CRC is flipped", async () => {
    const disk = await killedAfter([1, 3, 3]);
    for (let bit = 0; bit < 8 * crcAtByte; bit++) {
      const last = batchAt(3, { epoch: 3 });
      last[bit >> 3]! ^= 1 << (bit & 7);
      const corrupted = concatenated([disk.bytesOf(path), last]);
      const again = await openOn(withFileChanged(disk, { [path]: corrupted }));
      expect(again.directory.get(logId(0))?.logEnd, `bit ${bit}`).toBe(3);
    }
  });

  test("are kept after a gap that the leader's cleaner left", async () => {
    const files = memoryFiles();
    const opened = await openOn(files);
    const log = await createLog(opened, logId(0), { ...oneSegment, durability: "page-cache" });
    for (const offset of [0, 1, 5, 6]) {
      log.append({ ...recordSetAt(offset), baseOffset: log.logEnd });
      await opened.directory.flush();
    }
    expect((await openOn(files.kill())).directory.get(logId(0))?.logEnd).toBe(7);
  });

  test.each([
    { epochs: [3, 3, 4, 4, 7, 7], logStart: 0 },
    { epochs: [3, 3, 3], logStart: 2 },
  ])("are kept through epochs $epochs from offset $logStart", async ({ epochs, logStart }) => {
    const again = await openOn(await killedAfter(epochs, { logStart }));
    expect(again.directory.get(logId(0))?.logEnd).toBe(epochs.length);
  });
});

describe("a power loss", () => {
  // If the log were forgotten, its broker would start an empty one while it still counts as in
  // sync.
  test("with a corrupt journal or checkpoint does not hide a new log (I13)", async () => {
    for (let seed = 1; seed <= 20; seed++) {
      const files = memoryFiles();
      const world = await openOn(files);
      const log = await createLog(world, logId(0));
      for (let i = 0; i < 5; i++) {
        log.append(recordSetAt(i));
        await world.directory.flush();
      }
      const disk = files.losePower(new Prng(seed));
      const corrupted = seed % 6 === 0 ? "/data/checkpoint" : "/data/journal-0";
      const bytes = disk.bytesOf(corrupted);
      // This hits any group but the last, including the log's creation.
      const at = (seed % 5) * 512 + 20;
      bytes[at % bytes.length] = (bytes[at % bytes.length] as number) ^ 1;
      disk.plant(corrupted, bytes);
      const again = await openOn(disk);
      expect(again.directory.corruptLogs()).toMatchObject([{ id: logId(0) }]);
    }
  });

  test("loses no durable epoch, and leaves none beyond the log end (B32, I21)", async () => {
    const kept = new Set<number>();
    for (let seed = 1; seed <= 60; seed++) {
      const files = memoryFiles();
      const opened = await openOn(files);
      const log = await createLog(opened, logId(0), { segmentBytesMax: 1000 });
      for (const epoch of [1, 2, 3, 5]) appendMany(log, 6, { epoch });
      await log.truncateTo(20); // This offset is within epoch 5.
      log.beginEpoch(8);
      appendMany(log, 1, { epoch: 8 });
      log.beginEpoch(9); // This epoch has no records yet.
      await opened.directory.flush();
      const durable = log.epochs.entries.slice(0, -1);
      appendMany(log, seed % 9, { epoch: 9 });
      appendMany(log, seed % 5, { epoch: 10 });
      log.beginEpoch(11);
      for (let tick = (seed * 7) % 100; tick > 0; tick--) await Promise.resolve();
      const again = (await openOn(files.losePower(new Prng(seed)))).directory.get(logId(0));
      const { epochs, logEnd } = again as PartitionLog;
      expect(epochs.entries.slice(0, durable.length)).toEqual(durable);
      expect(epochs.entries.filter(({ start }) => start > logEnd)).toEqual([]);
      expect(epochs.lastEpoch).toBeGreaterThanOrEqual(9);
      kept.add(logEnd);
    }
    expect(kept.size).toBeGreaterThan(3); // The seeds lose different amounts.
  });
});

describe("a missing journal file (F16)", () => {
  // If the log were forgotten, its broker would carry on without it.
  test.each([0, 1])("journal-%i", async (index) => {
    const files = memoryFiles();
    const world = await openOn(files);
    const log = await createLog(world, logId(0));
    appendMany(log, 3);
    await world.directory.flush();
    const disk = files.kill();
    disk.unlink(`/data/journal-${index}`);
    const again = await openOn(disk);
    expect(again.directory.corruptLogs()).toMatchObject([
      { id: logId(0), reason: `/data/journal-${index} is missing` },
    ]);
  });

  // The file is recreated empty, which must not hide the loss from the next start.
  test("is still detected if the start that recreates it is killed", async () => {
    const files = memoryFiles();
    const world = await openOn(files);
    const log = await createLog(world, logId(0));
    appendMany(log, 3);
    await world.directory.flush();
    const killedDisk = files.kill();
    killedDisk.unlink("/data/journal-0");
    for await (const disk of killedStarts(killedDisk)) {
      const again = await openOn(disk);
      expect(again.directory.corruptLogs()).toMatchObject([{ id: logId(0) }]);
    }
  });

  test("is harmless after a clean shutdown, wherever the next start is killed", async () => {
    const files = memoryFiles();
    const world = await openOn(files);
    appendMany(await createLog(world, logId(0)), 3);
    await world.directory.close();
    files.unlink("/data/journal-0");
    for await (const disk of killedStarts(files)) {
      const again = await openOn(disk);
      expect(again.directory.get(logId(0))?.logEnd).toBe(3);
    }
  });
});
