// Limits the CPU time of processes as a container does, with Linux's control groups.
// Sources: the kernel's admin-guide/cgroup-v2 and scheduler/sched-bwc.
import { randomUUID } from "node:crypto";
import { existsSync, mkdirSync, readFileSync, rmdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";

/** A group's directory in its hierarchy, and the values of its files in the order of writing. */
export interface GroupPlan {
  readonly parent: string;
  readonly files: Readonly<Record<string, string>>;
}

const MOUNT = "/sys/fs/cgroup";
/** With the default of 100 ms, a process with a tenth of a core would stand still for 90 ms. */
const PERIOD_MICROS = 20_000;
/** This multiple of the default weight lets a group get its portion even beside a busy client. */
const WEIGHT = 50;
const REMOVAL_WAIT_MS = 5000;

/**
 * A control group that exists until it is disposed of. It is created below the caller's own group,
 * whose limits therefore still apply, and no existing group is reconfigured.
 *
 * In cgroup v2, a group that has processes cannot have children with limits. There, BENCH_CGROUP
 * names the directory of an empty group to use as the parent.
 */
export class ControlGroup implements Disposable {
  readonly #directory: string;
  readonly #ownGroup: string;
  readonly #remove = (): void => {
    process.off("exit", this.#remove);
    if (!existsSync(this.#directory)) return;
    const members = readFileSync(join(this.#directory, "cgroup.procs"), "utf8");
    for (const pid of members.match(/\d+/g) ?? []) {
      try {
        moveProcess(Number(pid), this.#ownGroup);
      } catch (error) {
        // ESRCH means that the process has ended since the list was read.
        if (!hasCode(error, "ESRCH")) throw error;
      }
    }
    removeGroup(this.#directory);
  };

  /**
   * @param cores The CPU seconds per second that all processes may use together, at least 0.05.
   * @throws If this system has no control groups, or the caller may not create one.
   */
  constructor(cores: number) {
    const { parent, files } = planGroup(cores, readFileSync("/proc/self/cgroup", "utf8"));
    this.#ownGroup = parent;
    this.#directory = join(process.env["BENCH_CGROUP"] ?? parent, `sordini-bench-${randomUUID()}`);
    // An interrupted command exits without disposing of anything.
    process.once("exit", this.#remove);
    try {
      mkdirSync(this.#directory);
      for (const [file, value] of Object.entries(files)) {
        writeFileSync(join(this.#directory, file), value, { flag: "r+" });
      }
    } catch (cause) {
      this.#remove();
      throw new Error(
        `Cannot create a control group (${String(cause)}). Run as root on Linux. ` +
          "With cgroup v2, set BENCH_CGROUP to the directory of an empty group whose " +
          "cgroup.subtree_control lists cpu.",
        { cause },
      );
    }
  }

  /** Moves a process into the group, with all its threads and the children that it starts later. */
  add(pid: number): void {
    moveProcess(pid, this.#directory);
  }

  /** Removes the group. Processes that still run return to the caller's own group. */
  [Symbol.dispose](): void {
    this.#remove();
  }
}

/**
 * Translates a limit into the files of cgroup v1 or v2, whichever has the cpu controller.
 * @param membership The text of /proc/self/cgroup, with lines such as `3:cpu,cpuacct:/path` in
 * version 1 and `0::/path` in version 2.
 */
export function planGroup(cores: number, membership: string): GroupPlan {
  const quota = Math.round(cores * PERIOD_MICROS);
  const lines = [...membership.matchAll(/^\d+:([^:\n]*):(.*)$/gm)];
  const v1 = lines.find((line) => line[1]?.split(",").includes("cpu"))?.[2];
  if (v1 !== undefined) {
    const files = {
      "cpu.cfs_period_us": `${PERIOD_MICROS}`,
      "cpu.cfs_quota_us": `${quota}`,
      "cpu.shares": `${1024 * WEIGHT}`,
    };
    return { parent: join(MOUNT, "cpu", v1), files };
  }
  const v2 = lines.find((line) => line[1] === "")?.[2];
  if (v2 === undefined) throw new Error("The cpu controller is not mounted");
  const files = { "cpu.max": `${quota} ${PERIOD_MICROS}`, "cpu.weight": `${100 * WEIGHT}` };
  return { parent: join(MOUNT, v2), files };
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
