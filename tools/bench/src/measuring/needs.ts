// This file checks the prerequisites of rows, so that a row is skipped before anything starts.

import { spawnSync } from "node:child_process";
import { accessSync, constants } from "node:fs";

const needs = {
  go: { isMet: () => runs("go", "version"), advice: "Go 1.27 or newer" },
  java: {
    isMet: () => runs("javac", "-version") && runs("mvn", "--version"),
    advice: "JDK 25 or newer, and Maven",
  },
  kcat: { isMet: () => runs("kcat", "-V"), advice: "kcat on the PATH" },
  redis: { isMet: () => runs("redis-server", "--version"), advice: "redis-server on the PATH" },
  weed: { isMet: () => runs("weed", "version"), advice: "SeaweedFS's weed on the PATH" },
  cgroups: {
    isMet: () => isWritable(process.env["BENCH_CGROUP"] ?? "/sys/fs/cgroup/cpu"),
    advice: "root, and with cgroup v2 an empty group in BENCH_CGROUP",
  },
};

export type Need = keyof typeof needs;

const known = new Map<Need, boolean>();

/** Describes each of these prerequisites that this machine lacks. */
export function missingOf(wanted: readonly Need[] = []): readonly string[] {
  return wanted
    .filter((need) => !known.getOrInsertComputed(need, needs[need].isMet))
    .map((need) => needs[need].advice);
}

function runs(program: string, argument: string): boolean {
  return spawnSync(program, [argument], { stdio: "ignore" }).status === 0;
}

function isWritable(directory: string): boolean {
  try {
    accessSync(directory, constants.W_OK);
    return true;
  } catch {
    return false;
  }
}
