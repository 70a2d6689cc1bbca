// Limits the CPU time and the memory of processes as a container does, with Linux's control groups.
// Sources: the kernel's admin-guide/cgroup-v2, cgroup-v1/memory and scheduler/sched-bwc.
import { randomUUID } from "node:crypto";
import { existsSync, mkdirSync, readFileSync, rmdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";

/** What all processes of a group may use together. */
export interface Limits {
  /** CPU seconds per second, at least 0.05. For example, 0.25 is a quarter of one core. */
  readonly cores?: number;
  /** Includes the page cache. Only memory that a process uses after it has joined is counted. */
  readonly memoryBytes?: number;
}

/** A group's directory in one hierarchy, and the values of its files in the order of writing. */
export interface GroupPlan {
  readonly parent: string;
  readonly files: Readonly<Record<string, string>>;
}

type Controller = "cpu" | "memory";

const MOUNT = "/sys/fs/cgroup";
/** With the default of 100 ms, a process with a tenth of a core would stand still for 90 ms. */
const PERIOD_MICROS = 20_000;
/** This multiple of the default weight lets a group get its portion even beside a busy client. */
const WEIGHT = 50;
const REMOVAL_WAIT_MS = 5000;
/** These files exist only if the kernel accounts for swap. */
const SWAP_FILES = ["memory.memsw.limit_in_bytes", "memory.swap.max"];

/**
 * A control group that exists until it is disposed of. It is created below the caller's own group,
 * whose limits therefore still apply, and no existing group is reconfigured.
 *
 * In cgroup v2, a group that has processes cannot have children with limits. There, BENCH_CGROUP
 * names the directory of an empty group to use as the parent.
 */
export class ControlGroup implements Disposable {
  /** Each directory that was created, with the caller's own group in the same hierarchy. */
  readonly #directories = new Map<string, string>();

  /** @throws If this system has no control groups, or the caller may not create one. */
  constructor(limits: Limits) {
    if (limits.cores !== undefined && !(limits.cores >= 0.05)) {
      throw new RangeError(`A CPU limit must be at least 0.05 cores, but is ${limits.cores}.`);
    }
    const name = `sordini-bench-${randomUUID()}`;
    try {
      for (const { parent, files } of planGroup(
        limits,
        readFileSync("/proc/self/cgroup", "utf8"),
      )) {
        const directory = join(process.env["BENCH_CGROUP"] ?? parent, name);
        if (!this.#directories.has(directory)) mkdirSync(directory);
        this.#directories.set(directory, parent);
        for (const [file, value] of Object.entries(files)) {
          if (SWAP_FILES.includes(file) && !existsSync(join(directory, file))) continue;
          writeFileSync(join(directory, file), value, { flag: "r+" });
        }
      }
    } catch (cause) {
      this[Symbol.dispose]();
      throw new Error(
        `Cannot create a control group (${String(cause)}). Run as root on Linux. ` +
          "With cgroup v2, set BENCH_CGROUP to the directory of an empty group whose " +
          "cgroup.subtree_control lists cpu and memory.",
        { cause },
      );
    }
  }

  /** The prefix of a command that starts inside the group, so that Node sizes its heap by it. */
  get launcher(): readonly string[] {
    const script = 'echo $$ > "$0/cgroup.procs" && exec "$@"';
    return [...this.#directories.keys()].flatMap((directory) => ["sh", "-c", script, directory]);
  }

  /** Moves a process into the group, with all its threads and the children that it starts later. */
  add(pid: number): void {
    for (const directory of this.#directories.keys()) moveProcess(pid, directory);
  }

  /** Removes the group. Processes that still run return to the caller's own group. */
  [Symbol.dispose](): void {
    for (const [directory, ownGroup] of this.#directories) {
      const members = join(directory, "cgroup.procs");
      const pids = existsSync(members) ? readFileSync(members, "utf8").match(/\d+/g) : null;
      for (const pid of pids ?? []) {
        try {
          moveProcess(Number(pid), ownGroup);
        } catch (error) {
          // ESRCH means that the process has ended since the list was read.
          if (!hasCode(error, "ESRCH")) throw error;
        }
      }
      removeGroup(directory);
      this.#directories.delete(directory);
    }
  }
}

/**
 * Translates limits into the files of cgroup v1 or v2, whichever has the controller.
 * @param membership The text of /proc/self/cgroup.
 * @throws If it names no hierarchy for a controller that the limits need.
 */
export function planGroup({ cores, memoryBytes }: Limits, membership: string): GroupPlan[] {
  const plans: GroupPlan[] = [];
  if (cores !== undefined) {
    const { version, parent } = findOwnGroup("cpu", membership);
    const quota = Math.round(cores * PERIOD_MICROS);
    const v1 = {
      "cpu.cfs_period_us": `${PERIOD_MICROS}`,
      "cpu.cfs_quota_us": `${quota}`,
      "cpu.shares": `${1024 * WEIGHT}`,
    };
    const v2 = { "cpu.max": `${quota} ${PERIOD_MICROS}`, "cpu.weight": `${100 * WEIGHT}` };
    plans.push({ parent, files: version === 1 ? v1 : v2 });
  }
  if (memoryBytes !== undefined) {
    const { version, parent } = findOwnGroup("memory", membership);
    const bytes = `${memoryBytes}`;
    const v1 = { "memory.limit_in_bytes": bytes, "memory.memsw.limit_in_bytes": bytes };
    const v2 = { "memory.max": bytes, "memory.swap.max": "0" };
    plans.push({ parent, files: version === 1 ? v1 : v2 });
  }
  return plans;
}

/** A line reads `3:cpu,cpuacct:/path` in version 1 and `0::/path` in version 2. */
function findOwnGroup(controller: Controller, membership: string) {
  const lines = [...membership.matchAll(/^\d+:([^:\n]*):(.*)$/gm)];
  const v1 = lines.find((line) => line[1]?.split(",").includes(controller))?.[2];
  if (v1 !== undefined) return { version: 1, parent: join(MOUNT, controller, v1) };
  const v2 = lines.find((line) => line[1] === "")?.[2];
  if (v2 !== undefined) return { version: 2, parent: join(MOUNT, v2) };
  throw new Error(`The ${controller} controller is not mounted`);
}

function moveProcess(pid: number, directory: string): void {
  writeFileSync(join(directory, "cgroup.procs"), `${pid}`, { flag: "r+" });
}

/** A process that is exiting cannot be moved, and keeps its group busy until it has ended. */
function removeGroup(directory: string): void {
  const deadlineMs = performance.now() + REMOVAL_WAIT_MS;
  for (;;) {
    try {
      return rmdirSync(directory);
    } catch (error) {
      if (!hasCode(error, "EBUSY") || performance.now() > deadlineMs) throw error;
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 10);
    }
  }
}

function hasCode(error: unknown, code: string): boolean {
  return error instanceof Error && "code" in error && error.code === code;
}
