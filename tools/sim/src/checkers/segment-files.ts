import { crc32c, type Offset, viewOf } from "@sordini/base";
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

export interface StoredBatch {
  readonly path: string;
  readonly position: number;
  readonly sizeBytes: number;
  readonly baseOffset: Offset;
  readonly nextOffset: Offset;
}

/** Returns a log's valid batches, and describes the first invalid one of each segment. */
export function inspectSegments(
  files: MemoryFiles,
  log: PartitionLog,
): { readonly batches: readonly StoredBatch[]; readonly problems: readonly string[] } {
  const batches: StoredBatch[] = [];
  const problems: string[] = [];
  for (const { path, baseOffset: segmentBase } of segmentsOf(files, log)) {
    const bytes = files.bytesOf(path);
    let baseOffset = segmentBase;
    for (let position = 0; position < bytes.length; ) {
      const sizeBytes = validSizeOf(bytes.subarray(position), baseOffset, log);
      if (sizeBytes === null) {
        problems.push(`${path} has no valid batch for offset ${baseOffset} at byte ${position}`);
        break;
      }
      const nextOffset = nextOffsetAt(bytes, position);
      batches.push({ path, position, sizeBytes, baseOffset, nextOffset });
      position += sizeBytes;
      baseOffset = nextOffset;
    }
  }
  return { batches, problems };
}

/** Describes the missing or corrupt index and checksum files of a log's sealed segments. */
export function inspectSidecars(files: MemoryFiles, log: PartitionLog): string[] {
  const paths = new Set(files.paths());
  const sealed = segmentsOf(files, log).filter((each) => each.baseOffset < log.activeSegmentBase);
  return sealed
    .flatMap(({ path }) =>
      ["index", "timeindex", "checksum"].map((kind) => path.replace(/log$/, kind)),
    )
    .filter((path) => !paths.has(path) || !endsWithCrc(files.bytesOf(path)))
    .map((path) => `${path} is missing or corrupt`);
}

function segmentsOf(files: MemoryFiles, log: PartitionLog) {
  const prefix = `/logs/${logDirectoryName(log.id)}/`;
  return files.paths().flatMap((path) => {
    const name = path.startsWith(prefix) ? parseSegmentName(path.slice(prefix.length)) : undefined;
    return name?.kind === "log" ? [{ path, baseOffset: name.baseOffset }] : [];
  });
}

function validSizeOf(bytes: Uint8Array, baseOffset: Offset, log: PartitionLog): number | null {
  if (bytes.length < batchOverheadBytes) return null;
  const view = viewOf(bytes);
  const sizeBytes = view.getUint32(batchLengthAtByte) + batchLengthEndsAtByte;
  if (sizeBytes < batchOverheadBytes || sizeBytes > bytes.length) return null;
  if (view.getBigInt64(0) !== BigInt(baseOffset) || magicAt(bytes, 0) !== 2) return null;
  if (!isBatchIntact(bytes, 0, crc32c)) return null;
  const last = nextOffsetAt(bytes, 0) - 1;
  const hasEpoch = last < log.logStart || leaderEpochAt(bytes, 0) === log.epochs.epochOf(last);
  return hasEpoch ? sizeBytes : null;
}

function endsWithCrc(bytes: Uint8Array): boolean {
  if (bytes.length <= 4) return false;
  return viewOf(bytes).getUint32(bytes.length - 4) === crc32c(bytes.subarray(0, -4));
}
