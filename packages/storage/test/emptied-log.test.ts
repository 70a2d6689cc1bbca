import { setImmediate } from "node:timers/promises";
import { Prng } from "@sordini/base";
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
