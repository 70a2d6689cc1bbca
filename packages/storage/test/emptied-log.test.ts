import { setImmediate } from "node:timers/promises";
import { Prng } from "@sordini/base";
import type { FileOperation, MemoryFiles } from "@sordini/storage-testing";
import { expect, test } from "vitest";
import { checkpointSyncsMax } from "../src/limits.ts";
import { verify } from "./corruption-world.ts";
import { appendMany, batchAt, createLog, logId, memoryFiles, openOn, readAll } from "./world.ts";

const id = logId(checkpointSyncsMax);
const batchCount = 20;
const limits = { checkpointBytes: 1024 };

// A checkpoint records a segment's size first, and syncs it later. If retention takes the segment
// out in between, it is never synced, so a power loss can leave it short or with missing sectors.
test("a power loss while retention deletes an unsynced segment corrupts nothing", async () => {
  for (let seed = 1; seed <= 12; seed++) {
    const survivor = (await emptyDuringCheckpoint()).losePower(new Prng(seed));
    const { directory } = await openOn(survivor, { limits });
    expect(directory.corruptLogs()).toEqual([]);
    const log = directory.get(id);
    expect.assert(log !== undefined);
    expect([log.logStart, log.logEnd]).toEqual([batchCount, batchCount]);
    appendMany(log, 1);
    await directory.close();

    const reopened = (await openOn(survivor, { limits })).directory.get(id);
    expect.assert(reopened !== undefined);
    expect(await readAll(reopened)).toEqual(batchAt(batchCount));
    expect(await verify(reopened)).toEqual([]);
  }
});

test.each([
  { name: "a torn append", crash: tearAppend },
  { name: "an unfinished truncation", crash: killDuringTruncation },
])("the recovery of an emptied log with $name can be killed and repeated", async ({ crash }) => {
  for (let seed = 1; seed <= 12; seed++) {
    const files = await crash(seed);
    // Recovery has changed the log's files when it begins to write its checkpoint.
    const stalled = stallAt(files, ({ path }) => path.endsWith("checkpoint.tmp"));
    void openOn(files);
    await stalled;
    const { directory } = await openOn(files.kill());
    expect(directory.corruptLogs()).toEqual([]);
    expect(directory.get(id)?.logStart).toBe(6);
  }
});

test.each(["crash", "shutdown"])("an emptied log keeps cleanedByAll after a %s", async (stop) => {
  const { files, world, log } = await logWith(6);
  await log.cleanedByAll.raise(5);
  log.reconfigure({ ...log.config, retentionBytes: 0 });
  await log.raiseLogStart(log.sealExpired(6, {}));
  if (stop === "shutdown") await world.directory.close();
  // A truncation lowers only an offset that it knows, and a stale one would cover reused offsets.
  expect((await openOn(files.kill())).directory.get(id)?.cleanedByAll.offset).toBe(5);
});

/** Returns a log whose batches are all in the last checkpoint. */
async function logWith(count: number) {
  const files = memoryFiles();
  const first = await openOn(files);
  appendMany(await createLog(first, id), count);
  await first.directory.close();
  const world = await openOn(files);
  const log = world.directory.get(id);
  expect.assert(log !== undefined);
  return { files, world, log };
}

async function tearAppend(seed: number): Promise<MemoryFiles> {
  const { files, log } = await logWith(6);
  await log.raiseLogStart(6);
  const stalled = stallAt(files, ({ kind }) => kind === "sync");
  appendMany(log, 1, { valueBytes: 1500 });
  await stalled;
  return files.losePower(new Prng(seed));
}

async function killDuringTruncation(): Promise<MemoryFiles> {
  const { files, log } = await logWith(10);
  await log.raiseLogStart(6);
  const stalled = stallAt(files, ({ kind, path }) => kind === "truncate" && path.endsWith(".log"));
  void log.truncateTo(6);
  await stalled;
  return files.kill();
}

/** Holds the matching operations for ever, and resolves when the first one has begun. */
function stallAt(files: MemoryFiles, matches: (operation: FileOperation) => boolean) {
  const stalled = Promise.withResolvers<void>();
  files.onOperation = (operation) => {
    if (!matches(operation)) return undefined;
    stalled.resolve();
    return new Promise(() => undefined);
  };
  return stalled.promise;
}

/**
 * Lets retention empty a log while the checkpoint is still syncing the other logs. The checkpoint
 * then ends, but the disk has yet to remove the segment's file.
 */
async function emptyDuringCheckpoint() {
  const files = memoryFiles();
  const world = await openOn(files, { limits });
  const others = [];
  for (let index = 0; index < checkpointSyncsMax; index++) {
    others.push(await createLog(world, logId(index)));
  }
  const log = await createLog(world, id, { retentionBytes: 0 });
  const syncsResume = Promise.withResolvers<void>();
  const removalStarted = Promise.withResolvers<void>();
  files.onOperation = ({ kind, path }) => {
    if (!path.endsWith(".log")) return undefined;
    if (kind === "sync") return syncsResume.promise;
    if (kind !== "remove") return undefined;
    removalStarted.resolve();
    return new Promise(() => undefined);
  };
  for (const other of others) appendMany(other, 1);
  appendMany(log, batchCount);
  await world.directory.flush();
  await setImmediate();
  void log.raiseLogStart(log.sealExpired(batchCount, {}));
  await removalStarted.promise;
  syncsResume.resolve();
  await setImmediate();
  return files;
}
