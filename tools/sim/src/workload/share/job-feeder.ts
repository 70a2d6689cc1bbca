import { type Producer, SordiniError, type TransactionalProducer } from "@sordini/client";
import { offsetsPerSharePage } from "@sordini/model";
import { jobPartitions, jobsTopic } from "../../checkers/share/history.ts";
import type { SimCluster } from "../../cluster/sim-cluster.ts";
import { ClusterClient } from "../cluster-client.ts";
import { LoadLoop } from "../load-loop.ts";
import { createSdk } from "../sdk-client.ts";

/** Bounds the cost of a run whose cluster recovers slowly. */
const jobsMax = 200;

/** Produces jobs. A send may fail, because the checkers read what was committed. */
export class JobFeeder extends LoadLoop {
  readonly #client: ClusterClient;
  readonly #producer: Producer;
  readonly #transactional: TransactionalProducer | null;
  #nextId = 0;
  #pending = 0;
  #isInTransaction = false;

  constructor(cluster: SimCluster) {
    super();
    this.#client = new ClusterClient(cluster);
    const { chance, process } = this.#client;
    const sdk = createSdk(cluster, process, { requestTimeoutMs: 2_000 });
    const compression = chance.pick(["none", "lz4"] as const);
    const options = { deliveryTimeoutMs: 3_000, compression };
    const transactions = { transactionalId: "share-feeder", transactionTimeoutMs: 3_000 };
    this.#producer = sdk.producer(options);
    this.#transactional = chance.isHit(0.5) ? sdk.producer({ ...options, ...transactions }) : null;
  }

  get isDone(): boolean {
    return this.isStopped && this.#pending === 0;
  }

  /** Fills most of the first page of partition 0, so that the jobs cross into the second. */
  async fillPage(): Promise<void> {
    const length = offsetsPerSharePage - this.#client.chance.between(1, 12);
    const jobs = Array.from({ length }, (_, i) => ({ partition: 0, key: "", value: `${i}` }));
    await this.#track(this.#producer.sendMany(jobsTopic, jobs));
  }

  protected override async next(): Promise<void> {
    const { chance, process } = this.#client;
    if (this.#transactional !== null && !this.#isInTransaction && chance.isHit(0.5)) {
      this.#isInTransaction = true;
      void this.#track(this.#transact(this.#transactional)).then(
        () => (this.#isInTransaction = false),
      );
    } else {
      void this.#track(this.#producer.sendMany(jobsTopic, this.#drawJobs()));
    }
    if (this.#nextId >= jobsMax) this.stop();
    await process.sleep(chance.within(0, 300));
  }

  async #transact(producer: TransactionalProducer): Promise<void> {
    const { chance, process } = this.#client;
    await using tx = await producer.transaction();
    for (let left = chance.between(1, 2); left > 0; left--) {
      await Promise.all(this.#drawJobs().map((job) => tx.send(jobsTopic, job)));
      await process.sleep(chance.within(0, 150));
    }
    if (chance.isHit(0.6)) await tx.commit();
  }

  /** A broker sends only the acquired records of a large batch, so some jobs are padded. */
  #drawJobs() {
    const { chance } = this.#client;
    const partition = chance.pick(jobPartitions);
    const padding = ".".repeat(chance.pick([0, 0, 0, 200]));
    return Array.from({ length: chance.between(1, 8) }, () => {
      const id = `job ${this.#nextId++}`;
      return { partition, key: chance.pick([id, id, id, "a", "b"]), value: id + padding };
    });
  }

  async #track(sending: Promise<unknown>): Promise<void> {
    this.#pending += 1;
    try {
      await sending;
    } catch (error) {
      if (!(error instanceof SordiniError) || error.code === "CLIENT_FAULT") throw error;
    }
    this.#pending -= 1;
  }
}
