import { attributesAtByte } from "@sordini/records";
import type { Chance } from "@sordini/toolkit/chance";
import type { StoredBatch } from "../checkers/segment-files.ts";
import type { SimNode } from "../cluster/sim-node.ts";

/** A byte of a file, and the value that it has once one of its bits has flipped. */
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
 * Chooses any bit of a segment or of a file beside it, in the log at `logPath` if that is given.
 * Half of the time it prefers a cleaned segment. Returns null if there is no segment.
 */
export function drawBitFlip(node: SimNode, chance: Chance, logPath?: string): BitFlip | null {
  const { files } = node.disk;
  const candidates = files.paths().filter((path) => {
    const owner = logPathOf(path);
    if (owner === undefined || (logPath !== undefined && owner !== logPath)) return false;
    return files.bytesOf(path).length > 0;
  });
  const segments = candidates.filter((path) => path.endsWith(".log"));
  if (segments.length === 0) return null;
  const sidecars = candidates.filter((path) => /(index|\d\.producers)$/.test(path));
  const cleaned = segments.filter((path) => /\d\.\d+\.log$/.test(path));
  const preferred = chance.pick([cleaned, cleaned, segments, sidecars]);
  const path = chance.pick(preferred.length > 0 ? preferred : segments);
  const position = chance.between(0, files.bytesOf(path).length - 1);
  return flipAt(node, chance, { path, position });
}

/** Chooses a bit of a batch. Half of the time it is in the fields that the CRC does not cover. */
export function drawBitFlipIn(node: SimNode, chance: Chance, batch: StoredBatch): BitFlip {
  const sizeBytes = chance.pick([attributesAtByte, batch.sizeBytes]);
  const position = batch.position + chance.between(0, sizeBytes - 1);
  return flipAt(node, chance, { path: batch.path, position });
}

function flipAt({ disk }: SimNode, chance: Chance, byte: Omit<BitFlip, "value">): BitFlip {
  const value = disk.files.bytesOf(byte.path)[byte.position] as number;
  return { ...byte, value: value ^ (1 << chance.between(0, 7)) };
}
