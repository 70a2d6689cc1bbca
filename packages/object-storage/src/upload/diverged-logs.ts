import type { Offset } from "@sordini/base";
import type { RemotePointer } from "@sordini/model";
import type { PartitionLog } from "@sordini/storage";

/** Returns the offset at which the next upload begins. */
export function uploadStartOf({ logStart, end }: Pick<RemotePointer, "logStart" | "end">): Offset {
  return Math.max(logStart, end);
}

/** Returns true if the log ends below the end of its copy, or has other records there. */
export function hasDiverged(log: PartitionLog, pointer: RemotePointer): boolean {
  const { logStart, end, lastEpoch, isTiered } = pointer;
  if (log.logEnd < uploadStartOf(pointer)) return true;
  // An empty copy has no epoch to compare, and replacing it costs nothing.
  if (end <= logStart) return !isTiered && log.logStart < logStart;
  return end > log.logStart && log.epochs.epochOf(end - 1) !== lastEpoch;
}
