// This file holds the capacity model of docs/operations/sizing.md. The model assumes that CPU time
// grows in proportion to the load, and that the load is spread evenly over the brokers.

import { figureTable } from "@sordini/toolkit/markdown-table";
import type { Results } from "../measuring/results.ts";
import { summarize } from "../measuring/statistics.ts";

const replicationFactor = 3;

/** The rows whose costs the page lists. */
const labels = {
  "bulk-rf1": "Writing 256 KiB batches, with one replica",
  "bulk-rf3": "Writing 256 KiB batches",
  "wide-rf3": "Writing 16 KiB batches to 1,000 partitions",
  "small-rf3": "Writing 16 KiB batches of 100-byte records",
  "json-lz4": "Writing JSON with LZ4",
  steady: "Writing and reading a 10 KiB batch every millisecond",
  "many-waiting": "Writing single records from 64 producers",
  "one-by-one": "Writing single records from one producer",
  "catch-up": "Reading from disk, including a 10 MB/s producer",
};

type Name = keyof typeof labels;

/** Returns a table of the costs that were measured. */
export function describeCosts(results: Results): string {
  const names = (Object.keys(labels) as Name[]).filter((name) => name in results.rows);
  const lines = names.map((name) => {
    const { measured, perCore, unit } = costOf(results, name);
    return [labels[name], measured, `${rough(perCore)} ${unit}`];
  });
  return figureTable(["Work", "CPU time of all brokers", "Throughput per busy core"], lines);
}

/**
 * Describes the throughput limit of one partition, whose leader runs on a single event loop. The
 * leader does at least a third of the work of the three replicas, and at most all of it.
 */
export function describePartitionLimit(results: Results): string {
  const rangeOf = (name: Name): string => {
    const { perCore, unit } = costOf(results, name);
    const low = perCore / figureOf(results, name, "mainThreadFraction");
    return `${rough(low)} to ${rough(low * replicationFactor)} ${unit}`;
  };
  return (
    `By extrapolation, one partition is limited to ${rangeOf("bulk-rf3")} in large batches,\n` +
    `or to ${rangeOf("many-waiting")} with single records from many producers.`
  );
}

/** `perCore` is the rate that one fully busy core handles, in `unit`. */
function costOf(results: Results, name: Name): { measured: string; perCore: number; unit: string } {
  if (name === "many-waiting" || name === "one-by-one") {
    const micros = figureOf(results, name, "cpuUsPerRequest");
    const measured = `${rough(micros)} µs per request`;
    return { measured, perCore: 1e6 / micros, unit: "requests/s" };
  }
  const seconds = figureOf(results, name, "cpuSPerGb");
  return { measured: `${rough(seconds)} s per GB`, perCore: 1000 / seconds, unit: "MB/s" };
}

function figureOf({ rows }: Results, name: Name, key: string): number {
  const [ours] = summarize(rows[name] ?? [], key);
  if (ours === undefined) throw new Error(`The capacity model needs the results of ${name}`);
  return ours.value;
}

/** Formats a number with two significant digits, because the model is no more precise. */
function rough(value: number): string {
  return value.toLocaleString("en-US", { maximumSignificantDigits: 2 });
}
