import { Prng } from "@sordini/base";
import { crcAtByte } from "@sordini/records";
import { describe, expect, test } from "vitest";
import { type PartitionLog } from "../src/index.ts";
import { MemoryFiles } from "../src/testing.ts";
import { path, wide, withFileChanged } from "./corruption-world.ts";
import {
  appendMany,
  batchAt,
  concatenated,
  createLog,
  logId,
  memoryFiles,
  openOn,
  readAll,
  runAt,
  tinyLimits,
} from "./world.ts";

/** Copies of a disk as a start leaves them that is killed at its first operation, its second... */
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

describe("cut at every byte", () => {
  const batches = Array.from({ length: 8 }, (_, index) => batchAt(index, { valueBytes: 10 }));

  test("a page-cache segment gives the longest valid prefix", async () => {
    const files = memoryFiles();
    const opened = await openOn(files);
    const log = await createLog(opened, logId(0), { ...wide, durability: "page-cache" });
    appendMany(log, 1, { valueBytes: 10 }); // begins the epoch, so the journal has it
    await opened.directory.flush();
    appendMany(log, batches.length - 1, { valueBytes: 10 });
    await opened.directory.flush();
    const disk = files.kill();
    const bytes = disk.bytesOf(path);
    let previousEnd = 0;
    for (let cut = sizeOf(1); cut <= bytes.length; cut++) {
      const changed = withFileChanged(disk, { [path]: bytes.subarray(0, cut) });
      const again = (await openOn(changed)).directory.get(logId(0)) as PartitionLog;
      expect(again.logEnd).toBe(batches.filter((_, index) => sizeOf(index + 1) <= cut).length);
      expect(again.logEnd).toBeGreaterThanOrEqual(previousEnd);
      expect(await readAll(again)).toEqual(concatenated(batches.slice(0, again.logEnd)));
      previousEnd = again.logEnd;
    }

    function sizeOf(count: number): number {
      return concatenated(batches.slice(0, count)).length;
    }
  });

  test("a lost journal tail and a lost segment together give a valid prefix", async () => {
    const files = memoryFiles();
    const limits = { ...tinyLimits, journalFileBytes: 16_384 };
    const opened = await openOn(files, { limits });
    const log = await createLog(opened, logId(0), wide);
    for (const [index, bytes] of batches.entries()) {
      log.append({ bytes, baseOffset: index, nextOffset: index + 1 });
      await opened.directory.flush();
    }
    const disk = files.kill();
    const journalPath = disk.paths().find((each) => each.includes("journal-0")) as string;
    const journal = disk.bytesOf(journalPath);
    const ends = new Set<number>();
    for (let lost = 0; lost <= journal.length; lost += 3) {
      const cut = journal.length - lost;
      const empty = { [path]: new Uint8Array(0), [journalPath]: journal.subarray(0, cut) };
      const again = (await openOn(withFileChanged(disk, empty))).directory.get(logId(0));
      ends.add(again?.logEnd ?? -1);
      const found = again === undefined ? new Uint8Array(0) : await readAll(again);
      expect(found).toEqual(concatenated(batches.slice(0, again?.logEnd ?? 0)));
    }
    expect(ends.size).toBe(batches.length + 2); // each prefix, and the log that is not yet created
  });
});

