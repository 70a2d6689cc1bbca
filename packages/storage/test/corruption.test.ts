import { assert, crc32c } from "@sordini/base";
import {
  attributesAtByte,
  batchLengthAtByte,
  batchLengthEndsAtByte,
  batchOverheadBytes,
  batchSizeAt,
  crcAtByte,
  lastOffsetDeltaAtByte,
  magicAtByte,
  recordCountAtByte,
  stampBatch,
} from "@sordini/records";
import { describe, expect, test } from "vitest";
import { LogCorruptError, type PartitionLog } from "../src/index.ts";
import { MemoryFiles } from "../src/testing.ts";
import { path, wide, withFileChanged } from "./corruption-world.ts";
import {
  appendMany,
  batchAt,
  concatenated,
  config,
  createLog,
  directory,
  logId,
  memoryFiles,
  openOn,
  readAll,
  runAt,
} from "./world.ts";

describe("bit flips", () => {
  async function twoSegments(): Promise<{ files: MemoryFiles; expected: Uint8Array }> {
    const files = memoryFiles();
    const opened = await openOn(files);
    const log = await createLog(opened, logId(0), { segmentBytesMax: 2000 });
    appendMany(log, 40, { valueBytes: 30 });
    await opened.directory.flush();
    const expected = await readAll(log);
    await opened.directory.close();
    return { files, expected };
  }

  test("in index files, or their loss, change no answer (I45)", async () => {
    const { files, expected } = await twoSegments();
    const indexes = files.paths().filter((each) => each.endsWith("index"));
    expect(indexes.length).toBeGreaterThanOrEqual(4);
    for (const index of indexes) {
      const bytes = files.bytesOf(index);
      for (let bit = 0; bit < bytes.length * 8; bit += 5) {
        const flipped = bytes.slice();
        flipped[bit >> 3] = (flipped[bit >> 3] as number) ^ (1 << (bit & 7));
        const changed = withFileChanged(files, { [index]: flipped });
        const log = (await openOn(changed)).directory.get(logId(0)) as PartitionLog;
        const offset = (bit * 7) % 40;
        const found = await log.offsetForTimestamp(1000 + offset);
        expect(found).toEqual({ offset, timestampMs: 1000 + offset });
        const { runs } = await log.read({ offset, bytesMax: 1, end: 40 });
        expect(runs).toEqual([batchAt(offset, { valueBytes: 30 })]);
      }
    }
    const bare = withFileChanged(files, {});
    for (const index of indexes) await bare.remove(index);
    const log = (await openOn(bare)).directory.get(logId(0)) as PartitionLog;
    expect(await readAll(log)).toEqual(expected);
  });

  test("an index of earlier bytes at the same place is not believed", async () => {
    const files = memoryFiles();
    const opened = await openOn(files);
    const log = await createLog(opened, logId(0), { segmentBytesMax: 1000 });
    appendMany(log, 20, { valueBytes: 30, timestamp: 5000 });
    await opened.directory.close();
    const again = await openOn(files);
    const reopened = again.directory.get(logId(0)) as PartitionLog;
    const stale = files.paths().filter((each) => each.endsWith("index"));
    const kept = new Map(stale.map((each) => [each, files.bytesOf(each).slice()]));
    await reopened.truncateTo(0);
    reopened.reconfigure({ ...config, segmentBytesMax: 1000 });
    appendMany(reopened, 20, { valueBytes: 30 });
    await again.directory.close();
    for (const [each, bytes] of kept) files.plant(each, bytes);
    const third = (await openOn(files)).directory.get(logId(0)) as PartitionLog;
    expect(await third.offsetForTimestamp(1015)).toEqual({ offset: 15, timestampMs: 1015 });
  });

  test("in a synced segment are never read: the log goes out of service (F15, B41)", async () => {
    const { files, expected } = await twoSegments();
    const bytes = files.bytesOf(path);
    let refused = 0;
    // Every third byte, and the format of a batch, which is not under the CRC.
    const magicAt = batchSizeAt(bytes, 0) + 16;
    for (const at of [magicAt, ...range(0, bytes.length, 3)]) {
      const flipped = bytes.slice();
      flipped[at] = (flipped[at] as number) ^ (1 << (at & 7));
      const changed = withFileChanged(files, { [path]: flipped });
      const log = (await openOn(changed)).directory.get(logId(0)) as PartitionLog;
      expect(log.logEnd).toBe(40);
      const read = await readAll(log).catch((error: Error) => error);
      if (read instanceof Error) {
        assert(
          /expected offset|ends at offset|CRC|leader epoch|magic/.test(read.message),
          read.message,
        );
        assert(!log.online, "a damaged log is in service");
        refused += 1;
        continue;
      }
      expect(read).toEqual(expected);
    }
    expect(refused).toBeGreaterThan(bytes.length / 6);
  });

  // Only a reader told of it: the replica stayed where it was, and could not be mended.
  test.each([
    ["a truncation", (log: PartitionLog) => log.truncateTo(5)],
    ["a look-up by time", (log: PartitionLog) => log.offsetForTimestamp(1010)],
    ["one for the largest time", (log: PartitionLog) => log.offsetOfLargestTimestamp({ end: 9 })],
  ])("that %s meets take the log out of service", async (_, look) => {
    const { files } = await twoSegments();
    const bytes = files.bytesOf(path).slice();
    const second = batchSizeAt(bytes, 0) + batchLengthAtByte + 3;
    bytes[second] = (bytes[second] as number) ^ 1;
    const changed = withFileChanged(files, { [path]: bytes });
    for (const index of files.paths().filter((each) => each.endsWith("index"))) {
      await changed.remove(index);
    }
    const opened = await openOn(changed);
    const log = opened.directory.get(logId(0)) as PartitionLog;
    await expect(look(log)).rejects.toThrow(LogCorruptError);
    expect([log.online, opened.directory.corruptLogs()]).toMatchObject([false, [{ id: logId(0) }]]);
  });

  describe("in a batch's offsets", () => {
    /** Four batches of four records; one bit of the second one is wrong. */
    async function rotten({ at, bit }: { readonly at: number; readonly bit: number }) {
      const files = memoryFiles();
      const opened = await openOn(files);
      appendMany(await createLog(opened, logId(0), wide), 4, { records: 4, valueBytes: 1 });
      await opened.directory.close();
      const bytes = files.bytesOf(path);
      bytes[batchSizeAt(bytes, 0) + at]! ^= bit;
      const again = await openOn(withFileChanged(files, { [path]: bytes }));
      return again.directory.get(logId(0)) as PartitionLog;
    }
    const shorter = { at: lastOffsetDeltaAtByte + 3, bit: 2 };

    test("make no truncation take more than it should (seed 3501)", async () => {
      for (const flip of [shorter, { ...shorter, bit: 64 }, { at: 7, bit: 64 }]) {
        await expect((await rotten(flip)).truncateTo(8)).rejects.toThrow(LogCorruptError);
      }
    });

    test("make no reader pass over records", async () => {
      const reading = readAll(await rotten(shorter), { from: 6 });
      await expect(reading).rejects.toThrow(LogCorruptError);
    });
  });

  test("are not what a reader sees whose records are truncated meanwhile", async () => {
    const { files } = await twoSegments();
    const opened = await openOn(files);
    const log = opened.directory.get(logId(0)) as PartitionLog;
    let readOn: () => void = () => undefined;
    files.onOperation = ({ kind, path: target }) => {
      if (kind !== "read" || target !== path) return;
      files.onOperation = undefined;
      return new Promise((resolve) => {
        readOn = resolve;
      });
    };
    const reading = log.read({ offset: 5, bytesMax: 1000, end: 40 });
    for (let turn = 0; turn < 60; turn++) await Promise.resolve();
    const truncating = log.truncateTo(5);
    await new Promise(setImmediate);
    const later = log.read({ offset: 5, bytesMax: 1000, end: 40 });
    expect(log.logEnd).toBe(40); // The truncation waits for the first read, and the second for it.
    readOn();
    await truncating;
    expect((await reading).nextOffset).toBeGreaterThan(5);
    expect(await later).toMatchObject({ runs: [], nextOffset: 5 });
    expect([log.online, opened.directory.corruptLogs()]).toEqual([true, []]);
  });

  /** A log with a flipped bit in its first batch, and a step of its next change that takes long. */
  async function rottenLog(isLong: (kind: string, target: string) => boolean) {
    const { files } = await twoSegments();
    const bytes = files.bytesOf(path).slice();
    bytes[crcAtByte] = (bytes[crcAtByte] as number) ^ 1;
    const disk = withFileChanged(files, { [path]: bytes });
    const opened = await openOn(disk);
    const log = opened.directory.get(logId(0)) as PartitionLog;
    const gate = { goOn: (): void => undefined };
    const reached = new Promise<void>((resolve) => {
      disk.onOperation = ({ kind, path: target }) => {
        if (!isLong(kind, target)) return;
        disk.onOperation = undefined;
        resolve();
        return new Promise((goOn) => (gate.goOn = goOn));
      };
    });
    const findDamage = () => expect(readAll(log, { from: 0 })).rejects.toThrow(LogCorruptError);
    return { disk, opened, log, reached, gate, findDamage };
  }

  test("leave all files to a repair", async () => {
    const { disk, log, findDamage } = await rottenLog(() => false);
    const before = disk.paths();
    await findDamage();
    await expect(log.raiseLogStart(40)).rejects.toThrow(LogCorruptError);
    await expect(log.truncateFullyAndStartAt(40)).rejects.toThrow(LogCorruptError);
    expect([log.logStart, disk.paths()]).toEqual([0, before]);
  });

  test("that are found while the start rises are recorded with the files that remain", async () => {
    const isJournal = (kind: string, target: string) => kind === "sync" && /journal/.test(target);
    const { disk, opened, log, reached, gate, findDamage } = await rottenLog(isJournal);
    const raising = log.raiseLogStart(30);
    await reached;
    await findDamage();
    gate.goOn();
    await raising;
    await new Promise(setImmediate); // The corruption is journaled after the change has ended.
    await opened.directory.flush();
    const { directory: restarted } = await openOn(disk.kill());
    expect(restarted.corruptLogs()).toMatchObject([{ id: logId(0) }]);
    expect(await restarted.previewRepair(logId(0))).toMatchObject({ logStart: 30, lostRanges: [] });
  });

  test("that a read finds after waiting for a truncation are known after a crash", async () => {
    const isCut = (kind: string, target: string) => kind === "truncate" && target.endsWith(".log");
    const { disk, opened, log, reached, gate, findDamage } = await rottenLog(isCut);
    const truncating = log.truncateTo(30);
    await reached;
    const finding = findDamage();
    gate.goOn();
    await Promise.all([truncating, finding]);
    await opened.directory.flush();
    expect((await openOn(disk.kill())).directory.corruptLogs()).toMatchObject([{ id: logId(0) }]);
  });

  function range(from: number, to: number, step: number): number[] {
    return Array.from({ length: Math.ceil((to - from) / step) }, (_, i) => from + i * step);
  }

  test("below the durable point are reported, not cut away", async () => {
    const files = memoryFiles();
    const opened = await openOn(files);
    const log = await createLog(opened, logId(0), wide);
    for (let i = 0; i < 3; i++) {
      log.append(runAt(i, { valueBytes: 3000 })); // too large for the journal: synced directly
      await opened.directory.flush();
    }
    log.append(runAt(3));
    await opened.directory.flush();
    const disk = files.kill();
    for (const byte of [100, 4000, 7000]) {
      const bytes = disk.bytesOf(path).slice();
      bytes[byte] = (bytes[byte] as number) ^ 0x10;
      const changed = withFileChanged(disk, { [path]: bytes });
      const again = await openOn(changed);
      // Synced and not scanned: found by the reader. Nothing is ever cut away.
      expect(changed.bytesOf(path).length).toBe(bytes.length);
      expect(again.directory.get(logId(0))?.logEnd).toBe(4);
    }
    const cut = withFileChanged(disk, { [path]: disk.bytesOf(path).subarray(0, 5000) });
    const again = await openOn(cut);
    expect(again.directory.corruptLogs()).toMatchObject([{ id: logId(0) }]);
    expect(cut.bytesOf(path).length).toBeGreaterThanOrEqual(5000);
  });

  test("in the middle of the journal are noticed: what follows was durable too (I13)", async () => {
    const files = memoryFiles();
    const opened = await openOn(files);
    const log = await createLog(opened, logId(0), wide);
    for (let i = 0; i < 5; i++) {
      log.append(runAt(i));
      await opened.directory.flush();
    }
    const disk = files.kill();
    const journalPath = disk.paths().find((each) => each.includes("journal-0")) as string;
    const journal = disk.bytesOf(journalPath);
    for (let sector = 0; sector <= 5; sector++) {
      const flipped = journal.slice();
      flipped[sector * 512 + 20] = (flipped[sector * 512 + 20] as number) ^ 1;
      const changed = withFileChanged(disk, { [journalPath]: flipped });
      const { directory: again } = await openOn(changed);
      const isLast = sector === 5; // nothing shows that it was durable, but the segment has it
      expect(again.corruptLogs()).toHaveLength(isLast ? 0 : 1);
      expect(again.get(logId(0))?.logEnd).toBe(isLast ? 5 : undefined);
    }
  });

  // Seed 2480: no CRC of a batch covers its leader epoch, and the log claimed one that never was.
  test("in a run's journal and in its segment are noticed wherever they are (I13)", async () => {
    const files = memoryFiles();
    const opened = await openOn(files);
    const log = await createLog(opened, logId(0), wide);
    for (let i = 0; i < 4; i++) {
      log.append(runAt(i, { epoch: 3 }));
      await opened.directory.flush();
    }
    const disk = files.kill();
    const run = batchAt(2, { epoch: 3 });
    const flippedIn = (target: string, byte: number): Uint8Array => {
      const bytes = disk.bytesOf(target).slice();
      const at = Buffer.from(bytes).indexOf(run) + byte;
      bytes[at] = (bytes[at] as number) ^ 0x20;
      return bytes;
    };
    const journalPath = `${directory}/journal-0`;
    const journal = flippedIn(journalPath, run.length - 1);
    const sound = await openOn(withFileChanged(disk, { [journalPath]: journal }));
    expect(sound.directory.get(logId(0))?.logEnd).toBe(4);
    for (let byte = 0; byte < run.length; byte++) {
      const changes = { [journalPath]: journal, [path]: flippedIn(path, byte) };
      const again = await openOn(withFileChanged(disk, changes));
      expect(again.directory.corruptLogs()).toMatchObject([{ id: logId(0) }]);
    }
  });

  test("in what a half-done truncation leaves are noticed wherever they are (I13)", async () => {
    const { files } = await twoSegments();
    const log = (await openOn(files)).directory.get(logId(0)) as PartitionLog;
    const disk = await new Promise<MemoryFiles>((resolve) => {
      files.onOperation = ({ kind }) => {
        if (kind === "truncate") resolve(files.kill());
      };
      void log.truncateTo(5);
    });
    expect((await openOn(new MemoryFiles(disk.image()))).directory.get(logId(0))?.logEnd).toBe(5);
    const sizeBytes = batchSizeAt(disk.bytesOf(path), 0);
    for (let byte = 0; byte < sizeBytes; byte++) {
      if (byte === magicAtByte) continue; // whoever reads there notices it
      const bytes = disk.bytesOf(path).slice();
      bytes[2 * sizeBytes + byte] = (bytes[2 * sizeBytes + byte] as number) ^ 0x20;
      const again = await openOn(withFileChanged(disk, { [path]: bytes }));
      expect(again.directory.corruptLogs()).toMatchObject([{ id: logId(0) }]);
    }
  });
});

