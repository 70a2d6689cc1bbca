import { closeSync, openSync, readdirSync, readFileSync, readSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import type { Cluster } from "@sordini/testing";
import { compareLatestRecords } from "./latest-records.ts";

const blockBytes = 1 << 20;

export interface Convergence {
  /** The number of partitions that were compared. */
  readonly partitions: number;
  readonly bytes: number;
  /** One message for each replica that differs from the first replica. */
  readonly differences: readonly string[];
}

/** Selects partitions by the names of their directories. */
type Filter = (name: string) => boolean;

/** Compares two directories of one partition. `difference` is null if they are equal. */
type Comparison = (a: string, b: string) => { equalBytes: number; difference: string | null };

/**
 * Compares the logs of the nodes byte by byte (I20). Once the load has stopped and the ISRs are
 * full, nothing is above the high watermark, so the logs must be identical. Segment boundaries may
 * differ between replicas.
 */
export function compareReplicas(
  dataDirectories: readonly string[],
  isCompared: Filter = () => true,
  compare: Comparison = compareBytes,
): Convergence {
  const names = new Set(dataDirectories.flatMap(partitionDirectories).filter(isCompared));
  const differences: string[] = [];
  let bytes = 0;
  for (const name of [...names].toSorted()) {
    const [first = "", ...others] = dataDirectories.map((directory) => join(directory, name));
    for (const other of others) {
      const { equalBytes, difference } = compare(first, other);
      bytes += equalBytes;
      if (difference !== null) differences.push(`${first} and ${other} ${difference}`);
    }
  }
  return { partitions: names.size, bytes, differences };
}

/**
 * Gives the scrubbers up to `timeoutMs`, stops the cluster, and compares its replicas.
 *
 * Compacted topics are compared before the stop, because they include those of the coordinators,
 * which append to them when a stop moves a leader.
 */
export async function stopAndCompare(
  cluster: Pick<Cluster, "nodes" | "stop">,
  { timeoutMs, compactedIds }: { timeoutMs: number; compactedIds: readonly string[] },
): Promise<Convergence> {
  const directories = cluster.nodes.map(({ dataDirectory }) => dataDirectory);
  const isPlain: Filter = (name) => !compactedIds.some((topicId) => name.startsWith(topicId));
  await untilEqual(() => compareReplicas(directories, isPlain), timeoutMs);
  const compacted = await untilEqual(
    () => compareReplicas(directories, (name) => !isPlain(name), compareCompacted),
    timeoutMs,
  );
  await cluster.stop();
  const plain = compareReplicas(directories, isPlain);
  return {
    partitions: plain.partitions + compacted.partitions,
    bytes: plain.bytes + compacted.bytes,
    differences: [...plain.differences, ...compacted.differences],
  };
}

/**
 * Repeats a comparison of running nodes until their logs are equal, or for `timeoutMs`. A corrupt
 * replica stays in sync until the scrubber reaches it.
 */
async function untilEqual(compare: () => Convergence, timeoutMs: number): Promise<Convergence> {
  const deadlineMs = performance.now() + timeoutMs;
  while (performance.now() < deadlineMs) {
    try {
      const result = compare();
      if (result.differences.length === 0) return result;
    } catch (error) {
      // A repair may replace a segment during the comparison.
      if ((error as NodeJS.ErrnoException).code !== "ENOENT") throw error;
    }
    await sleep(500);
  }
  return compare();
}

/** Each replica cleans in its own time, so cleaned logs share only each key's latest record. */
function compareCompacted(a: string, b: string): ReturnType<Comparison> {
  if (!wasCleaned(a) && !wasCleaned(b)) return compareBytes(a, b);
  const read = (directory: string) => segmentsOf(directory).map((path) => readFileSync(path));
  return { equalBytes: 0, difference: compareLatestRecords([read(a), read(b)]) };
}

/** The name of a cleaned segment includes its generation. */
function wasCleaned(directory: string): boolean {
  return segmentsOf(directory).some((path) => /\d{20}\.\d+\.log$/.test(path));
}

function partitionDirectories(directory: string): string[] {
  return readdirSync(directory, { withFileTypes: true })
    .filter((entry) => entry.isDirectory() && /^[A-Za-z0-9_-]{22}-\d+$/.test(entry.name))
    .map(({ name }) => name);
}

function compareBytes(a: string, b: string): ReturnType<Comparison> {
  const right = blocksOf(b);
  let equalBytes = 0;
  const differ = () => ({ equalBytes, difference: `first differ at byte ${equalBytes}` });
  try {
    for (const left of blocksOf(a)) {
      const next = right.next();
      const other = next.done === true ? new Uint8Array(0) : next.value;
      if (Buffer.compare(left, other) !== 0) {
        equalBytes += equalLength(left, other);
        return differ();
      }
      equalBytes += left.length;
    }
    return right.next().done === true ? { equalBytes, difference: null } : differ();
  } finally {
    right.return(undefined);
  }
}

function equalLength(a: Uint8Array, b: Uint8Array): number {
  const end = Math.min(a.length, b.length);
  for (let index = 0; index < end; index++) if (a[index] !== b[index]) return index;
  return end;
}

/** Yields a log's concatenated segments in fixed-size blocks. A missing log yields nothing. */
function* blocksOf(directory: string): Generator<Uint8Array, undefined, undefined> {
  let block = new Uint8Array(blockBytes);
  let filled = 0;
  for (const path of segmentsOf(directory)) {
    const file = openSync(path, "r");
    try {
      for (;;) {
        const read = readSync(file, block, filled, blockBytes - filled, null);
        if (read === 0) break;
        filled += read;
        if (filled < blockBytes) continue;
        yield block;
        block = new Uint8Array(blockBytes);
        filled = 0;
      }
    } finally {
      closeSync(file);
    }
  }
  if (filled > 0) yield block.subarray(0, filled);
}

/** Returns the segment paths in offset order, which is also the order of their names. */
function segmentsOf(directory: string): string[] {
  try {
    const names = readdirSync(directory).filter((name) => name.endsWith(".log"));
    return names.toSorted().map((name) => join(directory, name));
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === "ENOENT") return [];
    throw error;
  }
}
