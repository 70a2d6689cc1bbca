import { MemoryFiles } from "@sordini/storage-testing";
import { describe, expect, test } from "vitest";
import type { PartitionLog, ReadResult } from "../src/index.ts";
import {
  appendMany,
  batchAt,
  concatenated,
  type config,
  createLog,
  logId,
  memoryFiles,
  type Opened,
  openOn,
  readAll,
  recordSetAt,
  TestClock,
} from "./world.ts";

async function opened(
  settings: Partial<typeof config> = {},
  clock = new TestClock(),
): Promise<{ world: Opened; log: PartitionLog; files: ReturnType<typeof memoryFiles> }> {
  const files = memoryFiles();
  const world = await openOn(files, { clock });
  return { world, log: await createLog(world, logId(0), settings), files };
}

function isSynchronous(result: ReadResult | Promise<ReadResult>): result is ReadResult {
  return !(result instanceof Promise);
}

describe("appending", () => {
  test("reports progress when batches are written, and again when they are durable", async () => {
    const { world, log } = await opened();
    const reports: string[] = [];
    world.onProgress = () => reports.push(`written ${log.writtenEnd} durable ${log.durableEnd}`);
    appendMany(log, 2);
    expect([log.logEnd, log.writtenEnd, log.durableEnd]).toEqual([2, 0, 0]);
    await world.directory.flush();
    expect(reports).toEqual(["written 2 durable 0", "written 2 durable 2"]);
    expect(world.directory.queuedBytes).toBe(0);
  });

  test("cold batches leave memory once written, and evict no other batches", async () => {
    const world = await openOn(memoryFiles(), { limits: { tailBytesMax: 16 << 10 } });
    const [hot, cold] = [await createLog(world, logId(0)), await createLog(world, logId(1))];
    const readFirst = (log: PartitionLog) => log.read({ offset: 0, bytesMax: 1, end: log.logEnd });
    appendMany(hot, 1);
    while (cold.sizeBytes < 64 << 10) cold.append({ ...recordSetAt(cold.logEnd), isCold: true });
    const unwritten = await readAll(cold);
    await world.directory.flush();
    expect(isSynchronous(readFirst(hot))).toBe(true);
    expect(isSynchronous(readFirst(cold))).toBe(false);
    expect(await readAll(cold)).toEqual(unwritten);
  });

  test("the size from an offset is estimated across segments", async () => {
    const batchBytes = batchAt(0).length;
    const { log } = await opened({ segmentBytesMax: 4 * batchBytes });
    appendMany(log, 10);
    const sizes = [0, 3, 4, 9, 10].map((offset) => log.sizeBytesFrom(offset) / batchBytes);
    expect(sizes).toEqual([10, 7, 6, 1, 0]);
  });

  test("in page-cache mode, batches are durable when written and bypass the journal", async () => {
    const { world, log, files } = await opened({ durability: "page-cache" });
    appendMany(log, 1); // The first batch of an epoch is synced.
    await world.directory.flush();
    const before = files.bytesOf("/data/journal-0").length;
    const reports: string[] = [];
    world.onProgress = () => reports.push(`written ${log.writtenEnd} durable ${log.durableEnd}`);
    appendMany(log, 2);
    await world.directory.flush();
    expect(reports).toEqual(["written 3 durable 3"]);
    expect(files.bytesOf("/data/journal-0").length).toBe(before);
  });

  test("inconsistent offsets fail an assertion", async () => {
    const { log } = await opened();
    expect(() => log.append(recordSetAt(1))).toThrow("append at 1, log end 0");
    expect(() => log.append({ ...recordSetAt(0), nextOffset: 2 })).toThrow(
      "the record set ends at 1, not 2",
    );
    expect(() => log.append({ ...recordSetAt(0), bytes: batchAt(5) })).toThrow("ends at 6, not 1");
    const bytes = concatenated([batchAt(1), batchAt(0)]);
    const backwards = { bytes, baseOffset: 0, nextOffset: 1 };
    expect(() => log.append(backwards)).toThrow("offset 0 after one that ends at 2");
  });

  // The replica led epoch 6 and wrote nothing. It then follows the leader of epoch 7, which has
  // records of epoch 5 that it lacks.
  test("a batch of an older epoch replaces an empty epoch, also after a restart", async () => {
    const { world, log, files } = await opened();
    log.append(recordSetAt(0, { epoch: 5 }));
    log.beginEpoch(6);
    log.append(recordSetAt(1, { epoch: 5 }));
    log.append(recordSetAt(2, { epoch: 7 }));
    const history = [
      { epoch: 5, start: 0 },
      { epoch: 7, start: 2 },
    ];
    expect(log.epochs.entries).toEqual(history);
    await world.directory.flush();
    const again = await openOn(files.kill());
    expect(again.directory.get(logId(0))?.epochs.entries).toEqual(history);
  });

  test("the epoch history follows the batches, and keeps an empty epoch (B29)", async () => {
    const { world, log, files } = await opened();
    appendMany(log, 2, { epoch: 1 });
    appendMany(log, 2, { epoch: 4 });
    log.beginEpoch(7);
    await world.directory.flush();
    const expected = [
      { epoch: 1, start: 0 },
      { epoch: 4, start: 2 },
      { epoch: 7, start: 4 },
    ];
    expect(log.epochs.entries).toEqual(expected);
    const again = (await openOn(files.kill())).directory.get(logId(0));
    expect(again?.epochs.entries).toEqual(expected);
  });
});

