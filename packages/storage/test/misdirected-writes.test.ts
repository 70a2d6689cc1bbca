import { expect, test, vi } from "vitest";
import { FileError, LogCorruptError, type PartitionLog } from "../src/index.ts";
import type { SegmentedLog } from "../src/log/segmented-log.ts";
import { cleaningUpTo, compaction, openUntailed } from "./cleaning-world.ts";
import { path, sourceOf, verify, withFileChanged } from "./corruption-world.ts";
import {
  appendMany,
  batchAt,
  createLog,
  logId,
  memoryFiles,
  config,
  openOn,
  readAll,
  recordSetAt,
  TestClock,
  tinyLimits,
} from "./world.ts";

const batchBytes = batchAt(0).length;
const indexPath = path.replace(/log$/, "index");

/** Returns a log of 16 batches, in blocks of four. */
async function replica(options = {}) {
  const files = memoryFiles();
  const opened = await openUntailed(files, new TestClock());
  const settings = { segmentBytesMax: 1 << 20, indexIntervalBytes: 4 * batchBytes, ...options };
  const log = await createLog(opened, logId(0), settings);
  appendMany(log, 16);
  await opened.directory.flush();
  const write = (start: number, bytes: Uint8Array) => {
    for (const [at, value] of bytes.entries()) files.corrupt(path, { position: start + at, value });
  };
  /** Replaces a batch with another valid one. */
  const misdirect = (offset: number) =>
    write(offset * batchBytes, batchAt(offset, { timestamp: 7 }));
  const tear = (offset: number) => write(offset * batchBytes, new Uint8Array(30));
  /** Zeroes the end of a batch and the header of the next one, as a lost sector does. */
  const zero = (offset: number) => write(offset * batchBytes + 40, new Uint8Array(batchBytes));
  const flip = (offset: number, at: number) => {
    const position = offset * batchBytes + at;
    files.corrupt(path, { position, value: files.bytesOf(path)[position]! ^ 1 });
  };
  return { files, directory: opened.directory, log, write, flip, misdirect, tear, zero };
}

const read = async (log: PartitionLog, offset: number) =>
  log.read({ offset, end: 16, bytesMax: 1 << 20 });

async function expectRepair(log: PartitionLog, source: PartitionLog): Promise<void> {
  const sources = [sourceOf(source)];
  for (let round = 0; round < 2; round++) {
    for (const range of await verify(log)) await log.integrity.repair(range, sources);
  }
  expect(await verify(log)).toEqual([]);
  expect(await readAll(log)).toEqual(await readAll(source));
}

test.each([false, true])("a replaced batch is not served (next one torn: %s)", async (isTorn) => {
  const { log, misdirect, tear } = await replica();
  misdirect(5);
  if (isTorn) tear(6);
  expect(await read(log, 1)).toMatchObject({ nextOffset: 4 });
  await expect(read(log, 5)).rejects.toThrow(LogCorruptError);
  expect(await read(log, 8)).toMatchObject({ nextOffset: 16 });
  await expectRepair(log, (await replica()).log);
});

test("a replaced batch is not served while the rest of its block is being written", async () => {
  const { log, files, directory, misdirect } = await replica({ indexIntervalBytes: 1 << 16 });
  const { active } = (log as SegmentedLog).contents.segments;
  const write = active.write.bind(active);
  const disk = Promise.withResolvers<void>();
  vi.spyOn(active, "write").mockImplementation((...args) =>
    disk.promise.then(() => write(...args)),
  );
  appendMany(log, 2);
  expect(await read(log, 5)).toMatchObject({ nextOffset: 16 });
  misdirect(5);
  await expect(read(log, 5)).rejects.toThrow(LogCorruptError);
  expect((await log.integrity.readRange({ from: 5, to: 6, epoch: 0 })).batches).toHaveLength(0);
  expect(files.bytesOf(path)).toHaveLength(16 * batchBytes);
  disk.resolve();
  await directory.flush();
});

test.each([
  { others: [], replaced: 15 },
  { others: [9], replaced: 5 },
  { others: [9], replaced: 10 },
  { others: [5, 15], replaced: 14 },
])(
  "a rewritten segment reveals the replaced batch $replaced (also corrupt: $others)",
  async ({ others, replaced }) => {
    const [{ log, files, flip }, other] = [await replica(), await replica()];
    for (const each of [log, other.log]) await each.raiseLogStart(2);
    flip(1, 65);
    for (const offset of others) flip(offset, 7);
    expect(await log.integrity.repair((await verify(log))[0]!, [sourceOf(other.log)])).toBe(true);
    expect(await verify(log)).toEqual([]);
    const rewritten = (log as SegmentedLog).contents.segments.all[0]!;
    const start = rewritten.sizeBytes - (16 - replaced) * batchBytes;
    for (const [at, value] of batchAt(replaced, { timestamp: 7 }).entries()) {
      files.corrupt(rewritten.path, { position: start + at, value });
    }
    await expect(read(log, replaced)).rejects.toThrow(LogCorruptError);
    const restarted = (await openUntailed(files.kill(), new TestClock())).directory.get(log.id)!;
    await expect(read(restarted, replaced)).rejects.toThrow(LogCorruptError);
    await expectRepair(restarted, other.log);
  },
);

