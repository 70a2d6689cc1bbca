import { backgroundOf, Prng, utf8Decode, utf8Encode } from "@sordini/base";
import type { MemoryFiles } from "@sordini/storage-testing";
import { describe, expect, test, vi } from "vitest";
import type { PartitionLog } from "../src/index.ts";
import { appendMany, createLog, logId, memoryFiles, openOn, portsWith, readAll } from "./world.ts";

const valueBytes = 100_000;

test("after a crash, only the records after the snapshot are read", async () => {
  const files = memoryFiles();
  const opened = await openOn(files);
  const log = await createLog(opened, logId(0), { segmentBytesMax: 1 << 24 });
  appendMany(log, 50, { valueBytes });
  await opened.directory.flush();
  await log.storeSnapshot(48, [utf8Encode("forty-"), utf8Encode("eight")]);

  const crashed = files.kill();
  const again = (await openOn(crashed)).directory.get(logId(0));
  if (again === undefined) throw new Error("the log is gone");
  let reads = 0;
  crashed.onOperation = ({ kind, path }) => {
    if (kind === "read" && path.endsWith(".log")) reads++;
    return undefined;
  };
  const snapshot = await again.loadSnapshot();
  expect(utf8Decode(snapshot?.content ?? new Uint8Array())).toBe("forty-eight");
  expect(snapshot?.end).toBe(48);
  await readAll(again, { from: 48, bytesMax: 1 << 20 });
  expect(reads).toBe(1);
});

test("storing snapshots lists the log's directory once, and keeps the latest two", async () => {
  const files = memoryFiles();
  const log = await createLog(await openOn(files), logId(0));
  appendMany(log, 9);
  await log.storeSnapshot(1, []);
  using lists = vi.spyOn(files, "list");
  for (let end = 2; end <= 9; end++) await log.storeSnapshot(end, []);
  expect(lists).not.toHaveBeenCalled();
  expect(snapshotEndsIn(files)).toEqual([8, 9]);
});

test("a snapshot that a truncation has removed does not displace the fallback", async () => {
  const files = memoryFiles();
  const log = await createLog(await openOn(files), logId(0));
  appendMany(log, 9);
  for (const end of [2, 8]) await log.storeSnapshot(end, []);
  await log.truncateTo(5);
  appendMany(log, 4);
  await log.storeSnapshot(9, []);
  expect(snapshotEndsIn(files)).toEqual([2, 9]);
});

function snapshotEndsIn(files: MemoryFiles): number[] {
  const ends = files.paths().flatMap((path) => /(\d+)\.producers$/.exec(path)?.[1] ?? []);
  return ends.map(Number).toSorted((a, b) => a - b);
}

test("a new leader's load does not wait for background work behind a snapshot", async () => {
  const files = memoryFiles();
  const log = await createLog(await openOn(files), logId(0));
  appendMany(log, 5);
  const background = backgroundOf(portsWith(files));
  using _isBusy = vi.spyOn(background, "shouldYield").mockReturnValue(true);
  using waits = vi.spyOn(background, "enqueue");
  await Promise.all([log.storeSnapshot(5, [utf8Encode("five")]), log.loadSnapshot()]);
  expect(waits).not.toHaveBeenCalled();
});

test("a snapshot survives the deletion of its records and a power loss", async () => {
  const files = memoryFiles();
  const opened = await openOn(files);
  const log = await createLog(opened, logId(0));
  appendMany(log, 5);
  await log.storeSnapshot(5, [utf8Encode("five")]); // This waits until the records are durable.
  await log.raiseLogStart(5);
  const again = (await openOn(files.losePower(new Prng(1)))).directory.get(logId(0));
  expect(again?.logStart).toBe(5);
  const snapshot = await again?.loadSnapshot();
  expect(utf8Decode(snapshot?.content ?? new Uint8Array())).toBe("five");
  appendMany(again as PartitionLog, 1);
  await again?.raiseLogStart(6);
  expect(await again?.loadSnapshot()).toBeNull();
});

