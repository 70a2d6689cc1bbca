import { Prng, utf8Encode } from "@sordini/base";
import type { MemoryFiles } from "@sordini/storage-testing";
import { describe, expect, test } from "vitest";
import { FileError, type PartitionLog } from "../src/index.ts";
import {
  appendMany,
  createLog,
  logId,
  memoryFiles,
  type Opened,
  openOn,
  readAll,
} from "./world.ts";

/** Returns a durable log of offsets 0 to 11, with two records a batch and two batches a segment. */
async function start() {
  const files = memoryFiles();
  const opened = await openOn(files);
  const log = await createLog(opened, logId(0), { segmentBytesMax: 400 });
  appendMany(log, 6, { records: 2 });
  await opened.directory.flush();
  return { files, opened, directory: opened.directory, log };
}

async function reopen(files: MemoryFiles): Promise<PartitionLog> {
  return (await openOn(files)).directory.get(logId(0))!;
}

const rangeOf = ({ logStart, logEnd }: PartitionLog) => [logStart, logEnd];
const contentsOf = async (log: PartitionLog) => [...rangeOf(log), (await readAll(log)).join()];

const truncations: [string, (log: PartitionLog) => Promise<void>][] = [
  ["truncation", (log) => log.truncateTo(2)],
  ["restart", (log) => log.truncateFullyAndStartAt(6)],
];

test.each([
  { logStart: 0, offset: 12, range: [0, 12] },
  { logStart: 0, offset: 6, range: [0, 6] },
  { logStart: 0, offset: 7, range: [0, 6] },
  { logStart: 6, offset: 6, range: [6, 6] },
  { logStart: 6, offset: 2, range: [6, 6] },
  { logStart: 7, offset: 7, range: [7, 7] },
])("a log from $logStart that is truncated to $offset keeps $range", async (each) => {
  const { log } = await start();
  await log.raiseLogStart(each.logStart);
  await log.truncateTo(each.offset);
  expect(rangeOf(log)).toEqual(each.range);
});

test("a truncated segment takes appends again", async () => {
  const { log } = await start();
  await log.truncateTo(6);
  appendMany(log, 1);
  expect(log.activeSegmentBase).toBe(4);
});

test("a truncation that an earlier one has overtaken does nothing", async () => {
  const { log } = await start();
  await Promise.all([4, 4, 8].map((offset) => log.truncateTo(offset)));
  expect(rangeOf(log)).toEqual([0, 4]);
});

test("appends are refused only while records are being removed", async () => {
  const { log } = await start();
  const needless = log.truncateTo(12);
  appendMany(log, 1);
  const running = log.truncateTo(4);
  expect(() => appendMany(log, 1)).toThrow(/truncat/);
  await Promise.all([needless, running]);
});

test.each(truncations)("the records that follow a %s survive a power loss", async (_, truncate) => {
  const { files, directory, log } = await start();
  await truncate(log);
  appendMany(log, 3, { epoch: 1, valueBytes: 5 });
  await directory.flush();
  const expected = await contentsOf(log);
  expect(await contentsOf(await reopen(files.losePower(new Prng(1))))).toEqual(expected);
});

test.each(truncations)("a %s of a checkpointed log survives a shutdown", async (_, truncate) => {
  const { files, directory } = await start();
  await directory.close();
  const second = (await openOn(files)).directory;
  const log = second.get(logId(0))!;
  await truncate(log);
  const expected = await contentsOf(log);
  await second.close();
  expect(await contentsOf(await reopen(files))).toEqual(expected);
});

/** Fills the journal with the appends of another log, until it has lost all earlier entries. */
async function wrapJournal(opened: Opened): Promise<void> {
  const other = opened.directory.get(logId(1)) ?? (await createLog(opened, logId(1)));
  for (let i = 0; i < 24; i++) {
    appendMany(other, 1);
    await opened.directory.flush();
  }
}

describe.each(truncations)("a %s that has begun to remove files", (_, truncate) => {
  test.each(["journal", "checkpoint"])("is finished from the %s after a crash", async (source) => {
    const finished = await start();
    await truncate(finished.log);
    const { files, opened, log } = await start();
    if (source === "checkpoint") await wrapJournal(opened);
    const removal = Promise.withResolvers<void>();
    files.onOperation = ({ kind, path }) => {
      if (kind !== "remove" || !path.endsWith(".log")) return undefined;
      removal.resolve();
      return new Promise<void>(() => undefined);
    };
    await Promise.race([truncate(log), removal.promise]);
    if (source === "checkpoint") await wrapJournal(opened);
    expect(await contentsOf(await reopen(files.kill()))).toEqual(await contentsOf(finished.log));
  });

  test("prevents deletions on a full disk, unless it has finished", async () => {
    const { files, opened, log } = await start();
    const other = await createLog(opened, logId(1));
    appendMany(other, 8);
    await truncate(other);
    files.onOperation = ({ kind }) => {
      if (kind === "remove") throw new FileError("ENOSPC", "no space");
      return undefined;
    };
    await expect(truncate(log)).rejects.toThrow("no space");
    expect([log.acceptsDeletions, other.acceptsDeletions]).toEqual([false, true]);
  });
});

test.each(truncations)("a %s drops what was derived from the old records", async (_, truncate) => {
  const { directory, log } = await start();
  await log.storeSnapshot(8, [utf8Encode("old")]);
  await log.cleanedByAll.raise(8);
  await truncate(log);
  expect(log.cleanedByAll.offset).toBe(log.logEnd);
  appendMany(log, 6, { records: 2 });
  await directory.flush();
  expect(await log.loadSnapshot()).toBeNull();
});

test("a truncation keeps the snapshot of the remaining records", async () => {
  const { log } = await start();
  await log.storeSnapshot(4, [utf8Encode("four")]);
  await log.truncateTo(6);
  expect(await log.loadSnapshot()).toMatchObject({ end: 4 });
});

test("the leader's snapshot outlasts a second restart", async () => {
  const leader = (await start()).log;
  appendMany(leader, 8);
  await leader.storeSnapshot(20, [utf8Encode("twenty")]);
  const { log } = await start();
  await log.truncateFullyAndStartAt(14, await leader.loadSnapshot());
  appendMany(log, 2);
  await log.truncateFullyAndStartAt(15);
  expect(await log.loadSnapshot({ ahead: true })).toMatchObject({ end: 20 });
});
