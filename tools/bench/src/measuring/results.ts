// A results file holds every sample, so that tables and charts can be derived from it later.

import { mkdirSync, readFileSync, renameSync, writeFileSync } from "node:fs";
import { dirname } from "node:path";
import type { Samples, Settings } from "./row.ts";

/** A run can continue only under the same conditions. */
export interface Conditions {
  readonly machine: { readonly cores: number; readonly cpuModel: string; readonly node: string };
  readonly settings: Settings;
  /** The commit or release of each system, by side. */
  readonly versions: Readonly<Record<string, string>>;
}

export interface Results extends Conditions {
  /** The day on which the run began, in ISO 8601 format. */
  readonly date: string;
  /** The versions of the other libraries that were measured, by side. */
  readonly peers: Readonly<Record<string, string>>;
  /** The rounds of each row. */
  readonly rows: Readonly<Record<string, readonly Samples[]>>;
}

/** Describes the first condition that differs from the saved one, or returns null. */
export function differenceOf(saved: Conditions, current: Conditions): string | null {
  for (const key of ["machine", "settings", "versions"] as const) {
    const [before, now] = [saved[key], current[key]].map((each) => JSON.stringify(each));
    if (before !== now) return `its ${key} are ${before}, but this run has ${now}`;
  }
  return null;
}

/** Reads a results file. Throws if it is missing or is not a results file. */
export function readResults(file: string): Results {
  try {
    const results = JSON.parse(readFileSync(file, "utf8")) as Partial<Results>;
    if (results.rows === undefined) throw new Error('it has no "rows"');
    return results as Results;
  } catch (cause) {
    throw new Error(`${file} is not a results file: ${(cause as Error).message}`, { cause });
  }
}

/** Replaces a results file atomically, so that an interrupted run leaves a valid one. */
export function writeResults(file: string, results: Results): void {
  mkdirSync(dirname(file), { recursive: true });
  // Each object without nested ones, such as a sample, takes one line.
  const text = JSON.stringify(results, roundNumber, 2).replaceAll(/\{\n[^{}[\]]*\}/g, (flat) =>
    flat.replaceAll(/\n\s*/g, " "),
  );
  writeFileSync(`${file}.tmp`, `${text}\n`);
  renameSync(`${file}.tmp`, file);
}

/** A replacer for `JSON.stringify`. It leaves out what could not be measured, such as 0 / 0. */
export function roundNumber(_key: string, value: unknown): unknown {
  if (typeof value !== "number") return value;
  return Number.isFinite(value) ? Number(value.toPrecision(4)) : undefined;
}
