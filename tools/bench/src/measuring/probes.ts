// This file observes nodes from the inside, through probes that they import first.

import { spawn } from "node:child_process";
import { createInterface } from "node:readline";
import { until } from "@sordini/toolkit/until";
import { waitLimits } from "../systems/timing.ts";

const stallProbe = new URL("./stall-probe.js", import.meta.url);

/** A cluster `launcher` that makes each node report its event-loop stalls. */
export const stallProbeLauncher = launcherWith(stallProbe);

/** Unlike a path, a URL contains no spaces, at which Node would split the variable. */
function launcherWith({ href }: URL): readonly string[] {
  return ["env", `NODE_OPTIONS=${process.env.NODE_OPTIONS ?? ""} --import=${href}`];
}

/** Reads the heap and the buffers that a node still uses after a garbage collection. */
export class LiveMemory {
  readonly #reportsMb: number[] = [];

  /** The options with which the cluster must start. */
  readonly options = {
    launcher: launcherWith(new URL("./memory-probe.js", import.meta.url)),
    onLogLine: (_nodeId: number, line: string): void => {
      if (line.startsWith("liveBytes ")) this.#reportsMb.push(Number(line.split(" ")[1]) / 1e6);
    },
  };

  async mbOf(pid: number): Promise<number> {
    process.kill(pid, "SIGURG");
    await until(
      { ...waitLimits, what: "the node has reported its memory" },
      () => this.#reportsMb.length > 0,
    );
    return this.#reportsMb.pop() as number;
  }
}

/** Tracks the longest stall that the probes of one or more processes have reported. */
export class LongestStall {
  #ms = 0;

  /** Handles a line of a process's stderr. Lines that are not from the probe are ignored. */
  onLine(line: string): void {
    const stallMs = /^\{"stallMs":([\d.]+)\}$/.exec(line)?.[1];
    if (stallMs !== undefined) this.#ms = Math.max(this.#ms, Number(stallMs));
  }

  /** Returns the longest stall in milliseconds since the previous call, or 0 if there was none. */
  take(): number {
    const ms = this.#ms;
    this.#ms = 0;
    return ms;
  }
}

/** An idle process with the probe. Its stalls show how much noise the machine itself causes. */
export class IdleProcess implements Disposable {
  readonly stalls = new LongestStall();
  readonly #child = spawn(
    process.execPath,
    ["--import", stallProbe.href, "-e", "process.stdin.resume()"],
    {
      stdio: ["pipe", "ignore", "pipe"],
    },
  );

  constructor() {
    createInterface({ input: this.#child.stderr }).on("line", (line) => this.stalls.onLine(line));
  }

  [Symbol.dispose](): void {
    this.#child.kill();
  }
}
