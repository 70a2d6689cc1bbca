import { isFailure } from "@sordini/base";
import { baseOffsetAt, batchSizeAt, nextOffsetAt } from "@sordini/records";
import { MemoryFiles } from "@sordini/storage-testing";
import * as fc from "fast-check";
import { expect, inject, test } from "vitest";
import type { PartitionLog, RepairReport } from "../src/index.ts";
import {
  batchAt,
  concatenated,
  createLog,
  logId,
  type Opened,
  openOn,
  readAll,
  recordSetAt,
} from "./world.ts";

// Compaction leaves offset gaps within batches, and the log also accepts gaps between them. A read
// at such an offset returns the next batch, and recovery must not treat a gap as data loss.

/** A batch, with the sizes of the gaps before it and within it. */
interface Sparse {
  readonly before: number;
  readonly records: number;
  readonly inside: number;
  readonly beginsAppend: boolean;
  readonly beginsEpoch: boolean;
}

const sparse: fc.Arbitrary<Sparse> = fc.record({
  before: fc.nat(9),
  records: fc.integer({ min: 1, max: 3 }),
  inside: fc.nat(9),
  beginsAppend: fc.boolean(),
  beginsEpoch: fc.boolean(),
});
const sparseLog = fc.array(sparse, { minLength: 1, maxLength: 30 });
/** No broker writes a gap between batches (I77), so a repair takes one for a corrupt offset. */
const compactedLog = sparseLog.map((layout) => layout.map((batch) => ({ ...batch, before: 0 })));

/** Segments of about three batches. */
const settings = { segmentBytesMax: 500 };

interface Filled {
  readonly files: MemoryFiles;
  readonly world: Opened;
  readonly log: PartitionLog;
  readonly batches: readonly Uint8Array[];
}

async function filled(layout: readonly Sparse[]): Promise<Filled> {
  const files = new MemoryFiles();
  const world = await openOn(files);
  const log = await createLog(world, logId(0), settings);
  const batches: Uint8Array[] = [];
  let pending: Uint8Array[] = [];
  let epoch = 0;
  const append = (): void => {
    const bytes = concatenated(pending);
    const last = pending.at(-1);
    if (last === undefined) return;
    log.append({ bytes, baseOffset: log.logEnd, nextOffset: nextOffsetAt(last, 0) });
    pending = [];
  };
  for (const { before, records, inside: gapOffsets, beginsAppend, beginsEpoch } of layout) {
    if (beginsAppend) append();
    if (beginsEpoch) epoch += 1;
    const end = pending.at(-1) === undefined ? log.logEnd : nextOffsetAt(pending.at(-1)!, 0);
    const batch = batchAt(end + before, { records, gapOffsets, epoch });
    batches.push(batch);
    pending.push(batch);
  }
  append();
  await world.directory.flush();
  return { files, world, log, batches };
}

/** Returns the disk as a kill would leave it now. */
function imageOf(files: MemoryFiles): MemoryFiles {
  return new MemoryFiles(files.image());
}

async function opened(files: MemoryFiles): Promise<PartitionLog> {
  const { directory } = await openOn(files);
  expect(directory.corruptLogs()).toEqual([]);
  return directory.get(logId(0)) as PartitionLog;
}

/** Returns the running log, a copy recovered after a kill, and a copy after a clean restart. */
async function allCopies({ files, log }: Filled): Promise<readonly PartitionLog[]> {
  const recovered = await opened(imageOf(files));
  const copy = imageOf(files);
  await (await openOn(copy)).directory.close();
  return [log, recovered, await opened(copy)];
}

test("a read at any offset starts with the first batch that ends after it", async () => {
  const check = async (layout: readonly Sparse[]): Promise<void> => {
    const whole = await filled(layout);
    for (const log of await allCopies(whole)) {
      expect(log.epochs.entries).toEqual(whole.log.epochs.entries);
      for (let offset = 0; offset < log.logEnd; offset++) {
        const { recordSets } = await log.read({ offset, bytesMax: 1, end: log.logEnd });
        expect(recordSets).toEqual([
          whole.batches.find((batch) => nextOffsetAt(batch, 0) > offset),
        ]);
      }
    }
  };
  await fc.assert(fc.property(sparseLog, check), { numRuns: 20 * inject("runsFactor") });
});

