import { crc32c, Prng } from "@sordini/base";
import type { MemoryFiles } from "@sordini/storage-testing";
import { expect, test } from "vitest";
import { readDurableEnds } from "../src/recovery/durable-ends.ts";
import { appendMany, createLog, directory, logId, memoryFiles, openOn } from "./world.ts";

function endsOn(files: MemoryFiles) {
  return readDurableEnds({ files, crc32c, directory, journalFileCount: 2 });
}

/** Opens a directory whose log has three durable batches in epoch 0 and two in epoch 4. */
async function withOneLog() {
  const files = memoryFiles();
  const opened = await openOn(files);
  const log = await createLog(opened, logId(0));
  appendMany(log, 3);
  appendMany(log, 2, { epoch: 4 });
  await opened.directory.flush();
  return { files, opened, log };
}

test("includes every acknowledged record after a power loss", async () => {
  const { files } = await withOneLog();
  for (let seed = 1; seed <= 20; seed++) {
    const ends = await endsOn(files.losePower(new Prng(seed)));
    expect(ends).toEqual([{ ...logId(0), leaderEpoch: 4, endOffset: 5 }]);
  }
});

test("ignores an epoch without records, also after a clean shutdown", async () => {
  const { files, opened, log } = await withOneLog();
  log.beginEpoch(7);
  await opened.directory.close();
  expect(await endsOn(files)).toEqual([{ ...logId(0), leaderEpoch: 4, endOffset: 5 }]);
});

test("excludes truncated records", async () => {
  const { files, log } = await withOneLog();
  await log.truncateTo(2);
  expect(await endsOn(files.kill())).toEqual([{ ...logId(0), leaderEpoch: 0, endOffset: 2 }]);
});

test("omits a deleted log", async () => {
  const { files, opened } = await withOneLog();
  await opened.directory.delete(logId(0));
  expect(await endsOn(files.kill())).toEqual([]);
});
