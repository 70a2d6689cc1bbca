import { type ChildProcess, fork } from "node:child_process";
import { once } from "node:events";
import { mkdtempDisposableSync, readFileSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { until } from "@sordini/toolkit/until";
import { waitLimits } from "../../systems/timing.ts";
import type { QueueSettings, ScenarioQueue, Servers, WorkerSettings } from "./system.ts";
import { type SystemName, systems } from "./systems.ts";
import type { Outcome } from "./verdict.ts";
import type { WorkerEvent, WorkerOrder } from "./worker.ts";

export interface OpenQueue extends ScenarioQueue {
  /** Starts a process, which is restarted if it crashes. The result stops it in good order. */
  startWorker(settings: WorkerSettings): () => Promise<unknown>;
}

const drainMsMax = 240_000;
/** The queues must be empty in this many consecutive seconds, so that a late duplicate counts. */
const emptySecondsMin = 3;

/** One scenario on one system. It owns the scenario's clients and worker processes. */
export class ScenarioRun implements AsyncDisposable {
  readonly servers: Servers;
  readonly #system: SystemName;
  readonly #cleanup = new AsyncDisposableStack();
  readonly #queues = new Map<string, ScenarioQueue>();
  readonly #eventFile: string;
  #workerError: Error | null = null;

  constructor(system: SystemName, servers: Servers) {
    this.#system = system;
    this.servers = servers;
    const { path } = this.#cleanup.use(mkdtempDisposableSync(join(tmpdir(), "bench-scenario-")));
    this.#eventFile = join(path, "events");
    writeFileSync(this.#eventFile, "");
  }

  /** Opens a queue with a new client. Jobs have five attempts by default. */
  async open(name: string, options: Partial<QueueSettings> = {}): Promise<OpenQueue> {
    const settings = { name, attempts: 5, ...options };
    const queue = await systems[this.#system].open(this.servers.address, settings);
    this.#queues.set(name, this.#cleanup.use(queue));
    return { ...queue, startWorker: (worker) => this.#startWorker(settings, worker) };
  }

  untilStarts(count: number): Promise<void> {
    return until(
      { ...waitLimits, what: `${count} jobs have started` },
      () => this.#idsOf("started").length >= count,
    );
  }

  /** Waits until the queues are empty, or for four minutes, and counts what has happened. */
  async finish(): Promise<Outcome> {
    const deadlineMs = performance.now() + drainMsMax;
    let dead = 0;
    let emptySeconds = 0;
    while (emptySeconds < emptySecondsMin && performance.now() < deadlineMs) {
      await sleep(1_000);
      const counts = await Promise.all([...this.#queues.values()].map((each) => each.counts()));
      dead = counts.reduce((sum, each) => sum + each.dead, 0);
      emptySeconds = counts.every(({ unfinished }) => unfinished === 0) ? emptySeconds + 1 : 0;
    }
    const succeeded = new Set(this.#idsOf("succeeded")).size;
    return { succeeded, dead, starts: this.#idsOf("started").length };
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.#cleanup.disposeAsync();
  }

  #startWorker(queue: QueueSettings, worker: WorkerSettings): () => Promise<unknown> {
    const order: WorkerOrder = {
      system: this.#system,
      address: this.servers.address,
      queue,
      worker,
      eventFile: this.#eventFile,
    };
    let child: ChildProcess;
    const start = (): void => {
      child = fork(new URL("./worker.ts", import.meta.url), [JSON.stringify(order)]);
      child.once("exit", (code) => {
        if (child.killed) return;
        if (code === null) start();
        else this.#workerError = new Error(`A worker of ${queue.name} exited with code ${code}`);
      });
    };
    const stop = async (signal: NodeJS.Signals): Promise<void> => {
      if (child.kill(signal)) await once(child, "exit");
    };
    start();
    this.#cleanup.defer(() => stop("SIGKILL"));
    return () => stop("SIGTERM");
  }

  #idsOf(wanted: WorkerEvent["what"]): number[] {
    if (this.#workerError !== null) throw this.#workerError;
    const lines = readFileSync(this.#eventFile, "utf8").split("\n").slice(0, -1);
    const events = lines.map((line) => JSON.parse(line) as WorkerEvent);
    return events.filter(({ what }) => what === wanted).map(({ id }) => id);
  }
}
