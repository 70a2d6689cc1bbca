// The pure rule by which a disk gives up its surplus: the records that have passed the default
// `retention.ms`, and stay only while there is space (I113, docs/design/compaction.md#surplus).

import type { Offset } from "@sordini/base";
import type { ExpiredSegment } from "@sordini/storage";

/** The surplus goes while a disk is fuller than this, as `df` counts it. */
const usedFractionMax = 0.7;
/** From this use of a disk on, health warns the readers of its surplus. */
const warningUsedFraction = 0.6;
/** A surplus of up to this part of the free space stays, because deleting it would not help. */
const negligibleFraction = 0.01;
const negligibleBytesMin = 64 * 1024;
/**
 * One round frees only this part of the excess. Other brokers and directories may share the disk,
 * and each of them sees the whole excess.
 */
const excessFractionPerRound = 0.25;
/** Whatever is above this use goes in one round, because writes are about to fail. */
const urgentFraction = 0.85;

/** A disk, and the surplus segments of each of its logs, oldest first. */
export interface SurplusDisk<Log> {
  readonly capacityBytes: number;
  readonly freeBytes: number;
  readonly surplus: ReadonlyMap<Log, readonly ExpiredSegment[]>;
}

/**
 * Returns the new start of each log that must give up records in this round. The log with the most
 * surplus always gives the next segment. If the round frees 100 bytes, and two logs have five and
 * two segments of 50 bytes, the first gives two segments and the second none.
 */
export function planRelease<Log>(disk: SurplusDisk<Log>): Map<Log, Offset> {
  const excessBytes = bytesAbove(disk, usedFractionMax);
  const stepBytes = Math.max(
    excessBytes * excessFractionPerRound,
    bytesAbove(disk, urgentFraction),
  );
  let wantedBytes = Math.min(stepBytes, significantBytes(disk));
  const starts = new Map<Log, Offset>();
  if (wantedBytes <= 0) return starts;
  const ranked = [];
  for (const [log, segments] of disk.surplus) {
    const totalBytes = sizeOf(segments);
    let earlierBytes = 0;
    for (const { end, sizeBytes } of segments) {
      if (earlierBytes >= wantedBytes) break;
      ranked.push({ log, end, sizeBytes, surplusBytes: totalBytes - earlierBytes });
      earlierBytes += sizeBytes;
    }
  }
  ranked.sort((a, b) => b.surplusBytes - a.surplusBytes);
  for (const { log, end, sizeBytes } of ranked) {
    if (wantedBytes <= 0) break;
    starts.set(log, end);
    wantedBytes -= sizeBytes;
  }
  return starts;
}

/** Returns whether deleting the disk's surplus would make a difference. */
export function hasSignificantSurplus(disk: SurplusDisk<unknown>): boolean {
  return significantBytes(disk) > 0;
}

/** Returns whether the disk is so full that it may soon have to give up its surplus. */
export function isFilling(disk: SurplusDisk<unknown>): boolean {
  return bytesAbove(disk, warningUsedFraction) > 0;
}

/** Returns whether the disk is too full to wait for a backup's uploads. */
export function isUrgent(disk: SurplusDisk<unknown>): boolean {
  return bytesAbove(disk, urgentFraction) > 0;
}

/** Adds up the sizes of segments. */
export function sizeOf(segments: readonly ExpiredSegment[]): number {
  return segments.reduce((sum, { sizeBytes }) => sum + sizeBytes, 0);
}

function bytesAbove({ capacityBytes, freeBytes }: SurplusDisk<unknown>, fraction: number): number {
  return capacityBytes - freeBytes - capacityBytes * fraction;
}

/** Returns by how much the disk's surplus exceeds a negligible one. */
function significantBytes({ freeBytes, surplus }: SurplusDisk<unknown>): number {
  const totalBytes = surplus.values().reduce((sum, segments) => sum + sizeOf(segments), 0);
  return totalBytes - Math.max(negligibleBytesMin, freeBytes * negligibleFraction);
}
