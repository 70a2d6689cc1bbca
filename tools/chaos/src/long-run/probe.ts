// The nodes and the application preload this module, which samples their process.

import { readdirSync } from "node:fs";
import { getHeapSpaceStatistics } from "node:v8";
import { isMainThread } from "node:worker_threads";
import { RunLog, sampleIntervalMs, watchedIds } from "./run-log.ts";

const [, nodeId] = /node-(\d+).server\.properties/.exec(process.argv.join(" ")) ?? [];
const name = nodeId === undefined ? "application" : `node ${nodeId}`;
const log = new RunLog(import.meta.dirname);

// The other nodes restart too often for a leak to show.
const isWatched = nodeId === undefined || watchedIds.includes(Number(nodeId));
if (isMainThread && isWatched) setInterval(sample, sampleIntervalMs).unref();

function sample(): void {
  const collect = globalThis.gc as NodeJS.GCFunction;
  collect();
  // V8 frees array buffers in the background, and the next collection waits for that.
  collect({ type: "minor" });
  const { heapUsed, arrayBuffers, rss } = process.memoryUsage();
  // V8 goes on compiling rarely used functions for hours. Its trusted spaces hold the bytecode.
  const data = getHeapSpaceStatistics().filter((space) => !/code|trusted/.test(space.space_name));
  const values = {
    [`${name}: heap without code`]: data.reduce((sum, space) => sum + space.space_used_size, 0),
    [`${name}: heap`]: heapUsed,
    [`${name}: array buffers`]: arrayBuffers,
    [`${name}: resident memory`]: rss,
    [`${name}: descriptors`]: readdirSync("/dev/fd").length,
  };
  log.write({ kind: "sample", values });
}
