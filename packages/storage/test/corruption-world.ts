import { MemoryFiles } from "@sordini/storage-testing";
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
