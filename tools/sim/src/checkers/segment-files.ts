import { crc32c, type Epoch, type Offset, viewOf } from "@sordini/base";
import {
  batchLengthAtByte,
  batchLengthEndsAtByte,
  batchOverheadBytes,
  isBatchIntact,
  leaderEpochAt,
  magicAt,
  nextOffsetAt,
} from "@sordini/records";
import { logDirectoryName, parseSegmentName, type PartitionLog } from "@sordini/storage";
import type { MemoryFiles } from "@sordini/storage-testing";

// These functions read a log's files directly, so they never cause a repair.

/** The last bytes of a misdirected batch, by which the checkers recognize it on any disk. */
export const misdirectedMark = new TextEncoder().encode("ASTRAY\0");

export interface StoredBatch {
  readonly path: string;
  readonly position: number;
  readonly sizeBytes: number;
  readonly baseOffset: Offset;
  readonly nextOffset: Offset;
  readonly leaderEpoch: Epoch;
}

/** The bytes between two valid batches of a segment, and the offsets that they should hold. */
export interface CorruptRange {
  readonly path: string;
  readonly from: Offset;
  readonly to: Offset;
  readonly problem: string;
}

/** Returns a log's valid batches, and every corrupt range between them. */
export function inspectSegments(
  files: MemoryFiles,
  log: PartitionLog,
): { readonly batches: readonly StoredBatch[]; readonly corruptRanges: readonly CorruptRange[] } {
  const batches: StoredBatch[] = [];
  const corruptRanges: CorruptRange[] = [];
  const segments = segmentsOf(files, log).toSorted((a, b) => a.baseOffset - b.baseOffset);
  for (const [index, { path, baseOffset }] of segments.entries()) {
    let from = baseOffset;
    let position = 0;
    const addCorruptRange = (to: Offset): void => {
      const problem = `${path} has no valid batch for offset ${from} at byte ${position}`;
      corruptRanges.push({ path, from, to, problem });
    };
    for (const batch of intactBatchesIn(files, path)) {
      const isAdjacent = batch.position === position;
      const hasOffset = isAdjacent ? batch.baseOffset === from : batch.baseOffset > from;
      if (!hasOffset || !hasEpochOf(log, batch)) continue;
      if (!isAdjacent) addCorruptRange(batch.baseOffset);
      batches.push(batch);
      from = batch.nextOffset;
      position = batch.position + batch.sizeBytes;
    }
    if (position < files.bytesOf(path).length) {
      addCorruptRange(segments[index + 1]?.baseOffset ?? log.logEnd);
    }
  }
  return { batches, corruptRanges };
}

/** Returns true if no segment is corrupt, and no sealed one is truncated or missing. */
export function hasIntactSegments(files: MemoryFiles, log: PartitionLog): boolean {
  const { batches, corruptRanges } = inspectSegments(files, log);
  return corruptRanges.length === 0 && findMissingRange(log, batches) === null;
}

/** Returns the first offsets below the active segment that no valid batch has, or null. */
export function findMissingRange(
  log: PartitionLog,
  batches: readonly StoredBatch[],
): CorruptRange | null {
  let from = log.logStart;
  for (const each of batches) if (each.baseOffset <= from) from = Math.max(from, each.nextOffset);
  if (from >= log.activeSegmentBase) return null;
  const to = batches.find(({ baseOffset }) => baseOffset > from)?.baseOffset ?? log.logEnd;
  const path = directoryOf(log);
  return { path, from, to, problem: `${path} has no batch for offset ${from}` };
}

/** Returns the batches of a file whose CRC is right. It covers neither offset nor epoch. */
export function intactBatchesIn(files: MemoryFiles, path: string): StoredBatch[] {
  const bytes = files.bytesOf(path);
  const view = viewOf(bytes);
  const batches: StoredBatch[] = [];
  for (let position = 0; position + batchOverheadBytes <= bytes.length;) {
    const sizeBytes = intactSizeOf(bytes.subarray(position));
    if (sizeBytes !== null) {
      const baseOffset = Number(view.getBigInt64(position));
      const nextOffset = nextOffsetAt(bytes, position);
      const leaderEpoch = leaderEpochAt(bytes, position);
      batches.push({ path, position, sizeBytes, baseOffset, nextOffset, leaderEpoch });
    }
    position += sizeBytes ?? 1;
  }
  return batches;
}

/** Describes the missing or corrupt index files of a log's sealed segments. */
export function inspectSidecars(
  files: MemoryFiles,
  log: PartitionLog,
): { readonly segmentPath: string; readonly problem: string }[] {
  const paths = new Set(files.paths(directoryOf(log)));
  const sealed = segmentsOf(files, log).filter((each) => each.baseOffset < log.activeSegmentBase);
  return sealed.flatMap(({ path: segmentPath }) => {
    const path = segmentPath.replace(/log$/, "index");
    const isIntact = paths.has(path) && endsWithCrc(files.bytesOf(path));
    return isIntact ? [] : [{ segmentPath, problem: `${path} is missing or corrupt` }];
  });
}

function directoryOf({ id }: PartitionLog): string {
  return `/logs/${logDirectoryName(id)}`;
}

function segmentsOf(files: MemoryFiles, log: PartitionLog) {
  const directory = directoryOf(log);
  return files.paths(directory).flatMap((path) => {
    const name = parseSegmentName(path.slice(directory.length + 1));
    return name?.kind === "log" ? [{ path, baseOffset: name.baseOffset }] : [];
  });
}

function intactSizeOf(bytes: Uint8Array): number | null {
  const view = viewOf(bytes);
  const sizeBytes = view.getUint32(batchLengthAtByte) + batchLengthEndsAtByte;
  if (sizeBytes < batchOverheadBytes || sizeBytes > bytes.length) return null;
  if (!Number.isSafeInteger(Number(view.getBigUint64(0))) || magicAt(bytes, 0) !== 2) return null;
  const markAt = sizeBytes - misdirectedMark.length;
  if (misdirectedMark.every((byte, i) => byte === bytes[markAt + i])) return null;
  return isBatchIntact(bytes, 0, crc32c) ? sizeBytes : null;
}

function hasEpochOf(log: PartitionLog, { nextOffset, leaderEpoch }: StoredBatch): boolean {
  return nextOffset <= log.logStart || leaderEpoch === log.epochs.epochOf(nextOffset - 1);
}

function endsWithCrc(bytes: Uint8Array): boolean {
  if (bytes.length <= 4) return false;
  return viewOf(bytes).getUint32(bytes.length - 4) === crc32c(bytes.subarray(0, -4));
}
