import { assert, isFailure, Prng } from "@sordini/base";
import { describe, expect, test } from "vitest";
import { FileError, type PartitionLog } from "../src/index.ts";
import { path, oneSegment } from "./corruption-world.ts";
import {
  appendMany,
  batchAt,
  concatenated,
  config,
  createLog,
  logId,
  memoryFiles,
  openOn,
  readAll,
  recordSetAt,
  tinyLimits,
} from "./world.ts";

describe("a failing disk (I26)", () => {
  // If the directory stayed online, the replica would be stuck between two roles.
  test.each(["truncate", "remove"] as const)("a failed %s during a truncation", async (failing) => {
    const files = memoryFiles();
    const world = await openOn(files);
    const log = await createLog(world, logId(0), { segmentBytesMax: 1000 });
    appendMany(log, 30);
    await world.directory.flush();
    files.onOperation = ({ kind, path }) => {
      if (kind === failing) throw new FileError("EIO", `${path}: input/output error`);
    };
    await expect(log.truncateTo(3)).rejects.toThrow("input/output error");
    expect(world.directory.online).toBe(false);
    const again = await openOn(files.kill());
    expect(again.directory.get(logId(0))?.logEnd).toBe(3);
  });

  // For a truncation at a segment boundary, a concurrent checkpoint must not record the new end
  // offset with the old segment size. The truncated records would reappear after later appends.
  test.each(["fsync", "page-cache"] as const)(
    "a truncation that fails during a checkpoint is finished by recovery (%s)",
    async (durability) => {
      const limits = { ...tinyLimits, checkpointBytes: 1 };
      for (let end = 1; end < 30; end++) {
        const files = memoryFiles();
        const world = await openOn(files, { limits });
        const log = await createLog(world, logId(0), { segmentBytesMax: 1000, durability });
        const other = await createLog(world, logId(1));
        appendMany(log, 30);
        await world.directory.flush();
        files.onOperation = async ({ kind, path }) => {
          if (kind !== "truncate") return;
          appendMany(other, 1); // This triggers a checkpoint.
          for (let tick = 0; tick < 20; tick++) await new Promise(setImmediate);
          throw new FileError("EIO", `${path}: input/output error`);
        };
        await expect(log.truncateTo(end)).rejects.toThrow("input/output error");
        const killed = files.kill();
        const again = await openOn(killed, { limits });
        const recovered = again.directory.get(logId(0)) as PartitionLog;
        expect(recovered.logEnd).toBe(end);
        appendMany(recovered, 30 - end, { epoch: 7 });
        await again.directory.flush();
        expect(again.offline).toEqual([]);
        const sent = Array.from({ length: 30 }, (_, at) =>
          batchAt(at, { epoch: at < end ? 0 : 7 }),
        );
        expect(await readAll(recovered)).toEqual(concatenated(sent));
        const last = await openOn(killed.kill());
        expect(await readAll(last.directory.get(logId(0)) as PartitionLog)).toEqual(
          concatenated(sent),
        );
      }
    },
  );

  // Later checkpoints must drop a recorded pending truncation, even if the log is not dirty.
  // Recovery would otherwise truncate the records that have been appended since.
  test.each(["truncate", "reset"])(
    "a checkpointed %s is not repeated by recovery",
    async (kind) => {
      const limits = { ...tinyLimits, checkpointBytes: 1 };
      const files = memoryFiles();
      const world = await openOn(files, { limits });
      const log = await createLog(world, logId(0), { segmentBytesMax: 1000 });
      const other = await createLog(world, logId(1));
      appendMany(log, 30);
      await world.directory.flush();
      const checkpoint = async (): Promise<void> => {
        appendMany(other, 1); // This triggers a checkpoint.
        for (let tick = 0; tick < 20; tick++) await new Promise(setImmediate);
      };
      files.onOperation = async (operation) => {
        if (operation.kind !== (kind === "reset" ? "remove" : "truncate")) return;
        files.onOperation = undefined;
        await checkpoint();
      };
      await (kind === "reset" ? log.truncateFullyAndStartAt(5) : log.truncateTo(5));
      await checkpoint();
      appendMany(log, 3, { epoch: 7 });
      await world.directory.flush();
      const again = await openOn(files.kill(), { limits });
      expect(again.directory.get(logId(0))?.logEnd).toBe(8);
    },
  );

  const kinds = ["write", "sync", "open", "syncDirectory", "rename", "makeDirectory"] as const;

  test.each(["ENOSPC", "EIO"] as const)("%s at each k-th operation", async (code) => {
    const seen = { offline: 0, refusedAtOpen: 0, refusedAtCreate: 0, never: 0 };
    for (const kind of kinds) {
      for (let k = 1; k < 40; k++) await failAt({ kind, k });
    }
    expect(seen.offline).toBeGreaterThan(20);
    expect(seen.refusedAtOpen).toBeGreaterThan(2);
    expect(seen.refusedAtCreate).toBeGreaterThan(0);
    expect(seen.never).toBeGreaterThan(0);

    async function failAt({ kind, k }: { kind: string; k: number }): Promise<void> {
      const files = memoryFiles();
      let count = 0;
      let isBroken = false;
      files.onOperation = (operation) => {
        if (operation.kind !== kind || isBroken) return;
        count += 1;
        isBroken = count === k; // It fails only once, so a forbidden retry would succeed.
        if (isBroken) throw new FileError(code, `${operation.path}: ${code}`);
      };
      const opened = await openOn(files).catch((error: Error) => error);
      if (opened instanceof Error) {
        assert(opened.message.includes(code), opened.message);
        seen.refusedAtOpen += 1;
        return;
      }
      const log = await opened.directory.create(logId(0), config);
      if (isFailure(log)) {
        assert(log.error === "KAFKA_STORAGE_ERROR", log.error);
        seen.refusedAtCreate += 1;
        return;
      }
      let durableEnd = 0;
      opened.onProgress = () => {
        durableEnd = log.durableEnd;
      };
      for (let i = 0; i < 30 && log.online; i++) {
        appendMany(log, 3);
        await opened.directory.flush().catch(() => undefined);
      }
      seen[log.online ? "never" : "offline"] += 1;
      const isOffline = !log.online;
      const flushed = String(await opened.directory.flush().catch(String));
      assert(!isOffline || flushed.includes("offline"), flushed);
      await new Promise(setImmediate); // A full directory first releases its reserve.
      assert(opened.offline.length === (log.online ? 0 : 1), "offline is not reported once");
      assert(
        opened.offline.every((reason) => reason.includes(code)),
        opened.offline.join(),
      );
      const before = count;
      const recovered = await openOn(files.losePower(new Prng(k)));
      expect(count).toBe(before);
      const again = recovered.directory.get(logId(0));
      expect(again?.logEnd).toBeGreaterThanOrEqual(durableEnd);
    }
  });

  test("records appended after an I/O error never become durable (B37)", async () => {
    for (const kind of ["write", "sync"] as const) {
      const files = memoryFiles();
      const opened = await openOn(files);
      const log = await createLog(opened, logId(0), oneSegment);
      appendMany(log, 3);
      await opened.directory.flush();
      let failing: (error: Error) => void = () => undefined;
      files.onOperation = (operation) => {
        if (operation.kind !== kind) return;
        files.onOperation = undefined; // A forbidden retry would succeed.
        return new Promise((_, reject) => {
          failing = reject;
        });
      };
      appendMany(log, 2);
      const flushed = opened.directory.flush().catch(String);
      for (let tick = 0; tick < 50; tick++) await Promise.resolve();
      appendMany(log, 2); // The disk has failed, but has not reported it yet.
      failing(new FileError("EIO", "it broke"));
      expect(await flushed).toContain("it broke");
      expect(() => appendMany(log, 1)).toThrow("offline (I26)");
      expect(log.durableEnd).toBe(3);
      const again = (await openOn(files.kill())).directory.get(logId(0)) as PartitionLog;
      expect(again.logEnd).toBeGreaterThanOrEqual(3);
      expect(again.logEnd).toBeLessThanOrEqual(5);
      const whole = Array.from({ length: again.logEnd }, (_, offset) => batchAt(offset));
      expect(await readAll(again)).toEqual(concatenated(whole));
    }
  });

  // The pages of a failed sync are marked clean, so another sync would skip them (ATC'20).
  test.each([
    { how: "is synced", unsyncedTailsTotalBytesMax: 0 },
    { how: "is journaled", unsyncedTailsTotalBytesMax: 8192 },
  ])(
    "data from a failed sync is really durable after recovery if it $how (B37)",
    async ({ unsyncedTailsTotalBytesMax }) => {
      const limits = { ...tinyLimits, unsyncedTailsTotalBytesMax };
      for (let seed = 0; seed < 20; seed++) {
        const files = memoryFiles();
        const opened = await openOn(files);
        const log = await createLog(opened, logId(0), oneSegment);
        log.beginEpoch(0);
        files.onOperation = ({ kind, path: of }) => {
          if (kind === "sync" && of === path) throw new FileError("EIO", "the disk is failing");
        };
        log.append(recordSetAt(0, { valueBytes: 3000 })); // This is too large to be journaled.
        await expect(opened.directory.flush()).rejects.toThrow("the disk is failing");
        const disk = files.kill();
        const { directory: successor } = await openOn(disk, { limits });
        const next = successor.get(logId(0)) as PartitionLog;
        expect(next.durableEnd).toBe(1); // The batch is still in the page cache.
        const whole = await readAll(next);
        if (seed % 2 === 0) await successor.close();
        const recovered = await openOn(disk.losePower(new Prng(seed)), { limits });
        expect(await readAll(recovered.directory.get(logId(0)) as PartitionLog)).toEqual(whole);
      }
    },
  );

  test("a failed index write neither loses nor duplicates offsets (B37)", async () => {
    const files = memoryFiles();
    const opened = await openOn(files);
    const log = await createLog(opened, logId(0), { segmentBytesMax: 500 });
    let refused = 0;
    files.onOperation = ({ path: target }) => {
      if (!target.endsWith("index")) return;
      refused += 1;
      throw new FileError("ENOSPC", "no space for an index");
    };
    for (let i = 0; i < 60; i++) {
      appendMany(log, 5);
      await opened.directory.flush();
    }
    expect(refused).toBeGreaterThan(0);
    expect(log.online).toBe(true);
    const whole = concatenated(Array.from({ length: 300 }, (_, offset) => batchAt(offset)));
    expect(await readAll(log)).toEqual(whole);
    const again = (await openOn(files.kill())).directory.get(logId(0)) as PartitionLog;
    expect(await readAll(again)).toEqual(whole);
  });

  test("reads continue from memory and from disk", async () => {
    const files = memoryFiles();
    const opened = await openOn(files);
    const log = await createLog(opened, logId(0), oneSegment);
    appendMany(log, 60);
    await opened.directory.flush();
    files.onOperation = ({ kind }) => {
      if (kind === "sync") throw new FileError("EIO", "the disk is failing");
    };
    appendMany(log, 1);
    await expect(opened.directory.flush()).rejects.toThrow("the disk is failing");
    expect(opened.offline).toEqual(["the disk is failing"]);
    expect(() => log.append(recordSetAt(log.logEnd))).toThrow("offline (I26)");
    expect((await readAll(log)).length).toBeGreaterThan(60 * 61);
    await opened.directory.close();
    expect((await openOn(files.kill())).directory.wasCleanShutdown).toBe(false);
  });
});
