import { type Failure, type Offset, startInParallel } from "@sordini/base";
import type { ReadableReplica } from "@sordini/broker/feature";
import { decodeRecord, type Job, type JobContent } from "@sordini/coordinators/scheduler";
import { iterateBatches, iterateRecords, recordBytesOf } from "@sordini/records";

/** The number of reads that run at a time for the jobs of one topic. */
const readsMax = 8;
/** Jobs whose offsets are at most this far apart are probably in the same or adjacent batches. */
const nearbyOffsets = 64;

/**
 * Reads the contents of committed jobs from the scheduler's log, by offset. A job has no entry if
 * compaction has removed it. It has a failure if its batch cannot be read.
 */
export async function readJobs(
  log: ReadableReplica,
  jobs: readonly Job[],
): Promise<ReadonlyMap<Offset, JobContent | Failure>> {
  const contents = new Map<Offset, JobContent | Failure>();
  const ranges: Offset[][] = [];
  for (const offset of jobs.map((job) => job.offset).sort((a, b) => a - b)) {
    const range = ranges.at(-1);
    if (range && offset - (range.at(-1) as Offset) <= nearbyOffsets) range.push(offset);
    else ranges.push([offset]);
  }
  const read = (range: Offset[]) => readRange(log, range, contents);
  await Promise.all(startInParallel(ranges.values(), Math.min(readsMax, ranges.length), read));
  return contents;
}

async function readRange(
  log: ReadableReplica,
  offsets: readonly Offset[],
  contents: Map<Offset, JobContent | Failure>,
): Promise<void> {
  const wanted = new Set(offsets);
  const end = (offsets.at(-1) as Offset) + 1;
  let readEnd = log.logStart;
  for (const offset of offsets) {
    if (offset < readEnd) continue;
    try {
      const bytesMax = wanted.size === 1 ? 1 : 64 * 1024;
      const read = log.read({ offset, bytesMax, end });
      const { recordSets, nextOffset } = read instanceof Promise ? await read : read;
      for (const bytes of recordSets) collect(bytes, wanted, contents);
      readEnd = nextOffset;
    } catch (error) {
      contents.set(offset, log.toReadError(error));
    }
  }
}

function collect(
  bytes: Uint8Array,
  wanted: Set<Offset>,
  contents: Map<Offset, JobContent | Failure>,
): void {
  for (const batch of iterateBatches(bytes)) {
    for (const view of iterateRecords(recordBytesOf(bytes, batch), batch.header)) {
      if (wanted.size === 0) return;
      if (!wanted.delete(view.offset) || view.key === null || view.value === null) continue;
      // The copy lets the rest of the batch be freed.
      const value = new Uint8Array(view.value);
      const record = decodeRecord({ key: view.key, value });
      if (record.kind === "job" && record.value !== null) contents.set(view.offset, record.value);
    }
  }
}
