import { spawn } from "node:child_process";
import { createInterface } from "node:readline";
import { fileURLToPath, pathToFileURL } from "node:url";

export const stallProbe = fileURLToPath(new URL("./stall-probe.js", import.meta.url));

/** A cluster `launcher` that makes each node report its event-loop stalls. */
export const stallProbeLauncher = launcherWith([stallProbe]);

/** Returns a cluster `launcher` that makes each node import the given files first. */
export function launcherWith(probes: readonly string[]): readonly string[] {
  // Unlike a path, a URL contains no spaces, at which Node would split the variable.
  const imports = probes.map((probe) => `--import=${pathToFileURL(probe).href}`).join(" ");
  return ["env", `NODE_OPTIONS=${process.env.NODE_OPTIONS ?? ""} ${imports}`];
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
    ["--import", pathToFileURL(stallProbe).href, "-e", "process.stdin.resume()"],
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
