import { markdownTable } from "@sordini/toolkit/markdown-table";
import type { AttackResult } from "./attack-run.ts";

/** The largest acceptable ratio of the p99 latency during an attack to the p99 before it. */
const ratioMax = 1.5;
/** Latencies below this are noise, so the baseline is rounded up to it. */
const noiseMs = 20;
/** A higher rate could fill a disk and bury important messages. */
const linesPerSecondMax = 3;

/**
 * Returns true if the attack caused a crash, a lost session, an election, an error or data loss.
 */
export function isHarmed(result: AttackResult): boolean {
  const { hasDied, brokenSessions, elections, missing, error } = result;
  return hasDied || brokenSessions > 0 || elections > 0 || missing !== 0 || error !== null;
}

/** Returns true if the attack slowed the well-behaved clients by more than the allowed ratio. */
export function isSlowed({ before, during }: AttackResult): boolean {
  const slowed = (calmMs: number, ms: number): boolean => ms > ratioMax * Math.max(calmMs, noiseMs);
  return (
    slowed(before.producerMs, during.producerMs) || slowed(before.consumerMs, during.consumerMs)
  );
}

/** Returns true if the attack made the node flood its log. */
export function floodsLog({ linesPerSecond }: AttackResult): boolean {
  return linesPerSecond > linesPerSecondMax;
}

/** Formats the results as a Markdown table. */
export function describeResults(results: readonly AttackResult[]): string {
  const titles = [
    "attack",
    "peak memory",
    "CPU of node, attacker",
    "tick p99, max, max CPU",
    "producer p99 before, during",
    "consumer p99 before, during",
    "log lines/s",
    "session",
    "read back",
    "verdict",
  ];
  return markdownTable(titles, results.map(cellsOf));
}

/** Formats one result as a line that shows the progress of a run. */
export function describeRow(result: AttackResult): string {
  return cellsOf(result).join(" | ");
}

function cellsOf(result: AttackResult): string[] {
  const { ticks, before, during, brokenSessions, elections, missing, acknowledged } = result;
  const { linesPerSecond } = result;
  const session =
    brokenSessions + elections === 0 ? "intact" : `${brokenSessions} lost, ${elections} elections`;
  return [
    result.name,
    `${result.rssMiBMax} MiB`,
    `${percent(result.cpuFraction)}, ${percent(result.attackerCpuFraction)}`,
    ticks === null ? "unknown" : `${ticks.p99Ms}, ${ticks.msMax}, ${ticks.cpuMsMax} ms`,
    `${before.producerMs}, ${during.producerMs} ms`,
    `${before.consumerMs}, ${during.consumerMs} ms`,
    linesPerSecond.toFixed(1),
    result.hasDied ? "the process died" : session,
    missing === null ? "not readable" : `${acknowledged - missing} of ${acknowledged}`,
    verdictOf(result),
  ];
}

function verdictOf(result: AttackResult): string {
  if (isHarmed(result)) return "harmed";
  if (isSlowed(result)) return "slowed";
  return floodsLog(result) ? "log flood" : "ok";
}

function percent(fraction: number): string {
  return `${Math.round(fraction * 100)} %`;
}
