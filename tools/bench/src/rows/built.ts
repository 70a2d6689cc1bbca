// Measures the start time and idle memory of the packages that `npm run build` produces.
import { spawnSync } from "node:child_process";
import { mkdtempDisposableSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { pathToFileURL } from "node:url";
import { Client } from "@sordini/client";
import type * as Testing from "@sordini/testing";
import { createTopic } from "../bench-cluster.ts";
import { median } from "../latency.ts";
import { rssMbOf } from "../processes.ts";
import { type Benchmark, type Metrics, type Target, noMetrics } from "../row.ts";

const repetitions = 7;
/** The same idle time as in the benchmark "rss idle". */
const idleMs = 15_000;

export const builtBenchmarks: readonly Benchmark[] = [{ name: "built server", run: measure }];

/** Reports the median time to the first acknowledged record as p50, and the slowest as p99. */
async function measure(scale: number): Promise<Metrics> {
  using directory = mkdtempDisposableSync(join(tmpdir(), "sordini-built-"));
  // A static import would add the bundler's threads and memory to every other benchmark's client.
  const { buildTesting } = await import("@sordini/release");
  const built = (await import(pathToFileURL(await buildTesting(directory.path)).href)) as Built;
  const fraction = Math.min(1, scale);
  using _cache = compileCacheIn(join(directory.path, "cache"));
  const first = await startOnce(built, 0);
  const starts: Start[] = [];
  while (starts.length < repetitions * fraction) starts.push(await startOnce(built, 0));
  const { rssMb } = await startOnce(built, idleMs * fraction);

  const times = starts.map(({ acknowledgedMs }) => acknowledgedMs);
  const servingMs = median(starts.map((start) => start.servingMs));
  const bareMs = Math.round(median(starts.map(bareNodeMs)));
  const targets: Target[] = [
    { what: `first record (bare Node: ${bareMs} ms)`, measured: median(times), limit: 450 },
    { what: "startCluster", measured: servingMs, limit: 600 },
    { what: "startCluster with a cold compile cache", measured: first.servingMs, limit: 1000 },
  ].map((target) => ({ ...target, unit: "ms" }));
  if (rssMb !== null) targets.push({ what: "idle RSS", measured: rssMb, limit: 80, unit: "MB" });
  return { ...noMetrics, p50Ms: median(times), p99Ms: Math.max(...times), rssMb, targets };
}

/** Makes servers use an initially empty compile cache until the result is disposed of. */
function compileCacheIn(directory: string): Disposable {
  const { env } = process;
  const before = env["NODE_COMPILE_CACHE"];
  env["NODE_COMPILE_CACHE"] = directory;
  return {
    [Symbol.dispose]: () => {
      if (before === undefined) delete env["NODE_COMPILE_CACHE"];
      else env["NODE_COMPILE_CACHE"] = before;
    },
  };
}

type Built = typeof Testing;

interface Start {
  readonly servingMs: number;
  readonly acknowledgedMs: number;
  /** The resident memory of the largest node, or null without /proc. */
  readonly rssMb: number | null;
}

async function startOnce({ startCluster }: Built, idleTimeMs: number): Promise<Start> {
  const startedMs = performance.now();
  await using cluster = await startCluster({ brokers: 3 });
  const servingMs = performance.now() - startedMs;
  await using client = new Client({ bootstrap: cluster.bootstrap, clientId: "bench" });
  const shape = { partitions: 3, replicationFactor: 3, durability: "fsync" } as const;
  await client.producer({ acks: "all" }).send(await createTopic(client, shape), { value: "first" });
  const acknowledgedMs = performance.now() - startedMs;
  await sleep(idleTimeMs);
  const sizes = cluster.nodes.flatMap(({ pid }) => rssMbOf(pid as number) ?? []);
  await cluster.stop();
  return { servingMs, acknowledgedMs, rssMb: sizes.length === 0 ? null : Math.max(...sizes) };
}

function bareNodeMs(): number {
  const startedMs = performance.now();
  spawnSync(process.execPath, ["--eval", ""]);
  return performance.now() - startedMs;
}
