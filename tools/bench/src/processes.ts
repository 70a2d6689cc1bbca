import { readdirSync, readFileSync } from "node:fs";
import os from "node:os";

// Reads the CPU time and memory of processes from /proc. Results are null on systems without /proc.

/** The unit of the times in /proc/PID/stat, which is the same on every Linux that Node supports. */
const ticksPerSecond = 100;
const userTicksField = 11;
const systemTicksField = 12;
const childUserTicksField = 13;
const childSystemTicksField = 14;

/** Returns the user and system CPU seconds that all threads of a process have used. */
export function cpuSecondsOf(pid: number): number | null {
  return secondsIn(pid, [userTicksField, systemTicksField]);
}

/** Returns the CPU seconds of the running threads of a process whose names contain `name`. */
export function threadCpuSecondsOf(pid: number, name: string): number {
  return readdirSync(`/proc/${pid}/task`)
    .map((thread) => `${pid}/task/${thread}`)
    .filter((entry) => readProc(`/proc/${entry}/comm`)?.includes(name))
    .reduce(
      (total, entry) => total + (secondsIn(entry, [userTicksField, systemTicksField]) ?? 0),
      0,
    );
}

/** Returns the CPU seconds used by the exited children of this process. */
function exitedChildrenSeconds(): number | null {
  return secondsIn(process.pid, [childUserTicksField, childSystemTicksField]);
}

function secondsIn(entry: number | string, ticksFields: readonly number[]): number | null {
  const stat = readProc(`/proc/${entry}/stat`);
  if (stat === null) return null;
  // The process name in parentheses may contain spaces, so fields are counted from its end.
  const fields = stat.slice(stat.lastIndexOf(")") + 2).split(" ");
  return ticksFields.reduce((sum, field) => sum + Number(fields[field]) / ticksPerSecond, 0);
}

/** Returns the resident memory of a process in MB (10^6 bytes). */
export function rssMbOf(pid: number): number | null {
  return memoryMbOf(pid, "VmRSS");
}

/** Returns the current, the peak or the anonymous resident memory of a process in MB. */
export function memoryMbOf(pid: number, field: "VmRSS" | "VmHWM" | "RssAnon"): number | null {
  const status = readProc(`/proc/${pid}/status`) ?? "";
  const kibibytes = new RegExp(`^${field}:\\s+(\\d+) kB$`, "m").exec(status)?.[1];
  return kibibytes === undefined ? null : (Number(kibibytes) * 1024) / 1e6;
}

function readProc(path: string): string | null {
  try {
    return readFileSync(path, "utf8");
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === "ENOENT") return null;
    throw error;
  }
}

/** Returns the CPU usage of the busiest process during `pause`, in percent of one core. */
export async function busiestCpuPercent(
  pids: readonly number[],
  pause: () => Promise<unknown>,
): Promise<number | null> {
  const before = pids.map(cpuSecondsOf);
  const startedMs = performance.now();
  await pause();
  const seconds = (performance.now() - startedMs) / 1000;
  const used = before.map((from, index) => secondsSince(pids[index] as number, from));
  if (used.includes(null)) return null;
  return (Math.max(...(used as number[])) / seconds) * 100;
}

function secondsSince(pid: number, before: number | null): number | null {
  const now = cpuSecondsOf(pid);
  return now === null || before === null ? null : now - before;
}

/** Measures the CPU time of the brokers and of this process since the meter was created. */
export class CpuMeter {
  readonly #pids: readonly number[];
  readonly #brokersBefore: number | null;
  readonly #clientBefore = process.cpuUsage();

  constructor(pids: readonly number[]) {
    this.#pids = pids;
    this.#brokersBefore = sum(pids.map(cpuSecondsOf));
  }

  /** Returns the CPU seconds per 10^9 bytes, given the number of bytes processed. */
  perGb(bytes: number): { brokerCpuSPerGb: number | null; clientCpuSPerGb: number } {
    const { user, system } = process.cpuUsage(this.#clientBefore);
    const brokersNow = sum(this.#pids.map(cpuSecondsOf));
    const isKnown = brokersNow !== null && this.#brokersBefore !== null;
    const gigabytes = bytes / 1e9;
    return {
      brokerCpuSPerGb: isKnown ? (brokersNow - this.#brokersBefore) / gigabytes : null,
      clientCpuSPerGb: (user + system) / 1e6 / gigabytes,
    };
  }
}

/** Returns the sum, or null if any value is null. */
export function sum(values: readonly (number | null)[]): number | null {
  return values.reduce(
    (total, value) => (total === null || value === null ? null : total + value),
    0,
  );
}

/**
 * Measures how many cores unrelated programs have used since the meter was created. A child of this
 * process counts as unrelated unless it has exited or is listed in `longLivedPids`.
 */
export class BackgroundLoadMeter {
  readonly #startedMs = performance.now();
  readonly #busyBefore = busySeconds();
  readonly #longLivedPids: readonly number[];
  readonly #oursBefore: number | null;

  constructor(longLivedPids: readonly number[] = []) {
    this.#longLivedPids = longLivedPids;
    this.#oursBefore = ourSeconds(longLivedPids);
  }

  /** Returns the average number of cores, rounded to the precision of the kernel's counters. */
  cores(): number | null {
    const ours = ourSeconds(this.#longLivedPids);
    if (ours === null || this.#oursBefore === null) return null;
    const others = busySeconds() - this.#busyBefore - (ours - this.#oursBefore);
    const cores = (others * 1000) / (performance.now() - this.#startedMs);
    return Math.max(0, Math.round(cores * 100) / 100);
  }
}

function busySeconds(): number {
  return os
    .cpus()
    .map(({ times }) => (times.user + times.nice + times.sys + times.irq) / 1000)
    .reduce((total, seconds) => total + seconds, 0);
}

/** Returns the CPU seconds of this process, its exited children and the given processes. */
function ourSeconds(longLivedPids: readonly number[]): number | null {
  return sum([...[process.pid, ...longLivedPids].map(cpuSecondsOf), exitedChildrenSeconds()]);
}
