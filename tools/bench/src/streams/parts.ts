import { randomBytes } from "node:crypto";
import { readdir, rm, stat, statfs } from "node:fs/promises";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import type { Client } from "@sordini/client";
import { ownMetadataOf } from "@sordini/streams/tools";
import { median } from "../latency.ts";
import { cpuSecondsOf, memoryMbOf } from "../processes.ts";
import type { Detail } from "../row.ts";
import { BenchApp, type Library, sordiniStreams } from "./apps.ts";
import { type OrderShape, Orders, uniform, windowMs } from "./orders.ts";

export interface Setup {
  readonly client: Client;
  readonly libraries: readonly Library[];
  /** A temporary directory. */
  readonly directory: string;
  readonly scale: number;
}

export interface Result {
  readonly name: string;
  readonly details: readonly Detail[];
}

/** Lets each library aggregate the same preloaded input, one after the other. */
export async function measureAggregate(setup: Setup, shape: OrderShape): Promise<Result[]> {
  const { client, libraries, directory, scale } = setup;
  const recordCount = Math.ceil(4_000_000 * scale);
  const orders = await Orders.create(client, "orders", shape);
  await orders.send(recordCount);
  const results: Result[] = [];
  for (const library of libraries) {
    await using app = await BenchApp.create(client, { library, input: orders.topic, directory });
    const pid = app.start("a");
    const half = await sampleAt(app, { pid, records: recordCount / 2 });
    const end = await sampleAt(app, { pid, records: recordCount });
    const steadyRecords = end.records - half.records;
    const steadyRate = steadyRecords / (end.cpuSeconds - half.cpuSeconds);
    const details = [
      { what: "second half", measured: steadyRate, unit: "records/CPU s" },
      { what: "whole process", measured: recordCount / end.cpuSeconds, unit: "records/CPU s" },
      {
        what: "second half, by the clock",
        measured: steadyRecords / (end.seconds - half.seconds),
        unit: "records/s",
      },
      { what: "peak RSS", measured: memoryMbOf(pid, "VmHWM"), unit: "MB" },
    ];
    results.push({ name: library.name, details });
    await orders.verify(app.output);
  }
  return results;
}

/**
 * Lets each library repartition the same preloaded input, and aggregate it in windows. The work of
 * the two subtopologies overlaps in any way, so only the whole process is measured.
 */
export async function measureWindows(setup: Setup): Promise<Result[]> {
  const { client, libraries, directory, scale } = setup;
  const recordCount = Math.ceil(4_000_000 * scale);
  // The orders are a millisecond apart, and recent enough that retention deletes none of them.
  const endMs = Math.floor(Date.now() / windowMs - 2) * windowMs;
  const closingCount = 1_000;
  const timeOf = (id: number) => endMs - recordCount + id;
  const orders = await Orders.create(client, "orders", { ...uniform(10_000), timeOf });
  await orders.send(recordCount + closingCount);
  const results: Result[] = [];
  for (const library of libraries) {
    const options = { library, input: orders.topic, directory, role: "windows" } as const;
    await using app = await BenchApp.create(client, options);
    const startMs = performance.now();
    const pid = app.start("a");
    await app.caughtUp();
    await app.drained();
    const seconds = (performance.now() - startMs) / 1000;
    const cpuSeconds = cpuSecondsOf(pid) ?? Number.NaN;
    const details = [
      { what: "whole process", measured: recordCount / cpuSeconds, unit: "records/CPU s" },
      { what: "by the clock", measured: recordCount / seconds, unit: "records/s" },
      { what: "peak RSS", measured: memoryMbOf(pid, "VmHWM"), unit: "MB" },
    ];
    results.push({ name: library.name, details });
    await orders.verifyWindows(app.output, { endMs, count: recordCount });
  }
  return results;
}

/** Waits until the application has committed at least `records`. */
async function sampleAt(app: BenchApp, goal: { readonly pid: number; readonly records: number }) {
  let records = 0;
  await app.until((committed) => {
    records = committed.reduce((sum, { offset }) => sum + offset, 0);
    return records >= goal.records;
  });
  const cpuSeconds = cpuSecondsOf(goal.pid) ?? Number.NaN;
  return { records, cpuSeconds, seconds: performance.now() / 1000 };
}

const steadyRecordsPerS = 5_000;

