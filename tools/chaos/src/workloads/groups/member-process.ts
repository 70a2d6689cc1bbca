import { type ChildProcessWithoutNullStreams, spawn } from "node:child_process";
import { createInterface } from "node:readline";
import { librdkafkaSecurityOf } from "../../cluster/credentials.ts";
import type { MemberEvent, MemberFault } from "./events.ts";
import { type MemberClient, memberCommands } from "./members/catalogue.ts";
import type { MemberOptions } from "./members/options.ts";

const stderrMax = 2_000;
const leaveMsMax = 60_000;

export interface MemberProcessOptions {
  readonly name: string;
  readonly client: MemberClient;
  readonly options: MemberOptions;
  readonly onEvent: (event: MemberEvent) => void;
}

/** One consumer in its own process. The constructor spawns the process. */
export class MemberProcess {
  readonly name: string;
  readonly client: MemberClient;
  readonly #child: ChildProcessWithoutNullStreams;
  readonly #onEvent: (event: MemberEvent) => void;
  readonly #ended: Promise<void>;
  #state: "running" | "paused" | "leaving" | "killed" = "running";
  #failure: Error | null = null;

  constructor({ name, client, options, onEvent }: MemberProcessOptions) {
    this.name = name;
    this.client = client;
    this.#onEvent = onEvent;
    const [program = "", ...args] = memberCommands[client];
    const librdkafkaSecurity = librdkafkaSecurityOf(options.credentials);
    const child = spawn(program, [...args, JSON.stringify({ ...options, librdkafkaSecurity })]);
    this.#child = child;
    let stderr = "";
    child.stderr.on("data", (data) => (stderr = `${stderr}${data}`.slice(-stderrMax)));
    child.on("error", (error) => (stderr += error.message));
    child.stdin.on("error", (error) => (stderr += error.message));
    createInterface({ input: child.stdout }).on("line", (line) => {
      if (this.#state === "killed" && !line.endsWith("}")) return; // The kill truncated this line.
      onEvent({ ...(JSON.parse(line) as MemberEvent), member: name });
    });
    this.#ended = new Promise((resolve) => {
      child.once("close", (code, signal) => {
        const isExpected = this.#state === "killed" || (this.#state === "leaving" && code === 0);
        if (!isExpected) this.#failure = new Error(`${name} exited (${code ?? signal}): ${stderr}`);
        resolve();
      });
    });
  }

  /** True unless the member is paused, leaving or killed. */
  get isRunning(): boolean {
    return this.#state === "running";
  }

  /** Throws if the process exited unexpectedly or with an error. */
  check(): void {
    if (this.#failure !== null) throw this.#failure;
  }

  /** Sends SIGKILL, and waits for the process to exit. */
  kill(): Promise<void> {
    this.#state = "killed";
    this.#signal("SIGKILL", "killed");
    return this.#ended;
  }

  pause(): void {
    this.#state = "paused";
    this.#signal("SIGSTOP", "paused");
  }

  resume(): void {
    this.#state = "running";
    this.#signal("SIGCONT", "resumed");
  }

  /** Makes the member commit and leave the group. Rejects if it fails or hangs for a minute. */
  async leave(): Promise<void> {
    this.#state = "leaving";
    this.#child.stdin.end();
    const timer = setTimeout(() => this.#child.kill("SIGKILL"), leaveMsMax);
    await this.#ended;
    clearTimeout(timer);
    this.check();
  }

  #signal(signal: NodeJS.Signals, kind: MemberFault["kind"]): void {
    if (this.#child.kill(signal)) this.#onEvent({ kind, member: this.name, atMs: Date.now() });
  }
}
