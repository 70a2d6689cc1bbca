import { dirname } from "node:path/posix";
import { setImmediate as nextTick } from "node:timers/promises";
import type { MemoryFiles } from "@sordini/storage-testing";
import { expect, test, vi } from "vitest";
import { FileError, type PartitionLog } from "../src/index.ts";
import { lastCheckpointSyncsMax } from "../src/limits.ts";
import { appendKeyed, cleaningUpTo, compaction } from "./cleaning-world.ts";
import { appendMany, config, createLog, logId, memoryFiles, openOn, tinyLimits } from "./world.ts";

// A broker with 10,000 partitions shuts down in seconds because it syncs many files concurrently.

const largeLimits = { journalFileBytes: 1 << 22, checkpointBytes: 1 << 22, openFilesMax: 1000 };

test("a clean shutdown syncs small logs concurrently and stores their indexes", async () => {
  const files = memoryFiles();
  const opened = await openOn(files, {
    limits: { ...tinyLimits, ...largeLimits, indexGrowthBytesMin: 1 << 16 },
  });
  const small = 5 * lastCheckpointSyncsMax;
  for (let i = 0; i < small; i++) appendMany(await createLog(opened, logId(i)), 1);
  const large = await createLog(opened, logId(small));
  appendMany(large, 20);
  await opened.directory.flush();

  let most = 0;
  const syncs: (() => void)[] = [];
  files.onOperation = ({ kind, path }) => {
    if (kind !== "sync" || !path.endsWith(".log")) return undefined;
    return new Promise((resolve) => void syncs.push(resolve));
  };
  const stop = { isOver: false };
  const closing = opened.directory.close().finally(() => {
    stop.isOver = true;
  });
  while (!stop.isOver) {
    await nextTick(); // This lets every sync start that does not wait for another.
    most = Math.max(most, syncs.length);
    for (const end of syncs.splice(0)) end();
  }
  await closing;
  expect(most).toBe(lastCheckpointSyncsMax);
  expect(files.paths().filter((path) => path.endsWith(".index"))).toHaveLength(small + 1);

  const again = await openOn(files.kill());
  expect(again.directory.wasCleanShutdown).toBe(true);
  expect(again.directory.get(logId(0))?.logEnd).toBe(1);
  expect(again.directory.get(logId(small))?.logEnd).toBe(20);
});

test("a shutdown updates a small index without a large read or emptying its file", async () => {
  const files = memoryFiles();
  const first = await openOn(files);
  appendMany(await createLog(first, logId(0)), 1);
  await first.directory.close();
  const { directory } = await openOn(files);
  const calls: string[] = [];
  const open = files.open.bind(files);
  vi.spyOn(files, "open").mockImplementation(async (path, mode) => {
    const file = await open(path, mode);
    if (!path.endsWith(".index")) return file;
    calls.push(`open to ${mode}`);
    const read: typeof file.read = (range) => {
      calls.push(`read ${range.length} bytes`);
      return file.read(range);
    };
    return { ...file, read };
  });
  appendMany(directory.get(logId(0))!, 1);
  await directory.close();
  expect(calls).toEqual(["open to read", "read 4096 bytes", "open to write"]);
});

// After a failed checkpoint, the final one must not record outdated log states as clean. A log
// whose recorded segment has grown would be reported as corrupt, and any other log would silently
// lose its new records.
test.each([0, 1])(
  "a shutdown is not clean if the running checkpoint fails (%i earlier records)",
  async (earlier) => {
    const files = memoryFiles();
    const first = await openOn(files);
    appendMany(await createLog(first, logId(0)), earlier);
    await first.directory.close();

    const opened = await openOn(files, { limits: { ...tinyLimits, checkpointBytes: 1 } });
    const syncStarted = Promise.withResolvers<void>();
    const sync = Promise.withResolvers<void>();
    files.onOperation = ({ kind, path }) => {
      if (kind !== "sync" || !path.endsWith(".log")) return undefined;
      syncStarted.resolve();
      return sync.promise;
    };
    appendMany(opened.directory.get(logId(0)) as PartitionLog, 3);
    await opened.directory.flush();
    await syncStarted.promise;
    const closing = opened.directory.close();
    await nextTick(); // The shutdown now waits for the running checkpoint.
    sync.reject(new FileError("EIO", "input/output error"));
    await closing;

    const again = await openOn(files.kill());
    expect(again.directory.corruptLogs()).toEqual([]);
    expect(again.directory.get(logId(0))?.logEnd).toBe(earlier + 3);
    expect(again.directory.wasCleanShutdown).toBe(false);
  },
);

