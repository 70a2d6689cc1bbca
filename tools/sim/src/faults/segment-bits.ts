import { viewOf } from "@sordini/base";
import { batchLengthAtByte, batchLengthEndsAtByte } from "@sordini/records";
import { logDirectoryName } from "@sordini/storage";
import type { Chance } from "../chance.ts";
import { logDirectory, type SimNode } from "../cluster/sim-node.ts";

/** A byte of a segment file, and the value that it has once one of its bits has flipped. */
export interface BitFlip {
  readonly path: string;
  readonly position: number;
  readonly value: number;
}

/** Returns the directory of the log that has a file at `path`, unless it is quarantined. */
export function logPathOf(path: string): string | undefined {
  return /^(\/logs\/[\w-]{22}-\d+)\//.exec(path)?.[1];
}

/**
 * Chooses a bit in a segment of a running node, in the log at `logPath` if that is given. Half of
 * the time it prefers a segment that the cleaner has written. Returns null if it finds none.
 */
export function drawBitFlip(node: SimNode, chance: Chance, logPath?: string): BitFlip | null {
  const { files } = node.disk;
  const isCandidate = (path: string) => {
    const owner = logPathOf(path);
    if (owner === undefined || (logPath !== undefined && owner !== logPath)) return false;
    return path.endsWith(".log") && files.bytesOf(path).length > 0;
  };
  const segments = files.paths().filter(isCandidate);
  if (segments.length === 0) return null;
  const cleaned = segments.filter((path) => /\d\.\d+\.log$/.test(path));
  const path = chance.pick(cleaned.length > 0 && chance.isHit(0.5) ? cleaned : segments);
  const bytes = files.bytesOf(path);
  const position = chance.between(0, bytes.length - 1);
  // No checksum covers a batch's base offset. If a flipped bit moves the batch within a gap left by
  // the cleaner, the broker cannot detect it. This is a documented limit
  // (docs/operations/disk-failures.md).
  if (isInBaseOffset(bytes, position) && mayHaveGaps(node, path)) return null;
  return { path, position, value: (bytes[position] as number) ^ (1 << chance.between(0, 7)) };
}

function isInBaseOffset(segment: Uint8Array, position: number): boolean {
  for (let start = 0; start <= position; ) {
    if (position < start + batchLengthAtByte) return true;
    if (position < start + batchLengthEndsAtByte) return false;
    // The length is read as unsigned, so that the loop also ends if it is already corrupt.
    start += batchLengthEndsAtByte + viewOf(segment).getUint32(start + batchLengthAtByte);
  }
  return false;
}

/** A log without a role has not received its topic's settings yet, so it may be compacted. */
function mayHaveGaps({ broker }: SimNode, path: string): boolean {
  for (const { ref, log } of broker?.replicas ?? []) {
    if (`${logDirectory}/${logDirectoryName(ref)}` !== logPathOf(path)) continue;
    return log?.config.compaction !== null;
  }
  return true;
}
