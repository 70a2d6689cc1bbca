import { isLost, readPartition, type StoredPartition } from "../src/restore/read-partition.ts";

/** Yields the batches that a restore would copy. It rejects if an object is lost. */
export async function* committedBatchesOf(source: StoredPartition, from: number) {
  for await (const block of readPartition(source, from)) {
    if (isLost(block)) throw block.error;
    yield* block.batches;
  }
}
