import { Prng } from "@sordini/base";
import type { MemoryFiles } from "@sordini/storage-testing";
import { expect, test } from "vitest";
import { DirectoryOfflineError } from "../src/errors.ts";
import { FileError, LogCorruptError, type PartitionLog } from "../src/index.ts";
import {
  appendKeyed,
  cleaningUpTo,
  compaction,
  openUntailed,
  recordsIn,
  recordsOf,
} from "./cleaning-world.ts";
import { createLog, logId, memoryFiles, readAll, TestClock } from "./world.ts";

// Tests faults of the log and its disk during a cleaning pass.

/** Every second record has a unique key, so that cleaning changes each segment but empties none. */
function fill(log: PartitionLog, { epoch, end }: { epoch: number; end: number }): void {
  for (let offset = log.logEnd; offset < end; offset++) {
    // All batches have the same size, so that a stale position points at another valid batch.
    const name = String(offset).padStart(2, "0");
    const key = offset % 2 === 0 ? "aa" : name;
    appendKeyed(log, [[key, `${epoch}/${name}`]], { timestamp: offset, epoch });
  }
}

async function dirtyLog({ segmentBytesMax = 400, end = 12 } = {}) {
  const files = memoryFiles();
  const opened = await openUntailed(files, new TestClock());
  const log = await createLog(opened, logId(0), { compaction, segmentBytesMax });
  fill(log, { epoch: 0, end });
  await opened.directory.flush();
  return { files, opened, log };
}

async function lastValues(log: PartitionLog) {
  return new Map((await recordsIn(log)).map(({ key, value }) => [key, value]));
}

async function restarted(files: MemoryFiles): Promise<PartitionLog> {
  const { directory } = await openUntailed(files.kill(), new TestClock());
  expect(directory.corruptLogs()).toEqual([]);
  return directory.get(logId(0)) as PartitionLog;
}

test("whichever operation of a cleaning pass fails, the next start finds every key", async () => {
  for (let failing = 1; ; failing++) {
    const { files, log } = await dirtyLog();
    const before = await lastValues(log);
    let count = 0;
    files.onOperation = ({ path }) => {
      if (++count === failing) throw new FileError("EIO", path);
    };
    await log.clean(cleaningUpTo(log.logEnd)).catch((error: unknown) => {
      if (!(error instanceof FileError || error instanceof DirectoryOfflineError)) throw error;
    });
    expect(await lastValues(await restarted(files))).toEqual(before);
    if (count < failing) break;
  }
});

test("a journaled cleaned segment is kept if the directory fails during the swap", async () => {
  const { files, opened, log } = await dirtyLog();
  const neighbour = await createLog(opened, logId(1));
  const before = await lastValues(log);
  files.onOperation = ({ kind, path }) => {
    if (path.includes(logId(1).topicId)) throw new FileError("EIO", path);
    if (kind !== "sync" || !path.includes("journal")) return undefined;
    return expect(neighbour.loadSnapshot()).rejects.toThrow(FileError);
  };
  await expect(log.clean(cleaningUpTo(log.logEnd))).rejects.toThrow(DirectoryOfflineError);
  expect(await lastValues(await restarted(files))).toEqual(before);
});

/** Blocks the matching operation forever, and resolves when it begins. */
function haltAt(files: MemoryFiles, kind: string, name: string): Promise<void> {
  return new Promise((resolve) => {
    files.onOperation = (operation) => {
      const isMatch = operation.kind === kind && operation.path.includes(name);
      return isMatch ? new Promise(() => resolve()) : undefined;
    };
  });
}

// Recovery deletes the cleaner's source segments because of a journal group, which must therefore
// be durable first.
test("a swap that recovery finds unsynced survives a power loss in recovery", async () => {
  for (let seed = 1; seed <= 30; seed++) {
    const { files, opened } = await dirtyLog();
    await opened.directory.close(); // The journal can then no longer recover the sources.
    const { directory } = await openUntailed(files, new TestClock());
    const log = directory.get(logId(0)) as PartitionLog;
    log.reconfigure({ ...log.config, compaction });
    const before = await lastValues(log);
    await Promise.race([haltAt(files, "sync", "journal"), log.clean(cleaningUpTo(log.logEnd))]);
    const killed = files.kill();
    const halted = haltAt(killed, "write", "checkpoint");
    await Promise.race([halted, openUntailed(killed, new TestClock())]);
    expect(await lastValues(await restarted(killed.losePower(new Prng(seed))))).toEqual(before);
  }
});

// After an unclean election, a replica is truncated below its former high watermark.
test.each([3, 12])("a pass ends when its log is truncated and refilled up to %i", async (end) => {
  for (let truncateAt = 1; ; truncateAt++) {
    const { opened, log } = await dirtyLog();
    let refilled = Promise.resolve(await lastValues(log));
    const refill = async () => {
      await log.truncateTo(3);
      fill(log, { epoch: 1, end });
      await opened.directory.flush();
      return lastValues(log);
    };
    let count = 0;
    // The truncation ends only if it interrupts the wait for the rate limit.
    const pace = async (): Promise<boolean> => {
      if (++count !== truncateAt) return true;
      refilled = refill();
      await refilled;
      return true;
    };
    const report = await log.clean(cleaningUpTo(log.logEnd, { pace }));
    const expected = await refilled;
    expect(report === null).toBe(count === truncateAt);
    expect(await lastValues(log)).toEqual(expected);
    if (count < truncateAt) break;
  }
});

test("a snapshot's position in a segment that has since been cleaned is ignored", async () => {
  for (let end = 1; end < 20; end++) {
    const { files, log } = await dirtyLog({ segmentBytesMax: 2_000, end: 30 });
    await log.storeSnapshot(end, [new Uint8Array(1)]);
    await log.clean(cleaningUpTo(log.logEnd));
    const rest = (await recordsIn(log)).filter(({ offset }) => offset >= end);
    const again = await restarted(files);
    expect((await again.loadSnapshot())?.end).toBe(end);
    expect(recordsOf(await readAll(again, { from: end }))).toEqual(rest);
  }
});

test("a log that replaces a corrupt one never reads the old log's files", async () => {
  const { files, opened, log: corrupt } = await dirtyLog();
  await corrupt.clean(cleaningUpTo(12));
  const cleaned = files.paths().find((path) => path.endsWith("0.1.log")) as string;
  const file = await files.open(cleaned, "write");
  await file.write([new Uint8Array(100)], 0);
  await file.close();
  await expect(readAll(corrupt)).rejects.toThrow(LogCorruptError);
  await opened.directory.quarantine(corrupt.id, "damaged");

  const log = await createLog(opened, logId(0), { compaction, segmentBytesMax: 400 });
  fill(log, { epoch: 0, end: 12 });
  await opened.directory.flush();
  const before = await lastValues(log);
  await log.clean(cleaningUpTo(12));
  expect(await lastValues(log)).toEqual(before);
});
