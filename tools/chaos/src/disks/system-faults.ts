import { execFileSync, spawnSync } from "node:child_process";
import { mkdirSync, readFileSync, realpathSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { type Machine, pidOf } from "./machine.ts";

export interface SystemFault {
  /** Every write and sync in the data directory blocks until the fault ends. */
  readonly isHung?: boolean;
  readonly syncDelayMs?: number;
  /** How far the wall clock is ahead. The monotonic clock is not affected. */
  readonly clockOffsetSeconds?: number;
}

/** The position of `affected_calls` in `struct control`. The three settings precede it. */
const counterPosition = 12;

/** Returns why this machine cannot inject these faults, or null if it can. */
export function checkSystemFaults(): string | null {
  const hasCompiler = process.platform === "linux" && spawnSync("cc", ["--version"]).status === 0;
  return hasCompiler ? null : "this fault needs Linux and a C compiler (cc)";
}

/** Injects faults into the system calls of running nodes, through system-faults.c. */
export class SystemFaults {
  /** The command prefix with which the nodes must be started. */
  readonly launcher: readonly string[];
  readonly #directory: string;

  /**
   * Compiles the library into `directory`. Throws if that fails. With `refusesDirectIo`, every
   * direct write of the nodes fails with EINVAL, as on a file system that does not support it.
   */
  constructor(directory: string, { refusesDirectIo = false } = {}) {
    this.#directory = directory;
    mkdirSync(directory, { recursive: true });
    const library = join(directory, "system-faults.so");
    const source = join(import.meta.dirname, "system-faults.c");
    execFileSync("cc", ["-shared", "-fPIC", "-O1", "-o", library, source, "-ldl"]);
    const variables = [`LD_PRELOAD=${library}`, `CHAOS_CONTROL_DIRECTORY=${directory}`];
    if (refusesDirectIo) variables.push("CHAOS_NO_DIRECT_IO=1");
    this.launcher = ["env", ...variables];
  }

  /** Starts a fault, which lasts until `end` or until the process exits. */
  begin(node: Machine, fault: SystemFault): void {
    const { isHung = false, syncDelayMs = 0, clockOffsetSeconds = 0 } = fault;
    const directory = Buffer.from(`${realpathSync(node.dataDirectory)}\0`);
    // The directory is written first, so that the fault never applies to other files.
    this.#write(node, Buffer.concat([Buffer.alloc(counterPosition + 4), directory]));
    this.#write(node, Int32Array.of(Number(isHung), syncDelayMs, clockOffsetSeconds));
  }

  end(node: Machine): void {
    this.#write(node, Buffer.alloc(counterPosition));
  }

  /** Returns how many system calls the latest fault has affected. */
  affectedCalls(node: Machine): number {
    return readFileSync(this.#pathOf(node)).readInt32LE(counterPosition);
  }

  #write(node: Machine, bytes: Uint8Array | Int32Array): void {
    writeFileSync(this.#pathOf(node), bytes, { flag: "r+" });
  }

  #pathOf(node: Machine): string {
    return join(this.#directory, String(pidOf(node)));
  }
}
