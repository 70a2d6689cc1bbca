import {
  type ClientApi,
  type JobState,
  NonRetriableError,
  planRedrive,
  type Queue,
  redrive,
  RetryAfter,
  SordiniError,
} from "@sordini/client";
import { parseJobHandle } from "@sordini/client/internal";
import { partitionsOf, type PartitionState, topicByName } from "@sordini/metadata";
import { copyReaderOption, jobIdHeader } from "@sordini/model";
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
const retentionMs = 1_000 * 86_400_000;
/** A retry appends a copy of a job of this age, because retention will soon delete its record. */
const agedMs = 0.95 * retentionMs;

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
  readonly #values: string[] = [];
  /** The jobs for which a retry has failed, which may still take effect. */
  readonly #inDoubt = new Set<string>();
  #redriving: Promise<void> | null = null;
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
    await createJobsTopic(this.#client, {
      "retention.ms": `${retentionMs}`,
      "message.timestamp.type": "CreateTime",
    });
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
    const redriveFraction = chance.pick([0, 0.1, 0.3]);
    const purgeFraction = chance.pick([0, 0, 0.4]);
    while (!this.#isStopped) {
      if (chance.isHit(purgeFraction)) await this.#purge();
      if (chance.isHit(redriveFraction)) this.#redriving ??= this.#redrive();
      adding.push(this.#add(chance.between(1, 6)));
      if (this.#worker === null && chance.isHit(0.5)) void this.#runWorker();
      else if (chance.isHit(0.1)) this.#killWorker();
      await this.#operate(chance.pick(["ready", "active", "retrying", "dead", "dead"] as const));
      await process.sleep(chance.within(0, 2 * pollMs));
    }
    await Promise.all(adding);
    await this.#redriving;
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

  /** Redrives beside the operator's other changes, until one call has succeeded. */
  async #redrive(): Promise<void> {
    const { chance, cluster, process } = this.#client;
    const options = {
      topic: deadLetter,
      allowedTopics: [jobsTopic],
      // The workload deletes originals, and expects their jobs to run again.
      unmatched: "allGroups" as const,
      onRecord: () => process.sleep(chance.within(0, 20)),
    };
    cluster.world.note("JOBS redrive");
    do await process.sleep(chance.within(0, pollMs));
    while (!this.#isLost() && !(await unlessOutage(redrive(this.#sdk, options))));
    cluster.counts.add("redrives of jobs");
    this.#redriving = null;
  }

  /** Purges the queue. Its dead jobs must return with the following redrive. */
  async #purge(): Promise<void> {
    const { cluster, process } = this.#client;
    this.#killWorker();
    await this.#redriving;
    const page = await unlessOutage(this.#queue.list("dead"));
    const letters = page?.jobs.filter(({ failedAtMs }) => failedAtMs !== null) ?? [];
    const kept = new Set(letters.map(({ value }) => textOf(value)));
    for (const value of this.#inDoubt) kept.delete(value);
    this.#history.onPurgeStarted(this.#values.filter((value) => !kept.has(value)));
    cluster.world.note("JOBS purge");
    const purge = () => this.#sdk.admin().resetQueue(group, { to: "latest" });
    // The killed worker is a member until its session expires.
    while (!this.#isLost() && (await unlessOutage(purge(), "NON_EMPTY_GROUP")) === null) {
      await process.sleep(5 * pollMs);
    }
    cluster.counts.add("purges of jobs");
    this.#redriving = this.#redrive();
  }

  async #add(length: number): Promise<void> {
    const { chance, process } = this.#client;
    const adds = Array.from({ length }, async () => {
      const value = `${chance.pick(["healthy", "broken", "postponed"])} job ${this.#values.length}`;
      this.#values.push(value);
      const timestampMs = Math.floor(process.wallMs() - chance.pick([0, agedMs]));
      const added = this.#queue.add({ value, timestampMs, partition: chance.pick(jobPartitions) });
      if (await unlessOutage(added)) this.#history.onAdded(value);
    });
    await Promise.all(adds);
  }

  /** Pages through one state, and changes some of its jobs, or at the end all of them. */
  async #operate(state: JobState): Promise<void> {
    const { chance, process } = this.#client;
    for (let cursor: string | null | undefined; cursor !== null;) {
      const limit = chance.pick([2, 50]);
      const page = await unlessOutage(this.#queue.list(state, { limit, cursor }));
      if (page === null) return;
      const jobs = page.jobs.map(({ handle, value, partition, offset, timestampMs }) => ({
        // The checker tells the dead letters of one job apart, so it needs their locations.
        id: parseJobHandle(handle).id,
        handle,
        value: textOf(value),
        position: `${partition}:${offset}`,
        isAged: process.wallMs() - (timestampMs ?? 0) > agedMs / 2,
      }));
      for (const job of jobs) this.#history.onListed(job);
      const chosen = jobs.filter(() => this.#isStopped || chance.isHit(0.4));
      await Promise.all(chosen.map((job) => this.#change(job, state)));
      ({ cursor } = page);
    }
  }

  async #change(job: SeenJob & { handle: string }, state: JobState): Promise<void> {
    const { chance, cluster } = this.#client;
    const helpful = state === "dead" ? "retry" : "promote";
    const action = chance.isHit(0.3) ? "remove" : helpful;
    if (action === "remove") this.#history.mayEnd(job.value);
    if (action === "retry" && (this.#isStopped || chance.isHit(0.6))) this.#fixed.add(job.value);
    if (action === "retry") this.#history.onRetryStarted(job);
    const clicks = Array.from({ length: chance.between(1, 2) }, async () => {
      const isChanged = await unlessOutage(this.#queue[action](job));
      if (isChanged === null && action === "retry") this.#inDoubt.add(job.value);
      if (!isChanged) return;
      if (action === "retry" && job.isAged) cluster.counts.add("jobs retried as a copy");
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
    this.#history.checkCopies(await this.#read(jobsTopic), await this.#read(deadLetter));
    await this.#checkOtherGroup();
    return true;
  }

  /** Reads the topic as a group that has failed nothing. */
  async #checkOtherGroup(): Promise<void> {
    const reader = { [copyReaderOption]: { group: "bystander" } };
    await using consumer = this.#sdk.consumer({ ...reader, from: "earliest", stopAtEnd: true });
    const received = [];
    for await (const { value, partition, offset, headers } of consumer.subscribe(jobsTopic)) {
      received.push({ value: textOf(value), partition, offset, isCopy: headers.has(jobIdHeader) });
    }
    const stored = await this.#read(jobsTopic);
    const starts = await this.#sdk.admin().listOffsets([jobsTopic], "earliest");
    const kept = received.filter(({ partition, offset }) =>
      starts.some((start) => start.partition === partition && offset >= (start.offset ?? 0)),
    );
    this.#history.checkOtherGroup({ received, kept, stored });
  }

  async #read(topic: string): Promise<string[]> {
    await using consumer = this.#sdk.consumer({ from: "earliest", stopAtEnd: true });
    const values: string[] = [];
    for await (const { value } of consumer.subscribe(topic)) values.push(textOf(value));
    return values;
  }

  async #runWorker(): Promise<void> {
    const { chance, cluster } = this.#client;
    const process = (this.#worker = cluster.newClient());
    const startedAtMs = cluster.nowMs;
    const sdk = createSdk(cluster, process, { requestTimeoutMs: 2_000 });
    const running = sdk.queue<string>(jobsTopic, { group }).run(
      async (job) => {
        const value = textOf(job.value);
        const seen = { value, position: `${job.partition}:${job.offset}` };
        // The SDK would take a violation that is thrown here for a failure of the job.
        cluster.world.after(0, "a job starts", () => this.#history.onStarted(seen, startedAtMs));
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
function unlessOutage<T>(call: Promise<T>, expectedCode?: string): Promise<T | null> {
  return call.catch((error: unknown) => {
    if (error instanceof SordiniError && (error.retriable || error.code === expectedCode))
      return null;
    throw error;
  });
}
