import { type ChildProcess, spawn } from "node:child_process";
import { appendFileSync, closeSync, openSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { compileJava } from "@sordini/toolkit/java";
import { confluentKafka } from "../clients/python.ts";

/**
 * A program that copies each partition of the topic "input" to the same partition of "output", in
 * transactions and as a member of the group "copy". Its last two arguments are the bootstrap
 * servers and a transactional id. It exits when its stdin closes.
 */
export interface WorkerProgram {
  readonly name: string;
  /** Whether the client documents fatal errors, after which an application must be restarted. */
  readonly mayExit: boolean;
  /** Installs the client and returns the command. Throws MissingRuntimeError if it cannot run. */
  command(): Promise<readonly string[]>;
}

const pathOf = (file: string): string => join(import.meta.dirname, "workers", file);

export const workerPrograms: readonly WorkerProgram[] = [
  {
    name: "sordini",
    mayExit: false,
    command: async () => nodeCommand(new URL("./workers/sordini.ts", import.meta.url)),
  },
  {
    name: "kafkajs",
    mayExit: true,
    command: async () => nodeCommand(new URL("./workers/kafkajs.ts", import.meta.url)),
  },
  {
    name: "confluent-kafka",
    mayExit: true,
    command: async () => [await confluentKafka.python(), pathOf("confluent_kafka_worker.py")],
  },
  { name: "kafka-clients", mayExit: true, command: compileJavaWorker },
];

function nodeCommand(program: URL): readonly string[] {
  return [process.execPath, "--disable-warning=TimeoutNegativeWarning", fileURLToPath(program)];
}

/** Compiles the worker once, so that its restarts are quick. */
async function compileJavaWorker(): Promise<readonly string[]> {
  return [...(await compileJava(pathOf("CopyWorker.java"))), "CopyWorker"];
}

export interface WorkerOptions {
  readonly command: readonly string[];
  readonly bootstrap: string;
  readonly transactionalId: string;
  readonly logFile: string;
}

const restartDelayMs = 500;

/** Runs a worker process, and restarts it if it exits by itself, as a process manager would. */
export class Worker implements AsyncDisposable {
  readonly options: WorkerOptions;
  /** The number of times that the process exited without being killed. */
  exits = 0;
  #child: ChildProcess | null = null;
  #closed: Promise<void> = Promise.resolve();
  #restart: NodeJS.Timeout | undefined;

  constructor(options: WorkerOptions) {
    this.options = options;
  }

  get isRunning(): boolean {
    return this.#child !== null;
  }

  start(): void {
    const { command, bootstrap, transactionalId, logFile } = this.options;
    const [program = "", ...args] = command;
    const log = openSync(logFile, "a");
    const child = spawn(program, [...args, bootstrap, transactionalId], {
      stdio: ["pipe", log, log],
    });
    closeSync(log);
    this.#child = child;
    child.on("error", (error) => appendFileSync(logFile, `${error.message}\n`));
    this.#closed = new Promise((resolve) => {
      child.once("close", (code, signal) => {
        appendFileSync(logFile, `The worker exited (${code ?? signal})\n`);
        resolve();
        if (this.#child !== child) return;
        this.#child = null;
        this.exits++;
        this.#restart = setTimeout(() => this.start(), restartDelayMs);
      });
    });
  }

  /** Sends SIGKILL, and waits for the process to exit. It stays down until `start` is called. */
  kill(): Promise<void> {
    clearTimeout(this.#restart);
    this.#child?.kill("SIGKILL");
    this.#child = null;
    return this.#closed;
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.kill();
  }
}
