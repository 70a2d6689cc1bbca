import { type ChildProcess, spawn } from "node:child_process";
import { closeSync, openSync, readFileSync } from "node:fs";
import { setTimeout as wait } from "node:timers/promises";
import type { ComposeService } from "./file.ts";
import { localCommand } from "./image.ts";

export interface ServiceProcessOptions {
  readonly service: ComposeService;
  /** The image's command, as written in the Dockerfile. */
  readonly command: readonly string[];
  readonly environment: Readonly<Record<string, string>>;
  /** The file that receives the process's stdout and stderr. */
  readonly logFile: string;
}

const logTailLines = 10;

/** Runs one compose service as a local process. */
export class ServiceProcess {
  readonly service: ComposeService;
  readonly logFile: string;
  /** Resolves when the process has exited or failed to start. It never rejects. */
  readonly ended: Promise<void>;
  readonly #child: ChildProcess;
  readonly #environment: NodeJS.ProcessEnv;
  #hasEnded = false;

  constructor({ service, command, environment, logFile }: ServiceProcessOptions) {
    this.service = service;
    this.logFile = logFile;
    this.#environment = { PATH: process.env["PATH"], HOME: process.env["HOME"], ...environment };
    const log = openSync(logFile, "a");
    const [program = "", ...args] = localCommand(command);
    this.#child = spawn(program, args, {
      env: this.#environment,
      stdio: ["ignore", log, log],
      detached: true, // The parent handles Ctrl-C and stops the services itself.
    });
    closeSync(log);
    this.ended = new Promise((resolve) => {
      const end = (): void => {
        this.#hasEnded = true;
        resolve();
      };
      this.#child.once("error", end).once("exit", end);
    });
  }

  get pid(): number | undefined {
    return this.#child.pid;
  }

  /** Waits for a passing health check. As in Docker, failures count only after the start period. */
  async whenHealthy(): Promise<void> {
    const { intervalMs, retries, startPeriodMs } = this.service.healthcheck;
    const startMs = performance.now();
    for (let failures = 0; failures < retries; ) {
      if (await this.#check()) return;
      if (this.#hasEnded) break;
      if (performance.now() - startMs > startPeriodMs) failures++;
      await Promise.race([wait(intervalMs), this.ended]);
    }
    throw new Error(`${this.service.name} is not healthy:\n${this.#logTail()}`);
  }

  #check(): Promise<boolean> {
    const { command, timeoutMs } = this.service.healthcheck;
    const [program = "", ...args] = localCommand(command);
    const options = { env: this.#environment, stdio: "ignore", timeout: timeoutMs } as const;
    const child = spawn(program, args, options);
    return new Promise((resolve) => {
      child.once("error", () => resolve(false)).once("exit", (code) => resolve(code === 0));
    });
  }

  /** Sends SIGTERM, and then SIGKILL if the process outlasts the grace period. */
  async stop(): Promise<void> {
    this.#child.kill("SIGTERM");
    const overdue = setTimeout(() => this.#child.kill("SIGKILL"), this.service.stopGraceMs);
    await this.ended;
    clearTimeout(overdue);
  }

  #logTail(): string {
    const lines = readFileSync(this.logFile, "utf8").trimEnd().split("\n");
    return lines.slice(-logTailLines).join("\n");
  }
}
