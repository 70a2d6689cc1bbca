import type { MemoryFiles } from "@sordini/storage-testing";
import { expect, test } from "vitest";
import { concurrentLogJobsMax } from "../src/limits.ts";
import { appendMany, createLog, logId, memoryFiles, openOn, tinyLimits } from "./world.ts";

// Disk work must be proportional to what has changed, and not to the number of logs.

const logCount = 100;
const limits = { ...tinyLimits, journalFileBytes: 1 << 20, checkpointBytes: 1 << 20 };

/** Collects the paths that are synced from now on. */
function syncsOf(files: MemoryFiles): string[] {
  const synced: string[] = [];
  files.onOperation = ({ kind, path }) => {
    if (kind === "sync" || kind === "syncDirectory") synced.push(path);
  };
  return synced;
}

test("unchanged logs are not synced, except for their directories once after a crash", async () => {
  const files = memoryFiles();
  const opened = await openOn(files, { limits });
  for (let i = 0; i < logCount; i++) await createLog(opened, logId(i));
  const written = await createLog(opened, logId(logCount));
  appendMany(written, 1);
  await opened.directory.flush();

  const afterKill = files.kill();
  const atStart = syncsOf(afterKill);
  const again = await openOn(afterKill, { limits });
  expect([...again.directory.logs()]).toHaveLength(logCount + 1);
  expect(ofLogs(atStart)).toHaveLength(0); // The written log's tail is journaled instead.

  // The killed process may have removed a file from any log without a sync.
  const atFirstStop = syncsOf(afterKill);
  await again.directory.close();
  expect(ofLogs(atFirstStop)).toHaveLength(logCount + 2); // The written log also syncs a segment.

  const { directory } = await openOn(afterKill, { limits });
  appendMany(directory.get(logId(logCount))!, 1);
  const atStop = syncsOf(afterKill);
  await directory.close();
  expect(ofLogs(atStop)).toHaveLength(1);
});

test("a log that replaces a deleted one is in the next checkpoint", async () => {
  const files = memoryFiles();
  const opened = await openOn(files, { limits });
  appendMany(await createLog(opened, logId(1)), 2);
  await opened.directory.delete(logId(1));
  appendMany(await createLog(opened, logId(1)), 1);
  await opened.directory.close();
  const again = await openOn(files.kill(), { limits });
  expect(again.directory.wasCleanShutdown).toBe(true);
  expect(again.directory.get(logId(1))?.logEnd).toBe(1);
});

test("the journal's sync does not wait for the writes to segments", async () => {
  const files = memoryFiles();
  const opened = await openOn(files, { limits });
  const logs = [await createLog(opened, logId(1)), await createLog(opened, logId(2))];
  const appendToAll = (): Promise<void> => {
    for (const log of logs) appendMany(log, 1);
    return opened.directory.flush();
  };
  await appendToAll(); // This creates the segment files.
  const kinds: string[] = [];
  files.onOperation = ({ kind }) => void kinds.push(kind);
  await appendToAll();
  expect(kinds).toEqual(["write", "sync", "write", "write"]);
});

test("recovery creates the directory of an empty log only if it is missing", async () => {
  const files = memoryFiles();
  const opened = await openOn(files, { limits });
  for (let i = 0; i < 3; i++) await createLog(opened, logId(i));
  const afterKill = files.kill();
  const missing = `/data/${logId(1).topicId}-1`;
  await afterKill.remove(missing);
  const made: string[] = [];
  afterKill.onOperation = ({ kind, path }) => {
    if (kind === "makeDirectory") made.push(path);
  };
  await openOn(afterKill, { limits });
  expect(ofLogs(made)).toEqual([missing]);
});

test("deleted logs are removed a few at a time, and all before the shutdown ends", async () => {
  const files = memoryFiles();
  const opened = await openOn(files, { limits });
  const ids = Array.from({ length: logCount }, (_, i) => logId(i));
  for (const id of ids) await createLog(opened, id);
  let inFlight = 0;
  let most = 0;
  files.onOperation = async ({ kind }) => {
    if (kind !== "remove") return;
    most = Math.max(most, ++inFlight);
    await new Promise(setImmediate);
    inFlight -= 1;
  };
  const deletions = ids.map((id) => opened.directory.delete(id));
  while (opened.directory.logCount > 0) await opened.directory.flush();
  await opened.directory.close();
  expect(most).toBe(concurrentLogJobsMax);
  expect((await files.list("/data")).filter(({ isDirectory }) => isDirectory)).toEqual([]);
  await Promise.all(deletions);
});

/** Keeps only the paths that belong to a log. */
function ofLogs(paths: readonly string[]): string[] {
  return paths.filter((path) => /^\/data\/[\w-]{22}-\d+/.test(path));
}
