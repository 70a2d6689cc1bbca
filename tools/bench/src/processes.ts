import { readFileSync } from "node:fs";
import os from "node:os";

// What the kernel knows of a running process, from /proc. Null where there is no /proc.

/** Unit of the times in /proc/PID/stat: a hundredth of a second on all Linux that Node runs on. */
const ticksPerSecond = 100;
const userTicksField = 11;
const systemTicksField = 12;
const endedUserTicksField = 13;
const endedSystemTicksField = 14;

/** CPU seconds since a process began, all its threads, in user and system mode. */
export function cpuSecondsOf(pid: number): number | null {
  return secondsIn(pid, [userTicksField, systemTicksField]);
}

/** CPU seconds of the children of this process that have ended. */
export function endedChildrenSeconds(): number | null {
  return secondsIn(process.pid, [endedUserTicksField, endedSystemTicksField]);
}

function secondsIn(pid: number, ticksFields: readonly number[]): number | null {
  const stat = readProc(`/proc/${pid}/stat`);
  if (stat === null) return null;
  // The name, in parentheses, may hold anything: fields are counted from behind it.
  const fields = stat.slice(stat.lastIndexOf(")") + 2).split(" ");
  return ticksFields.reduce((sum, field) => sum + Number(fields[field]) / ticksPerSecond, 0);
}

/** Resident memory, 10^6 bytes. */
export function rssMbOf(pid: number): number | null {
  const kibibytes = /^VmRSS:\s+(\d+) kB$/m.exec(readProc(`/proc/${pid}/status`) ?? "")?.[1];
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

/** What the busiest of some processes takes of one core during `pause`; null without /proc. */
export async function busiestCpuPercent(
  pids: readonly number[],
  pause: () => Promise<unknown>,
): Promise<number | null> {
  const before = pids.map(cpuSecondsOf);
  const startedMs = performance.now();
  await pause();
  const seconds = (performance.now() - startedMs) / 1000;
  const taken = before.map((from, index) => secondsSince(pids[index] as number, from));
  if (taken.includes(null)) return null;
  return (Math.max(...(taken as number[])) / seconds) * 100;
}

/** How many cores some processes keep busy together during `work`; null without /proc. */
export async function coresOf(
  pids: readonly number[],
  work: () => Promise<unknown>,
): Promise<number | null> {
  const before = pids.map(cpuSecondsOf);
  const startedMs = performance.now();
  await work();
  const taken = sum(before.map((from, index) => secondsSince(pids[index] as number, from)));
  return taken === null ? null : (taken * 1000) / (performance.now() - startedMs);
}

function secondsSince(pid: number, before: number | null): number | null {
  const now = cpuSecondsOf(pid);
  return now === null || before === null ? null : now - before;
}

/** CPU seconds of the brokers and of this process, from its making on. */
export class CpuMeter {
  readonly #pids: readonly number[];
  readonly #brokersBefore: number | null;
  readonly #clientBefore = process.cpuUsage();

  constructor(pids: readonly number[]) {
    this.#pids = pids;
    this.#brokersBefore = sum(pids.map(cpuSecondsOf));
  }

  /** For each 10^9 of `bytes`. */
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

/** Null when one of them is unknown. */
export function sum(values: readonly (number | null)[]): number | null {
  return values.reduce(
    (total, value) => (total === null || value === null ? null : total + value),
    0,
  );
}

/**
 * How many cores other programs of this machine kept busy, from its making on. Everything that this
 * process starts must have ended before, or be one of `lasting`.
 */
export class OthersMeter {
  readonly #startedMs = performance.now();
  readonly #busyBefore = busySeconds();
  readonly #lasting: readonly number[];
  readonly #oursBefore: number | null;

  constructor(lasting: readonly number[] = []) {
    this.#lasting = lasting;
    this.#oursBefore = ourSeconds(lasting);
  }

  /** To a hundredth, which is all that the kernel's counters give; null without /proc. */
  cores(): number | null {
    const ours = ourSeconds(this.#lasting);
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

/** Of this process, of its children that have ended, and of `lasting`. */
function ourSeconds(lasting: readonly number[]): number | null {
  return sum([...[process.pid, ...lasting].map(cpuSecondsOf), endedChildrenSeconds()]);
}
