import { mkdirSync, readFileSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import type { Queue } from "@sordini/client";
import { Chance } from "@sordini/toolkit/chance";
import { until } from "@sordini/toolkit/until";
import { replicated } from "../../cluster/cluster-view.ts";
import { InstanceProcess } from "../../cluster/instance-process.ts";
import { clientFault, type Heal } from "../../faults/client-fault.ts";
import type { FaultKind } from "../../faults/fault.ts";
import { killAll } from "../../faults/kill-all.ts";
import { rollingRestart } from "../../faults/rolling-restart.ts";
import type { Workload, WorkloadContext, WorkloadVerdict } from "../../runner/workload.ts";
import { Instances } from "../instances.ts";
import { JobLoad } from "./job-load.ts";
import { group, type JobEvent, jobsTopic } from "./jobs.ts";
import { checkJobs, rowsOfJobs } from "./verdict.ts";

const workerCount = 3;
const progressMsMax = 60_000;
/** Outlasts the 5 s for which a closed connection keeps its locks. */
const graceMs = 6_000;

/** A queue with three worker processes, to which jobs of every kind are added. */
export class QueuesWorkload implements Workload {
  readonly setup = { partitions: 3, plainRecordsPerSecond: 30 };
  /** A rolling restart must not repeat a job. */
  readonly firstFault = rollingRestart;
  readonly #workers = new Instances((number, stateDir) => this.#spawn(number, stateDir));
  /** See `QueueHistory`. */
  readonly #killedAtMs = new Map<string, number>();
  #killsBeganMs = Infinity;
  #episodes = 0;
  #isOverlapping = false;
  #context!: WorkloadContext;
  #queue!: Queue<typeof jobsTopic>;
  #load!: JobLoad;

  readonly faults = [
    killAll,
    clientFault({
      name: "kill-worker",
      description: "SIGKILL a worker while it runs a job, and start another",
      holdMs: { min: graceMs, max: graceMs },
      inject: (chance) => this.#killWorker(chance.pick(this.#workers.running)),
    }),
    clientFault({
      name: "pause-worker",
      description: "SIGSTOP a worker for 1 to 20 s",
      holdMs: { min: 1000, max: 20_000 },
      needs: ["procfs"],
      inject: async (chance) => this.#workers.pause(chance.pick(this.#workers.running)),
    }),
  ];

  async start(context: WorkloadContext): Promise<void> {
    const { client, cluster, options } = context;
    this.#context = context;
    await client.admin().createTopics([replicated(jobsTopic.name, 3)]);
    for (let i = 0; i < workerCount; i++) this.#workers.start(join(cluster.directory, "events"));
    this.#queue = client.queue(jobsTopic, { group });
    this.#load = new JobLoad(this.#queue, new Chance(options.seed));
    this.#load.start(options.recordsPerSecond);
    await this.untilProgress();
  }

  async beforeFaults(kinds: readonly FaultKind[]): Promise<void> {
    this.#isOverlapping = kinds.length > 1;
    if (kinds.length === 0 || ++this.#episodes !== 2) return;
    await sleep(graceMs);
    this.#killsBeganMs = Date.now();
  }

  untilProgress(): Promise<void> {
    const sizes = () => this.#workers.running.map((worker) => statSync(eventFileOf(worker)).size);
    const before = sizes();
    return this.#until("every worker runs jobs", () => {
      return sizes().every((size, index) => size !== before[index]);
    });
  }

  async finish(): Promise<void> {
    this.#context.view.log(`Waiting for the last of ${this.#load.added.length} jobs`);
    await this.#load.drain(() => this.#workers.check());
    await this.#workers.stop();
  }

  async verdict(): Promise<WorkloadVerdict> {
    const jobs = checkJobs({
      ...(await this.#load.history(this.#context.client)),
      events: this.#workers.all.flatMap(eventsOf),
      killedAtMs: this.#killedAtMs,
      killsBeganMs: this.#killsBeganMs,
    });
    return { figures: jobs, rows: rowsOfJobs(jobs), violations: jobs.violations };
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.#load?.abort();
    await this.#workers[Symbol.asyncDispose]();
    await this.#queue?.close();
  }

  async #killWorker(victim: InstanceProcess): Promise<Heal> {
    const isBusy = () => eventsOf(victim).at(-1)?.what === "started";
    await this.#until(`${victim.name} is running a job`, isBusy);
    if (!this.#isOverlapping) this.#killedAtMs.set(victim.name, Date.now());
    return this.#workers.replace(victim, "kill");
  }

  #until(what: string, holds: () => boolean): Promise<void> {
    return until({ what, maxMs: progressMsMax }, () => {
      this.#workers.check();
      return holds();
    });
  }

  #spawn(number: number, stateDir: string): InstanceProcess {
    const { bootstrap, directory } = this.#context.cluster;
    const name = `worker-${number}`;
    mkdirSync(stateDir, { recursive: true });
    writeFileSync(eventFileOf({ stateDir, name }), "");
    const program = new URL("./worker.ts", import.meta.url);
    const logFile = join(directory, `${name}.log`);
    return new InstanceProcess({ name, program, bootstrap, stateDir, logFile });
  }
}

function eventsOf(worker: InstanceProcess): JobEvent[] {
  const lines = readFileSync(eventFileOf(worker), "utf8").split("\n").slice(0, -1);
  return lines.map((line) => JSON.parse(line) as JobEvent);
}

function eventFileOf({ stateDir, name }: Pick<InstanceProcess, "stateDir" | "name">): string {
  return join(stateDir, name);
}
