import { Prng } from "@sordini/base";
import { batchSizeAt, iterateBatches } from "@sordini/records";
import type { MemoryFiles } from "@sordini/storage-testing";
import * as fc from "fast-check";
import { expect, inject, test } from "vitest";
import { LogCorruptError } from "../src/index.ts";
import type { SegmentedLog } from "../src/log/segmented-log.ts";
import { compaction } from "./cleaning-world.ts";
import { oneSegment, sourceOf, verify } from "./corruption-world.ts";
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
  tinyLimits,
} from "./world.ts";

const batchCount = 16;
const batchBytes = batchAt(0).length;

// Deleted batches and compaction both make a repair rewrite the segment instead of overwriting it.
const layouts = fc.record({
  isSealed: fc.boolean(),
  isCompacted: fc.boolean(),
  logStart: fc.nat(6),
  batchesPerBlock: fc.constantFrom(1, 4, batchCount),
});
const faults = fc.record({
  kind: fc.constantFrom("flip", "flip", "flip", "zero", "shorten"),
  batch: fc.nat(batchCount - 1),
  // A batch's own CRC does not cover its first 17 bytes, so they are chosen more often.
  byte: fc.oneof(fc.nat(16), fc.nat(batchBytes - 1)),
  bit: fc.nat(7),
  length: fc.integer({ min: 1, max: 2 * batchBytes }),
});
const steps = fc.oneof(
  faults,
  fc.record({ kind: fc.constant("repair"), choice: fc.nat(7) }),
  fc.record({ kind: fc.constantFrom("read", "append", "restart", "kill", "power loss") }),
);
type ValueOf<T> = T extends fc.Arbitrary<infer Value> ? Value : never;
type Layout = ValueOf<typeof layouts>;
type Fault = ValueOf<typeof faults>;
type Replica = Awaited<ReturnType<typeof open>>;

test("a segment with several faults serves only original records, and is repaired", async () => {
  const firstFaults = fc.array(faults, { minLength: 2, maxLength: 4 });
  const property = fc.property(layouts, firstFaults, fc.array(steps), check);
  await fc.assert(property, { numRuns: 40 * inject("runsFactor") });
});

async function check(layout: Layout, first: Fault[], later: ValueOf<typeof steps>[]) {
  const source = await create(layout);
  let own = await create(layout);
  const repair = async (choice: number) => {
    const ranges = await verify(own.log);
    const range = ranges[choice % ranges.length];
    if (range !== undefined) await own.log.integrity.repair(range, [sourceOf(source.log)]);
    return range !== undefined;
  };
  for (const [index, step] of [...first, ...later].entries()) {
    if ("batch" in step) await corrupt(own, step);
    else if (step.kind === "repair") await repair(step.choice);
    else if (step.kind === "read") await expectOriginalReads(own);
    else if (step.kind === "append") await Promise.all([append(own, 1), append(source, 1)]);
    else if (step.kind === "kill") own = await open(own.files.kill(), layout);
    else if (step.kind === "restart") own = await restart(own, layout);
    else own = await open(own.files.losePower(new Prng(index)), layout);
  }
  for (let round = 0; round < own.log.logEnd; round++) {
    await expectOriginalReads(own);
    if (!(await repair(round))) break;
  }
  expect(await verify(own.log)).toEqual([]);
  own = await restart(own, layout);
  expect(await verify(own.log)).toEqual([]);
  expect(batchesOf(await readAll(own.log))).toEqual(batchesOf(await readAll(source.log)));
}

async function create(layout: Layout): Promise<Replica> {
  const replica = await open(memoryFiles(), layout);
  await append(replica, batchCount);
  if (layout.isSealed) replica.log.contents.segments.roll();
  await append(replica, 1);
  await replica.log.raiseLogStart(layout.logStart);
  // Without this restart, recovery would undo the faults by replaying the journal.
  return restart(replica, layout);
}

async function open(files: MemoryFiles, { isCompacted, batchesPerBlock }: Layout) {
  const settings = {
    ...config,
    ...oneSegment,
    compaction: isCompacted ? compaction : null,
    indexIntervalBytes: batchesPerBlock * batchBytes,
  };
  const limits = { ...tinyLimits, tailBytesMax: 0 };
  // Recovery accepts a short sealed segment only if there is a listener for corrupt reads.
  const events = { onProgress() {}, onOffline() {}, onCorruptRead() {} };
  const opened = await openOn(files, { config: settings, limits, events });
  expect(opened.directory.corruptLogs()).toEqual([]);
  const log = opened.directory.get(logId(0)) ?? (await createLog(opened, logId(0), settings));
  return { files, directory: opened.directory, log: log as SegmentedLog };
}

async function restart({ directory, files }: Replica, layout: Layout): Promise<Replica> {
  await directory.close();
  return open(files, layout);
}

async function append({ log, directory }: Replica, count: number): Promise<void> {
  appendMany(log, count);
  await directory.flush();
}

async function corrupt({ files, log }: Replica, fault: Fault): Promise<void> {
  const { path } = log.contents.segments.all[0]!;
  const bytes = files.bytesOf(path);
  const position = fault.batch * batchBytes + fault.byte;
  if (position >= bytes.length) return;
  const file = await files.open(path, "write");
  if (fault.kind === "flip") {
    await file.write([Uint8Array.of(bytes[position]! ^ (1 << fault.bit))], position);
  } else if (fault.kind === "zero") {
    await file.write([new Uint8Array(Math.min(fault.length, bytes.length - position))], position);
  } else if (log.contents.segments.active.baseOffset === batchCount) {
    // Recovery marks the whole log as corrupt if the active segment is too short.
    await file.truncate(position);
  }
  await file.sync();
  await file.close();
}

/** Checks that a read at each offset either returns the original batches or rejects. */
async function expectOriginalReads({ log }: Replica): Promise<void> {
  for (let offset = log.logStart; offset < log.logEnd; offset++) {
    try {
      const result = await log.read({ offset, end: log.logEnd, bytesMax: 3 * batchBytes });
      const length = Math.max(1, result.nextOffset - offset);
      const original = concatenated(Array.from({ length }, (_, i) => batchAt(offset + i)));
      expect(batchesOf(concatenated(result.recordSets))).toEqual(batchesOf(original));
    } catch (error) {
      if (!(error instanceof LogCorruptError)) throw error;
    }
  }
}

/** Returns each batch as a string, which is faster to compare than bytes. */
function batchesOf(bytes: Uint8Array): string[] {
  return [...iterateBatches(bytes)].map(({ position }) =>
    Buffer.from(bytes.subarray(position, position + batchSizeAt(bytes, position))).toString("hex"),
  );
}
