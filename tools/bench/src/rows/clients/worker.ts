// Runs one program without end. The first line of stdin is the job, to which it responds once a
// record has been acknowledged or received. It responds to each further line with its usage since
// the previous one. The runner pauses the process between turns.

import { createInterface } from "node:readline";
import { Prng, randomBelow } from "@sordini/base";
import { memoryMbOf, ownCpuSeconds } from "../../measuring/processes.ts";
import { drivers, type PageView, type Target } from "./drivers.ts";
import { chunkRecordsOf, handlerCount } from "./programs.ts";

export interface Usage {
  readonly records: number;
  /** The CPU time of all threads of the client's process. */
  readonly cpuSeconds: number;
  /** The highest resident memory so far. */
  readonly peakMb: number;
}

let nextId = 0;
let doneCount = 0;
let previous = { doneCount, cpuSeconds: 0 };

const lines = createInterface({ input: process.stdin }).once("close", () => process.exit(0));
const job = await new Promise<Target>((resolve) => {
  lines.once("line", (line) => resolve(JSON.parse(line) as Target));
});
lines.on("line", respond);
const driver = drivers[job.client](job);
const notes = job.isLarge ? proseOf(10_000) : ["x".repeat(200)];

if (job.workload === "consume") {
  await driver.consume((key, value) => {
    const isRight = job.value === "json" ? key === (value as PageView).user : Boolean(key && value);
    if (!isRight) throw new Error(`The record with key ${key} has the wrong value`);
    if (doneCount++ === 0) respond();
  });
} else {
  const send = await driver.produce();
  await send([nextView()]);
  respond();
  const length = job.workload === "chunks" ? chunkRecordsOf(job) : 1;
  const keepSending = async (): Promise<void> => {
    for (;;) {
      await send(Array.from({ length }, nextView));
      doneCount += length;
    }
  };
  const senders = job.workload === "handlers" ? handlerCount : 1;
  await Promise.all(Array.from({ length: senders }, keepSending));
}

/** Returns texts of random words, which compress to about half, and do not repeat in a batch. */
function proseOf(length: number): string[] {
  const random = new Prng(1);
  const words = Array.from({ length: 2_000 }, () => randomBelow(random, 2 ** 30).toString(36));
  const pick = () => words[randomBelow(random, words.length)];
  return Array.from({ length: 256 }, () => Array.from({ length: length / 7 }, pick).join(" "));
}

/** Returns a page view whose JSON has about 280 bytes, or 10 kB. */
function nextView(): PageView {
  const id = nextId++;
  const note = notes[id % notes.length] as string;
  return { id, user: `user-${id % 5000}`, path: `/products/${id % 977}`, cents: id % 9999, note };
}

function respond(): void {
  const cpuSeconds = ownCpuSeconds();
  const usage: Usage = {
    records: doneCount - previous.doneCount,
    cpuSeconds: cpuSeconds - previous.cpuSeconds,
    // `maxRSS` would include the memory of the parent process at the time of the fork.
    peakMb: memoryMbOf(process.pid, "VmHWM"),
  };
  previous = { doneCount, cpuSeconds };
  process.stdout.write(`${JSON.stringify(usage)}\n`);
}
