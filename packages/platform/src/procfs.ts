import {
  constants,
  openSync,
  readdir,
  readdirSync,
  readFileSync,
  readlinkSync,
  writeFile,
} from "node:fs";

const isLinux = process.platform === "linux";

/** Returns the text of /proc/PID/NAME, or null if it is missing or belongs to another user. */
export function readProcessFile(pid: number | "self", name: string): string | null {
  return ifVisible(() => readFileSync(`/proc/${pid}/${name}`, "utf8"));
}

/** Returns the target of the link /proc/PID/NAME, or null as `readProcessFile` does. */
export function readProcessLink(pid: number | "self", name: string): string | null {
  return ifVisible(() => readlinkSync(`/proc/${pid}/${name}`));
}

/** Returns the ids of all visible processes. The list is empty on a system without /proc. */
export function listProcesses(): number[] {
  const names = ifVisible(() => readdirSync("/proc")) ?? [];
  return names.filter((name) => /^\d+$/.test(name)).map(Number);
}

/**
 * Returns a process's start time in clock ticks since boot, which distinguishes it from an earlier
 * process with the same id. Returns null if it is not running, or if the system has no /proc.
 */
export function startTimeOf(pid: number): string | null {
  const stat = readProcessFile(pid, "stat");
  if (stat === null) return null;
  // The command name may contain any character, so fields are counted from its closing parenthesis.
  const fields = stat.slice(stat.lastIndexOf(")") + 2).split(" ");
  return fields[0] === "Z" ? null : (fields[19] ?? null);
}

/**
 * Returns the seconds for which the main thread has run or has waited for a CPU, which includes
 * throttling by a cgroup. Returns null if the system does not count them.
 */
export function mainThreadRunnableSeconds(): number | null {
  const fields = readProcessFile("self", "schedstat")?.split(" ") ?? [];
  const [runningNs = 0, waitingNs = 0] = fields.map(Number);
  return runningNs > 0 ? (runningNs + waitingNs) / 1e9 : null;
}

/**
 * Opens the destination of a descriptor again, for non-blocking writes. Returns null if it is a
 * socket or belongs to another user, or if the system has no /proc.
 */
export function reopenNonBlocking(descriptor: number): number | null {
  const flags = constants.O_WRONLY | constants.O_NONBLOCK | constants.O_NOCTTY;
  try {
    return isLinux ? openSync(`/proc/self/fd/${descriptor}`, flags) : null;
  } catch {
    return null;
  }
}

/** Resolves to the number of open descriptors, or to null if /proc is unreadable. */
export function countOpenDescriptors(): Promise<number | null> {
  return new Promise((resolve) => {
    // The list includes the descriptor through which it is read.
    readdir("/proc/self/fd", (error, names) => resolve(error === null ? names.length - 1 : null));
  });
}

/** Tells Linux to kill this process first if memory runs out. Some sandboxes do not allow it. */
export function raiseOutOfMemoryScore(): void {
  if (isLinux) writeFile("/proc/self/oom_score_adj", "1000", () => undefined);
}

function ifVisible<T>(read: () => T): T | null {
  if (!isLinux) return null;
  try {
    return read();
  } catch (error) {
    const { code = "" } = error as NodeJS.ErrnoException;
    if (["ENOENT", "ESRCH", "EACCES", "EPERM"].includes(code)) return null;
    throw error;
  }
}

/** Returns a path that opens the file behind a descriptor again, even if it has been renamed. */
export function descriptorPath(descriptor: number): string {
  return `/proc/self/fd/${descriptor}`;
}
