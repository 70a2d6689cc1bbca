import type { Offset } from "@sordini/base";
import { segmentOffsetsLimit } from "../limits.ts";
import { pageBytes } from "../log/bad-sectors.ts";

// No CRC covers a batch's base offset, and a disk can write valid batches to the wrong place. A
// repair therefore looks at a whole file before it decides which offsets its batches have.

/** Intact batches that are adjacent in a file, and whose offsets continue each other. */
export interface BatchRun {
  readonly startByte: number;
  readonly endByte: number;
  readonly batches: number;
  /** The first offset, which may be any number until the run is placed. */
  readonly from: Offset;
  readonly offsets: number;
}

/** What is known about a segment file without reading it. */
export interface SegmentBounds {
  readonly sizeBytes: number;
  readonly from: Offset;
  /** No batch may end after this offset. */
  readonly to: Offset;
  /** Where the file should end. After a corrupt journal, the last segment may end later. */
  readonly knownEnd: Offset;
}

/**
 * Returns the runs to keep, in the order of the file and with their true offsets. The runs with the
 * best evidence are placed first, and each other run must fit between them.
 *
 * For example, a file for offsets 0 to 9 claims 0-2, 259, 4-5, 9001-9002 and 8-9. The first and the
 * last run match the file's ends, and 4-5 fits between them. 9001-9002 does not, and is dropped.
 * 259 is a single batch directly behind 2, so it is corrected to 3.
 */
export function placeRuns(runs: readonly BatchRun[], bounds: SegmentBounds): BatchRun[] {
  const start = { startByte: -1, endByte: 0, batches: 0, from: bounds.from, offsets: 0 };
  const placed: BatchRun[] = [start];
  const byEvidence = (a: BatchRun, b: BatchRun) =>
    weightOf(b) - weightOf(a) || rankOf(a, bounds) - rankOf(b, bounds) || b.batches - a.batches;
  for (const run of runs.toSorted(byEvidence)) {
    const index = placed.findLastIndex(({ startByte }) => startByte < run.startByte);
    const [before = start, after] = placed.slice(index, index + 2);
    const from = firstOffsetOf(run, { before, after }, bounds);
    if (from === undefined || from < endOf(before)) continue;
    if (from + run.offsets > (after?.from ?? bounds.to)) continue;
    placed.splice(index + 1, 0, { ...run, from });
  }
  return placed.slice(1);
}

/**
 * A run that is longer than a page outweighs every shorter run, whatever their ranks. Otherwise one
 * misplaced page that happens to match an end of the file could displace all other batches.
 */
function weightOf({ startByte, endByte, batches }: BatchRun): number {
  return batches > 1 && endByte - startByte > pageBytes ? endByte - startByte : 0;
}

/** A lower rank means better evidence. */
function rankOf(run: BatchRun, { from, knownEnd, sizeBytes }: SegmentBounds): number {
  if (run.startByte === 0 && run.from === from) return 0;
  if (run.endByte === sizeBytes && endOf(run) === knownEnd) return 1;
  return run.batches > 1 && run.from <= knownEnd ? 2 : 3;
}

/** Returns undefined if the run's offsets are in doubt. */
function firstOffsetOf(
  run: BatchRun,
  { before, after }: { readonly before: BatchRun; readonly after: BatchRun | undefined },
  { knownEnd, sizeBytes }: SegmentBounds,
): Offset | undefined {
  const isAdjacent = before.endByte === run.startByte;
  if (run.batches > 1) {
    const jumps = isAdjacent && run.from > Math.max(knownEnd, endOf(before));
    return jumps ? undefined : run.from;
  }
  // A log has no offset gaps (I77), so an adjacent run outweighs the claim of a single batch.
  if (isAdjacent) return endOf(before);
  if (after?.startByte === run.endByte) return after.from - run.offsets;
  if (run.from - endOf(before) > segmentOffsetsLimit) return undefined;
  if (after !== undefined || endOf(before) >= knownEnd) return run.from;
  // This is the last batch so far, so only the known end can contradict it.
  const isPlausible = run.endByte === sizeBytes ? endOf(run) === knownEnd : endOf(run) <= knownEnd;
  return isPlausible ? run.from : undefined;
}

/** Returns the offset after a run. */
export function endOf({ from, offsets }: BatchRun): Offset {
  return from + offsets;
}
