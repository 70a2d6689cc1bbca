import { readdirSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { cp, mkdtemp, open, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { type Machine, pidOf } from "./machine.ts";

export const diskLosses = ["emptied", "rolled back", "corrupted"] as const;
export type DiskLoss = (typeof diskLosses)[number];

/** How much a disk that is rolled back loses. */
const rollbackMs = 3000;
/** The time for system calls that were running when the process was paused to end. */
const pauseMs = 100;

/**
 * Prepares the loss while the node still runs. Call the result once the node is down. It changes
 * the data directory, which includes the metadata log, and resolves to a description.
 */
export async function prepareLoss(node: Machine, loss: DiskLoss): Promise<() => Promise<string>> {
  const { dataDirectory } = node;
  if (loss === "corrupted") return () => Promise.resolve(corruptSegments(dataDirectory));
  const snapshot = loss === "rolled back" ? await takeSnapshot(node) : null;
  if (snapshot !== null) await sleep(rollbackMs);
  const before = segmentBytesIn(dataDirectory);
  return async () => {
    for (const name of readdirSync(dataDirectory)) {
      rmSync(join(dataDirectory, name), { recursive: true });
    }
    if (snapshot !== null) {
      await cp(snapshot, dataDirectory, { recursive: true });
      await rm(snapshot, { recursive: true });
      // Otherwise a later power failure would empty these files, as a fault of a second disk.
      for (const path of filesIn(dataDirectory, /./)) {
        await using file = await open(path, "r+");
        await file.sync();
      }
    }
    return `the segments shrank from ${before} to ${segmentBytesIn(dataDirectory)} bytes`;
  };
}

/** Copies the directory of a paused node, which gives what a snapshot of its volume would. */
async function takeSnapshot(node: Machine): Promise<string> {
  const snapshot = await mkdtemp(join(tmpdir(), "sordini-chaos-snapshot-"));
  const pid = pidOf(node);
  process.kill(pid, "SIGSTOP");
  try {
    await sleep(pauseMs);
    const filter = (path: string) => !statSync(path).isSocket();
    await cp(node.dataDirectory, snapshot, { recursive: true, filter });
  } finally {
    process.kill(pid, "SIGCONT");
  }
  return snapshot;
}

/** Inverts the middle of each segment, and of each journal file that could recover it. */
function corruptSegments(directory: string): string {
  const journals = filesIn(directory, /journal/);
  const paths = [...segmentsIn(directory), ...journals];
  for (const path of paths) {
    const bytes = readFileSync(path);
    // A preallocated file ends with zeros.
    const middle = Math.floor((bytes.findLastIndex((byte) => byte !== 0) + 1) / 2);
    const range = bytes.subarray(middle, middle + 64);
    range.set(range.map((byte) => ~byte));
    writeFileSync(path, bytes, { flag: "r+" });
  }
  return `64 bytes were inverted in each of ${paths.length} files`;
}

function segmentBytesIn(directory: string): number {
  return segmentsIn(directory).reduce((sum, path) => sum + statSync(path).size, 0);
}

function segmentsIn(directory: string): string[] {
  return filesIn(directory, /^(?!__cluster_metadata)[^/]+-\d+\/[^/]+\.log$/);
}

function filesIn(directory: string, pattern: RegExp): string[] {
  return readdirSync(directory, { recursive: true, encoding: "utf8" })
    .filter((name) => pattern.test(name))
    .map((name) => join(directory, name))
    .filter((path) => statSync(path).isFile() && statSync(path).size > 0);
}