describe("batches that the journal does not have", () => {
  /** One in each epoch named, each reported durable before the next; then the process is killed. */
  async function killedAfter(epochs: readonly number[], { logStart = 0 } = {}) {
    const files = memoryFiles();
    const opened = await openOn(files);
    const segments = logStart === 0 ? wide : { segmentBytesMax: 1 };
    const log = await createLog(opened, logId(0), { ...segments, durability: "page-cache" });
    for (const epoch of epochs) {
      appendMany(log, 1, { epoch });
      await opened.directory.flush();
    }
    await log.raiseLogStart(logStart);
    return files.kill();
  }

  // With an epoch that the cluster never reached, the replica waited for it for ever (seed 6937).
  test("begin no epoch: no CRC would tell that it has rotted", async () => {
    const disk = await killedAfter([3, 3]);
    const rotten = concatenated([disk.bytesOf(path), batchAt(2, { epoch: 3 + 64 })]);
    const again = await openOn(withFileChanged(disk, { [path]: rotten }));
    const { logEnd, epochs } = again.directory.get(logId(0)) as PartitionLog;
    expect([logEnd, epochs.lastEpoch]).toEqual([2, 3]);
  });

  // A risen base offset looked like a cleaner's gap: what belonged there was never fetched.
  test("are dropped for any wrong bit in front of their CRC", async () => {
    const disk = await killedAfter([1, 3, 3]);
    for (let bit = 0; bit < 8 * crcAtByte; bit++) {
      const last = batchAt(3, { epoch: 3 });
      last[bit >> 3]! ^= 1 << (bit & 7);
      const rotten = concatenated([disk.bytesOf(path), last]);
      const again = await openOn(withFileChanged(disk, { [path]: rotten }));
      expect(again.directory.get(logId(0))?.logEnd, `bit ${bit}`).toBe(3);
    }
  });

  test("are kept behind a gap that the leader's cleaner left", async () => {
    const files = memoryFiles();
    const opened = await openOn(files);
    const log = await createLog(opened, logId(0), { ...wide, durability: "page-cache" });
    for (const offset of [0, 1, 5, 6]) {
      log.append({ ...runAt(offset), baseOffset: log.logEnd });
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

describe("a loss of power", () => {
  // Found by simulation: the log was forgotten, and its broker began an empty one as if it had
  // never been, although it counted as in sync.
  test("and rot, of journal or checkpoint, leave out no log that was just made (I13)", async () => {
    for (let seed = 1; seed <= 20; seed++) {
      const files = memoryFiles();
      const world = await openOn(files);
      const log = await createLog(world, logId(0));
      for (let i = 0; i < 5; i++) {
        log.append(runAt(i));
        await world.directory.flush();
      }
      const disk = files.losePower(new Prng(seed));
      const rotten = seed % 6 === 0 ? "/data/checkpoint" : "/data/journal-0";
      const bytes = disk.bytesOf(rotten);
      const at = (seed % 5) * 512 + 20; // any group but the last, also the one that made the log
      bytes[at % bytes.length] = (bytes[at % bytes.length] as number) ^ 1;
      disk.plant(rotten, bytes);
      const again = await openOn(disk);
      expect(again.directory.corruptLogs()).toMatchObject([{ id: logId(0) }]);
    }
  });

  test("takes no epoch that was durable, and leaves none ahead of the log (B32, I21)", async () => {
    const kept = new Set<number>();
    for (let seed = 1; seed <= 60; seed++) {
      const files = memoryFiles();
      const opened = await openOn(files);
      const log = await createLog(opened, logId(0), { segmentBytesMax: 1000 });
      for (const epoch of [1, 2, 3, 5]) appendMany(log, 6, { epoch });
      await log.truncateTo(20); // cuts into epoch 5
      log.beginEpoch(8);
      appendMany(log, 1, { epoch: 8 });
      log.beginEpoch(9); // which writes nothing
      await opened.directory.flush();
      const durable = log.epochs.entries.slice(0, -1);
      appendMany(log, seed % 9, { epoch: 9 });
      appendMany(log, seed % 5, { epoch: 10 });
      log.beginEpoch(11);
      for (let turn = (seed * 7) % 100; turn > 0; turn--) await Promise.resolve();
      const again = (await openOn(files.losePower(new Prng(seed)))).directory.get(logId(0));
      const { epochs, logEnd } = again as PartitionLog;
      expect(epochs.entries.slice(0, durable.length)).toEqual(durable);
      expect(epochs.entries.filter(({ start }) => start > logEnd)).toEqual([]);
      expect(epochs.lastEpoch).toBeGreaterThanOrEqual(9);
      kept.add(logEnd);
    }
    expect(kept.size).toBeGreaterThan(3); // the losses differ
  });
});

describe("a journal file that is gone (F16)", () => {
  // Found by simulation: the log was forgotten, and its broker went on as if it had never been.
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

  // Found by simulation: the file was made again, empty, and the next start missed nothing.
  test("stays noticed when the start that makes it again does not come to its end", async () => {
    const files = memoryFiles();
    const world = await openOn(files);
    const log = await createLog(world, logId(0));
    appendMany(log, 3);
    await world.directory.flush();
    const harmed = files.kill();
    harmed.unlink("/data/journal-0");
    for await (const disk of killedStarts(harmed)) {
      const again = await openOn(disk);
      expect(again.directory.corruptLogs()).toMatchObject([{ id: logId(0) }]);
    }
  });

  test("costs nothing after a clean shutdown, wherever the next start dies", async () => {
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
