// Runs one workload with one client, and prints its records per CPU second. The CPU time includes
// all threads of this process. The first quarter of the records warms up and is not measured.

import { randomBytes } from "node:crypto";
import { drivers, type Target } from "./drivers.ts";

export interface Job extends Target {
  readonly client: string;
  readonly action: "produce" | "consume";
  readonly isBatched: boolean;
  readonly count: number;
}

const valueBytes = 100;
const recordsPerBatch = 1_000;

const job = JSON.parse(process.argv[2] ?? "") as Job;
const driver = await drivers[job.client]?.(job);
if (driver === undefined) throw new Error(`Unknown client "${job.client}"`);
let doneCount = 0;
let start: { readonly usage: NodeJS.CpuUsage; readonly count: number } | undefined;

if (job.action === "produce") {
  const messages = Array.from({ length: job.isBatched ? recordsPerBatch : 1 }, () => ({
    key: randomBytes(10),
    value: randomBytes(valueBytes),
  }));
  const send = await driver.produce();
  for (;;) {
    await send(messages);
    onDone(messages.length);
  }
}
await driver.consume(job.isBatched, (value) => {
  if (value?.length !== valueBytes) throw new Error("A record has the wrong size");
  onDone(1);
});

function onDone(count: number): void {
  doneCount += count;
  if (doneCount < job.count / 4) return;
  start ??= { usage: process.cpuUsage(), count: doneCount };
  if (doneCount < job.count) return;
  const { user, system } = process.cpuUsage(start.usage);
  process.stdout.write(`${((doneCount - start.count) * 1e6) / (user + system)}\n`);
  process.exit(0);
}
