// This file reads the CPU time and memory of processes from /proc. Each function throws if the
// process has ended.

import { readdirSync, readFileSync } from "node:fs";

/** The unit of the times in /proc/PID/stat, which is the same on every Linux that Node supports. */
const ticksPerSecond = 100;
const fields = { parent: 1, user: 11, system: 12, childUser: 13, childSystem: 14 };

/** Returns the user and system CPU seconds that all threads of a process have used. */
export function cpuSecondsOf(pid: number): number {
  return secondsIn(statOf(`${pid}`), [fields.user, fields.system]);
}

/** Returns the CPU seconds of the children that a process has waited for. */
export function exitedChildrenSecondsOf(pid: number): number {
  return secondsIn(statOf(`${pid}`), [fields.childUser, fields.childSystem]);
}

/** Returns the CPU seconds of a process and its children, whether they are running or not. */
export function familyCpuSecondsOf(pid: number): number {
  const running = eachStatIn("").filter((stat) => Number(stat[fields.parent]) === pid);
  return running.reduce(
    (total, stat) => total + secondsIn(stat, [fields.user, fields.system]),
    cpuSecondsOf(pid) + exitedChildrenSecondsOf(pid),
  );
}

/** Returns the CPU seconds of the running threads of a process whose names contain `name`. */
export function threadCpuSecondsOf(pid: number, name: string): number {
  return eachStatIn(`${pid}/task`, name).reduce(
    (total, stat) => total + secondsIn(stat, [fields.user, fields.system]),
    0,
  );
}

/** Returns the CPU seconds of this process, more precisely than /proc. */
export function ownCpuSeconds(): number {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1e6;
}

/** Returns the current or the peak resident memory of a process in MB (10^6 bytes). */
export function memoryMbOf(pid: number, field: "VmRSS" | "VmHWM"): number {
  const status = readFileSync(`/proc/${pid}/status`, "utf8");
  return (Number(new RegExp(`^${field}:\\s+(\\d+) kB$`, "m").exec(status)?.[1]) * 1024) / 1e6;
}

function eachStatIn(directory: string, name = ""): readonly (readonly string[])[] {
  const ids = readdirSync(`/proc/${directory}`).filter((entry) => /^\d+$/.test(entry));
  return ids.flatMap((id) => {
    try {
      const entry = `${directory}/${id}`;
      return readFileSync(`/proc/${entry}/comm`, "utf8").includes(name) ? [statOf(entry)] : [];
    } catch (error) {
      // These codes mean that it has ended since it was listed.
      if (["ENOENT", "ESRCH"].includes((error as NodeJS.ErrnoException).code ?? "")) return [];
      throw error;
    }
  });
}

/** The name in parentheses may contain spaces, so the fields are counted from its end. */
function statOf(entry: string): readonly string[] {
  const stat = readFileSync(`/proc/${entry}/stat`, "utf8");
  return stat.slice(stat.lastIndexOf(")") + 2).split(" ");
}

function secondsIn(stat: readonly string[], indexes: readonly number[]): number {
  return indexes.reduce((total, index) => total + Number(stat[index]) / ticksPerSecond, 0);
}
