import { crc32c, isFailure, Prng } from "@sordini/base";
import { baseOffsetAt, batchSizeAt, iterateBatches } from "@sordini/records";
import { MemoryFiles } from "@sordini/storage-testing";
import { describe, expect, test } from "vitest";
import type { LogDirectory, PartitionLog, RepairReport } from "../src/index.ts";
import { emptyLogState, type LogState } from "../src/journal/log-state.ts";
import { previewLogRepair, repairLog } from "../src/repair/repair-log.ts";
import {
  appendMany,
  batchAt,
  createLog,
  directory,
  logId,
  openOn,
  readAll,
  recordSetAt,
  tinyLimits,
} from "./world.ts";

const segment = (base: number, logName = `${logId(0).topicId}-0`): string =>
  `${directory}/${logName}/${String(base).padStart(20, "0")}.log`;

/** A log of 40 one-record batches in several segments, closed cleanly. */
async function written(segmentBytesMax = 1000): Promise<{ files: MemoryFiles; bases: number[] }> {
  const files = new MemoryFiles();
  const world = await openOn(files);
  const log = await createLog(world, logId(0), { segmentBytesMax });
  appendMany(log, 20, { epoch: 1 });
  log.beginEpoch(3);
  appendMany(log, 20, { epoch: 3 });
  await world.directory.flush();
  await world.directory.close();
  const paths = files.paths().filter((path) => path.endsWith(".log"));
  return { files, bases: paths.map((path) => Number(path.slice(-24, -4))) };
}

async function repaired(
  opened: LogDirectory,
): Promise<{ report: RepairReport; quarantinePath: string }> {
  const result = await opened.repair(logId(0));
  if (isFailure(result)) throw new Error(result.message);
  return result;
}

/** Returns the base offsets of the batches with records, and of the empty ones. */
async function offsetsOf(log: PartitionLog): Promise<{ records: number[]; empty: number[] }> {
  const records: number[] = [];
  const empty: number[] = [];
  for (const { header } of iterateBatches(await readAll(log, { bytesMax: 300 }))) {
    if (header.recordCount > 0) records.push(header.baseOffset);
    else empty.push(header.baseOffset);
  }
  return { records, empty };
}

function flip(files: MemoryFiles, path: string, at: number): void {
  const bytes = files.bytesOf(path);
  bytes[at] = (bytes[at] as number) ^ 0x41;
  files.plant(path, bytes);
}

const all = Array.from({ length: 40 }, (_, i) => i);
const without = (lost: readonly number[]): number[] => all.filter((each) => !lost.includes(each));

describe("one bad byte", () => {
  test("loses at most its batch, wherever it is, and moves no other offset", async () => {
    const { files, bases } = await written();
    const base = bases[1] as number;
    const size = batchSizeAt(files.bytesOf(segment(base)), 0);
    for (let at = 0; at < 2 * size; at += 1) {
      const disk = new MemoryFiles(files.image());
      flip(disk, segment(base), at);
      const opened = await openOn(disk);
      const preview = await opened.directory.previewRepair(logId(0));
      const { report } = await repaired(opened.directory);
      expect(preview).toEqual(report);
      const hit = base + Math.floor(at / size);
      expect(report.lostRanges).toEqual(
        report.lostRanges.length > 0 ? [{ from: hit, to: hit + 1 }] : [],
      );
      await opened.directory.close();
      const again = await openOn(disk);
      const log = again.directory.get(logId(0)) as PartitionLog;
      const lost = report.lostRanges.map(({ from }) => from);
      expect(await offsetsOf(log)).toEqual({ records: without(lost), empty: lost });
      expect(again.directory.corruptLogs()).toEqual([]);
    }
  });

  test("in the base offset, leader epoch or magic loses nothing", async () => {
    const { files, bases } = await written();
    const base = bases[1] as number;
    for (const at of [7, 3, 15, 12, 16]) {
      const disk = new MemoryFiles(files.image());
      flip(disk, segment(base), at);
      const { report } = await repaired((await openOn(disk)).directory);
      expect([at, report.lostRanges]).toEqual([at, []]);
    }
  });
});

