import type { Millis } from "@sordini/base";
import { type Job, NonRetriableError, type Queue, RetryAfter } from "@sordini/client";
import type { Chance } from "@sordini/toolkit/chance";
import { InvariantViolation } from "../../checkers/cluster-view.ts";
import { jobsTopic } from "../../checkers/share/history.ts";
import type { ObservedWorker, Outage, Run, WorkerHistory } from "../../checkers/workers/history.ts";
import type { SimCluster } from "../../cluster/sim-cluster.ts";
import type { SimProcess } from "../../world/sim-process.ts";
import { createSdk } from "../sdk-client.ts";
import { textOf } from "../share/job-log.ts";

export const workerGroup = "share-workers";
export const deadLetterTopic = "share-workers-failed";

/** What the handler does with one job. */
export interface JobScript {
  readonly workMs: Millis;
  /** True if the work is synchronous, so that the worker cannot renew any lock meanwhile. */
  readonly blocks?: boolean;
  /** The results of its runs. The last one repeats. */
  readonly results: readonly Run["result"][];
}

export interface WorkerContext {
  readonly cluster: SimCluster;
  readonly chance: Chance;
  readonly history: WorkerHistory;
  /** By the job's value. */
  readonly scripts: Map<string, JobScript>;
}

/** One process that runs the SDK's `queue.run`. It records its runs and its faults. */
export class WorkerProcess {
  readonly #context: WorkerContext;
  readonly #process: SimProcess;
  readonly #queue: Queue;
  readonly #observed: ObservedWorker;

  constructor(context: WorkerContext) {
    const { cluster, chance, history } = context;
    const limit = { max: chance.pick([2, 5]), durationMs: chance.pick([300, 700]) };
    const rateLimit = chance.isHit(0.3) ? limit : undefined;
    this.#context = context;
    this.#process = cluster.newClient();
    this.#observed = {
      id: this.#process.nodeId,
      rateLimit,
      outages: [],
      closedMs: Infinity,
      abandonsMs: Infinity,
      diedMs: Infinity,
    };
    this.#queue = createSdk(cluster, this.#process).queue<string>(jobsTopic, {
      group: workerGroup,
    });
    const options = {
      concurrency: chance.pick([3, 10, 30]),
      retry: { attempts: history.attempts, backoffMs: [20, 200] as const },
      deadLetter: deadLetterTopic,
      ...(rateLimit && { rateLimit }),
      onError(error: unknown) {
        if (!(error instanceof RetryAfter)) return;
        cluster.world.fail(new InvariantViolation("I107", "onError has received a postponement"));
      },
    };
    this.#note(`runs with ${JSON.stringify(options)}`);
    // A rejection fails the run, because no event of this workload may stop a worker.
    void this.#queue
      .run((job, { attempt }) => this.#handle(job, attempt), options)
      .then(() => this.#exit("reset"));
  }

  get needsReplacement(): boolean {
    return this.#process.isDead || this.#observed.closedMs < Infinity;
  }

  /** When its last outage ends. */
  get recoversMs(): Millis {
    return Math.max(0, ...this.#observed.outages.map(({ toMs }) => toMs));
  }

  close(timeoutMs: Millis): void {
    const { nowMs } = this.#context.cluster;
    this.#note(`closes within ${timeoutMs} ms`);
    this.#observed.closedMs = nowMs;
    this.#observed.abandonsMs = nowMs + timeoutMs;
    this.#process.run(() => void this.#queue.close({ timeoutMs }));
  }

  kill(closeMode: "reset" | "silent"): void {
    this.#observed.diedMs = this.#context.cluster.nowMs;
    this.#exit(closeMode);
  }

  stall(forMs: Millis): void {
    this.#process.pause();
    this.#recordOutage("stall", forMs, () => this.#process.resume());
  }

  /** Resets the worker's connections, and blocks new ones for a while. */
  disconnect(forMs: Millis): void {
    const { network, brokerIds } = this.#context.cluster;
    const { id } = this.#observed;
    for (const brokerId of brokerIds) {
      network.reset(id, brokerId);
      network.block(id, brokerId);
    }
    this.#recordOutage("disconnection", forMs, () => {
      for (const brokerId of brokerIds) network.unblock(id, brokerId);
    });
  }

  #recordOutage(kind: Outage["kind"], forMs: Millis, end: () => void): void {
    const { world, nowMs } = this.#context.cluster;
    this.#note(`has a ${kind} of ${forMs} ms`);
    this.#observed.outages.push({ kind, fromMs: nowMs, toMs: nowMs + forMs });
    world.after(forMs, `a worker's ${kind} ends`, end);
  }

  /** Ignores the job's signal, as many real handlers do. */
  async #handle({ partition, offset, value }: Job, attempt: number): Promise<void> {
    const { cluster, chance, history, scripts } = this.#context;
    const job = textOf(value);
    const { workMs, blocks, results } = scripts.get(job) as JobScript;
    const ended = history.runs.filter((each) => each.job === job && each.result !== "none");
    const times = { startedMs: cluster.nowMs, endedMs: Infinity };
    const run: Run = { job, partition, worker: this.#observed, attempt, ...times, result: "none" };
    history.runs.push(run);
    this.#note(`starts ${job} (${partition}:${offset}), attempt ${attempt}`);
    if (blocks) this.stall(workMs);
    await this.#process.sleep(workMs);
    run.endedMs = cluster.nowMs;
    run.result = results[Math.min(ended.length, results.length - 1)] as Run["result"];
    this.#note(`ends ${job} with ${run.result}`);
    if (run.result === "error") throw new Error("The job has failed");
    if (run.result === "rejection") throw new NonRetriableError("The job is invalid");
    if (run.result === "postponement") throw new RetryAfter(chance.pick([0, 50, 500]));
    if (run.result !== "crash") return;
    this.kill("reset");
    // No timer of a dead process fires, so the handler never returns.
    await this.#process.sleep(0);
  }

  #exit(closeMode: "reset" | "silent"): void {
    const { cluster, history } = this.#context;
    this.#note("exits");
    this.#process.kill();
    cluster.network.ended(this.#process, closeMode);
    for (const run of history.runs) {
      if (run.worker === this.#observed) run.endedMs = Math.min(run.endedMs, cluster.nowMs);
    }
  }

  #note(text: string): void {
    this.#context.cluster.world.note(`WORKER ${this.#observed.id} ${text}`);
  }
}
