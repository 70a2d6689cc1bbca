import { readFileSync } from "node:fs";
import { setTimeout as sleep } from "node:timers/promises";
import type { NodeProcess } from "@sordini/testing";

/** The resources that a process used while it was being watched. */
export interface Usage {
  readonly rssMiBMax: number;
  /** The average CPU use as a fraction of one core. */
  readonly cpuFraction: number;
}

const sampleMs = 50;
const ticksPerSecond = 100;
const pageBytes = 4096;

/** Samples the memory and CPU use of one process from /proc. Linux only. */
export class NodeWatch {
  readonly #pid: number;
  readonly #timer: NodeJS.Timeout;
  readonly #startMs = performance.now();
  readonly #startTicks: number;
  #lastTicks: number;
  #rssBytesMax = 0;

  constructor(pid: number) {
    this.#pid = pid;
    this.#startTicks = readProcess(pid)?.ticks ?? 0;
    this.#lastTicks = this.#startTicks;
    this.#sample();
    this.#timer = setInterval(() => this.#sample(), sampleMs);
  }

  stop(): Usage {
    clearInterval(this.#timer);
    this.#sample();
    const seconds = (performance.now() - this.#startMs) / 1000;
    const used = (this.#lastTicks - this.#startTicks) / ticksPerSecond;
    return { rssMiBMax: Math.round(this.#rssBytesMax / 2 ** 20), cpuFraction: used / seconds };
  }

  #sample(): void {
    const found = readProcess(this.#pid);
    if (found === null) return;
    this.#rssBytesMax = Math.max(this.#rssBytesMax, found.rssBytes);
    this.#lastTicks = found.ticks;
  }
}

function readProcess(pid: number): { readonly rssBytes: number; readonly ticks: number } | null {
  try {
    const stat = readFileSync(`/proc/${pid}/stat`, "utf8");
    const fields = stat.slice(stat.lastIndexOf(")") + 2).split(" ");
    const [user, system, pages] = [fields[11], fields[12], fields[21]].map(Number);
    return { rssBytes: (pages ?? 0) * pageBytes, ticks: (user ?? 0) + (system ?? 0) };
  } catch {
    return null; // The process has exited.
  }
}

/** Counts the lines of a log file that contain any of `texts`. */
export function countLines(logFile: string, texts: readonly string[]): number {
  const lines = readFileSync(logFile, "utf8").split("\n");
  return lines.filter((line) => texts.some((text) => line.includes(text))).length;
}

/** The duration of a node's event-loop ticks, and the most CPU time that one tick used. */
export interface TickStats {
  readonly p99Ms: number;
  readonly msMax: number;
  readonly cpuMsMax: number;
}

const replyMsMax = 5_000;

/** Returns what loop-watch.ts measured since the last call, or null if the node does not reply. */
export async function takeTickStats(node: NodeProcess): Promise<TickStats | null> {
  const reports = (): readonly string[] =>
    readFileSync(node.logFile, "utf8")
      .split("\n")
      .filter((line) => line.endsWith('"msg":"Event loop delay"}'));
  const before = reports().length;
  node.signal("SIGUSR2");
  for (const endMs = Date.now() + replyMsMax; Date.now() < endMs; await sleep(sampleMs)) {
    const line = reports()[before];
    if (line !== undefined) return JSON.parse(line) as TickStats;
  }
  return null;
}
