import { existsSync, readdirSync, readFileSync } from "node:fs";
import { basename, join } from "node:path";
import { string } from "@sordini/client";
import { InstanceProcess } from "../cluster/instance-process.ts";
import { clientFault } from "../faults/client-fault.ts";
import type { Workload, WorkloadContext, WorkloadVerdict } from "../runner/workload.ts";
import { AppView, shortSessions } from "./app-view.ts";
import { compare, type Result } from "./comparison.ts";
import { Instances } from "./instances.ts";

/** The fields of a record that identify it, both in the topic and in a line of a file. */
interface Exported {
  readonly partition: number;
  readonly offset: number;
  readonly key: string | null;
  readonly value: string | null;
}

const cli = new URL("../bin/sordini.js", import.meta.resolve("sordini"));
const exporterCount = 2;
const violationsShownMax = 20;

/** Two exporters that follow the topic of the plain load into one directory. */
export class ExportWorkload implements Workload {
  readonly setup = { settings: shortSessions };
  readonly #exporters = new Instances((number, stateDir) => this.#spawn(number, stateDir));
  #context!: WorkloadContext;
  #app!: AppView;

  readonly faults = [
    clientFault({
      name: "kill-exporter",
      description: "SIGKILL an exporter and start another",
      inject: (chance) => this.#exporters.replace(chance.pick(this.#exporters.running), "kill"),
    }),
    clientFault({
      name: "pause-exporter",
      description: "SIGSTOP an exporter for 1 to 20 s",
      holdMs: { min: 1000, max: 20_000 },
      needs: ["procfs"],
      inject: async (chance) => this.#exporters.pause(chance.pick(this.#exporters.running)),
    }),
  ];

  async start(context: WorkloadContext): Promise<void> {
    this.#context = context;
    this.#app = new AppView(context.client, "export", () => this.#exporters.all);
    for (let i = 0; i < exporterCount; i++) this.#exporters.start(this.#destination);
    await this.untilProgress();
  }

  /** Waits until the files have everything that the topic has now. */
  async untilProgress(): Promise<void> {
    const ends = await this.#app.ends([this.#context.topic]);
    await this.#app.until("the files have reached the end of every partition", async () => {
      const lastFiles = new Map(this.#files().map((path) => [parseInt(basename(path), 10), path]));
      return ends.every(({ partition, offset }) => {
        const path = lastFiles.get(partition);
        return path !== undefined && endOf(path) >= (offset ?? Infinity);
      });
    });
  }

  async finish(): Promise<void> {
    await this.untilProgress();
    await this[Symbol.asyncDispose]();
  }

  /** The runner checks that the topic has each acknowledged record once, so the files must too. */
  async verdict(): Promise<WorkloadVerdict> {
    const { topic } = this.#context;
    const stored = await this.#app.read({ name: topic, key: string, value: string });
    const files = this.#files();
    const exported = files.flatMap(recordsIn).map(resultOf);
    const { violations, ...wrong } = compare(exported, new Map(stored.map(resultOf)));
    const counts = Object.entries(wrong).map(([kind, count]) => `${count} ${kind}`);
    return {
      figures: { files: files.length, exported: exported.length, ...wrong },
      rows: [
        ["exported", `${exported.length} records in ${files.length} files`],
        ["  wrong", counts.join(", ")],
      ],
      violations: violations.slice(0, violationsShownMax),
    };
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.#exporters[Symbol.asyncDispose]();
  }

  get #destination(): string {
    return join(this.#context.cluster.directory, "lake");
  }

  /** Returns the visible files. Those of a partition are in the order of their offsets. */
  #files(): string[] {
    const directory = join(this.#destination, this.#context.topic);
    if (!existsSync(directory)) return [];
    const entries = readdirSync(directory, { recursive: true, withFileTypes: true });
    const files = entries.filter((entry) => entry.isFile());
    return files.map(({ parentPath, name }) => join(parentPath, name)).sort();
  }

  #spawn(number: number, stateDir: string): InstanceProcess {
    const { cluster, topic } = this.#context;
    const name = `exporter-${number}`;
    // With different sizes, two exporters that overlap disagree about where a file ends.
    const limits = ["--max-delay", "500ms", "--file-size", `${10 * (1 + (number % 3))}kB`];
    const args = ["export", topic, "--to", stateDir, ...limits];
    const logFile = join(cluster.directory, `${name}.log`);
    const { bootstrap } = cluster;
    return new InstanceProcess({ name, program: cli, args, bootstrap, stateDir, logFile });
  }
}

function recordsIn(path: string): Exported[] {
  const lines = readFileSync(path, "utf8").trimEnd().split("\n");
  return lines.map((line) => JSON.parse(line) as Exported);
}

function endOf(path: string): number {
  return (recordsIn(path).at(-1)?.offset ?? -1) + 1;
}

function resultOf({ partition, offset, key, value }: Exported): Result {
  return [`Offset ${offset} of partition ${partition}`, [key, value]];
}
