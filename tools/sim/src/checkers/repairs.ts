import type { NodeId, Offset } from "@sordini/base";
import type { PartitionLog } from "@sordini/storage";
import type { MemoryFiles } from "@sordini/storage-testing";
import {
  type CorruptRange,
  findMissingRange,
  inspectSegments,
  inspectSidecars,
} from "./segment-files.ts";

/** An open log, and the disk that holds it. */
export interface StoredLog {
  readonly nodeId: NodeId;
  readonly files: MemoryFiles;
  readonly log: PartitionLog;
}

/** What the simulator knows about the other copies of a log's batches. */
interface Copies {
  /** The partition's logs on the other running brokers. */
  readonly others: readonly StoredLog[];
  /** The true high watermark. */
  readonly committedEnd: Offset;
  readonly isr: readonly NodeId[];
}

/**
 * Describes the corruption in a log's files that its broker still has to repair (I77).
 *
 * A range is beyond repair if no other disk has its batches, for example because a bit flipped
 * before they were replicated. That is no excuse if they are committed and another replica is in
 * sync, since that one must have them. The other ranges of the same segment must still be repaired.
 */
export function findUnrepaired({ nodeId, files, log }: StoredLog, copies: Copies): string[] {
  const hasOtherInSync = copies.isr.some((id) => id !== nodeId);
  const isRepairable = (range: CorruptRange) =>
    (hasOtherInSync && range.from < copies.committedEnd) ||
    copies.others.some((other) => hasCopy(other, range, log));
  const { batches, corruptRanges } = inspectSegments(files, log);
  // A file that is too short has no corrupt bytes if it ends between two batches.
  const missing = corruptRanges.length === 0 ? findMissingRange(log, batches) : null;
  if (missing !== null && isRepairable(missing)) return [missing.problem];
  // An index or a checksum is computed from all batches of its segment, so it is repaired last.
  const sidecars = inspectSidecars(files, log).filter(({ segmentPath }) =>
    corruptRanges.every(({ path }) => path !== segmentPath),
  );
  return [...corruptRanges.filter(isRepairable), ...sidecars].map(({ problem }) => problem);
}

function hasCopy(other: StoredLog, { from, to }: CorruptRange, { epochs }: PartitionLog): boolean {
  return inspectSegments(other.files, other.log).batches.some(
    ({ baseOffset, nextOffset, leaderEpoch }) =>
      baseOffset < to && from < nextOffset && leaderEpoch === epochs.epochOf(nextOffset - 1),
  );
}
