import { MemoryFiles } from "../src/testing.ts";
import { directory, logId } from "./world.ts";

/** The first segment of the first log. */
export const path = `${directory}/${logId(0).topicId}-0/${"0".repeat(20)}.log`;
/** Everything fits into one segment. */
export const wide = { segmentBytesMax: 1 << 20 };

/** A copy of the disk with one file replaced. */
export function withFileChanged(
  files: MemoryFiles,
  changes: Record<string, Uint8Array>,
): MemoryFiles {
  const copy = new MemoryFiles(files.image());
  for (const [changed, bytes] of Object.entries(changes)) copy.plant(changed, bytes);
  return copy;
}
