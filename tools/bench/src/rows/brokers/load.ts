// This file builds and drives the Go client in tools/bench/load, whose main.go defines its input.

import { join } from "node:path";
import { installDirectory, run } from "@sordini/toolkit/install";
import { Child } from "../../measuring/child.ts";
import type { Contender } from "../../measuring/turns.ts";
import { once } from "../../systems/versions.ts";

/** The fields of `Job` in main.go that describe the work. */
export interface Work {
  /** A key of `modes` in main.go. */
  readonly mode: string;
  readonly partitions: number;
  readonly recordBytes: number;
  /** The largest batch that a producer builds. */
  readonly batchBytes: number;
  /** With a codec, the records are keyed JSON events. Without one, they are random bytes. */
  readonly codec?: "lz4" | "snappy" | "zstd";
  /** True for producers with acks=1 and without idempotence. */
  readonly acksOne?: boolean;
  /** The number of clients that do the work. Default: 1. */
  readonly clients?: number;
  /** The consumers in the mode `steady`, each of which reads every record. */
  readonly consumers?: number;
  /** The rate of each producer in the modes `steady` and `catch-up`. */
  readonly recordsPerS?: number;
  /** The limit for the rate of a closed loop that counts bytes. By default, there is none. */
  readonly bytesPerS?: number;
  /** The records that are written before the load starts. */
  readonly fillRecords?: number;
  readonly readsCommitted?: boolean;
}

/** The other fields of `Job`. */
export interface Target {
  readonly bootstrap: readonly string[];
  readonly tls?: object | undefined;
  readonly topic: string;
  readonly bystanderTopic?: string | undefined;
  readonly pids: readonly number[];
  readonly evicted?: readonly string[];
}

/** The totals of one turn. `Report` in meter.go describes the fields. */
export interface Report {
  readonly seconds: number;
  readonly count: number;
  readonly requests: number;
  readonly brokerCpuSeconds: number;
  readonly mainThreadCpuSeconds: number;
  readonly clientCpuSeconds: number;
  readonly machineCpuSeconds: number;
  readonly diskReadBytes: number;
  readonly latenciesMs: readonly number[];
}

export type RunningLoad = Contender<Report> & AsyncDisposable;

/** Starts the client, and resolves once it is connected and waits for its first turn. */
export async function startLoad(side: string, job: Work & Target): Promise<RunningLoad> {
  await using stack = new AsyncDisposableStack();
  const child = stack.use(new Child(`The load on ${side}`, [await buildClient()]));
  await child.request({ clients: 1, ...job });
  const kept = stack.move();
  return {
    side,
    turn: (seconds) => child.request<Report>(seconds),
    [Symbol.asyncDispose]: () => kept.disposeAsync(),
  };
}

/** Go downloads the client's modules on first use. */
const buildClient = once(async () => {
  const program = join(installDirectory("go"), "bench-load");
  const directory = join(import.meta.dirname, "..", "..", "..", "load");
  await run("go", ["build", "-buildvcs=false", "-o", program, "."], { directory });
  return program;
});