// A follower with records of epoch 1 in the gap has uncommitted records. A leader that copied the
// compacted log must be able to tell it to truncate them (I20).
test("an offset gap belongs to the later epoch", async () => {
  const files = new MemoryFiles();
  const world = await openOn(files);
  const log = await createLog(world, logId(0));
  log.append(recordSetAt(0, { epoch: 1 }));
  log.append({ bytes: batchAt(5, { epoch: 2 }), baseOffset: 1, nextOffset: 6 });
  await world.directory.flush();
  for (const { epochs, logEnd } of [log, await opened(imageOf(files))]) {
    expect(epochs.endOf({ epoch: 1, logEnd })).toEqual({ epoch: 1, end: 1 });
  }
});

test("a timestamp lookup finds each batch", async () => {
  const check = async (layout: readonly Sparse[]): Promise<void> => {
    const whole = await filled(layout);
    for (const log of await allCopies(whole)) {
      for (const batch of whole.batches) {
        const offset = baseOffsetAt(batch, 0);
        const found = await log.offsetForTimestamp(1000 + offset);
        expect(found).toEqual({ offset, timestampMs: 1000 + offset });
      }
    }
  };
  await fc.assert(fc.property(sparseLog, check), { numRuns: 5 * inject("runsFactor") });
});

test("a truncation keeps the batches that end at or before its offset", async () => {
  const check = async (layout: readonly Sparse[], fraction: number): Promise<void> => {
    const { files, world, log, batches } = await filled(layout);
    const offset = Math.floor(log.logEnd * fraction);
    const kept = batches.filter((batch) => nextOffsetAt(batch, 0) <= offset);
    await log.truncateTo(offset);
    expect(log.logEnd).toBe(kept.length === 0 ? 0 : nextOffsetAt(kept.at(-1)!, 0));
    const next = recordSetAt(log.logEnd, { epoch: 99 });
    log.append(next);
    await world.directory.flush();
    for (const each of [log, await opened(imageOf(files))]) {
      expect(await readAll(each)).toEqual(concatenated([...kept, next.bytes]));
      expect(each.epochs.entries).toEqual(log.epochs.entries);
    }
  };
  const fraction = fc.double({ min: 0, max: 0.999, noNaN: true });
  await fc.assert(fc.property(sparseLog, fraction, check), {
    numRuns: 35 * inject("runsFactor"),
  });
});

test("a repair does not report a gap within a batch as a loss", async () => {
  const check = async (layout: readonly Sparse[]): Promise<void> => {
    const { files, log, batches } = await filled(layout);
    const { directory } = await openOn(imageOf(files));
    const repaired = await directory.repair(logId(0));
    if (isFailure<{ report: RepairReport; quarantinePath: string }>(repaired)) throw new Error();
    expect(repaired.report).toMatchObject({ endOffset: log.logEnd, lostRanges: [] });
    const repairedLog = directory.get(logId(0)) as PartitionLog;
    expect(await readAll(repairedLog)).toEqual(concatenated(batches));
    expect(repairedLog.epochs.entries).toEqual(log.epochs.entries);
  };
  await fc.assert(fc.property(compactedLog, check), { numRuns: 15 * inject("runsFactor") });
});

test("a repair of a log with gaps loses only the corrupt batch", async () => {
  const check = async (layout: readonly Sparse[], pick: number): Promise<void> => {
    const { files, world, batches } = await filled(layout);
    await world.directory.close();
    const at = pick % batches.length;
    const corrupted = batches[at] as Uint8Array;
    const path = files
      .paths()
      .find(
        (each) => each.endsWith(".log") && indexIn(files.bytesOf(each), corrupted) >= 0,
      ) as string;
    const bytes = files.bytesOf(path).slice();
    const position = indexIn(bytes, corrupted);
    bytes[position + batchSizeAt(corrupted, 0) - 1]! ^= 1;
    files.plant(path, bytes);
    const { directory } = await openOn(files);
    const report = (await directory.previewRepair(logId(0))) as RepairReport;
    const from = at === 0 ? 0 : nextOffsetAt(batches[at - 1]!, 0);
    expect(report).toMatchObject({ keptBatches: batches.length - 1, lostRanges: [{ from }] });
    expect(report.lostRanges[0]?.to).toBeGreaterThanOrEqual(nextOffsetAt(corrupted, 0));
  };
  await fc.assert(fc.property(compactedLog, fc.nat(), check), {
    numRuns: 15 * inject("runsFactor"),
  });
});

function indexIn(bytes: Uint8Array, part: Uint8Array): number {
  return Buffer.from(bytes).indexOf(part);
}
