// `npm run task bench:cleaning`: measures the log cleaner's throughput and memory, and its effect
// on the event loop and on a concurrent writer to the same log directory.

import fs from "node:fs/promises";
import path from "node:path";
import { monitorEventLoopDelay } from "node:perf_hooks";
import { setTimeout } from "node:timers/promises";
import { isFailure, Prng, randomUuid } from "@sordini/base";
import { tuneProcess } from "@sordini/server";
import type { LogDirectory, PartitionLog } from "@sordini/storage";
import { configWith, openDirectory } from "./bench-directory.ts";
import { diskArguments } from "./disk-arguments.ts";
import { KeyedBatches, ConcurrentWriter } from "./keyed-writers.ts";
import { rounded } from "./latency.ts";

const usage = `Usage: npm run task bench:cleaning -- [directory] [MiB]

Compacts a log of the given size (default: 1024 MiB) while another log is written to. Prints a JSON
line per case with the MB/s cleaned, the memory used and the writer's latency. Uses a temporary
subdirectory of the given directory (default: the system's temporary directory).
`;
const { parentDirectory, totalBytes } = diskArguments(usage, { mebibytes: 1024 });

tuneProcess();

const mebibyte = 1 << 20;
const keyCount = 100_000;
const compaction = {
  dirtyRatioMin: 0.5,
  minLagMs: 0,
  maxLagMs: Number.MAX_SAFE_INTEGER,
  deleteRetentionMs: 86_400_000,
};

const root = await fs.mkdtemp(path.join(parentDirectory, "sordini-bench-"));
try {
  for (const valueBytes of [1000, 100]) {
    const directory = path.join(root, String(valueBytes));
    console.log(JSON.stringify(await measure(valueBytes, directory)));
    await fs.rm(directory, { recursive: true });
  }
} finally {
  await fs.rm(root, { recursive: true });
}

async function measure(valueBytes: number, directory: string): Promise<object> {
  let wake: () => void = () => undefined;
  const progress = () => new Promise<void>((resolve) => (wake = resolve));
  const opened = await openDirectory(directory, { durability: "fsync", onProgress: () => wake() });
  const log = await createLog(opened, 0);
  const batches = new KeyedBatches({ valueBytes, keyCount });
  for (let appended = 0; appended < totalBytes; ) {
    appended += batches.append(log, 60_000);
    while (opened.queuedBytes >= 32 * mebibyte) await progress();
  }
  await opened.flush();
  const sizeBefore = log.sizeBytes;
  const writer = new ConcurrentWriter(await createLog(opened, 1), { batches, progress });
  const baseline = await writer.writeDuring(() => setTimeout(3000));
  const delay = monitorEventLoopDelay({ resolution: 1 });
  delay.enable();
  const cpuBefore = process.cpuUsage();
  const startedMs = performance.now();
  const cleaning = await writer.writeDuring(() =>
    log.clean({
      lastStable: log.durableEnd,
      isAborted: () => false,
      producers: { has: () => true, needsBatch: () => false },
      tombstoneRemovalEnd: log.durableEnd,
      mapBytesMax: 128 * mebibyte,
      secret: [1, 2, 3, 4],
      pace: () => Promise.resolve(true),
    }),
  );
  const seconds = (performance.now() - startedMs) / 1000;
  const cpu = process.cpuUsage(cpuBefore);
  delay.disable();
  const sizeAfter = log.sizeBytes;
  await opened.close();
  if (cleaning.result === null) throw new Error("The cleaner found nothing to clean");
  const { keyCount: keys, mapBytes } = cleaning.result;
  return {
    name: `clean ${totalBytes / mebibyte} MiB of ${valueBytes} B over ${keyCount} keys`,
    mbPerS: Math.round(sizeBefore / 1e6 / seconds),
    seconds: rounded(seconds),
    cpuS: rounded((cpu.user + cpu.system) / 1e6),
    leftMb: Math.round(sizeAfter / 1e6),
    keys,
    mapMb: Math.round(mapBytes / 1e6),
    rssMb: Math.round(process.memoryUsage.rss() / 1e6),
    syncedMsP99Baseline: baseline.p99Ms,
    syncedMsP99: cleaning.p99Ms,
    loopDelayMsP99: rounded(delay.percentile(99) / 1e6),
    loopDelayMsMax: rounded(delay.max / 1e6),
  };
}

async function createLog(opened: LogDirectory, partition: number): Promise<PartitionLog> {
  const config = { ...configWith("fsync"), segmentBytesMax: 100 * mebibyte, compaction };
  const log = await opened.create({ topicId: randomUuid(new Prng(1)), partition }, config);
  if (isFailure(log)) throw new Error(log.message);
  return log;
}
