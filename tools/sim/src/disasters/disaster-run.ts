import { assert, isFailure, type Millis, type NodeId, type Offset } from "@sordini/base";
import type { ProduceSuccess } from "@sordini/broker";
import { emptyImage, type Image, type PartitionState, topicByName } from "@sordini/metadata";
import { Chance } from "@sordini/toolkit/chance";
import type { RecordName } from "@sordini/toolkit/history";
import { InvariantViolation } from "../checkers/cluster-view.ts";
import type { SimCluster } from "../cluster/sim-cluster.ts";
import { callerNamed, ClusterClient } from "../workload/cluster-client.ts";
import { batchOf } from "../workload/load-batches.ts";
import { permanentTopic, Topics } from "../workload/topics.ts";

const waitMsMax = 60_000;
const context = { caller: callerNamed("producer"), timeoutMs: 500 };

/** Three brokers with one partition, to which a client keeps writing. */
export class DisasterRun {
  readonly cluster: SimCluster;
  readonly client: ClusterClient;
  readonly chance: Chance;
  /** The offsets of the acknowledged records that the partition is still expected to have. */
  readonly acknowledged = new Map<RecordName, Offset>();
  /** Each batch has its own idempotent producer, whose id is the name of its first record. */
  readonly producerIds = new Set<RecordName>();
  /** The highest offset of any DeleteRecords request. */
  deletedTo: Offset = 0;
  imageWithoutTopic: Image = emptyImage;
  #isWriting = true;
  #nextName: RecordName = 0;

  constructor(cluster: SimCluster) {
    this.cluster = cluster;
    this.client = new ClusterClient(cluster);
    this.chance = new Chance(cluster.world.stream("disasters"));
  }

  get state(): PartitionState {
    const state = topicByName(this.cluster.image, permanentTopic)?.partitions.get(0);
    assert(state !== undefined, "the topic must exist");
    return state;
  }

  async startNodes(): Promise<void> {
    const { cluster } = this;
    cluster.startFirst();
    await this.until("the start", () => this.#areBrokersUp());
    this.imageWithoutTopic = cluster.image;
  }

  /** Creates the topic and starts to write to it. */
  async createTopic(): Promise<void> {
    await this.complete("the topic", new Topics(this.cluster).createPermanent());
    void this.#write();
  }

  stopWriting(): void {
    this.#isWriting = false;
  }

  /** Starts the stopped nodes, and waits until all replicas are in sync. */
  async recover(): Promise<void> {
    const { cluster } = this;
    const areStarted = (): boolean => {
      for (const node of cluster.machines.values()) node.start();
      return this.#areBrokersUp();
    };
    await this.until(
      "a complete ISR",
      () => areStarted() && this.state.isr.length === this.state.replicas.length,
    );
  }

  losePower(ids: readonly NodeId[]): void {
    for (const id of ids) this.cluster.node(id).losePower("reset");
  }

  /** Only the longest of these durations lets the replicas store their high watermarks. */
  writeForAWhile(): Promise<void> {
    return this.advance(this.chance.pick([0, 100, 400, 1_500]));
  }

  async advance(forMs: Millis): Promise<void> {
    await this.cluster.world.run(this.cluster.nowMs + forMs);
  }

  /** Runs events until `isDone` holds. Throws InvariantViolation (L3) if that takes too long. */
  async until(what: string, isDone: () => boolean): Promise<void> {
    const { world } = this.cluster;
    if (isDone() || (await world.run(world.nowMs + waitMsMax, isDone))) return;
    throw new InvariantViolation("L3", `timed out after ${waitMsMax} ms of waiting for ${what}`);
  }

  /** Runs events until `work` has settled, and returns its result. */
  async complete<T>(what: string, work: Promise<T>): Promise<T> {
    let isDone = false;
    void Promise.allSettled([work]).then(() => (isDone = true));
    await this.until(what, () => isDone);
    return work;
  }

  #areBrokersUp(): boolean {
    return this.cluster.brokerIds.every((id) => this.cluster.brokerAt(id)?.isFenced === false);
  }

  async #write(): Promise<void> {
    const { chance, process } = this.client;
    while (this.#isWriting) {
      await process.sleep(chance.within(0, 80));
      if (!this.#isWriting || this.state.leader === -1) continue;
      if (this.cluster.shape.deleters > 0 && chance.isHit(0.05)) this.#deleteSomeRecords();
      else this.#produce();
    }
  }

  #produce(): void {
    const { topicId, partition, leader, leaderEpoch } = this.state;
    const { chance, process } = this.client;
    const names = Array.from({ length: chance.between(1, 3) }, () => this.#nextName++);
    const producer = { id: names[0] as RecordName, epoch: 0, baseSequence: 0 };
    this.producerIds.add(producer.id);
    const batches = batchOf(names, { startMs: process.wallMs(), producer });
    void this.client.request(leader, "produce", async ({ api }) =>
      api.produce(
        {
          acks: -1,
          partitions: [{ topicId, partition, leaderEpoch, batches }],
          onResult: (_, result) => {
            if (isFailure<ProduceSuccess>(result)) return;
            for (const [i, name] of names.entries())
              this.acknowledged.set(name, result.baseOffset + i);
            this.cluster.counts.add("records acknowledged", names.length);
          },
        },
        context,
      ),
    );
  }

  #deleteSomeRecords(): void {
    const latest = [...this.acknowledged.values()].at(-1) ?? 0;
    this.deleteRecords(Math.max(0, latest + 1 - this.client.chance.pick([0, 5, 50])));
  }

  /** Sends a DeleteRecords request to the leader, and does not wait for the response. */
  deleteRecords(beforeOffset: Offset): void {
    const { topicId, partition, leader, leaderEpoch } = this.state;
    this.deletedTo = Math.max(this.deletedTo, beforeOffset);
    void this.client.request(leader, "delete records", async ({ api }) =>
      api.deleteRecords([{ topicId, partition, leaderEpoch, beforeOffset }], context),
    );
  }
}
