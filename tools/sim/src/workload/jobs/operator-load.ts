import {
  type ClientApi,
  type JobState,
  NonRetriableError,
  planRedrive,
  type Queue,
  RetryAfter,
  SordiniError,
} from "@sordini/client";
import { partitionsOf, type PartitionState, topicByName } from "@sordini/metadata";
import { JobHistory, type SeenJob } from "../../checkers/job-history.ts";
import { jobPartitions, jobsTopic } from "../../checkers/share/history.ts";
import type { SimProcess } from "../../world/sim-process.ts";
import { ClusterClient } from "../cluster-client.ts";
import { createSdk } from "../sdk-client.ts";
import { textOf } from "../share/job-log.ts";
import { createJobsTopic, setGroupConfigs } from "../share/setup.ts";
import type { ShareLoadOptions } from "../share/share-load.ts";

const group = "share-operated";
const deadLetter = "share-operated-failed";
const pollMs = 100;

/** A queue whose jobs finish only with an operator's help. It replaces `ShareLoad`. */
export class JobOperatorLoad {
  /** Why the queue has not drained yet (L17), or null once the workload has ended. */
  outstanding: string | null = "the operator's queue still has jobs";
  readonly #client: ClusterClient;
  readonly #sdk: ClientApi;
  readonly #queue: Queue;
  readonly #isLost: () => boolean;
  readonly #history = new JobHistory();
  /** A broken job fails until the operator has seen it dead. */
  readonly #fixed = new Set<string>();
  #worker: SimProcess | null = null;
  #addedCount = 0;
  #isStopped = false;

  constructor({ cluster, isLost }: ShareLoadOptions) {
    this.#isLost = () => this.partitions.some(isLost);
    this.#client = new ClusterClient(cluster);
    this.#sdk = createSdk(cluster, this.#client.process, { requestTimeoutMs: 2_000 });
    this.#queue = this.#sdk.queue<string>(jobsTopic, { group });
  }

  get partitions(): readonly PartitionState[] {
    const { image } = this.#client.cluster;
    const topics = [jobsTopic, deadLetter, "__consumer_offsets"];
    return topics.flatMap((name) => topicByName(image, name) ?? []).flatMap(partitionsOf);
  }

