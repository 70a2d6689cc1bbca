import { spawn } from "node:child_process";
import { createInterface } from "node:readline";
import { fileURLToPath } from "node:url";

const probe = fileURLToPath(new URL("./stall-probe.js", import.meta.url));

/** For `launcher` of a cluster: its nodes tell of the long turns of their event loops. */
export const turnTellingLauncher: readonly string[] = [
  "env",
  `NODE_OPTIONS=${process.env.NODE_OPTIONS ?? ""} --import=${probe}`,
];

/** The longest turn of some event loops since it was last taken. */
export class LongestTurn {
  #ms = 0;

  /** What such a process says on stderr; other lines are none of ours. */
  hear(line: string): void {
    const turnMs = /^\{"turnMs":([\d.]+)\}$/.exec(line)?.[1];
    if (turnMs !== undefined) this.#ms = Math.max(this.#ms, Number(turnMs));
  }

  /** Milliseconds; 0 where no turn was worth telling. */
  take(): number {
    const ms = this.#ms;
    this.#ms = 0;
    return ms;
  }
}

/** What the machine does to a process that has nothing to do, as the probe sees it. */
export class IdleProcess implements Disposable {
  readonly turns = new LongestTurn();
  readonly #child = spawn(process.execPath, ["--import", probe, "-e", "process.stdin.resume()"], {
    stdio: ["pipe", "ignore", "pipe"],
  });

  constructor() {
    createInterface({ input: this.#child.stderr }).on("line", (line) => this.turns.hear(line));
  }

  [Symbol.dispose](): void {
    this.#child.kill();
  }
}
