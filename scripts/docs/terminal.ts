import { type ChildProcess, spawn } from "node:child_process";
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout } from "node:timers/promises";
import { stripVTControlCharacters } from "node:util";
import { missingLine, type Step } from "./walkthrough.ts";

export interface TerminalOptions {
  readonly directory: string;
  readonly environment: NodeJS.ProcessEnv;
  /** The timeout of each step. */
  readonly timeoutMs: number;
}

const pollMs = 10;

/**
 * Runs a whole walkthrough in one bash process, so that the working directory, variables and jobs
 * carry over between blocks, as they do for a reader. The shell exits when a command fails.
 */
export class Terminal implements AsyncDisposable {
  readonly #scratch = mkdtempSync(join(tmpdir(), "sordini-terminal-"));
  readonly #shell: ChildProcess;
  readonly #closed: Promise<unknown>;
  readonly #timeoutMs: number;
  #stepCount = 0;

  constructor({ directory, environment, timeoutMs }: TerminalOptions) {
    this.#timeoutMs = timeoutMs;
    this.#shell = spawn("bash", ["-e", "-o", "pipefail"], {
      cwd: directory,
      env: environment,
      detached: true,
      stdio: ["pipe", "ignore", "ignore"],
    });
    this.#closed = new Promise((resolve) => this.#shell.once("close", resolve));
    // The shell kills its process group whenever it exits, even if the test process has died.
    this.#shell.stdin?.write("trap 'kill -KILL 0' EXIT\n");
  }

  /** Runs a step. Throws with its output if it fails, times out or omits an expected line. */
  async run(step: Step): Promise<void> {
    const file = join(this.#scratch, String(this.#stepCount++));
    // `bash -e` ignores a failure to the left of `&&`, but not one to the left of `;`.
    const text = step.kind === "file" ? step.text : step.text.replaceAll(" && ", "; ");
    writeFileSync(file, `${text}\n`);
    writeFileSync(`${file}.out`, "");
    const { background = false, output = [] } = step.kind === "command" ? step : {};
    const action = step.kind === "file" ? `cp '${file}' ${step.name}` : `source '${file}'`;
    const command = `${action} </dev/null >>'${file}.out' 2>&1`;
    const finish = `: >'${file}.done'`;
    const line = background ? `(trap "${finish}" EXIT; ${command}) &` : `${command}; ${finish}`;
    this.#shell.stdin?.write(`${line}\n`);

    const deadline = AbortSignal.timeout(this.#timeoutMs);
    for (;;) {
      const isDone = existsSync(`${file}.done`);
      const printed = stripVTControlCharacters(readFileSync(`${file}.out`, "utf8"));
      const missing = missingLine(output, printed);
      const failure = (what: string) => new Error(`${step.location}: ${what}. Output:\n${printed}`);
      if (missing === undefined && (isDone || background)) return;
      if (isDone) throw failure(`did not print "${missing}"`);
      if (this.#hasEnded()) throw failure("a command failed");
      if (deadline.aborted) throw failure(`not finished after ${this.#timeoutMs} ms`);
      await setTimeout(pollMs);
    }
  }

  /** Kills the shell and everything that it has started. */
  async [Symbol.asyncDispose](): Promise<void> {
    const { pid } = this.#shell;
    if (pid !== undefined && !this.#hasEnded()) process.kill(-pid, "SIGKILL");
    await this.#closed;
    rmSync(this.#scratch, { recursive: true, maxRetries: 5 });
  }

  #hasEnded(): boolean {
    return this.#shell.exitCode !== null || this.#shell.signalCode !== null;
  }
}
