import { type ChildProcessByStdio, spawn } from "node:child_process";
import { createInterface } from "node:readline";
import type { Readable, Writable } from "node:stream";

/**
 * A measured process, which responds to a line of JSON on stdin with one on stdout. It should exit
 * when its stdin closes, and it is killed when this process exits, even if it is paused.
 */
export class Child implements AsyncDisposable {
  readonly #name: string;
  readonly #process: ChildProcessByStdio<Writable, Readable, Readable>;
  readonly #lines: AsyncIterator<string, undefined>;
  readonly #closed: Promise<void>;
  #stderrTail = "";

  constructor(name: string, [program, ...args]: readonly [string, ...string[]]) {
    this.#name = name;
    const child = spawn(program, args);
    this.#process = child;
    const note = (text: unknown): void => {
      this.#stderrTail = `${this.#stderrTail}${String(text)}`.slice(-2000);
    };
    child.on("error", note).stderr.on("data", note);
    child.stdin.on("error", note);
    this.#lines = createInterface({ input: child.stdout })[Symbol.asyncIterator]();
    const kill = (): void => void child.kill("SIGKILL");
    process.once("exit", kill);
    this.#closed = new Promise((resolve) => child.once("close", () => resolve()));
    child.once("close", () => process.off("exit", kill));
  }

  get pid(): number {
    return this.#process.pid as number;
  }

  /** Sends a value, and returns the response. Rejects with the process's stderr if it exits. */
  async request<Response>(value: unknown): Promise<Response> {
    this.#process.stdin.write(`${JSON.stringify(value)}\n`);
    const { value: line } = await this.#lines.next();
    if (line !== undefined) return JSON.parse(line) as Response;
    await this.#closed;
    throw this.#exitError();
  }

  /** Throws with the process's stderr if it has exited. */
  checkRunning(): void {
    const { exitCode, signalCode } = this.#process;
    if (exitCode !== null || signalCode !== null) throw this.#exitError();
  }

  pause(): void {
    this.#process.kill("SIGSTOP");
  }

  resume(): void {
    this.#process.kill("SIGCONT");
  }

  /** Lets the process exit by itself, so that a profiler in it writes its output. */
  async [Symbol.asyncDispose](): Promise<void> {
    this.resume();
    this.#process.stdin.end();
    const deadline = setTimeout(() => this.#process.kill("SIGKILL"), 30_000);
    await this.#closed;
    clearTimeout(deadline);
  }

  #exitError(): Error {
    return new Error(`${this.#name} has exited:\n${this.#stderrTail}`);
  }
}
