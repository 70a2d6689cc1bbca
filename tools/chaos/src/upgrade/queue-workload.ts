import type { Client, Queue } from "@sordini/client";
import { Chance } from "@sordini/toolkit/chance";
import { replicated } from "../cluster/cluster-view.ts";
import { errorMessageOf } from "../support/errors.ts";
import { JobLoad } from "../workloads/queues/job-load.ts";
import {
  type ChaosJob,
  deadTopic,
  group,
  type JobEvent,
  jobsTopic,
  work,
} from "../workloads/queues/jobs.ts";
import { checkJobs, type QueueVerdict } from "../workloads/queues/verdict.ts";
import type { UpgradeContext } from "./context.ts";

const jobsPerSecond = 20;

/** The jobs of the queues workload, which the old SDK adds and runs. */
export class QueueWorkload implements AsyncDisposable {
  readonly #context: UpgradeContext;
  readonly #client: Client;
  readonly #queue: Queue<typeof jobsTopic>;
  readonly #load: JobLoad;
  readonly #events: JobEvent[] = [];

  constructor(context: UpgradeContext) {
    const { old, cluster, options } = context;
    this.#context = context;
    this.#client = new old.sdk.Client(cluster.clientOptions);
    this.#queue = this.#client.queue({ ...jobsTopic, value: old.sdk.json<ChaosJob>() }, { group });
    this.#load = new JobLoad(this.#queue, new Chance(options.seed));
  }

  async start(): Promise<void> {
    const topics = [jobsTopic, deadTopic].map(({ name }) => replicated(name, 3));
    await this.#client.admin().createTopics(topics);
    const working = work(this.#queue, (id, what) => {
      this.#events.push({ id, what, worker: "old", atMs: Date.now() });
    });
    this.#context.watch("The queue's worker", working);
    this.#load.start(jobsPerSecond);
  }

  /** Waits until a plain and a delayed job are added and done, and another job is dead. */
  async untilProgress(): Promise<void> {
    const { added } = this.#load;
    const addedBefore = added.length;
    let deadBefore = 0;
    // The old SDK waits only about 2 s for a count, which a restarted broker can exceed.
    await this.#context.until("the dead jobs are counted", async () => {
      deadBefore = (await this.#queue.counts()).dead;
      return true;
    });
    for (const wanted of ["immediate", "delayed"]) {
      await this.#context.until(`another ${wanted} job is done`, () => {
        const jobs = added.slice(addedBefore).filter(({ kind }) => kind === wanted);
        const ids = new Set(jobs.map(({ id }) => id));
        return this.#events.some(({ id, what }) => what === "done" && ids.has(id));
      });
    }
    await this.#context.until("another job is dead", async () => {
      return (await this.#queue.counts()).dead > deadBefore;
    });
  }

  /** Empties the queue, and checks what became of every job. */
  async finish(): Promise<QueueVerdict> {
    const { client, environment, violation } = this.#context;
    const drainError = await errorMessageOf(() => this.#load.drain(() => environment.checkAlive()));
    if (drainError !== null) violation(drainError);
    await this.#queue.close();
    return checkJobs({
      ...(await this.#load.history(client)),
      events: this.#events,
      // Every restart is clean, so only its own failure may repeat a job.
      killsBeganMs: Infinity,
      killedAtMs: new Map(),
    });
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.#load.abort();
    await this.#client.close();
  }
}