// The second of two adjacent corrupt batches must not get the offset of the first.
test.each([1, -1])("two bad bytes move no record and hide no loss (segment %i)", async (index) => {
  const { files, bases } = await written();
  const path = segment(bases.at(index) as number);
  const intact = files.bytesOf(path);
  const size = batchSizeAt(intact, 0);
  // These flips hit the base offsets and the records of the last three batches.
  const flips = [3, 2, 1].flatMap((back) => {
    const at = intact.length - back * size;
    return [2, 6, 7, 70].map((byte) => at + byte);
  });
  for (const pair of flips.flatMap((first, i) => flips.slice(i + 1).map((at) => [first, at]))) {
    const disk = new MemoryFiles(files.image());
    const bytes = intact.map((byte, at) => (pair.includes(at) ? byte ^ 1 : byte));
    disk.plant(path, bytes);
    expect((await lostByRepair(disk)).length, `bytes ${pair.join()}`).toBeLessThanOrEqual(2);
  }
});

/** Repairs the log, and checks that each record has its own offset or is reported as lost. */
async function lostByRepair(files: MemoryFiles): Promise<number[]> {
  const { directory: opened } = await openOn(files);
  const { lostRanges } = (await repaired(opened)).report;
  const kept = [...iterateBatches(await readAll(opened.get(logId(0)) as PartitionLog))]
    .filter(({ header }) => header.recordCount > 0)
    .map(({ header }) => [header.baseOffset, header.maxTimestamp]);
  const lost = lostRanges.flatMap(({ from, to }) => all.slice(from, to));
  expect(kept).toEqual(without(lost).map((offset) => [offset, 1000 + offset]));
  return lost;
}

describe.each([true, false])("in the last segment (its end is known: %s)", (isEndKnown) => {
  const size = batchAt(0).length;

  async function oneSegment(): Promise<MemoryFiles> {
    const { files } = await written(40 * size);
    if (!isEndKnown) files.unlink(`${directory}/checkpoint`);
    return files;
  }

  test.each([
    { badRecords: [1, 3], badOffset: 2, lost: [1, 2, 3] },
    { badRecords: [1], badOffset: 2, lost: [1] },
    { badRecords: [1], badOffset: 3, lost: [1] },
    { badRecords: [], badOffset: 39, lost: [] },
  ])("a wrong offset costs no other batch: %j", async ({ badRecords, badOffset, lost }) => {
    const files = await oneSegment();
    for (const batch of badRecords) flip(files, segment(0), batch * size + 70);
    flip(files, segment(0), badOffset * size + 6);
    expect(await lostByRepair(files)).toEqual(lost);
  });

  test("another log's batches cost only those that they overwrite", async () => {
    const files = await oneSegment();
    const bytes = files.bytesOf(segment(0));
    for (const i of [0, 1, 2]) bytes.set(batchAt(9000 + i), (4 + i) * size + 50);
    files.plant(segment(0), bytes);
    expect(await lostByRepair(files)).toEqual([4, 5, 6, 7]);
  });
});

test("a misplaced sector does not displace a long run of batches", async () => {
  const files = new MemoryFiles();
  const world = await openOn(files);
  appendMany(await createLog(world, logId(0), { segmentBytesMax: 1 << 20 }), 200, { epoch: 1 });
  await world.directory.close();
  files.unlink(`${directory}/checkpoint`);
  files.plant(segment(0), files.bytesOf(segment(0)).copyWithin(12_288, 0, 512));
  flip(files, segment(0), 70);
  const { report } = await repaired((await openOn(files)).directory);
  expect(report.keptBatches).toBeGreaterThanOrEqual(190);
});

test("a file that overlaps the next one keeps its earlier batches", async () => {
  const { files } = await written(1 << 20);
  files.plant(segment(30), files.bytesOf(segment(0)).slice(30 * batchAt(0).length));
  files.unlink(`${directory}/checkpoint`);
  expect(await lostByRepair(files)).toEqual([]);
});

