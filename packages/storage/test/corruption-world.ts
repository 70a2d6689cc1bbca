import { MemoryFiles } from "@sordini/storage-testing";
import type { PartitionLog } from "../src/index.ts";
import { directory, logId } from "./world.ts";

/** The first segment of the first log. */
export const path = `${directory}/${logId(0).topicId}-0/${"0".repeat(20)}.log`;
/** Makes the whole log fit into one segment. */
export const oneSegment = { segmentBytesMax: 1 << 20 };

/** Returns a copy of the disk with the given files replaced. */
export function withFileChanged(
  files: MemoryFiles,
  changes: Record<string, Uint8Array>,
): MemoryFiles {
  const copy = new MemoryFiles(files.image());
  for (const [changed, bytes] of Object.entries(changes)) copy.plant(changed, bytes);
  return copy;
}

/** Verifies all segments, and returns their corrupt ranges. */
export async function verify({ integrity }: PartitionLog) {
  await integrity.verify({ segments: "all", pace: async () => true });
  return integrity.corruptRanges;
}

/** Returns a log as a source for the repairs of another replica. */
export function sourceOf({ integrity }: PartitionLog) {
  return { read: integrity.readRange.bind(integrity), needsCleaning() {} };
}