test("a rewrite does not hide that the segment's file has lost its end", async () => {
  const [own, other] = [await replica(), await replica()];
  for (const { log, directory } of [own, other]) {
    await log.raiseLogStart(2);
    (log as SegmentedLog).contents.segments.roll();
    appendMany(log, 1);
    await directory.flush();
  }
  own.flip(1, 65);
  const file = await own.files.open(path, "write");
  await file.truncate(12 * batchBytes);
  await file.close();
  expect(await own.log.integrity.repair((await verify(own.log))[0]!, [])).toBe(false);
  expect(await verify(own.log)).toMatchObject([{ from: 1 }, { from: 12, to: 16 }]);
  await expectRepair(own.log, other.log);
});

test("a rewrite does not accept later batches that were written over earlier ones", async () => {
  const [{ log, write, flip }, other] = [await replica(), await replica()];
  for (const each of [log, other.log]) await each.raiseLogStart(2);
  flip(1, 65);
  for (let offset = 4; offset < 8; offset++) write(offset * batchBytes, batchAt(offset + 6));
  await expectRepair(log, other.log);
});

/** Returns a log with a hole at offset 5, whose last batch has become corrupt since the salvage. */
async function salvagedAndCorruptAgain(): Promise<PartitionLog> {
  const { log, files, directory, flip } = await replica();
  flip(5, 65);
  await expect(read(log, 5)).rejects.toThrow(LogCorruptError);
  await verify(log);
  await directory.repair(log.id);
  const salvaged = directory.get(log.id) as SegmentedLog;
  const segment = salvaged.contents.segments.all[0]!;
  files.corrupt(segment.path, { position: segment.sizeBytes - 5, value: 0 });
  return salvaged;
}

test("filling a hole also repairs the rest of its segment", async () => {
  const [log, other] = [await salvagedAndCorruptAgain(), await replica()];
  await log.integrity.fillHoles([sourceOf(other.log)]);
  expect(await readAll(log)).toEqual(await readAll(other.log));
});

test("a hole is not given up because another range of its segment has no copy", async () => {
  const [log, other] = [await salvagedAndCorruptAgain(), await replica()];
  other.flip(15, 65);
  await expect(log.integrity.fillHoles([sourceOf(other.log)])).rejects.toThrow(LogCorruptError);
  expect(log.online).toBe(false);
});

test("freeing space on a full disk does not give a replaced batch a new checksum", async () => {
  const { log, files, directory, misdirect } = await replica();
  files.onOperation = (operation) => {
    if (operation.kind === "write" && operation.path === path) throw new FileError("ENOSPC", path);
  };
  appendMany(log, 1);
  await expect(directory.flush()).rejects.toThrow("offline");
  misdirect(14);
  await log.raiseLogStart(10);
  await directory.reclaimSpace();
  await expect(read(log, 14)).rejects.toThrow(LogCorruptError);
});

test("a small log reveals a replaced batch after a restart", async () => {
  const files = memoryFiles();
  const limits = { ...tinyLimits, indexGrowthBytesMin: 1 << 20 };
  const opened = await openOn(files, { limits });
  appendMany(await createLog(opened, logId(0), { segmentBytesMax: 1 << 20 }), 16);
  await opened.directory.close();
  for (const [position, value] of batchAt(0, { timestamp: 7 }).entries()) {
    files.corrupt(path, { position, value });
  }
  const { directory } = await openOn(files, { limits });
  await expect(read(directory.get(logId(0))!, 0)).rejects.toThrow(LogCorruptError);
});

test.each([false, true])(
  "a batch that is replaced during a repair is not copied (after another corrupt one: %s)",
  async (hasAnother) => {
    const [{ log, files, flip, misdirect }, other] = [await replica(), await replica()];
    for (const each of [log, other.log]) await each.raiseLogStart(2);
    flip(1, 65);
    const [range] = await verify(log);
    if (hasAnother) flip(9, 65);
    const open = files.open.bind(files);
    const opening = vi.spyOn(files, "open").mockImplementation((name, mode) => {
      if (name.endsWith(".1.log") && mode === "replace") misdirect(13);
      return open(name, mode);
    });
    await log.integrity.repair(range!, []);
    opening.mockRestore();
    await expect(read(log, 13)).rejects.toThrow(LogCorruptError);
    await expectRepair(log, other.log);
  },
);

