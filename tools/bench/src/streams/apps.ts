import { type ChildProcess, execFile, spawn } from "node:child_process";
import { once } from "node:events";
import { delimiter, join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import type { Admin, Client, GroupOffset } from "@sordini/client";
import { kafkaClassPath } from "@sordini/compat/java";
import { partitions } from "./orders.ts";

/** One implementation of the application. */
export interface Library {
  readonly name: string;
  readonly command: readonly [program: string, ...args: string[]];
}

export const sordiniStreams: Library = {
  name: "Sordini",
  command: [process.execPath, fileURLToPath(new URL("./app.ts", import.meta.url))],
};

/** Compiles the Java application into `directory`, so that the compiler's time is not measured. */
export async function compileKafkaStreams(directory: string): Promise<Library> {
  const jars = await kafkaClassPath();
  const source = join(import.meta.dirname, "TotalsApp.java");
  await promisify(execFile)("javac", ["-proc:none", "-cp", jars, "-d", directory, source]);
  const logging = "-Dorg.slf4j.simpleLogger.defaultLogLevel=error";
  return {
    name: "Java",
    command: ["java", logging, "-cp", jars + delimiter + directory, "TotalsApp"],
  };
}

export interface AppOptions {
  readonly library: Library;
  readonly input: string;
  /** The directory that holds the state directories of the instances. */
  readonly directory: string;
  /** Default: "plain", which aggregates by the input's key without standby copies. */
  readonly role?: "plain" | "standby" | "windows";
}

const pollMs = 20;
const waitMsMax = 1_800_000;

/** Runs the instances of one application, and observes them through their committed offsets. */
export class BenchApp implements AsyncDisposable {
  readonly name: string;
  readonly output: string;
  readonly #admin: Admin;
  readonly #options: AppOptions;
  readonly #instances = new Map<string, ChildProcess>();
  #bootstrap = "";

  /** Creates the output topic, but starts no instance. */
  static async create(client: Client, options: AppOptions): Promise<BenchApp> {
    const app = new BenchApp(client.admin(), options);
    await app.#admin.createTopics([{ name: app.output, partitions }]);
    const [broker] = (await app.#admin.describeCluster()).brokers;
    app.#bootstrap = `${broker?.host}:${broker?.port}`;
    return app;
  }

  private constructor(admin: Admin, options: AppOptions) {
    this.name = `${options.input}-${options.library.name.toLowerCase()}`;
    this.output = `${this.name}-output`;
    this.#admin = admin;
    this.#options = options;
  }

  stateDirOf(instance: string): string {
    return join(this.#options.directory, `${this.name}-${instance}`);
  }

  /** Starts an instance with the state that it had before, and returns its process id. */
  start(instance: string): number {
    const { library, input, role = "plain" } = this.#options;
    const [program, ...flags] = library.command;
    const args = [...flags, this.#bootstrap, this.name, input, this.stateDirOf(instance), role];
    const child = spawn(program, args, { stdio: ["pipe", "ignore", "inherit"] });
    this.#instances.set(instance, child);
    return child.pid as number;
  }

  async kill(instance: string): Promise<void> {
    await this.#end(instance, (child) => child.kill("SIGKILL"));
  }

  /** Lets each process exit by itself, so that a profiler in it writes its output. */
  async [Symbol.asyncDispose](): Promise<void> {
    for (const instance of this.#instances.keys()) {
      await this.#end(instance, (child) => child.stdin?.end());
    }
  }

  /** Resolves once the committed offsets satisfy `condition`. Throws if an instance exits. */
  async until(condition: (committed: readonly GroupOffset[]) => boolean): Promise<void> {
    const deadlineMs = performance.now() + waitMsMax;
    while (!condition(await this.#admin.listGroupOffsets(this.name))) {
      if ([...this.#instances.values()].some(hasExited)) throw new Error(`${this.name} has exited`);
      if (performance.now() > deadlineMs) throw new Error(`Timed out waiting for ${this.name}`);
      await sleep(pollMs);
    }
  }

  /** Resolves once every task has committed all current input, and `extra` records more. */
  async caughtUp(extra = 0): Promise<void> {
    const ends = await this.#admin.listOffsets([this.#options.input], "latest");
    await this.until((committed) =>
      ends.every((end) => {
        const offset = offsetIn(committed, end);
        return offset >= (end.offset as number) + extra;
      }),
    );
  }

  /** Resolves once every task has committed all that the repartition topics have now. */
  async drained(): Promise<void> {
    const isOwn = (name: string) => name.startsWith(this.name) && name.endsWith("-repartition");
    const topics = (await this.#admin.listTopics()).map(({ name }) => name).filter(isOwn);
    const ends = await this.#admin.listOffsets(topics, "latest", { isolation: "read_uncommitted" });
    // A partition ends with a transaction marker, which a committed offset need not have passed.
    await this.until((committed) =>
      ends.every((end) => offsetIn(committed, end) >= (end.offset as number) - 1),
    );
  }

  async #end(instance: string, action: (child: ChildProcess) => void): Promise<void> {
    const child = this.#instances.get(instance) as ChildProcess;
    this.#instances.delete(instance);
    if (hasExited(child)) return;
    action(child);
    await once(child, "exit");
  }
}

function offsetIn(
  committed: readonly GroupOffset[],
  target: Pick<GroupOffset, "topic" | "partition">,
): number {
  const isTarget = ({ topic, partition }: GroupOffset) =>
    topic === target.topic && partition === target.partition;
  return committed.find(isTarget)?.offset ?? 0;
}

function hasExited({ exitCode, signalCode }: ChildProcess): boolean {
  return exitCode !== null || signalCode !== null;
}
