import { Prng } from "@sordini/base";
import { MemoryFiles } from "@sordini/storage-testing";
import { describe, expect, test } from "vitest";
import { FileError, type PartitionLog } from "../src/index.ts";
import { appendMany, createLog, directory, logId, openOn, readAll } from "./world.ts";

/** Returns a log with 30 durable records, whose next appends have failed in the `failing` files. */
async function fullLog({ segmentBytesMax = 1000, failing = "" } = {}) {
  const files = new MemoryFiles();
  const world = await openOn(files);
  const log = await createLog(world, logId(0), { segmentBytesMax });
  appendMany(log, 30);
  await world.directory.flush();
  files.onOperation = ({ kind, path }) => {
    if (kind === "write" && path.includes(failing)) throw new FileError("ENOSPC", path);
  };
  appendMany(log, 8);
  await expect(world.directory.flush()).rejects.toThrow("offline");
  return { files, opened: world.directory, log };
}

function segmentBytes(files: MemoryFiles): number {
  const segments = files.paths().filter((path) => path.endsWith(".log"));
  return segments.reduce((sum, path) => sum + files.bytesOf(path).length, 0);
}

async function reopen(files: MemoryFiles): Promise<PartitionLog> {
  const { directory: opened } = await openOn(files);
  expect(opened.corruptLogs()).toEqual([]);
  return opened.get(logId(0)) as PartitionLog;
}

describe("on a full disk", () => {
  test("whole segments are deleted without writing a byte", async () => {
    const { files, log } = await fullLog();
    await log.raiseLogStart(28);
    expect(segmentBytes(files)).toBeLessThan(1000);
    expect((await reopen(files.losePower(new Prng(1)))).logStart).toBe(28);
  });

  test("appends that were never written do not count towards retention.bytes", async () => {
    const { files, log } = await fullLog({ segmentBytesMax: 300 });
    const limits = { retentionMs: -1, retentionBytes: segmentBytes(files) };
    expect(log.sealExpired(30, { limits })).toBe(0);
    expect(log.sealExpired(30, { limits: { ...limits, retentionBytes: 300 } })).toBeGreaterThan(0);
  });

  const cases = [1000, 1 << 20].flatMap((segmentBytesMax) =>
    ["journal", "0.log"].flatMap((failing) =>
      [29, 30].map((start) => ({
        segmentBytesMax,
        failing: segmentBytesMax === 1000 && failing !== "journal" ? ".log" : failing,
        start,
      })),
    ),
  );

  test.each(cases)("a deletion survives a power loss at any step: %o", async (options) => {
    const { start } = options;
    for (let step = 1, isDone = false; !isDone; step++) {
      const { files, opened, log } = await fullLog(options);
      const kept = await readAll(log, { from: start, end: 30 });
      const crashed = Promise.withResolvers<MemoryFiles>();
      let count = 0;
      files.onOperation = () => {
        if (++count === step) crashed.resolve(files.losePower(new Prng(step)));
      };
      const deleted = log.raiseLogStart(start).then(() => opened.reclaimSpace());
      const left = await Promise.race([crashed.promise, deleted]);
      isDone = left === undefined;
      const recovered = await reopen(left ?? files.losePower(new Prng(step)));
      expect([log.logStart, start]).toContain(recovered.logStart);
      expect(await readAll(recovered, { from: start, end: 30 })).toEqual(kept);
      await readAll(recovered);
    }
  });

  test("the deleted part of the active segment is freed once the rest can be copied", async () => {
    const { files, opened, log } = await fullLog({ segmentBytesMax: 1 << 20 });
    const kept = await readAll(log, { from: 28, end: 30 });
    const before = segmentBytes(files);
    await log.raiseLogStart(28);
    await opened.reclaimSpace();
    expect(segmentBytes(files)).toBe(before);
    files.onOperation = undefined;
    await opened.reclaimSpace();
    expect(segmentBytes(files)).toBe(kept.length);
    expect(await readAll(log)).toEqual(kept);
  });

  test("the files of a deletion do not affect what the next process writes", async () => {
    const { files, opened, log } = await fullLog();
    files.onOperation = undefined;
    await log.raiseLogStart(30);
    await opened.reclaimSpace();
    const left = files.kill();
    await (await reopen(left)).truncateFullyAndStartAt(5);
    expect(await reopen(left.losePower(new Prng(1)))).toMatchObject({ logStart: 5, logEnd: 5 });
  });

  test("a start gives up the reserve, and keeps that space for deletions", async () => {
    const files = new MemoryFiles();
    const world = await openOn(files);
    appendMany(await createLog(world, logId(0)), 3);
    await world.directory.close();
    files.free = 500;
    const { directory: opened } = await openOn(files);
    expect(files.paths()).not.toContain(`${directory}/reserve`);
    const log = opened.get(logId(0)) as PartitionLog;
    await log.raiseLogStart(1);
    appendMany(log, 1);
    await expect(opened.flush()).rejects.toThrow("already full");
    expect([opened.outage, log.writtenEnd]).toEqual(["exhausted", 3]);
  });
});