// With an older epoch, the replica would seem to have diverged, and would restart at offset 0.
describe.each([
  { durability: "fsync", segmentBytesMax: 1 },
  { durability: "fsync", segmentBytesMax: 3000 },
  { durability: "page-cache", segmentBytesMax: 1 },
  { durability: "page-cache", segmentBytesMax: 3000 },
] as const)("with $durability and segments of $segmentBytesMax bytes", (settings) => {
  // Without it, an eligible replica would seem to have diverged, and would restart at offset 0.
  test("a crash keeps the epoch of the last deleted record", async () => {
    const epochs = [1, 1, 2, 4, 4];
    for (const [last, lastEpoch] of epochs.entries()) {
      const { world, log, files } = await opened({ ...settings, retentionBytes: 0 });
      log.beginEpoch(1);
      for (const epoch of epochs) {
        log.append(recordSetAt(log.logEnd, { epoch }));
        await world.directory.flush();
      }
      log.sealExpired(last + 1, {});
      await log.raiseLogStart(last + 1);
      const again = (await openOn(files.kill())).directory.get(logId(0));
      expect(again?.epochs.epochOf(last)).toBe(lastEpoch);
      expect(again?.epochs).toEqual(log.epochs);
    }
  });
});

describe("reading", () => {
  test("returns what a linear scan would, at every offset, from memory and from disk", async () => {
    const { world, log, files } = await opened({ segmentBytesMax: 3000, indexIntervalBytes: 300 });
    const batches: { base: number; next: number; bytes: Uint8Array }[] = [];
    for (let i = 0; i < 90; i++) {
      const records = 1 + (i % 3);
      const base = log.logEnd;
      const recordSet = recordSetAt(base, { records, valueBytes: (i * 37) % 150 });
      batches.push({ base, next: base + records, bytes: recordSet.bytes });
      log.append(recordSet);
    }
    await world.directory.flush();
    const kinds = new Set<boolean>();
    const copy = new MemoryFiles(files.image());
    const reopened = (await openOn(copy)).directory.get(logId(0)) as PartitionLog;
    for (const each of [log, reopened]) {
      for (let offset = 0; offset < each.logEnd; offset++) {
        const end = Math.min(each.logEnd, offset + 1 + ((offset * 7) % 40));
        const bytesMax = (offset * 131) % 2500;
        const result = each.read({ offset, bytesMax, end });
        kinds.add(isSynchronous(result));
        const { recordSets, sizeBytes, nextOffset } = await result;
        const first = batches.findIndex(({ next }) => next > offset);
        const last = batches.findIndex(({ next }) => next === nextOffset);
        const expected = batches.slice(first, last + 1);
        const wanted = Buffer.concat(expected.map(({ bytes }) => bytes));
        expect(Buffer.concat(recordSets).equals(wanted)).toBe(true);
        expect(sizeBytes).toBe(wanted.length);
        expect(expected.at(-1)?.base).toBeLessThan(end);
        expect(expected.length === 1 || sizeBytes <= bytesMax).toBe(true);
      }
    }
    expect(kinds).toEqual(new Set([true, false]));
  });

  test("a batch that exceeds the limit is read once, with its exact size", async () => {
    const files = memoryFiles();
    const lengths: number[] = [];
    const open = files.open.bind(files);
    files.open = async (path, mode) => {
      const file = await open(path, mode);
      const read = file.read.bind(file);
      file.read = (range) => {
        if (path.endsWith(".log")) lengths.push(range.length);
        return read(range);
      };
      return file;
    };
    const world = await openOn(files);
    const log = await createLog(world, logId(0), { segmentBytesMax: 1 << 22 });
    appendMany(log, 8, { valueBytes: 200_000 });
    await world.directory.flush();
    const { nextOffset, sizeBytes } = await log.read({ offset: 0, bytesMax: 1000, end: 8 });
    expect(nextOffset).toBe(1);
    expect(lengths).toEqual([sizeBytes]);
  });

  test("queued batches are returned synchronously and without a copy", async () => {
    const { log } = await opened();
    const recordSet = recordSetAt(0);
    log.append(recordSet);
    const result = log.read({ offset: 0, bytesMax: 1000, end: 1 });
    expect(isSynchronous(result) && result.recordSets[0]).toBe(recordSet.bytes);
  });

  test("the tail cache keeps to its budget, but never evicts unwritten batches", async () => {
    const { world, log } = await opened();
    appendMany(log, 100); // This far exceeds the tail cache's 2 KiB.
    expect(isSynchronous(log.read({ offset: 0, bytesMax: 1, end: 100 }))).toBe(true);
    await world.directory.flush();
    expect(isSynchronous(log.read({ offset: 0, bytesMax: 1, end: 100 }))).toBe(false);
    expect(isSynchronous(log.read({ offset: 99, bytesMax: 1, end: 100 }))).toBe(true);
  });

  test("a small view is copied, so that it does not keep its large buffer alive", async () => {
    const { log } = await opened();
    const large = new Uint8Array(100_000);
    const recordSet = recordSetAt(0);
    large.set(recordSet.bytes, 5000);
    log.append({ ...recordSet, bytes: large.subarray(5000, 5000 + recordSet.bytes.length) });
    const result = await log.read({ offset: 0, bytesMax: 1000, end: 1 });
    expect(result.recordSets).toEqual([recordSet.bytes]);
    expect(result.recordSets[0]?.buffer).not.toBe(large.buffer);
  });

  test("a timestamp lookup returns the first record at or after the timestamp", async () => {
    const { world, log } = await opened({ segmentBytesMax: 1000 });
    for (let i = 0; i < 30; i++) {
      log.append(recordSetAt(log.logEnd, { records: 3, timestamp: 1000 + 10 * i }));
    }
    await world.directory.flush();
    expect(await log.offsetForTimestamp(0)).toEqual({ offset: 0, timestampMs: 1000 });
    expect(await log.offsetForTimestamp(1101)).toEqual({ offset: 31, timestampMs: 1101 });
    expect(await log.offsetForTimestamp(1103)).toEqual({ offset: 33, timestampMs: 1110 });
    expect(await log.offsetForTimestamp(1293)).toBeNull();
  });
});

