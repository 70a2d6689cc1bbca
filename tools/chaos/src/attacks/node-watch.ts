import { readFileSync } from "node:fs";
import { setTimeout as sleep } from "node:timers/promises";
import type { NodeProcess } from "@sordini/testing";

/** What a process has used since `NodeWatch` looked first; memory in MiB. */
export interface Usage {
  readonly rssMiBMax: number;
  /** Of one core, over the whole time. */
  readonly cpuShare: number;
}

const sampleMs = 50;
const ticksPerSecond = 100;
const pageBytes = 4096;

/** Samples one process's memory and CPU from /proc; Linux alone has it. */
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
    return { rssMiBMax: Math.round(this.#rssBytesMax / 2 ** 20), cpuShare: used / seconds };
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
    return null; // it has ended
  }
}

/** How often each of these was said in a node's log. */
export function countLines(logFile: string, texts: readonly string[]): number {
  const lines = readFileSync(logFile, "utf8").split("\n");
  return lines.filter((line) => texts.some((text) => line.includes(text))).length;
}

/** How long turns of a node's event loop lasted, and how much CPU the worst one took. */
export interface Turns {
  readonly p99Ms: number;
  readonly msMax: number;
  readonly cpuMsMax: number;
}

const answerMsMax = 5_000;

/** What loop-watch.ts in the node has measured since the last call; null when it does not say. */
export async function takeTurns(node: NodeProcess): Promise<Turns | null> {
  const told = (): readonly string[] =>
    readFileSync(node.logFile, "utf8")
      .split("\n")
      .filter((line) => line.endsWith('"msg":"turns of the event loop"}'));
  const before = told().length;
  node.signal("SIGUSR2");
  for (const endMs = Date.now() + answerMsMax; Date.now() < endMs; await sleep(sampleMs)) {
    const line = told()[before];
    if (line !== undefined) return JSON.parse(line) as Turns;
  }
  return null;
}
