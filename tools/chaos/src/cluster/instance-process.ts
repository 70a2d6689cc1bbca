import { type ChildProcess, fork } from "node:child_process";
import { once } from "node:events";
import { closeSync, mkdirSync, openSync, readFileSync } from "node:fs";
import { dirname } from "node:path";

export interface InstanceProcessOptions {
  /** The instance's client id, by which it is found among the members of its group. */
  readonly name: string;
  readonly program: URL;
  readonly args?: readonly string[];
  readonly bootstrap: string;
  readonly stateDir: string;
  /** The file that receives stdout and stderr. */
  readonly logFile: string;
  readonly environment?: Readonly<Record<string, string>>;
}

const logTailMax = 2_000;
const stopMsMax = 60_000;

/** An application, such as a Streams instance, in its own process, which the constructor spawns. */
export class InstanceProcess implements AsyncDisposable {
  readonly name: string;
  readonly stateDir: string;
  readonly #logFile: string;
  readonly #child: ChildProcess;
  readonly #exited: Promise<unknown>;
  #state: "running" | "stopping" | "killed" = "running";

  constructor(options: InstanceProcessOptions) {
    const { name, program, args = [], bootstrap, stateDir, logFile, environment } = options;
    this.name = name;
    this.stateDir = stateDir;
    this.#logFile = logFile;
    mkdirSync(dirname(logFile), { recursive: true });
    const log = openSync(logFile, "a");
    const settings = { SORDINI_BOOTSTRAP: bootstrap, INSTANCE: name, STATE_DIR: stateDir };
    const child = fork(program, args, {
      execArgv: ["--import", new URL("./exit-with-parent.ts", import.meta.url).href],
      env: { ...process.env, ...settings, ...environment },
      stdio: ["ignore", log, log, "ipc"],
    });
    closeSync(log);
    this.#child = child;
    // A paused process would not notice that its parent has exited.
    const kill = (): void => void child.kill("SIGKILL");
    process.once("exit", kill);
    this.#exited = once(child, "exit").finally(() => process.off("exit", kill));
  }

  get pid(): number | undefined {
    return this.#child.pid;
  }

  /** True until `kill` or `stop` is called. */
  get isRunning(): boolean {
    return this.#state === "running";
  }

  /** Returns what the process has printed so far. */
  output(): string {
    return readFileSync(this.#logFile, "utf8");
  }

  /** Throws if the process has exited by itself, or has failed to stop cleanly. */
  check(): void {
    const exit = this.#child.exitCode ?? this.#child.signalCode;
    if (exit === null || this.#state === "killed") return;
    if (this.#state === "stopping" && exit === 0) return;
    const tail = this.output().slice(-logTailMax);
    throw new Error(`${this.name} exited with ${exit}. Its log ends with:\n${tail}`);
  }

  /** Sends a message to the program, and resolves to its response. Rejects if it exits first. */
  async request(message: string): Promise<unknown> {
    this.#child.send(message);
    const exited = this.#exited.then(() => [this.check()]);
    const [response] = await Promise.race([once(this.#child, "message"), exited]);
    return response;
  }

  signal(signal: "SIGSTOP" | "SIGCONT"): void {
    this.#child.kill(signal);
  }

  /** Sends SIGKILL, and waits for the process to exit. */
  async kill(): Promise<void> {
    if (this.#child.kill("SIGKILL")) this.#state = "killed";
    await this.#exited;
  }

  /** Sends SIGTERM. Rejects if the instance fails, or does not exit within a minute. */
  async stop(): Promise<void> {
    this.#state = "stopping";
    this.#child.kill("SIGTERM");
    const timer = setTimeout(() => this.#child.kill("SIGKILL"), stopMsMax);
    await this.#exited;
    clearTimeout(timer);
    this.check();
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.kill();
  }
}