test("a snapshot's file position is ignored if the next offset is in another segment", async () => {
  const opened = await openOn(memoryFiles());
  const log = await createLog(opened, logId(0), { segmentBytesMax: 1 << 24 });
  appendMany(log, 50);
  await log.storeSnapshot(50, [utf8Encode("fifty")]);
  const { config } = log;
  log.reconfigure({ ...config, segmentBytesMax: 1 });
  appendMany(log, 1);
  log.reconfigure(config);
  appendMany(log, 100);
  await opened.directory.flush();
  expect(log.activeSegmentBase).toBe(50);
  const rest = await readAll(log, { from: 50, end: 55 });
  expect((await log.loadSnapshot())?.end).toBe(50);
  expect(await readAll(log, { from: 50, end: 55 })).toEqual(rest);
});

test("a snapshot at the log end does not point reads at the wrong segment", async () => {
  const files = memoryFiles();
  const opened = await openOn(files);
  const log = await createLog(opened, logId(0), { segmentBytesMax: 1 });
  appendMany(log, 5);
  await log.storeSnapshot(5, [utf8Encode("five")]);
  expect((await log.loadSnapshot())?.end).toBe(5);
  appendMany(log, 30);
  await opened.directory.flush();
  const paths = new Set<string>();
  files.onOperation = ({ kind, path }) => {
    if (kind === "read") paths.add(path.slice(-5));
    return undefined;
  };
  await log.read({ offset: 5, bytesMax: 1, end: 6 });
  expect([...paths]).toEqual(["5.log"]);
});

// A follower that restarts its log cannot wait for the deletions, because the leader's log start
// would have advanced again by then.
test("a snapshot is loaded while deleted segments are still being removed", async () => {
  const files = memoryFiles();
  const log = await createLog(await openOn(files), logId(0), { segmentBytesMax: valueBytes });
  appendMany(log, 5, { valueBytes });
  await log.storeSnapshot(5, [utf8Encode("five")]);
  const [begun, over] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()];
  files.onOperation = ({ kind }) => {
    if (kind !== "remove") return undefined;
    begun.resolve();
    return over.promise;
  };
  const raised = log.raiseLogStart(3);
  await begun.promise;
  expect((await log.loadSnapshot())?.end).toBe(5);
  over.resolve();
  await raised;
});

test("a snapshot of truncated records is not loaded after the log has diverged", async () => {
  const opened = await openOn(memoryFiles());
  const log = await createLog(opened, logId(0));
  appendMany(log, 50, { epoch: 1 });
  await log.storeSnapshot(5, [utf8Encode("five")]);
  await log.storeSnapshot(50, [utf8Encode("fifty")]);
  await log.truncateTo(10);
  appendMany(log, 1, { epoch: 2 });
  await opened.directory.flush();
  expect((await log.loadSnapshot({ ahead: true }))?.end).toBe(5);
});

test.each([1, 50])("%i unwritten batches of a later epoch invalidate a snapshot", async (count) => {
  const files = memoryFiles();
  const opened = await openOn(files);
  const log = await createLog(opened, logId(0));
  await log.truncateFullyAndStartAt(10, { end: 50, epoch: 1, content: utf8Encode("fifty") });
  expect((await log.loadSnapshot({ ahead: true }))?.end).toBe(50);
  const writable = Promise.withResolvers<void>();
  files.onOperation = ({ kind }) => (kind === "write" ? writable.promise : undefined);
  appendMany(log, count, { epoch: 2 });
  expect(await log.loadSnapshot({ ahead: true })).toBeNull();
  expect(log.writtenEnd).toBe(10);
  writable.resolve();
  await opened.directory.flush();
});