  /** Creates the queue, and waits until it has dead jobs. */
  async prepare(): Promise<void> {
    await setGroupConfigs(this.#client, group, { "share.record.lock.duration.ms": "1000" });
    await createJobsTopic(this.#client);
    await this.#add(20);
    await this.#operate("ready");
    do {
      await this.#add(1);
      if (this.#worker === null) void this.#runWorker();
      await this.#client.process.sleep(pollMs);
    } while (!(await unlessOutage(this.#queue.counts()))?.dead);
  }

  start(): void {
    void this.#run();
  }

  stop(): void {
    this.#isStopped = true;
  }

  async #run(): Promise<void> {
    const { chance, process } = this.#client;
    const adding: Promise<void>[] = [];
    while (!this.#isStopped) {
      adding.push(this.#add(chance.between(1, 6)));
      if (this.#worker === null && chance.isHit(0.5)) void this.#runWorker();
      else if (chance.isHit(0.1)) this.#killWorker();
      await this.#operate(chance.pick(["ready", "active", "retrying", "dead", "dead"] as const));
      await process.sleep(chance.within(0, 2 * pollMs));
    }
    await Promise.all(adding);
    this.#killWorker();
    do {
      await process.sleep(5 * pollMs);
      if (this.#worker === null) void this.#runWorker();
      await this.#operate("retrying");
      await this.#operate("dead");
    } while (!this.#isLost() && !(await unlessOutage(this.#checkDrained())));
    this.#killWorker();
    this.outstanding = null;
  }

  async #add(length: number): Promise<void> {
    const { chance } = this.#client;
    const adds = Array.from({ length }, async () => {
      const value = `${chance.pick(["healthy", "broken", "postponed"])} job ${this.#addedCount++}`;
      const added = this.#queue.add({ value, partition: chance.pick(jobPartitions) });
      if (await unlessOutage(added)) this.#history.onAdded(value);
    });
    await Promise.all(adds);
  }

  /** Pages through one state, and changes some of its jobs, or at the end all of them. */
  async #operate(state: JobState): Promise<void> {
    const { chance } = this.#client;
    for (let cursor: string | null | undefined; cursor !== null; ) {
      const limit = chance.pick([2, 50]);
      const page = await unlessOutage(this.#queue.list(state, { limit, cursor }));
      if (page === null) return;
      const jobs = page.jobs.map(({ id, value }) => ({ id, value: textOf(value) }));
      for (const job of jobs) this.#history.onListed(job);
      const chosen = jobs.filter(() => this.#isStopped || chance.isHit(0.4));
      await Promise.all(chosen.map((job) => this.#change(job, state)));
      ({ cursor } = page);
    }
  }

  async #change(job: SeenJob, state: JobState): Promise<void> {
    const { chance, cluster } = this.#client;
    const helpful = state === "dead" ? "retry" : "promote";
    const action = chance.isHit(0.3) ? "remove" : helpful;
    if (action === "remove") this.#history.mayEnd(job.value);
    if (action === "retry" && (this.#isStopped || chance.isHit(0.6))) this.#fixed.add(job.value);
    const clicks = Array.from({ length: chance.between(1, 2) }, async () => {
      if (!(await unlessOutage(this.#queue[action](job)))) return;
      cluster.world.note(`JOBS ${action} ${job.value} (${job.id})`);
      cluster.counts.add(`jobs changed by ${action}`);
      this.#history.onChanged(job, action, cluster.nowMs);
    });
    await Promise.all(clicks);
  }

  async #checkDrained(): Promise<boolean> {
    const describe = () => this.#sdk.admin().describeQueue(group);
    if ((await describe()).unfinished !== 0) return false;
    if ((await this.#queue.list("dead")).jobs.length > 0) return false;
    const { destinations } = await planRedrive(this.#sdk, { topic: deadLetter });
    const { unfinished, dead: deadCount } = await describe();
    if (unfinished !== 0 || deadCount === null) return false;
    this.#history.onDrained({ deadCount, redriveCount: destinations[0]?.count ?? 0 });
    return true;
  }

  async #runWorker(): Promise<void> {
    const { chance, cluster } = this.#client;
    const process = (this.#worker = cluster.newClient());
    const startedAtMs = cluster.nowMs;
    const sdk = createSdk(cluster, process, { requestTimeoutMs: 2_000 });
    const running = sdk.queue<string>(jobsTopic, { group }).run(
      async (job) => {
        const value = textOf(job.value);
        // The SDK would take a violation that is thrown here for a failure of the job.
        cluster.world.after(0, "a job starts", () => this.#history.onStarted(value, startedAtMs));
        await process.sleep(chance.within(0, 30));
        if (value.startsWith("broken") && !this.#fixed.has(value)) {
          throw new NonRetriableError("The job is invalid");
        }
        if (value.startsWith("postponed") && !this.#isStopped) throw new RetryAfter(3_600_000);
        this.#history.mayEnd(value);
      },
      { concurrency: chance.pick([2, 20]), deadLetter },
    );
    await unlessOutage(running);
    if (this.#worker === process) this.#killWorker();
  }

  #killWorker(): void {
    if (this.#worker === null) return;
    this.#worker.kill();
    this.#client.cluster.network.ended(this.#worker, "reset");
    this.#worker = null;
  }
}

/** Resolves to null after an error that a fault may cause. Any other error fails the run. */
function unlessOutage<T>(call: Promise<T>): Promise<T | null> {
  return call.catch((error: unknown) => {
    if (error instanceof SordiniError && error.retriable) return null;
    throw error;
  });
}
