import type { EpochHistory, Offset } from "@sordini/base";
import type { LogId } from "@sordini/storage";
import type { MemoryFiles } from "@sordini/storage-testing";
import { intactBatchesIn } from "./segment-files.ts";

/** Offsets of a partition that were committed, and the epochs in which they were written. */
export interface CommittedRange {
  readonly id: LogId;
  readonly from: Offset;
  readonly to: Offset;
  readonly epochs: EpochHistory;
}

/**
 * Returns the first offset whose committed batch is neither in a log nor in a quarantine of these
 * disks, or null (I80). A batch of another epoch at the same offset holds other records.
 */
export function findDestroyedOffset(
  disks: readonly MemoryFiles[],
  { id, from, to, epochs }: CommittedRange,
): Offset | null {
  const segmentPattern = new RegExp(`/${id.topicId}-${id.partition}\\D.*\\.log$`);
  const batches = disks.flatMap((files) =>
    files
      .paths()
      .filter((path) => segmentPattern.test(path) && !/(\.tmp|-delete)\//.test(path))
      .flatMap((path) => intactBatchesIn(files, path)),
  );
  let end = from;
  for (const batch of batches.toSorted((a, b) => a.baseOffset - b.baseOffset)) {
    const isCommitted = batch.leaderEpoch === epochs.epochOf(batch.nextOffset - 1);
    if (isCommitted && batch.baseOffset <= end) end = Math.max(end, batch.nextOffset);
  }
  return end < to ? end : null;
}
