import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";

const stderrLengthMax = 1_000;

/** A process that can be killed and started again. Disposing of it kills it. */
export class Program implements AsyncDisposable {
  /** The end of what the process has written to stderr. */
  stderr = "";
  readonly #command: readonly string[];
  #child: ChildProcess | null = null;

  constructor(command: readonly string[]) {
    this.#command = command;
  }

  start(): void {
    const [program = "", ...args] = this.#command;
    this.#child = spawn(program, args, { stdio: ["ignore", "ignore", "pipe"] });
    this.#child.stderr?.on("data", (chunk: Buffer) => {
      this.stderr = (this.stderr + chunk.toString()).slice(-stderrLengthMax);
    });
  }

  /** Kills the process if `condition` holds. It is paused meanwhile, so it cannot change that. */
  async killIf(condition: () => Promise<boolean>): Promise<boolean> {
    this.#child?.kill("SIGSTOP");
    const holds = await condition();
    if (holds) await this[Symbol.asyncDispose]();
    else this.#child?.kill("SIGCONT");
    return holds;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    if (this.#child?.kill("SIGKILL") === true) await once(this.#child, "exit");
  }
}