/** Kills one of two standby instances in turn, while records keep arriving. */
export async function measureFailover({ client, directory, scale }: Setup): Promise<Result[]> {
  const orders = await Orders.create(client, "orders", uniform(100_000));
  await orders.send(Math.ceil(200_000 * scale));
  const options = {
    library: sordiniStreams,
    input: orders.topic,
    directory,
    role: "standby",
  } as const;
  await using app = await BenchApp.create(client, options);
  const timesMs: number[] = [];
  app.start("0");
  await orders.during(steadyRecordsPerS, async () => {
    for (let kill = 0; kill < Math.ceil(10 * scale); kill++) {
      app.start(String((kill + 1) % 2));
      // Each instance commits its own address in the metadata of its offsets.
      await app.until((committed) => {
        const addresses = committed.flatMap((each) => ownMetadataOf(each)?.address ?? []);
        return new Set(addresses).size === 2;
      });
      await app.caughtUp(1);
      // The random delay puts the kill at any point of a commit.
      await sleep(1000 + 100 * Math.random());
      timesMs.push(await timeUntilRunning(app, () => app.kill(String(kill % 2))));
    }
  });
  await app.caughtUp();
  await orders.verify(app.output);
  const details = [
    { what: "kills", measured: timesMs.length, unit: "" },
    { what: "fastest takeover", measured: Math.min(...timesMs), unit: "ms" },
    { what: "median takeover", measured: median(timesMs), unit: "ms" },
    { what: "slowest takeover", measured: Math.max(...timesMs), unit: "ms" },
  ];
  return [{ name: sordiniStreams.name, details }];
}

/** Returns the milliseconds until every task has committed a record that is newer than `action`. */
async function timeUntilRunning(app: BenchApp, action: () => Promise<void>): Promise<number> {
  const startMs = performance.now();
  await action();
  await app.caughtUp(1);
  return performance.now() - startMs;
}

const entryBytes = 1_000;
/** The input, the changelog, the output and the store each hold all of the state. */
const diskBytesPerEntry = 5 * entryBytes;

/** Builds 2 GB of state, restarts the instance with it, and then hydrates it from the changelog. */
export async function measureState({ client, directory, scale }: Setup): Promise<Result[]> {
  const keyCount = Math.ceil(2_000_000 * scale);
  await checkFreeSpace(directory, keyCount * diskBytesPerEntry);
  // LevelDB compresses with Snappy, which cannot shorten random base64.
  const item = () => randomBytes((entryBytes * 3) / 4).toString("base64");
  const orders = await Orders.create(client, "orders", {
    keyCount,
    keyOf: (_, id) => id % keyCount,
    item,
  });
  await orders.send(keyCount);
  const options = { library: sordiniStreams, input: orders.topic, directory };
  await using app = await BenchApp.create(client, options);
  let pid = app.start("a");
  await app.caughtUp();
  const details = memoryOf(pid, "after building the state");
  await orders.during(100, async () => {
    const restartMs = await timeUntilRunning(app, async () => {
      await app.kill("a");
      pid = app.start("a");
    });
    details.push({ what: "restart after SIGKILL", measured: restartMs, unit: "ms" });
    await app.kill("a");
    details.push({
      what: "state on disk",
      measured: (await sizeOf(app.stateDirOf("a"))) / 1e6,
      unit: "MB",
    });
    await rm(app.stateDirOf("a"), { recursive: true });
    const hydrationMs = await timeUntilRunning(app, async () => {
      pid = app.start("a");
    });
    details.push(
      { what: "start with an empty directory", measured: hydrationMs / 1000, unit: "s" },
      { what: "its CPU time", measured: cpuSecondsOf(pid), unit: "s" },
      {
        what: "hydration rate",
        measured: (keyCount * entryBytes) / 1000 / hydrationMs,
        unit: "MB/s",
      },
      ...memoryOf(pid, "after the hydration"),
    );
  });
  await app.caughtUp();
  await orders.verify(app.output);
  return [{ name: sordiniStreams.name, details }];
}

/** LevelDB maps its files into memory. They count as RSS, but the kernel can reclaim them. */
function memoryOf(pid: number, when: string): Detail[] {
  return [
    { what: `peak RSS ${when}`, measured: memoryMbOf(pid, "VmHWM"), unit: "MB" },
    { what: `RSS without mapped files ${when}`, measured: memoryMbOf(pid, "RssAnon"), unit: "MB" },
  ];
}

async function checkFreeSpace(directory: string, bytes: number): Promise<void> {
  const { bavail, bsize } = await statfs(directory);
  if (bavail * bsize >= bytes) return;
  const needed = `${Math.ceil(bytes / 1e9)} GB`;
  throw new Error(`The state benchmark needs ${needed} in ${directory}. Set TMPDIR or --scale.`);
}

async function sizeOf(directory: string): Promise<number> {
  const names = await readdir(directory, { recursive: true });
  const files = await Promise.all(names.map((name) => stat(join(directory, name))));
  return files.reduce((sum, { size }) => sum + size, 0);
}