test.each([0, 5000])("a bad sector at byte %i loses only the batches in its page", async (at) => {
  const files = new MemoryFiles();
  const world = await openOn(files);
  const log = await createLog(world, logId(0), { segmentBytesMax: 20_000 });
  appendMany(log, 40, { valueBytes: 930 });
  await world.directory.flush();
  await world.directory.close();
  const path = files.paths().filter((each) => each.endsWith(".log"))[1] as string;
  const base = Number(path.slice(-24, -4));
  const size = batchSizeAt(files.bytesOf(path), 0);
  files.makeUnreadable(path, at);
  const opened = await openOn(files);
  const { report } = await repaired(opened.directory);
  const page = at - (at % 4096);
  const from = base + Math.floor(page / size);
  const to = base + Math.ceil((page + 4096) / size);
  expect(report.lostRanges).toEqual([{ from, to }]);
  const { records } = await offsetsOf(opened.directory.get(logId(0)) as PartitionLog);
  expect(records).toEqual(all.filter((offset) => offset < from || offset >= to));
});

test("no crash and no lost file makes a log with holes look complete (I20)", async () => {
  const { files, bases } = await written();
  flip(files, segment(bases[1] as number), 70);
  const { directory: opened } = await openOn(files);
  const images: MemoryFiles[] = [];
  files.onOperation = () => void images.push(new MemoryFiles(files.image()));
  await repaired(opened);
  files.onOperation = undefined;
  images.push(new MemoryFiles(files.image()));
  const repairedBytes = files.bytesOf(segment(bases[1] as number)).length;
  for (const disk of images) {
    const paths = disk.paths().filter((path) => path.includes("-0/"));
    for (const path of paths) if (!path.endsWith(".log")) disk.unlink(path);
    const path = paths.find((each) => each === segment(bases[1] as number));
    const hasHole = path !== undefined && disk.bytesOf(path).length === repairedBytes;
    const log = (await openOn(disk)).directory.get(logId(0));
    expect(hasHole && log?.integrity.isSalvaged === false).toBe(false);
  }
});

test("a second repair of a compacted log lists the holes of an interrupted one", async () => {
  const { files, bases } = await written();
  flip(files, segment(bases[1] as number), 70);
  const state = { ...emptyLogState(logId(0), 0), endOffset: 40, cleanedEnd: 40 };
  const context = { files, crc32c, clock: { wallMs: () => 0, monotonicMs: () => 0 }, directory };
  const recorded: LogState[] = [];
  const steps = {
    closeLog: async () => undefined,
    adopt: async (each: LogState) => void recorded.push(each),
  };
  await repairLog(context, state, steps);
  const [interrupted, complete] = recorded as [LogState, LogState];
  const again = await previewLogRepair(context, interrupted);
  expect(again).toMatchObject({ lostRanges: [{ from: bases[1] }] });
  expect(again).toMatchObject({ lostRanges: complete.lostRanges });
});

test("a log without records can be repaired after each loss of the checkpoint", async () => {
  const files = new MemoryFiles();
  let world = await openOn(files);
  await createLog(world, logId(0));
  for (const atMs of [1, 2]) {
    await world.directory.close();
    files.unlink(`${directory}/checkpoint`);
    world = await openOn(files);
    const { report, quarantinePath } = await repaired(world.directory);
    expect(report).toMatchObject({ endOffset: 0, lostRanges: [] });
    await files.rename({ from: quarantinePath, to: quarantinePath.replace(/\.\d+-/, `.${atMs}-`) });
  }
  appendMany(world.directory.get(logId(0)) as PartitionLog, 3);
  await world.directory.flush();
  expect((await openOn(files.kill())).directory.get(logId(0))?.logEnd).toBe(3);
});

test("accepted losses stay accepted after a crash", async () => {
  const { files, bases } = await written();
  flip(files, segment(bases[1] as number), 70);
  const { directory: opened } = await openOn(files);
  await repaired(opened);
  await opened.get(logId(0))?.integrity.acceptLosses();
  const { directory: recovered } = await openOn(new MemoryFiles(files.image()));
  expect(recovered.get(logId(0))?.integrity.isSalvaged).toBe(false);
});