describe("removing", () => {
  // Otherwise the directory would be marked as cleanly closed, and the truncation would never be
  // completed.
  test("closing a directory waits for a running truncation", async () => {
    const { world, log, files } = await opened({ segmentBytesMax: 1500 });
    appendMany(log, 30);
    await world.directory.flush();
    const { promise: isRemoved, resolve: remove } = Promise.withResolvers<void>();
    const { promise: isRemoving, resolve: removing } = Promise.withResolvers<void>();
    files.onOperation = ({ kind }) => {
      if (kind !== "remove") return undefined;
      removing();
      return isRemoved;
    };
    const truncating = log.truncateTo(3);
    await isRemoving;
    const closing = world.directory.close();
    for (let tick = 0; tick < 50; tick++) await new Promise((resolve) => setImmediate(resolve));
    remove();
    await closing;
    await truncating;
    files.onOperation = undefined;
    const again = await openOn(files);
    const found = again.directory.get(logId(0)) as PartitionLog;
    expect([again.directory.wasCleanShutdown, found.logEnd]).toEqual([true, 3]);
    found.append(recordSetAt(3, { epoch: 1 }));
    await again.directory.flush();
    const bytes = [0, 1, 2].map((offset) => batchAt(offset));
    const all = Buffer.concat([...bytes, batchAt(3, { epoch: 1 })]);
    expect(Buffer.compare(await readAll(found), all)).toBe(0);
  });

  test("a read that a truncation waited for leaves no stale file position", async () => {
    const { world, log, files } = await opened({ segmentBytesMax: 1 << 20 });
    appendMany(log, 40, { valueBytes: 1000 });
    await world.directory.flush();
    const { promise: mayRead, resolve: allowReads } = Promise.withResolvers<void>();
    files.onOperation = ({ kind }) => (kind === "read" ? mayRead : undefined);
    const offsets = Array.from({ length: 30 }, (_, offset) => offset);
    const overtaken = offsets.map(async (offset) => log.read({ offset, bytesMax: 1, end: 40 }));
    await new Promise(setImmediate); // This lets the reads reach the disk.
    const truncating = log.truncateTo(1);
    await new Promise(setImmediate);
    allowReads();
    await Promise.all([...overtaken, truncating]);
    files.onOperation = undefined;
    appendMany(log, 80, { epoch: 1, valueBytes: 1 });
    await world.directory.flush();
    for (const offset of offsets.slice(1).toReversed()) {
      const { recordSets } = await log.read({ offset, bytesMax: 1, end: 81 });
      expect(recordSets).toEqual([batchAt(offset, { epoch: 1, valueBytes: 1 })]);
    }
  });

  test("read positions from before a truncation are not reused", async () => {
    const { world, log } = await opened({ segmentBytesMax: 1 << 20 });
    appendMany(log, 40, { valueBytes: 1000 });
    await world.directory.flush();
    const offsets = Array.from({ length: 30 }, (_, offset) => offset);
    for (const offset of offsets) await log.read({ offset, bytesMax: 1, end: 40 });
    await log.truncateTo(1);
    appendMany(log, 80, { epoch: 1, valueBytes: 1 });
    await world.directory.flush();
    for (const offset of offsets.slice(1).toReversed()) {
      const { recordSets } = await log.read({ offset, bytesMax: 1, end: 81 });
      expect(recordSets).toEqual([batchAt(offset, { epoch: 1, valueBytes: 1 })]);
    }
  });

  test("a truncation removes whole batches, and forbids appends while it runs", async () => {
    const { world, log, files } = await opened({ segmentBytesMax: 800 });
    for (let i = 0; i < 10; i++) log.append(recordSetAt(log.logEnd, { records: 3 }));
    const truncating = log.truncateTo(13);
    expect(() => log.append(recordSetAt(30))).toThrow("being truncated");
    await truncating;
    expect([log.logEnd, log.writtenEnd, log.durableEnd]).toEqual([12, 12, 12]);
    log.append(recordSetAt(12, { epoch: 2 }));
    await world.directory.flush();
    const expected = await readAll(log);
    const again = (await openOn(files.kill())).directory.get(logId(0)) as PartitionLog;
    expect(await readAll(again)).toEqual(expected);
    expect(again.epochs.entries).toEqual([
      { epoch: 0, start: 0 },
      { epoch: 2, start: 12 },
    ]);
  });

  test.each([
    [5, 20],
    [1, 7],
  ])("truncating to %i while the start rises to %i empties the log (I43)", async (end, start) => {
    const { world, log, files } = await opened({ segmentBytesMax: 800 });
    appendMany(log, 30);
    await world.directory.flush();
    const raising = log.raiseLogStart(start);
    await log.truncateTo(end);
    await raising;
    expect(log).toMatchObject({ logStart: start, logEnd: start, durableEnd: start });
    log.append(recordSetAt(start, { epoch: 1 }));
    await world.directory.flush();
    const again = (await openOn(files.kill())).directory.get(logId(0)) as PartitionLog;
    expect(await readAll(again)).toEqual(batchAt(start, { epoch: 1 }));
  });

  test("the lower of two concurrent truncations wins", async () => {
    const { log } = await opened();
    appendMany(log, 30);
    await Promise.all([log.truncateTo(5), log.truncateTo(9)]);
    expect(log).toMatchObject({ logEnd: 5, online: true });
  });

  test("a follower that fell behind restarts at the leader's log start", async () => {
    const { world, log } = await opened();
    appendMany(log, 10);
    await log.truncateFullyAndStartAt(1000);
    expect(log).toMatchObject({ logStart: 1000, logEnd: 1000, durableEnd: 1000 });
    appendMany(log, 2);
    await world.directory.flush();
    expect(log.durableEnd).toBe(1002);
  });

  test("retention deletes whole segments below the high watermark (I43)", async () => {
    const clock = new TestClock();
    const { log, world } = await opened({ segmentBytesMax: 1000, retentionBytes: 2500 }, clock);
    appendMany(log, 60, { timestamp: clock.nowMs });
    await world.directory.flush();
    const sizeBefore = log.sizeBytes;
    await log.raiseLogStart(log.sealExpired(5));
    expect(log.logStart).toBe(0);
    await log.raiseLogStart(log.sealExpired(60));
    expect(log.sizeBytes).toBeLessThan(sizeBefore);
    expect(log.sizeBytes).toBeGreaterThanOrEqual(2500);
    expect(log.logStart).toBeGreaterThan(0);
    expect((await readAll(log)).length).toBe(log.sizeBytes);
  });

  test("retention can expire the active segment, and appends then continue", async () => {
    const clock = new TestClock();
    const { log, world, files } = await opened({ retentionMs: 1000 }, clock);
    appendMany(log, 5, { timestamp: clock.nowMs });
    await world.directory.flush();
    clock.nowMs += 1000;
    await log.raiseLogStart(log.sealExpired(5));
    expect(log.logStart).toBe(0);
    clock.nowMs += 1;
    await log.raiseLogStart(log.sealExpired(4)); // One record is not committed yet.
    expect(log.logStart).toBe(0);
    await log.raiseLogStart(log.sealExpired(5));
    await log.raiseLogStart(log.sealExpired(5));
    expect(log).toMatchObject({ logStart: 5, logEnd: 5, sizeBytes: 0 });
    expect(files.paths().filter((path) => path.endsWith(".log"))).toEqual([]);
    appendMany(log, 1, { timestamp: clock.nowMs });
    await world.directory.flush();
    expect(log).toMatchObject({ logStart: 5, logEnd: 6, durableEnd: 6 });
    expect((await readAll(log)).length).toBe(log.sizeBytes);
  });

  test("segments roll by age", async () => {
    const clock = new TestClock();
    const { log, world, files } = await opened({ segmentAgeMsMax: 1000 }, clock);
    appendMany(log, 1);
    clock.nowMs += 1001;
    appendMany(log, 1);
    await world.directory.flush();
    expect(files.paths().filter((path) => path.endsWith(".log"))).toHaveLength(2);
  });
});
