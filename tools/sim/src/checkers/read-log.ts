import type { Offset } from "@sordini/base";
import { LogClosedError, type PartitionLog } from "@sordini/storage";

export interface OffsetRange {
  readonly from: Offset;
  readonly to: Offset;
}

const readBytes = 1_048_576;

/**
 * Returns the batches in the range, or null if the log lacks a part of it. That happens when
 * retention or a truncation removes batches during the read, or when a move removes the replica.
 */
export async function readRecordSets(
  log: PartitionLog,
  range: OffsetRange,
): Promise<Uint8Array[] | null> {
  try {
    return await readWhileOpen(log, range);
  } catch (error) {
    if (error instanceof LogClosedError) return null;
    throw error;
  }
}

async function readWhileOpen(
  log: PartitionLog,
  { from, to }: OffsetRange,
): Promise<Uint8Array[] | null> {
  const recordSets: Uint8Array[] = [];
  let offset = from;
  while (offset < to) {
    if (offset < log.logStart || offset >= log.logEnd) return null;
    const read = await log.read({ offset, bytesMax: readBytes, end: Math.min(to, log.logEnd) });
    if (read.nextOffset <= offset) return null;
    recordSets.push(...read.recordSets);
    offset = read.nextOffset;
  }
  return recordSets;
}