test("a replaced batch is not supplied for a repair", async () => {
  const { log, misdirect } = await replica();
  misdirect(5);
  const copy = async (from: number) => log.integrity.readRange({ from, to: 6, epoch: 0 });
  expect((await copy(2)).batches).toHaveLength(2 * batchBytes);
  expect((await copy(5)).batches).toHaveLength(0);
});

test("neither compaction nor a truncation gives a replaced batch a new checksum", async () => {
  const [cleaned, truncated] = [await replica({ compaction }), await replica()];
  for (const { misdirect } of [cleaned, truncated]) misdirect(5);
  cleaned.log.sealBelow(16);
  await expect(cleaned.log.clean(cleaningUpTo(16))).rejects.toThrow(LogCorruptError);
  await expect(truncated.log.truncateTo(7)).rejects.toThrow(LogCorruptError);
  await truncated.log.truncateTo(4);
  expect(await verify(truncated.log)).toEqual([]);
});

test("a truncation keeps a checksum for the rest of its block", async () => {
  const { log, misdirect } = await replica();
  await log.truncateTo(7);
  misdirect(5);
  await expect(read(log, 5)).rejects.toThrow(LogCorruptError);
});

test("a truncation does not trust misdirected batches more than the index", async () => {
  const { log, write, tear } = await replica();
  for (let offset = 4; offset < 8; offset++) write(offset * batchBytes, batchAt(offset + 6));
  tear(8);
  await expect(log.truncateTo(8).then(() => log.logEnd)).rejects.toThrow(LogCorruptError);
  await expectRepair(log, (await replica()).log);
  await log.truncateTo(8);
  expect(log.logEnd).toBe(8);
});

test("an idle log keeps the index that was rebuilt after a crash", async () => {
  const first = memoryFiles();
  const opened = await openOn(first);
  appendMany(await createLog(opened, logId(0)), 1);
  await opened.directory.flush();
  const files = first.kill();
  // Recovery syncs this log as it would a larger one, so no checkpoint has to do that later.
  const limits = { ...tinyLimits, unsyncedTailsTotalBytesMax: 0 };
  const recovered = await openOn(files, { limits });
  expect(await verify(recovered.directory.get(logId(0))!)).toEqual([]);
  await recovered.directory.close();
  const { directory } = await openOn(
    withFileChanged(files, { [path]: batchAt(0, { timestamp: 7 }) }),
  );
  await expect(read(directory.get(logId(0))!, 0)).rejects.toThrow(LogCorruptError);
});

test("a repair that rewrites the segment also recovers the replaced batches", async () => {
  const { log, misdirect, tear } = await replica({ compaction });
  tear(1);
  tear(2);
  misdirect(5);
  misdirect(13);
  await expectRepair(log, (await replica()).log);
});

test.each([
  ["a corrupt base offset", 7, 7],
  ["a corrupt record", 7, 65],
  ["a deleted batch of another epoch", 4, 15],
])("%s does not hide a replaced batch in its block", async (_, offset, at) => {
  const [{ log, misdirect, flip }, other] = [await replica(), await replica()];
  for (const each of [log, other.log]) await each.raiseLogStart(5);
  misdirect(5);
  flip(offset, at);
  expect((await log.integrity.readRange({ from: 5, to: 6, epoch: 0 })).batches).toHaveLength(0);
  await expect(log.truncateTo(6)).rejects.toThrow(LogCorruptError);
  await expectRepair(log, other.log);
});

test("a flip in any byte of a batch leaves the rest of its block confirmed", async () => {
  const { log, flip } = await replica();
  for (let at = 0; at < batchBytes; at++) {
    flip(5, at);
    expect(await verify(log)).toMatchObject([{ from: 5, to: 6 }]);
    flip(5, at);
  }
});

test("a rewrite does not keep a batch that was replaced after the verification", async () => {
  const [{ log, misdirect, flip }, other] = [await replica(), await replica()];
  for (const each of [log, other.log]) await each.raiseLogStart(2);
  flip(1, 65);
  const [range] = await verify(log);
  misdirect(9);
  expect(await log.integrity.repair(range!, [])).toBe(false);
  await expectRepair(log, other.log);
});

test("only the block with a replaced batch is copied", async () => {
  const { log, misdirect } = await replica();
  misdirect(5);
  expect(await verify(log)).toMatchObject([{ from: 4, to: 8, hasValidBatches: true }]);
});

const oneBlock = { indexIntervalBytes: 1 << 16 };

