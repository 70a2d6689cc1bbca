// A server in a small container. V8 sizes its heap by the container's limit, but lets dead Buffers,
// which lie outside of the heap, pile up to 100 MB and more whatever the limit is: under load the
// kernel would kill a node of 256 MB whose memory is half garbage. So we ask for the collection.
// Rejected: other V8 flags for small containers, since the image's command cannot know the limit.
import { getHeapStatistics, setFlagsFromString } from "node:v8";
import { runInNewContext } from "node:vm";

/** From here on V8's own pace leaves room enough, and nothing is watched. */
const ampleBytes = 1 << 30;
/** At 500 MB/s, 10 MB of Buffers are made between two checks. */
const checkMs = 20;

/** What the container (the cgroup) of this process may use; Infinity or huge without a limit. */
export function memoryLimitBytes(): number {
  return process.constrainedMemory() || Number.POSITIVE_INFINITY;
}

/** The memory of a process. */
export interface Memory {
  readonly limitBytes: number;
  residentBytes(): number;
  /** Of Buffers, alive or not yet collected. */
  externalBytes(): number;
  collect(): void;
}

/**
 * From now on, collects garbage whenever half of the limit is in use and Buffers have grown
 * by a tenth of it. Growth, not size: Buffers that are alive cause one collection, not one a check.
 */
export function collectWithinLimit(memory: Memory = processMemory()): void {
  if (memory.limitBytes >= ampleBytes) return;
  let lowestBytes = memory.externalBytes();
  setInterval(() => {
    const bytes = memory.externalBytes();
    lowestBytes = Math.min(lowestBytes, bytes);
    if (bytes - lowestBytes < memory.limitBytes / 10) return;
    if (memory.residentBytes() < memory.limitBytes / 2) return;
    memory.collect();
    lowestBytes = memory.externalBytes();
  }, checkMs).unref();
}

function processMemory(): Memory {
  let collect: ((options?: { type: "minor" }) => void) | undefined;
  return {
    limitBytes: memoryLimitBytes(),
    residentBytes: () => process.memoryUsage.rss(),
    externalBytes: () => getHeapStatistics().external_memory,
    collect: () => {
      // Not at the start: after a change of flags V8 rejects what the compile cache holds.
      if (collect === undefined) setFlagsFromString("--expose-gc");
      collect ??= runInNewContext("gc") as NonNullable<typeof collect>;
      collect();
      // Another thread frees the Buffers, and the next collection, however small, waits for it.
      collect({ type: "minor" });
    },
  };
}