// Version 0.1 believed record counts: 61 bytes took 2^31 - 1 offsets, a thousand of them in one run
// more than the index could say, and a sound partition was taken out of service as damaged.
describe("a log whose offsets span more than an index can say", () => {
  test("is read as it is, also after a start", async () => {
    const files = memoryFiles();
    const opened = await openOn(files);
    const log = await createLog(opened, logId(0), { segmentBytesMax: 1 << 20 });
    const count = 2 ** 31 - 1;
    const batches = Array.from({ length: 300 }, (_, i) => {
      const bytes = batchAt(0).slice(0, batchOverheadBytes);
      const view = new DataView(bytes.buffer);
      view.setInt32(batchLengthAtByte, batchOverheadBytes - batchLengthEndsAtByte);
      view.setInt32(recordCountAtByte, count);
      view.setInt32(lastOffsetDeltaAtByte, count - 1);
      view.setUint32(crcAtByte, crc32c(bytes.subarray(attributesAtByte)));
      stampBatch(bytes, 0, { baseOffset: i * count, leaderEpoch: 0 });
      return bytes;
    });
    log.append({ bytes: concatenated(batches), baseOffset: 0, nextOffset: 300 * count });
    appendMany(log, 50);
    await opened.directory.close();
    const again = await openOn(files);
    const reopened = again.directory.get(logId(0)) as PartitionLog;
    for (const i of [0, 1, 70, 150, 299]) {
      const { runs } = await reopened.read({
        offset: i * count,
        bytesMax: 1,
        end: log.logEnd,
      });
      expect(runs).toEqual([batches[i]]);
    }
    expect(await readAll(reopened, { from: 300 * count })).toHaveLength(50 * batchAt(0).length);
    expect(again.directory.corruptLogs()).toEqual([]);
  });
});
