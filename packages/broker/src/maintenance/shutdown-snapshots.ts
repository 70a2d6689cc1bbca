import type { Timers } from "@sordini/base";
import { yieldToEventLoop } from "@sordini/storage";
import { partitionUpdatesPerTickMax } from "../limits.ts";
import type { Partition } from "../replicas/partition.ts";

/**
 * Starts the producer snapshots of a clean shutdown, for a bounded number of partitions in each
 * event-loop tick (L10). Resolves to the writes, which may still be running.
 */
export async function startShutdownSnapshots(
  partitions: readonly Pick<Partition, "beforeShutdown">[],
  timers: Pick<Timers, "soon">,
): Promise<Promise<void>[]> {
  const writes: Promise<void>[] = [];
  for (const [index, partition] of partitions.entries()) {
    if (index > 0 && index % partitionUpdatesPerTickMax === 0) await yieldToEventLoop(timers);
    writes.push(partition.beforeShutdown());
  }
  return writes;
}