describe.each(["kill", "power loss"])("after a %s", (crash) => {
  test.each([0, 10, 30])("a restart at %i leaves the producers of deleted records", async (at) => {
    const ofLeader = at === 0 ? null : { end: at, epoch: 1, content: utf8Encode("leader") };
    for (let operationCount = 0, isComplete = false; !isComplete; operationCount++) {
      const files = memoryFiles();
      const log = await createLog(await openOn(files), logId(0));
      appendMany(log, 50);
      await log.storeSnapshot(50, [utf8Encode("fifty")]);
      await log.raiseLogStart(20);
      const restart = () => log.truncateFullyAndStartAt(at, ofLeader);
      isComplete = await runUntilOperation(files, operationCount, restart);
      const disk = crash === "kill" ? files.kill() : files.losePower(new Prng(operationCount));

      const recovered = (await openOn(disk)).directory.get(logId(0)) as PartitionLog;
      const snapshot = await recovered.loadSnapshot({ ahead: true });
      expect(snapshot?.end ?? 0).toBe(recovered.logEnd);
    }
  });
});

describe.each([
  { name: "a truncation", truncate: (log: PartitionLog) => log.truncateTo(10) },
  { name: "a restart", truncate: (log: PartitionLog) => log.truncateFullyAndStartAt(10) },
])("$name at a lower offset", ({ truncate }) => {
  test.each(["kill", "power loss"])("leaves no stale snapshot after a %s", async (crash) => {
    for (let operationCount = 0, isComplete = false; !isComplete; operationCount++) {
      const files = memoryFiles();
      const log = await createLog(await openOn(files), logId(0));
      appendMany(log, 50);
      await log.storeSnapshot(50, [utf8Encode("fifty")]);
      isComplete = await runUntilOperation(files, operationCount, () => truncate(log));
      const disk = crash === "kill" ? files.kill() : files.losePower(new Prng(operationCount));

      const recovered = (await openOn(disk)).directory.get(logId(0)) as PartitionLog;
      const snapshot = await recovered.loadSnapshot({ ahead: true });
      expect(snapshot?.end ?? 0).toBeLessThanOrEqual(recovered.logEnd);

      await truncate(recovered);
      const reopened = await openOn(disk.losePower(new Prng(operationCount)));
      expect(await reopened.directory.get(logId(0))?.loadSnapshot({ ahead: true })).toBeNull();
    }
  });
});

test("a truncation syncs a removal of snapshots that a killed process had begun", async () => {
  for (let seed = 0; seed < 8; seed++) {
    const files = memoryFiles();
    const opened = await openOn(files);
    const log = await createLog(opened, logId(0), { segmentBytesMax: 1 << 24 });
    appendMany(log, 50);
    await log.storeSnapshot(50, [utf8Encode("fifty")]);
    await opened.directory.close(); // Recovery then has nothing to sync in the log's directory.
    const reopened = (await openOn(files)).directory.get(logId(0));
    const removed = Promise.withResolvers<void>();
    files.onOperation = ({ kind }) => {
      if (kind !== "syncDirectory") return undefined;
      removed.resolve();
      return new Promise<void>(() => undefined);
    };
    void reopened?.truncateTo(10);
    await removed.promise;
    const disk = files.kill();
    await (await openOn(disk)).directory.get(logId(0))?.truncateTo(10);
    const recovered = (await openOn(disk.losePower(new Prng(seed)))).directory.get(logId(0));
    expect(recovered?.logEnd).toBe(10);
    expect(await recovered?.loadSnapshot({ ahead: true })).toBeNull();
  }
});

test("a restart at a lower offset keeps the snapshot that the leader has sent", async () => {
  const log = await createLog(await openOn(memoryFiles()), logId(0));
  appendMany(log, 50);
  await log.truncateFullyAndStartAt(10, { end: 20, epoch: 2, content: utf8Encode("twenty") });
  await log.truncateFullyAndStartAt(8); // The leader's first batch begins below its log start.
  expect((await log.loadSnapshot({ ahead: true }))?.end).toBe(20);
});

/** Lets `job` do `count` file operations and blocks the rest. Returns true if it needed no more. */
function runUntilOperation(files: MemoryFiles, count: number, job: () => Promise<void>) {
  const blocked = Promise.withResolvers<boolean>();
  let remaining = count;
  files.onOperation = () => {
    if (remaining-- > 0) return undefined;
    blocked.resolve(false);
    return new Promise<void>(() => undefined);
  };
  return Promise.race([blocked.promise, job().then(() => true)]);
}