test.each([true, false])("an offline tool keeps wasCleanShutdown = %s", async (wasClean) => {
  const running = memoryFiles();
  const opened = await openOn(running);
  appendMany(await createLog(opened, logId(0)), 3);
  await (wasClean ? opened.directory.close() : opened.directory.flush());
  const files = running.kill();

  await (await openOn(files, { keepsShutdownState: true })).directory.close();

  const { directory } = await openOn(files);
  expect(directory.wasCleanShutdown).toBe(wasClean);
  expect(directory.get(logId(0))?.logEnd).toBe(3);
});

// A start after a clean shutdown removes no files. Segments that a power loss brings back would
// therefore stay on the disk, with the records that compaction has removed.
test.each([
  ["the cleaner before a kill", (files: MemoryFiles) => files.kill()],
  ["recovery after a power loss", withoutUnsyncedChanges],
])("a clean shutdown makes the removal of segments by %s durable", async (_, crash) => {
  const running = memoryFiles();
  const { log } = await openCompactableLog(running);
  await log.clean(cleaningUpTo(log.logEnd));
  const kept = segmentsOn(running);
  expect(segmentsOn(withoutUnsyncedChanges(running))).not.toEqual(kept);

  const files = crash(running);
  await (await openOn(files, { limits: largeLimits })).directory.close();

  expect(segmentsOn(withoutUnsyncedChanges(files))).toEqual(kept);
});

test("a clean shutdown makes a removal durable that ended after the last checkpoint", async () => {
  const files = memoryFiles();
  const { opened, log } = await openCompactableLog(files);
  const other = await createLog(opened, logId(1));
  const removal = Promise.withResolvers<void>();
  const checkpointed = Promise.withResolvers<void>();
  files.onOperation = ({ kind, path }) => {
    if (kind === "rename" && path.endsWith("/checkpoint")) checkpointed.resolve();
    if (kind !== "remove" || !path.endsWith(".log")) return undefined;
    removal.resolve();
    return checkpointed.promise;
  };
  const raised = log.raiseLogStart(log.activeSegmentBase);
  await removal.promise;
  appendMany(other, 20); // These records make a checkpoint due.
  await raised;
  await opened.directory.close();

  expect(segmentsOn(withoutUnsyncedChanges(files))).toEqual(segmentsOn(files));
});

test("a clean shutdown makes the removal of a stopped pass's file durable", async () => {
  const files = memoryFiles();
  const { opened, log } = await openCompactableLog(files);
  const kept = segmentsOn(files);
  const pace = async () => {
    const [written] = segmentsOn(files).filter((path) => !kept.includes(path));
    // Any other sync of the directory can make the new file's name durable.
    if (written !== undefined) await files.syncDirectory(dirname(written));
    return written === undefined;
  };
  expect(await log.clean(cleaningUpTo(log.logEnd, { pace }))).toBeNull();
  await opened.directory.close();

  expect(segmentsOn(withoutUnsyncedChanges(files))).toEqual(kept);
});

/** Opens a directory whose only log has one key in many segments, all of them synced. */
async function openCompactableLog(files: MemoryFiles) {
  const settings = { ...config, compaction, segmentBytesMax: 200 };
  const first = await openOn(files);
  const created = await createLog(first, logId(0), settings);
  for (let i = 0; i < 20; i++) appendKeyed(created, [["key", "value"]], { timestamp: 1 });
  await first.directory.close();
  const limits = { ...largeLimits, checkpointBytes: 1000 };
  const opened = await openOn(files, { config: settings, limits });
  return { opened, log: opened.directory.get(logId(0)) as PartitionLog };
}

function withoutUnsyncedChanges(files: MemoryFiles): MemoryFiles {
  const [survivor] = files.powerLossOutcomes(() => false);
  return survivor!;
}

function segmentsOn(files: MemoryFiles): string[] {
  return files.paths().filter((path) => path.endsWith(".log"));
}