test("keeps the leader epochs of the records that are lost", async () => {
  const { files, bases } = await written();
  for (const base of bases) files.plant(segment(base), new Uint8Array());
  const opened = await openOn(files);
  const { report } = await repaired(opened.directory);
  expect(report.lostRanges).toEqual([{ from: 0, to: 40 }]);
  expect(opened.directory.get(logId(0))?.epochs.entries).toEqual([
    { epoch: 1, start: 0 },
    { epoch: 3, start: 20 },
  ]);
});

test("lost first segments and a torn last segment are reported with the right ranges", async () => {
  const { files, bases } = await written();
  const [, second, third] = bases as [number, number, number];
  const last = bases.at(-1) as number;
  files.unlink(segment(0));
  files.unlink(segment(second));
  files.plant(segment(last), files.bytesOf(segment(last)).subarray(0, 150));
  const opened = await openOn(files);
  expect(opened.directory.corruptLogs()).toHaveLength(1);
  const { report } = await repaired(opened.directory);
  const [head, tail] = report.lostRanges;
  expect(head).toEqual({ from: 0, to: third });
  expect(tail?.to).toBe(40);
  expect(report).toMatchObject({ logStart: third, endOffset: 40 });
  const log = opened.directory.get(logId(0)) as PartitionLog;
  expect([log.logStart, log.logEnd]).toEqual([third, 40]);
});

test("a repair keeps the old files, and appends continue at the old log end", async () => {
  const { files, bases } = await written();
  const base = bases[2] as number;
  flip(files, segment(base), 80);
  const before = files.bytesOf(segment(base)).slice();
  const opened = await openOn(files);
  const { quarantinePath } = await repaired(opened.directory);
  expect(files.bytesOf(segment(base, quarantinePath.slice(directory.length + 1)))).toEqual(before);
  const log = opened.directory.get(logId(0)) as PartitionLog;
  expect(log.epochs.entries).toEqual([
    { epoch: 1, start: 0 },
    { epoch: 3, start: 20 },
  ]);
  appendMany(log, 3, { epoch: 3 });
  await opened.directory.flush();
  const again = await openOn(files.kill());
  expect((again.directory.get(logId(0)) as PartitionLog).logEnd).toBe(43);
});

test("a record value that looks like a batch is not salvaged as one", async () => {
  const { files } = await written();
  const bytes = files.bytesOf(segment(0));
  const inner = bytes.slice(0, batchSizeAt(bytes, 0));
  inner[7] = 30; // The CRC does not cover this higher base offset.
  const outer = await withValue(inner);
  const world = await openOn(outer.files);
  flip(outer.files, segment(0), 61);
  const { report } = await repaired(world.directory);
  expect(report.lostRanges).toEqual([{ from: 0, to: 1 }]);
});

/** Returns a log of three batches, with `value` written into the first record. */
async function withValue(value: Uint8Array): Promise<{ files: MemoryFiles }> {
  const files = new MemoryFiles();
  const world = await openOn(files);
  const log = await createLog(world, logId(0));
  appendMany(log, 3, { valueBytes: 300 });
  await world.directory.flush();
  await world.directory.close();
  const bytes = files.bytesOf(segment(0));
  bytes.set(value, 100);
  expect(baseOffsetAt(bytes, 100)).toBe(30);
  files.plant(segment(0), bytes);
  return { files };
}

test("an epoch that began at the log's end and wrote nothing is kept", async () => {
  const files = new MemoryFiles();
  const world = await openOn(files);
  const log = await createLog(world, logId(0));
  appendMany(log, 3, { epoch: 1 });
  log.beginEpoch(4);
  await world.directory.flush();
  await world.directory.close();
  flip(files, segment(0), 80);
  const opened = await openOn(files);
  await repaired(opened.directory);
  expect((opened.directory.get(logId(0)) as PartitionLog).epochs.entries).toEqual([
    { epoch: 1, start: 0 },
    { epoch: 4, start: 3 },
  ]);
});

test("a preview of an already repaired log still reports the lost ranges", async () => {
  const { files, bases } = await written();
  flip(files, segment(bases[1] as number), 80);
  const { directory: opened } = await openOn(files);
  const { report } = await repaired(opened);
  expect(report).toMatchObject({ keptBatches: 39, lostRanges: [{ from: bases[1] }] });
  expect(await opened.previewRepair(logId(0))).toEqual(report);
});

