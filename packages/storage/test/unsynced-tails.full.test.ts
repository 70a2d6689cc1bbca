import { Prng } from "@sordini/base";
import type { MemoryFiles } from "@sordini/storage-testing";
import { expect, test } from "vitest";
import {
  appendMany,
  batchAt,
  concatenated,
  createLog,
  directory,
  logId,
  memoryFiles,
  openOn,
  readAll,
  tinyLimits,
} from "./world.ts";

const logCount = 20;
const limits = { ...tinyLimits, journalFileBytes: 1 << 16, unsyncedTailsTotalBytesMax: 1 << 16 };

/** Returns the disk of a killed process with many logs, each with three journaled batches. */
async function killedWithManyLogs(): Promise<MemoryFiles> {
  const files = memoryFiles();
  const opened = await openOn(files, { limits });
  for (let i = 0; i < logCount; i++) {
    const log = await createLog(opened, logId(i));
    log.beginEpoch(0);
    appendMany(log, 3);
  }
  await opened.directory.flush();
  return files.kill();
}

async function expectAll(files: MemoryFiles): Promise<void> {
  const opened = await openOn(files, { limits });
  const batches = concatenated([0, 1, 2].map((offset) => batchAt(offset)));
  expect([...opened.directory.logs()]).toHaveLength(logCount);
  for (const log of opened.directory.logs()) {
    expect(await readAll(log)).toEqual(batches);
    expect(log.durableEnd).toBe(3);
    expect(log.epochs.entries).toEqual([{ epoch: 0, start: 0 }]);
  }
}

/** Returns the journal files outside the ring, which hold the unsynced tails. */
function tailJournalsIn(files: MemoryFiles): string[] {
  const ring = [`${directory}/journal-0`, `${directory}/journal-1`];
  return files.paths().filter((path) => path.includes("/journal-") && !ring.includes(path));
}

test("each recovery makes the tails of many logs durable with one sync", async () => {
  for (let seed = 0; seed < 10; seed++) {
    let files = await killedWithManyLogs();
    for (let start = 0; start < 3; start++) {
      const synced: string[] = [];
      files.onOperation = ({ kind, path }) => void (kind === "sync" && synced.push(path));
      await expectAll(files);
      expect(tailJournalsIn(files)).toHaveLength(1);
      expect(synced.filter((path) => path.includes(logId(0).topicId))).toEqual([]);
      expect(synced).toContain(tailJournalsIn(files)[0]);
      files = start === 0 ? files.kill() : files.losePower(new Prng(seed));
    }
    await expectAll(files);
  }
});

/** Kills a start just before its first operation of this kind, and returns the disk. */
function killedBefore(files: MemoryFiles, kind: string, after?: string): Promise<MemoryFiles> {
  return new Promise((resolve) => {
    let isDue = after === undefined;
    files.onOperation = (operation) => {
      if (isDue && operation.kind === kind) resolve(files.kill());
      else isDue ||= operation.kind === after;
    };
    void openOn(files, { limits });
  });
}

test("a power loss that reverts to an older checkpoint does not lose its tails", async () => {
  for (let seed = 0; seed < 20; seed++) {
    const files = await killedWithManyLogs();
    await openOn(files, { limits });
    const renamed = await killedBefore(files.kill(), "syncDirectory", "rename");
    const written = await killedBefore(renamed, "rename");
    await expectAll(written.losePower(new Prng(seed)));
  }
});

test("a checkpoint syncs the tails, and the next start removes their journal", async () => {
  const files = await killedWithManyLogs();
  const opened = await openOn(files, { limits });
  await opened.directory.close();
  const after = files.losePower(new Prng(1));
  expect(tailJournalsIn(after)).toHaveLength(1);
  await expectAll(after);
  expect(tailJournalsIn(after)).toEqual([]);
});

test("corruption in the tail journal is detected, although no group follows it (I13)", async () => {
  const killed = await killedWithManyLogs();
  await openOn(killed, { limits });
  const files = killed.kill();
  for (const path of files.paths()) if (path.endsWith(".log")) files.plant(path, new Uint8Array());
  const [tailJournal = ""] = tailJournalsIn(files);
  const bytes = files.bytesOf(tailJournal);
  const last = bytes.length - 1;
  bytes[last] = (bytes[last] as number) ^ 1;
  files.plant(tailJournal, bytes);
  const { directory: opened } = await openOn(files, { limits });
  expect(opened.corruptLogs()).toHaveLength(1);
  expect([...opened.logs()].map(({ logEnd }) => logEnd)).toEqual(Array(logCount - 1).fill(3));
});

test("a missing tail journal marks every log as corrupt (F16)", async () => {
  const killed = await killedWithManyLogs();
  await openOn(killed, { limits });
  const files = killed.kill();
  for (const path of tailJournalsIn(files)) files.unlink(path);
  expect((await openOn(files, { limits })).directory.corruptLogs()).toHaveLength(logCount);
});

test("batches that recovery truncated do not reappear after later appends", async () => {
  for (let seed = 0; seed < 20; seed++) {
    const path = `${directory}/${logId(0).topicId}-0/${"0".repeat(20)}.log`;
    const files = await killedWithManyLogs();
    const torn = batchAt(3);
    torn.fill(0, 80);
    const whole = [0, 1, 2].map((offset) => batchAt(offset));
    files.plant(path, concatenated([...whole, torn, batchAt(4)]));
    const first = (await openOn(files, { limits })).directory;
    const log = first.get(logId(0));
    expect(log?.logEnd).toBe(3);
    appendMany(log!, 1);
    await first.flush();
    const again = await openOn(files.losePower(new Prng(seed)), { limits });
    expect(again.directory.get(logId(0))?.logEnd).toBe(4);
  }
});
