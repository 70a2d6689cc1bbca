import { setImmediate } from "node:timers/promises";
import { expect, test } from "vitest";
import { FileError, type StorageLimits } from "../src/index.ts";
import { checkpointSyncsMax, hurriedCheckpointSyncsMax, logsPerTickMax } from "../src/limits.ts";
import { appendMany, createLog, logId, memoryFiles, openOn, TestClock } from "./world.ts";

const journalFileBytes = 64 << 10;

/** Appends to 40 logs, on a disk where their syncs wait until the test finishes them. */
async function start(limits: Partial<StorageLimits> = {}) {
  const files = memoryFiles();
  const clock = new TestClock();
  const opened = await openOn(files, {
    clock,
    limits: { journalFileCount: 3, journalFileBytes, reserveBytes: 0, ...limits },
  });
  const create = (index: number) => createLog(opened, logId(index), { segmentBytesMax: 1 << 20 });
  const logs = await Promise.all(Array.from({ length: 40 }, (_, index) => create(index)));
  const syncs: PromiseWithResolvers<void>[] = [];
  files.onOperation = ({ kind, path }) => {
    if (kind !== "sync" || !path.endsWith(".log")) return;
    syncs.push(Promise.withResolvers());
    return syncs.at(-1)?.promise;
  };
  for (const log of logs) appendMany(log, 1);
  await setImmediate();
  const fillJournalFiles = async (count: number) => {
    appendMany(logs[0]!, 6 * count, { valueBytes: 10_000 });
    await setImmediate();
  };
  const finishSync = async (afterMs: number) => {
    clock.nowMs += afterMs;
    syncs.shift()?.resolve();
    await setImmediate();
  };
  return { ...opened, clock, syncs, fillJournalFiles, finishSync };
}

test.each([
  { cause: "a full journal", limits: {} },
  { cause: "direct writes", limits: { directBytesMax: 1 } },
])("many fast syncs for $cause are not one slow sync, but a hang is (I75)", async ({ limits }) => {
  const { directory, clock, fillJournalFiles, finishSync } = await start(limits);
  await fillJournalFiles(3);
  for (let i = 0; i < 25; i++) await finishSync(2);
  expect(directory.latency.sample()).toEqual({ commitMs: 50, syncMs: 2 });
  clock.nowMs += 3_000;
  expect(directory.latency.sample()).toEqual({ commitMs: 3_050, syncMs: 3_000 });
});

test.each(["fsync", "page-cache"] as const)(
  "writing to many %s logs is not one slow sync",
  async (durability) => {
    const files = memoryFiles();
    const clock = new TestClock();
    const opened = await openOn(files, { clock, limits: { reserveBytes: 0 } });
    const create = (index: number) => createLog(opened, logId(index), { durability });
    const logs = await Promise.all(Array.from({ length: 150 }, (_, index) => create(index)));
    for (const log of logs) appendMany(log, 1);
    await opened.directory.flush();
    files.onOperation = ({ path }) => {
      if (path.endsWith(".log")) clock.nowMs += 1;
    };
    for (const log of logs) appendMany(log, 1);
    await setImmediate();
    expect(opened.directory.latency.sample().syncMs).toBe(logsPerTickMax);
  },
);

test("slow syncs that finish together do not look fast", async () => {
  const { directory, finishSync } = await start({ directBytesMax: 1 });
  await finishSync(2_000);
  await finishSync(0);
  expect(directory.latency.sample().syncMs).toBe(2_000);
  expect(directory.latency.sample().syncMs).toBe(2_000);
});

test("a checkpoint syncs more logs at a time before the journal is full", async () => {
  const { directory, syncs, fillJournalFiles } = await start();
  await fillJournalFiles(1);
  expect(syncs).toHaveLength(checkpointSyncsMax);
  await fillJournalFiles(1);
  expect(syncs).toHaveLength(hurriedCheckpointSyncsMax);
  expect(directory.queuedBytes).toBe(0);
});

test("a checkpoint's sync between two groups does not make an idle disk look hung", async () => {
  const { directory, clock, fillJournalFiles, finishSync } = await start();
  await fillJournalFiles(2);
  await finishSync(2);
  clock.nowMs += 3_000;
  expect(directory.latency.sample()).toEqual({ commitMs: 0, syncMs: 0 });
});

test("after a failed sync, a checkpoint awaits its other syncs and starts none (I26)", async () => {
  const { offline, syncs, fillJournalFiles, finishSync } = await start();
  await fillJournalFiles(3);
  syncs.shift()?.reject(new FileError("EIO", "The disk has failed"));
  await setImmediate();
  for (let i = 1; i < hurriedCheckpointSyncsMax; i++) {
    expect(offline).toEqual([]);
    await finishSync(2);
  }
  expect([syncs, offline]).toEqual([[], ["The disk has failed"]]);
});
