import type { NodeId } from "@sordini/base";
import type { PartitionRef } from "@sordini/metadata";
import { batchLengthAtByte, batchSizeAt } from "@sordini/records";
import type { TestCluster } from "./cluster.ts";

/** Flips a bit in the length field of a stored batch, by default the second one. */
export async function corruptSegment(
  cluster: TestCluster,
  id: NodeId,
  { topicId, partition, isFirstBatch = false }: PartitionRef & { readonly isFirstBatch?: boolean },
): Promise<void> {
  const files = cluster.disks.get(id)!;
  const isSegment = (path: string) =>
    path.includes(`${topicId}-${partition}/`) && path.endsWith(".log");
  const segment = files.paths().find(isSegment)!;
  const bytes = files.bytesOf(segment);
  const at = (isFirstBatch ? 0 : batchSizeAt(bytes, 0)) + batchLengthAtByte + 3;
  const file = await files.open(segment, "write");
  await file.write([Uint8Array.of((bytes[at] as number) ^ 1)], at);
  await file.close();
}
