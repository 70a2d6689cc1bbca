// The parts of a shape that describe the disks and the limits of the log directories.

import { defaultLimits, type StorageLimits } from "@sordini/storage";
import type { Chance } from "@sordini/toolkit/chance";
import type { IoMs, SyncMs } from "./sim-disk.ts";

export const shortTailBytes = 500;

export function drawStorage(chance: Chance): Partial<StorageLimits> {
  const limits = {
    journalFileCount: chance.pick([2, 3, 4]),
    journalFileBytes: chance.pick([4, 16, 32, 64]) << 10,
    groupBytesMax: chance.pick([1 << 10, 4 << 10]),
    checkpointBytesPerLog: chance.pick([2 << 10, 16 << 10]),
    checkpointBytes: chance.pick([4 << 10, 64 << 10]),
    tailBytesMax: chance.pick([shortTailBytes, 8_000, 4 << 20]),
    openFilesMax: chance.pick([2, 8, 100]),
    indexGrowthBytesMin: chance.pick([0, 1 << 16]),
    reserveBytes: 4 << 10,
    reopenFreeBytesMin: 16 << 10,
  };
  // One seed in three erases the journal during its run. The others keep changes there for longer.
  return { ...limits, journalErasureDelayMs: limits.openFilesMax === 8 ? 2_000 : 3_600_000 };
}

/**
 * Lowers the thresholds for one seed in four, so that the simulator's small batches can bypass the
 * journal (docs/design/storage.md#journal).
 */
export function drawDirectSyncs(chance: Chance): Partial<StorageLimits> {
  const { directBytesMin, directBytesMax } = defaultLimits;
  if (!chance.isHit(0.25)) return { directBytesMin, directBytesMax };
  return { directBytesMin: chance.pick([1, 120]), directBytesMax: chance.pick([1, 150, 400]) };
}

export function drawSync(chance: Chance): SyncMs {
  return {
    ...chance.pick([
      { min: 0.1, max: 0.5 },
      { min: 0.1, max: 0.5 },
      { min: 0.1, max: 5 },
      { min: 2, max: 40 },
    ]),
    spike: chance.pick([20, 100, 400]),
    spikeProbability: chance.pick([0, 0.01, 0.1]),
  };
}

export function drawIo(chance: Chance): IoMs {
  return {
    probability: chance.pick([0, 0.1, 0.5, 1]),
    max: chance.pick([0.1, 0.1, 1, 5]),
    spike: chance.pick([20, 100, 400]),
    spikeProbability: chance.pick([0, 0.002, 0.02]),
  };
}
