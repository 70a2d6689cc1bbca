import { type ChildProcess, spawn } from "node:child_process";
import { createWriteStream } from "node:fs";
import { createRequire } from "node:module";
import type { Socket } from "node:net";
import { createInterface } from "node:readline";
import { serverNodeFlags } from "@sordini/server/node-flags";
import type { Door } from "./door.ts";

const serverMain = createRequire(import.meta.url).resolve("@sordini/server/main");

export interface NodeProcessOptions {
  readonly nodeId: number;
  readonly configFile: string;
  /** Where the process's stderr goes, appended. */
  readonly logFile: string;
  /** `log.dirs` of the configuration. */
  readonly dataDirectory: string;
  /** Open while the process runs. */
  readonly doors: readonly Door[];
  /** Words before the command that starts it. */
  readonly launcher: readonly string[];
  /** Called with each process that is started. */
  readonly onSpawn: (child: ChildProcess) => void;
  /** Called with each line that the process logs, as it stands in the file. */
  readonly onLogLine: (line: string) => void;
}

/** How a process ended: by itself with `code`, or by `signal`. */
export interface Ending {
  readonly pid: number | undefined;
  readonly code: number | null;
  readonly signal: NodeJS.Signals | null;
}

/** One `sordini server` process that can be killed and started again over the same data. */
export class NodeProcess {
  readonly nodeId: number;
  readonly logFile: string;
  readonly dataDirectory: string;
  readonly #configFile: string;
  readonly #doors: readonly Door[];
  readonly #launcher: readonly string[];
  readonly #onLogLine: (line: string) => void;
  readonly #onSpawn: (child: ChildProcess) => void;
  #holdsProgram = true;
  #child: ChildProcess | null = null;
  #exited: Promise<number | null> = Promise.resolve(null);
  #ending: Ending | null = null;

  constructor(options: NodeProcessOptions) {
    const { nodeId, configFile, logFile, dataDirectory, doors, onLogLine } = options;
    this.nodeId = nodeId;
    this.#configFile = configFile;
    this.logFile = logFile;
    this.dataDirectory = dataDirectory;
    this.#doors = doors;
    this.#onSpawn = options.onSpawn;
    this.#launcher = options.launcher;
    this.#onLogLine = onLogLine;
  }

  get isRunning(): boolean {
    return this.#child !== null;
  }

  /** The process id; undefined while it is not running. */
  get pid(): number | undefined {
    return this.#child?.pid;
  }

  /** How the last process ended; null while one runs and before there was one. */
  get ending(): Ending | null {
    return this.#ending;
  }

  /**
   * Spawns the process; resolves once it serves, rejects with its last words if it ends before.
   * `program` is the entry file of another version's server, for tests of an upgrade.
   */
  async start({ program = serverMain }: { program?: string | undefined } = {}): Promise<void> {
    if (this.#child !== null) throw new Error(`node ${this.nodeId} is already running`);
    await Promise.all(this.#doors.map((door) => door.open()));
    const options = ["--config", this.#configFile, "--end-with-stdin"];
    const server = [process.execPath, ...serverNodeFlags, program, ...options];
    const [command = process.execPath, ...args] = [...this.#launcher, ...server];
    const child = spawn(command, args, {
      stdio: ["pipe", "pipe", "pipe"],
    });
    this.#child = child;
    this.#onSpawn(child);
    this.#ending = null;
    const lastWords: string[] = [];
    const log = createWriteStream(this.logFile, { flags: "a" });
    createInterface({ input: child.stderr }).on("line", (line) => {
      log.write(`${line}\n`);
      this.#onLogLine(line);
      lastWords.push(line);
      if (lastWords.length > 20) lastWords.shift();
    });
    child.once("exit", () => {
      for (const door of this.#doors) door.close();
    });
    this.#exited = new Promise((resolve) => {
      child.once("close", (code, signal) => {
        this.#child = null;
        this.#ending = { pid: child.pid, code, signal };
        log.end();
        resolve(code);
      });
    });
    const served = new Promise<void>((resolve) => {
      createInterface({ input: child.stdout }).once("line", () => resolve());
    });
    const ended = this.#exited.then((code) => {
      const words = lastWords.join("\n");
      throw new Error(`node ${this.nodeId} ended with code ${code} before it served:\n${words}`);
    });
    await Promise.race([served, ended]);
    // it may end later: that is `stop`, `kill` or the caller's concern
    ended.catch(() => undefined);
    if (!this.#holdsProgram && !child.killed) this.#handles("unref");
  }

  /** From its next start on, the node keeps this program alive only while it starts or stops. */
  unref(): void {
    this.#holdsProgram = false;
  }

  /** SIGTERM, a controlled shutdown; resolves to the exit code. */
  stop(): Promise<number | null> {
    this.#handles("ref");
    this.#child?.kill("SIGTERM");
    return this.#exited;
  }

  /** SIGKILL; resolves once the process is gone. */
  async kill(): Promise<void> {
    this.#handles("ref");
    this.#child?.kill("SIGKILL");
    await this.#exited;
  }

  /** Sends any other signal, for instance SIGSTOP. */
  signal(signal: NodeJS.Signals): void {
    this.#child?.kill(signal);
  }

  #handles(change: "ref" | "unref"): void {
    const child = this.#child;
    if (child === null) return;
    for (const handle of [child, child.stdout as Socket, child.stderr as Socket]) handle[change]();
  }
}
