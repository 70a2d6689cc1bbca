// Start and idle memory as users have them: `startCluster` and the server of `npm run build`.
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
import { type Benchmark, type Figures, type Floor, noFigures } from "../row.ts";

const repetitions = 7;
/** As long as the row "rss idle" waits. */
const idleMs = 15_000;

export const builtBenchmarks: readonly Benchmark[] = [{ name: "built server", run: measure }];

/** `p50Ms` is the median time to the first acknowledged record, `p99Ms` the slowest. */
async function measure(scale: number): Promise<Figures> {
  using folder = mkdtempDisposableSync(join(tmpdir(), "sordini-built-"));
  // On demand: the bundler's threads and memory would be part of every other row's client.
  const { buildTesting } = await import("@sordini/release");
  const built = (await import(pathToFileURL(await buildTesting(folder.path)).href)) as Built;
  const share = Math.min(1, scale);
  using _cache = compileCacheIn(join(folder.path, "cache"));
  const first = await startOnce(built, 0);
  const starts: Start[] = [];
  while (starts.length < repetitions * share) starts.push(await startOnce(built, 0));
  const { rssMb } = await startOnce(built, idleMs * share);

  const times = starts.map(({ acknowledgedMs }) => acknowledgedMs);
  const servingMs = median(starts.map((start) => start.servingMs));
  const bareMs = Math.round(median(starts.map(bareNodeMs)));
  const floors: Floor[] = [
    { what: `first record (bare Node: ${bareMs} ms)`, measured: median(times), limit: 450 },
    { what: "startCluster", measured: servingMs, limit: 600 },
    { what: "startCluster, the very first time", measured: first.servingMs, limit: 1000 },
  ].map((floor) => ({ ...floor, unit: "ms" }));
  if (rssMb !== null) floors.push({ what: "idle RSS", measured: rssMb, limit: 80, unit: "MB" });
  return { ...noFigures, p50Ms: median(times), p99Ms: Math.max(...times), rssMb, floors };
}

/** Until it is disposed of, servers keep their bytecode there: the first ones find none. */
function compileCacheIn(folder: string): Disposable {
  const { env } = process;
  const before = env["NODE_COMPILE_CACHE"];
  env["NODE_COMPILE_CACHE"] = folder;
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
  /** Of the largest node; null without /proc. */
  readonly rssMb: number | null;
}

async function startOnce({ startCluster }: Built, restMs: number): Promise<Start> {
  const startedMs = performance.now();
  await using cluster = await startCluster({ brokers: 3 });
  const servingMs = performance.now() - startedMs;
  await using client = new Client({ bootstrap: cluster.bootstrap, clientId: "bench" });
  const shape = { partitions: 3, replicationFactor: 3, durability: "fsync" } as const;
  await client.producer({ acks: "all" }).send(await createTopic(client, shape), { value: "first" });
  const acknowledgedMs = performance.now() - startedMs;
  await sleep(restMs);
  const sizes = cluster.nodes.flatMap(({ pid }) => rssMbOf(pid as number) ?? []);
  await cluster.stop();
  return { servingMs, acknowledgedMs, rssMb: sizes.length === 0 ? null : Math.max(...sizes) };
}

function bareNodeMs(): number {
  const startedMs = performance.now();
  spawnSync(process.execPath, ["--eval", ""]);
  return performance.now() - startedMs;
}