// No batch CRC covers the leader epoch, so a repair must not trust one without other evidence. A
// corrupt, higher epoch would exceed the next leader's.
describe("a corrupt leader epoch after the last checkpoint", () => {
  const epochAtByte = 12;

  /** Writes seven batches after the checkpoint, and corrupts the fourth in journal and segment. */
  async function corrupted({
    wrongAt,
    isCheckpointLost = false,
  }: {
    readonly wrongAt: number;
    readonly isCheckpointLost?: boolean;
  }): Promise<LogDirectory> {
    const files = new MemoryFiles();
    const world = await openOn(files, { limits: { ...tinyLimits, journalFileBytes: 1 << 20 } });
    const log = await createLog(world, logId(0));
    for (let i = 0; i < 7; i++) {
      log.append(recordSetAt(i, { epoch: i < 2 ? 3 : 4 }));
      await world.directory.flush();
    }
    const disk = files.kill();
    const size = batchSizeAt(disk.bytesOf(segment(0)), 0);
    const bad = disk.bytesOf(segment(0)).slice(3 * size, 4 * size);
    const journal = `${directory}/journal-0`;
    flip(disk, journal, Buffer.from(disk.bytesOf(journal)).indexOf(bad) + 80);
    flip(disk, segment(0), 3 * size + 80);
    // Recovery may rewrite the batches, so the epoch is corrupted after the log has lost offline.
    const found = await openOn(disk);
    expect(found.directory.corruptLogs()).toHaveLength(1);
    await found.directory.close();
    flip(disk, segment(0), wrongAt * size + epochAtByte + 2);
    if (isCheckpointLost) disk.unlink(`${directory}/checkpoint`);
    return (await openOn(disk)).directory;
  }

  test.each([1, 2, 4, 5, 6])("in batch %i is corrected from the journal", async (wrongAt) => {
    const opened = await corrupted({ wrongAt });
    const { report } = await repaired(opened);
    expect(report).toMatchObject({ endOffset: 7, lostRanges: [{ from: 3, to: 4 }] });
    expect((opened.get(logId(0)) as PartitionLog).epochs.entries).toEqual([
      { epoch: 3, start: 0 },
      { epoch: 4, start: 2 },
    ]);
  });

  test.each([0, 1, 2, 4, 5, 6])(
    "in batch %i is corrected from its neighbours if the checkpoint is lost",
    async (at) => {
      const opened = await corrupted({ wrongAt: at, isCheckpointLost: true });
      await repaired(opened);
      const { epochs } = opened.get(logId(0)) as PartitionLog;
      expect(epochs.lastEpoch).toBe(4);
      expect(epochs.entries.every(({ epoch }) => epoch === 3 || epoch === 4)).toBe(true);
    },
  );
});

test("a corrupt log keeps a log start that only the journal recorded", async () => {
  const { files, bases } = await written();
  const start = (bases[1] as number) + 1;
  const world = await openOn(files);
  await (world.directory.get(logId(0)) as PartitionLog).raiseLogStart(start);
  const disk = files.kill();
  await disk.remove(segment(bases[2] as number));
  const again = await openOn(disk);
  const { report } = await repaired(again.directory);
  expect(report).toMatchObject({ logStart: start, lostRanges: [{ from: bases[2] }] });
});

test.each([1, 2, 3, 4])("a repair keeps batches that only the journal held (%i)", async (seed) => {
  const { files, bases } = await written();
  const world = await openOn(files);
  appendMany(world.directory.get(logId(0)) as PartitionLog, 20, { epoch: 3 });
  await world.directory.flush();
  const disk = files.losePower(new Prng(seed));
  await disk.remove(segment(bases[1] as number));
  await openOn(disk); // This starts a new journal.
  const again = await openOn(disk.losePower(new Prng(seed)));
  const { report } = await repaired(again.directory);
  expect(report).toMatchObject({ lostRanges: [{ from: bases[1], to: bases[2] }], endOffset: 60 });
});
