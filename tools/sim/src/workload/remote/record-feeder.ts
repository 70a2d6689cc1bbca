import { type Producer, SordiniError, type TransactionalProducer } from "@sordini/client";
import { type RemoteHistory, storeTopics } from "../../checkers/remote/history.ts";
import type { SimCluster } from "../../cluster/sim-cluster.ts";
import { ClusterClient } from "../cluster-client.ts";
import { LoadLoop } from "../load-loop.ts";
import { createSdk } from "../sdk-client.ts";

/** Bounds the cost of a run whose cluster recovers slowly. */
const recordsMax = 300;
const { tiered, expiring, switched, compacted, temporary } = storeTopics;
const lastingTopics = [tiered, tiered, expiring, switched, compacted, compacted];

type Sent = readonly { readonly topic: string; readonly offset: number }[];

/** Produces values and tombstones, partly in transactions, which often span several objects. */
export class RecordFeeder extends LoadLoop {
  readonly #client: ClusterClient;
  readonly #history: RemoteHistory;
  readonly #producer: Producer;
  readonly #transactional: TransactionalProducer;
  #count = 0;
  #pending = 0;
  #isInTransaction = false;

  constructor(cluster: SimCluster, history: RemoteHistory) {
    super();
    this.#client = new ClusterClient(cluster);
    this.#history = history;
    const { chance, process } = this.#client;
    const sdk = createSdk(cluster, process, { requestTimeoutMs: 2_000 });
    const options = {
      deliveryTimeoutMs: 3_000,
      compression: chance.pick(["none", "lz4"] as const),
    };
    const transactions = { transactionalId: "store-feeder", transactionTimeoutMs: 3_000 };
    this.#producer = sdk.producer(options);
    this.#transactional = sdk.producer({ ...options, ...transactions });
  }

  get isDone(): boolean {
    return this.isStopped && this.#pending === 0;
  }

  protected override async next(): Promise<void> {
    const { chance, process, cluster } = this.#client;
    const topic = chance.pick([...lastingTopics, temporary]);
    if (!this.#isInTransaction && chance.isHit(0.5)) {
      this.#isInTransaction = true;
      void this.#track(this.#transact()).then(() => (this.#isInTransaction = false));
    } else if (cluster.image.topicIds.has(topic)) {
      void this.#track(this.#producer.sendMany(topic, this.#drawRecords()));
    }
    if (this.#count >= recordsMax) this.stop();
    await process.sleep(chance.within(0, 120));
  }

  async #transact(): Promise<Sent> {
    const { chance, process } = this.#client;
    const sent: Sent[] = [];
    await using tx = await this.#transactional.transaction();
    for (let left = chance.between(1, 3); left > 0; left--) {
      const topic = chance.pick(lastingTopics);
      sent.push(await Promise.all(this.#drawRecords().map((record) => tx.send(topic, record))));
      await process.sleep(chance.within(0, 150));
    }
    if (chance.isHit(0.5)) return [];
    await tx.commit();
    return sent.flat();
  }

  #drawRecords() {
    const { chance, process } = this.#client;
    return Array.from({ length: chance.between(1, 3) }, () => ({
      key: `key ${chance.between(0, 9)}`,
      value: chance.isHit(0.25) ? null : `value ${this.#count++}`,
      timestampMs: process.wallMs() - chance.pick([0, 0, 700]),
    }));
  }

  async #track(sending: Promise<Sent>): Promise<void> {
    this.#pending += 1;
    try {
      for (const { topic, offset } of await sending) {
        this.#history.records.push({ topic, offset, atMs: this.#client.process.wallMs() });
      }
    } catch (error) {
      if (!(error instanceof SordiniError) || error.code === "CLIENT_FAULT") throw error;
    }
    this.#pending -= 1;
  }
}
