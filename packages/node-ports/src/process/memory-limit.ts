// This module keeps a server within the memory limit of a small container. V8 sizes its heap by
// that limit, but lets dead Buffers, which are outside the heap, grow beyond 100 MB. Under load,
// the kernel would kill a 256 MB node whose memory is half garbage, so the server triggers
// collections itself. V8 flags cannot solve this because the image's command does not know the
// limit.
import { getHeapStatistics, setFlagsFromString } from "node:v8";
import { runInNewContext } from "node:vm";

/** With a limit of at least this size, V8 collects often enough on its own. */
const ampleBytes = 1 << 30;
/** At 500 MB/s, the server allocates 10 MB of Buffers between two checks. */
const checkMs = 20;

/** The memory that is reserved for the supervisor process if a server runs several brokers. */
const supervisorBytes = 96 << 20;

/** The number of brokers that share the cgroup of this process. */
let sharingCount = 1;

/** Makes `memoryLimitBytes` return one broker's portion. Call it before any budget is computed. */
export function divideMemoryLimit(brokerCount: number): void {
  sharingCount = brokerCount;
}

/**
 * Returns this process's portion of the cgroup memory limit. Without a limit, the result is
 * Infinity or very large.
 */
export function memoryLimitBytes(): number {
  return memoryPortionBytes(sharingCount);
}

/** Returns the memory that each of a server's brokers may use. */
export function memoryPortionBytes(
  brokerCount: number,
  limitBytes = process.constrainedMemory() || Number.POSITIVE_INFINITY,
): number {
  if (brokerCount === 1) return limitBytes;
  return Math.floor(Math.max(limitBytes - supervisorBytes, limitBytes / 2) / brokerCount);
}

/** Returns a budget of `bytes`, reduced in proportion if the memory limit is below 1 GiB. */
export function scaledToLimit(bytes: number, limitBytes = memoryLimitBytes()): number {
  return Math.floor(bytes * Math.min(1, limitBytes / ampleBytes));
}

/** The memory usage and garbage collector of a process. */
export interface Memory {
  readonly limitBytes: number;
  residentBytes(): number;
  /** Returns the size of all Buffers, including those that are dead but not yet collected. */
  externalBytes(): number;
  collect(): void;
}

/**
 * Starts a timer that collects garbage whenever half of the limit is in use and Buffers have grown
 * by a tenth of the limit. It measures growth so that live Buffers trigger only one collection.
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
      // The flag is set lazily because V8 rejects the compile cache after its flags change.
      if (collect === undefined) setFlagsFromString("--expose-gc");
      collect ??= runInNewContext("gc") as NonNullable<typeof collect>;
      collect();
      // Another thread frees the Buffers. A second, minor collection waits for that thread.
      collect({ type: "minor" });
    },
  };
}
