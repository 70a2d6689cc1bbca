import { mkdirSync, readFileSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { untilWithRetries } from "@sordini/toolkit/until";
import { nodeNames } from "../../faults/victims.ts";
import type { LiveView } from "../../support/live-view.ts";
import type { RunContext } from "../../load-run.ts";
import { InstanceProcess } from "../../cluster/instance-process.ts";
import type { JobEvent } from "./jobs.ts";

/** The number of processes that have received a SIGKILL. */
export interface KillCounts {
  workers: number;
  brokers: number;
}

const workerCount = 3;
const progressMsMax = 60_000;
/** Outlasts the 5 s for which a closed connection keeps its locks. */
const graceMs = 6_000;

/** Runs the workers of the queue, and kills them and the brokers. */
export class QueuesNemesis implements AsyncDisposable {
  /** See `QueueHistory`. */
  readonly killedAtMs = new Map<string, number>();
  /** See `QueueHistory`. */
  killsBeganMs = Infinity;
  readonly #context: RunContext;
  readonly #counts: KillCounts;
  /** Every process that was started, including those that have ended. */
  readonly #workers: InstanceProcess[] = [];

  constructor(context: RunContext, counts: KillCounts) {
    this.#context = context;
    this.#counts = counts;
    for (let i = 0; i < workerCount; i++) this.#start();
  }

  /** Performs a rolling restart, and then rounds of ten kills until `kills` are reached. */
  async run(kills: number, view: LiveView): Promise<void> {
    const { chance } = this.#context;
    await this.#untilProgress();
    await this.#context.nemesis.restartInTurn();
    view.log("Restarted the brokers one at a time");
    await sleep(graceMs);
    this.killsBeganMs = Date.now();
    while (this.#counts.workers + this.#counts.brokers < kills) {
      const round = [
        ...Array.from({ length: 3 }, () => () => [this.#killWorker({ isMeasured: true })]),
        () => [this.#killBrokers("random")],
        () => [this.#killBrokers("controller")],
        () => [this.#killBrokers("all")],
        () => [this.#killBrokers("random"), this.#killWorker({ isMeasured: false })],
      ];
      while (round.length > 0) {
        const faults = round.splice(chance.between(0, round.length - 1), 1)[0]?.() ?? [];
        view.log(`kill -9 ${(await Promise.all(faults)).join(" and ")}`);
        await this.#untilProgress();
      }
    }
  }

  /** Throws if a worker or a broker has exited by itself. */
  checkAlive(): void {
    this.#context.nemesis.checkAlive();
    for (const worker of this.#workers) worker.check();
  }

  /** Stops the workers gracefully. Rejects if one fails. */
  async stop(): Promise<void> {
    await Promise.all(this.#running.map((worker) => worker.stop()));
  }

  /** Reads the events of all workers so far. */
  events(): JobEvent[] {
    return this.#workers.flatMap(eventsOf);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await Promise.all(this.#workers.map((worker) => worker.kill()));
  }

  get #running(): InstanceProcess[] {
    return this.#workers.filter(({ isRunning }) => isRunning);
  }

  async #untilProgress(): Promise<void> {
    const sizes = () => this.#running.map((worker) => statSync(eventFileOf(worker)).size);
    const before = sizes();
    await untilWithRetries({ what: "every worker runs jobs", maxMs: progressMsMax }, async () => {
      this.checkAlive();
      return sizes().every((size, index) => size !== before[index]);
    });
  }

  async #killWorker({ isMeasured }: { isMeasured: boolean }): Promise<string> {
    const { chance } = this.#context;
    const victim = chance.pick(this.#running);
    await sleep(chance.between(100, 500));
    await untilWithRetries(
      { what: `${victim.name} is running a job`, maxMs: progressMsMax },
      async () => {
        return eventsOf(victim).at(-1)?.what === "started";
      },
    );
    if (isMeasured) this.killedAtMs.set(victim.name, Date.now());
    await victim.kill();
    this.#counts.workers++;
    this.#start();
    if (isMeasured) await sleep(graceMs);
    return victim.name;
  }

  async #killBrokers(target: "random" | "controller" | "all"): Promise<string> {
    const { nodeIds } = await this.#context.nemesis.killAndRecover(target);
    this.#counts.brokers += nodeIds.length;
    return nodeNames(nodeIds);
  }

  #start(): void {
    const { bootstrap, directory } = this.#context.cluster;
    const name = `worker-${this.#workers.length + 1}`;
    const stateDir = join(directory, "job-events");
    mkdirSync(stateDir, { recursive: true });
    writeFileSync(eventFileOf({ stateDir, name }), "");
    const program = new URL("./worker.ts", import.meta.url);
    const logFile = join(directory, `${name}.log`);
    const options = { name, program, bootstrap, stateDir, logFile, environment: {} };
    this.#workers.push(new InstanceProcess(options));
  }
}

function eventsOf(worker: InstanceProcess): JobEvent[] {
  const lines = readFileSync(eventFileOf(worker), "utf8").split("\n").slice(0, -1);
  return lines.map((line) => JSON.parse(line) as JobEvent);
}

function eventFileOf({ stateDir, name }: Pick<InstanceProcess, "stateDir" | "name">): string {
  return join(stateDir, name);
}
