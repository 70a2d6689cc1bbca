import { FileError } from "@sordini/storage";
import type { TestCluster } from "./cluster.ts";

/** Limits the disk to its present contents, so that only deletions free space. */
export function limit(cluster: TestCluster, broker: number): void {
  const disk = cluster.disks.get(broker)!;
  const used = () => disk.paths().reduce((sum, path) => sum + disk.bytesOf(path).length, 0);
  const capacity = used();
  disk.onOperation = ({ kind, path }) => {
    if (kind === "write" || kind === "freeBytes") disk.free = Math.max(0, capacity - used());
    if (kind === "write" && disk.free === 0) throw new FileError("ENOSPC", path);
  };
}
