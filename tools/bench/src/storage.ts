// `npm run task bench:storage`: measures the write throughput of a log directory. The CPU time
// includes system time and the thread pool. As in a broker, at most `inFlightBytes` are queued.

import fs from "node:fs/promises";
import path from "node:path";
import { isFailure, Prng, randomUuid } from "@sordini/base";
import { BatchBuilder, stampBatch } from "@sordini/records";
import { systemCrc32c, tuneProcess } from "@sordini/server";
import type { LogConfig, LogDirectory, PartitionLog } from "@sordini/storage";
import { configWith, openDirectory } from "./bench-directory.ts";
import { diskArguments } from "./disk-arguments.ts";

const { parentDirectory } = diskArguments(`Usage: npm run task bench:storage -- [directory]

Appends up to 1 GiB to a log directory, with few and many partitions, with and without fsync. Prints
a JSON line per case with the MB/s until all data is durable, and the CPU seconds per GB. Uses a
temporary subdirectory of the given directory (default: the system's temporary directory).
`);

tuneProcess();

const inFlightBytes = 32 * 1024 * 1024;

interface Case {
  readonly name: string;
  readonly partitions: number;
  readonly batchBytes: number;
  readonly totalBytes: number;
  readonly durability: LogConfig["durability"];
}

const mebibyte = 1024 * 1024;
const cases: readonly Case[] = [
  { partitions: 3, batchBytes: 256 * 1024, totalBytes: 1024 * mebibyte },
  { partitions: 1000, batchBytes: 4096, totalBytes: 256 * mebibyte },
].flatMap((shape) =>
  (["fsync", "page-cache"] as const).map((durability) => ({
    ...shape,
    durability,
    name: `${shape.partitions} x ${shape.batchBytes / 1024} KiB ${durability}`,
  })),
);

const root = await fs.mkdtemp(path.join(parentDirectory, "sordini-bench-"));
try {
  for (const [index, each] of cases.entries()) {
    const directory = path.join(root, String(index));
    console.log(JSON.stringify(await measure(each, directory)));
    await fs.rm(directory, { recursive: true });
  }
} finally {
  await fs.rm(root, { recursive: true });
}

async function measure(
  { name, partitions, batchBytes, totalBytes, durability }: Case,
  directory: string,
): Promise<object> {
  let wake: () => void = () => undefined;
  const opened = await openDirectory(directory, { durability, onProgress: () => wake() });
  const logs = await createLogs(opened, { partitions, durability });
  const batch = batchOf(batchBytes);
  const frames = Array.from({ length: 4 * (inFlightBytes / batchBytes) }, () => batch.slice());

  const cpuBefore = process.cpuUsage();
  const startedMs = performance.now();
  let appended = 0;
  for (let i = 0; appended < totalBytes; i++) {
    const log = logs[i % logs.length] as PartitionLog;
    const bytes = frames[i % frames.length] as Uint8Array;
    stampBatch(bytes, 0, { baseOffset: log.logEnd, leaderEpoch: 0 });
    log.append({ bytes, baseOffset: log.logEnd, nextOffset: log.logEnd + 1 });
    appended += bytes.length;
    while (opened.queuedBytes >= inFlightBytes) {
      await new Promise<void>((resolve) => (wake = resolve));
    }
  }
  await opened.flush();
  const seconds = (performance.now() - startedMs) / 1000;
  const cpu = process.cpuUsage(cpuBefore);
  await opened.close();
  const gigabytes = appended / 1e9;
  return {
    name,
    mbPerS: Math.round(appended / 1e6 / seconds),
    cpuSPerGb: Number(((cpu.user + cpu.system) / 1e6 / gigabytes).toFixed(2)),
    userCpuSPerGb: Number((cpu.user / 1e6 / gigabytes).toFixed(2)),
  };
}

async function createLogs(
  opened: LogDirectory,
  { partitions, durability }: { partitions: number; durability: LogConfig["durability"] },
): Promise<PartitionLog[]> {
  const topicId = randomUuid(new Prng(1));
  const creations = Array.from({ length: partitions }, async (_, partition) => {
    const log = await opened.create({ topicId, partition }, configWith(durability));
    if (isFailure(log)) throw new Error(log.message);
    return log;
  });
  return Promise.all(creations);
}

/** Returns a batch with one record, within a few bytes of `sizeBytes`. */
function batchOf(sizeBytes: number): Uint8Array {
  const builder = new BatchBuilder({ bytesMax: 2 * sizeBytes });
  builder.append({ value: new Uint8Array(sizeBytes - 80).fill(7) }, 1_700_000_000_000);
  return builder.build({ crc32c: systemCrc32c });
}