test.each([
  ["the same blocks", oneBlock, 0],
  ["other blocks", { indexIntervalBytes: 7 * batchBytes }, 0],
  ["other segments", { segmentBytesMax: 10 * batchBytes }, 0],
  ["deleted batches", oneBlock, 12],
])("replicas with %s repair different zeroed sectors of a block", async (_, options, logStart) => {
  const [own, other] = [await replica(oneBlock), await replica(options)];
  const original = own.files.bytesOf(path).slice();
  for (const { log } of [own, other]) await log.raiseLogStart(logStart);
  own.zero(9);
  other.zero(2);
  const [range] = await verify(own.log);
  expect(await own.log.integrity.repair(range!, [sourceOf(other.log)])).toBe(true);
  expect(own.files.bytesOf(path)).toEqual(original);
  await expectRepair(other.log, own.log);
});

test("a block that is assembled from several replicas has no replaced batch", async () => {
  const [own, second, third] = [await replica(oneBlock), await replica(), await replica()];
  const original = own.files.bytesOf(path).slice();
  own.zero(4);
  own.misdirect(12);
  second.misdirect(5);
  third.zero(6);
  const [range] = await verify(own.log);
  expect(await own.log.integrity.repair(range!, [sourceOf(second.log)])).toBe(false);
  expect(await own.log.integrity.repair(range!, [second.log, third.log].map(sourceOf))).toBe(true);
  expect(own.files.bytesOf(path)).toEqual(original);
});

test.each([5, 15])("an index from before a crash reveals the replaced batch %i", async (offset) => {
  const { log, files, directory, flip, misdirect } = await replica();
  await directory.close();
  const opened = await openOn(files, { config: { ...config, segmentBytesMax: 1 << 20 } });
  appendMany(opened.directory.get(log.id)!, 1);
  await opened.directory.flush();
  misdirect(offset);
  // In both cases, the last block of the stored index no longer matches the segment.
  if (offset < 12) flip(15, 65);
  const restarted = await openUntailed(files.kill(), new TestClock());
  await expect(read(restarted.directory.get(log.id)!, offset)).rejects.toThrow(LogCorruptError);
});

test("a wrong index is discarded if another replica has the same batches", async () => {
  const [own, other] = [await replica(), await replica()];
  for (const { misdirect } of [own, other]) misdirect(5);
  await other.directory.close();
  const unindexed = withFileChanged(other.files, { [indexPath]: new Uint8Array() });
  const { directory } = await openUntailed(unindexed, new TestClock());
  await expectRepair(own.log, directory.get(logId(0))!);
});

test("a changed leader epoch below the log start needs no other replica", async () => {
  const { log, files } = await replica();
  await log.raiseLogStart(6);
  files.corrupt(path, { position: 4 * batchBytes + 15, value: 1 });
  expect(await log.integrity.repair((await verify(log))[0]!, [])).toBe(true);
  expect(await read(log, 6)).toMatchObject({ nextOffset: 16 });
});

test("deleted batches are not blamed for a replaced batch in their block", async () => {
  const [{ log, misdirect }, other] = [await replica(), await replica()];
  for (const each of [log, other.log]) await each.raiseLogStart(6);
  misdirect(7);
  await expectRepair(log, other.log);
});

test("batches that are copied again after a power loss need not have the same bytes", async () => {
  const { log, files, directory } = await replica();
  await directory.close();
  const synced = withFileChanged(files, {});
  const grow = async (on: typeof files, timestamp: number) => {
    const opened = await openOn(on, { config: { ...config, segmentBytesMax: 1 << 20 } });
    const grown = opened.directory.get(log.id) as SegmentedLog;
    grown.append(recordSetAt(16, { timestamp }));
    await opened.directory.flush();
    return grown;
  };
  // A checkpoint stores the index after its sync, and appends continue in between.
  await (await grow(files, 1)).contents.segments.active.index.store();
  // The append is lost but the index survives. Meanwhile, the leader's cleaner changes the batch.
  const recovered = withFileChanged(synced, { [indexPath]: files.bytesOf(indexPath) });
  await grow(recovered, 2);
  const restarted = await openUntailed(recovered.kill(), new TestClock());
  expect(await verify(restarted.directory.get(log.id)!)).toEqual([]);
});

test("the operator of a single replica can accept the batches", async () => {
  const { log, directory, misdirect } = await replica();
  misdirect(5);
  await expect(read(log, 5)).rejects.toThrow(LogCorruptError);
  expect(await verify(log)).toMatchObject([{ blocksReads: true }]);
  expect(await directory.repair(logId(0))).toMatchObject({ report: { lostRanges: [] } });
  expect(await read(directory.get(logId(0))!, 5)).toMatchObject({ nextOffset: 16 });
});
