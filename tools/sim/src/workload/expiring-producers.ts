import { crc32c, isFailure, type Millis, type Offset } from "@sordini/base";
import type { PartitionFailure, ProduceSuccess } from "@sordini/broker";
import { topicByName } from "@sordini/metadata";
import { BatchBuilder } from "@sordini/records";
import { ProducerExpiryChecker } from "../checkers/producer-expiry.ts";
import { clockRateMax, earlyExpirationMs, producerExpirationMs } from "../cluster/shape.ts";
import type { SimCluster } from "../cluster/sim-cluster.ts";
import { callerNamed, ClusterClient } from "./cluster-client.ts";
import { LoadLoop } from "./load-loop.ts";

/** The history checkers ignore this topic, because a late retry may correctly be stored twice. */
export const expiringTopic = "expiring";
const partition = { topic: expiringTopic, partition: 0 };
const submitMs = 2_000;
const checkIntervalMs = 50;
const attemptsMax = 4;
/** How far the timestamp of a record lies in the past. It must have no effect on expiry. */
const agesMs: readonly Millis[] = [0, 30_000, 30_000, -3_000];

/**
 * Short-lived idempotent producers in a cluster with short expiration times (I30). Each writes a
 * few batches and retries some of them, before or after it expires. The topic is compacted in runs
 * that have a cleaner.
 */
export class ExpiringProducers extends LoadLoop {
  readonly checker: ProducerExpiryChecker;
  readonly #cluster: SimCluster;
  readonly #client: ClusterClient;
  #nextProducerId = 1;

  constructor(cluster: SimCluster) {
    super();
    this.#cluster = cluster;
    this.#client = new ClusterClient(cluster);
    const idleMs = cluster.shape.producerEntriesMax > 0 ? earlyExpirationMs : producerExpirationMs;
    const retainedMs = () => (cluster.world.hasClockFaults ? idleMs / clockRateMax : idleMs);
    this.checker = new ProducerExpiryChecker(cluster, { topic: expiringTopic, retainedMs });
  }

  override start(): void {
    super.start();
    this.#inBackground(this.#watch());
  }

  protected override async next(): Promise<void> {
    const { chance, process } = this.#client;
    await process.sleep(chance.within(1, 50));
    if (topicByName(this.#cluster.image, expiringTopic) === undefined) return this.#createTopic();
    const producerId = this.#nextProducerId++;
    const batchCount = chance.between(1, 3);
    for (let baseSequence = 0; baseSequence < batchCount && !this.isStopped; baseSequence++) {
      const builder = new BatchBuilder({ bytesMax: 1 << 20 });
      const record = { key: `k${chance.between(0, 3)}`, value: `${producerId}` };
      builder.append(record, process.wallMs() - chance.pick(agesMs));
      const bytes = builder.build({ crc32c, producer: { id: producerId, epoch: 0, baseSequence } });
      const sentMs = this.#cluster.nowMs;
      const offset = await this.#deliver(bytes);
      if (offset === null) return;
      const batch = { producerId, offset, sentMs };
      this.checker.acknowledged(batch);
      const retry = async (): Promise<void> => {
        await process.sleep(chance.within(0, 2 * producerExpirationMs));
        const retriedOffset = await this.#deliver(bytes);
        if (retriedOffset === null) return;
        this.checker.checkRetry(batch, retriedOffset);
        if (retriedOffset !== offset) this.#cluster.counts.add("retries stored after expiry");
      };
      if (chance.isHit(0.3)) this.#inBackground(retry());
      await process.sleep(chance.within(0, 2 * this.#cluster.shape.thinkMs));
    }
  }

  #inBackground(work: Promise<void>): void {
    void work.catch((error: unknown) => this.#cluster.world.fail(error));
  }

  /** Continues after the load has stopped, while the last producers expire. */
  async #watch(): Promise<void> {
    for (;;) {
      await this.#client.process.sleep(checkIntervalMs);
      this.checker.checkRetained();
    }
  }

  async #createTopic(): Promise<void> {
    const { replicationFactor, cleanerBackoffMs } = this.#cluster.shape;
    const compacted = [
      { key: "cleanup.policy", value: "compact" },
      { key: "min.cleanable.dirty.ratio", value: "0.01" },
    ];
    const configs = cleanerBackoffMs > 0 ? compacted : [];
    const topics = [
      { name: expiringTopic, partitions: 1, replicationFactor, assignments: [], configs },
    ];
    await this.#client.submit({ kind: "createTopics", validateOnly: false, topics }, submitMs);
  }

  /** Returns the offset of the batch, or null if no attempt was acknowledged. */
  async #deliver(bytes: Uint8Array): Promise<Offset | null> {
    for (let attempt = 0; attempt < attemptsMax && !this.isStopped; attempt++) {
      const result = await this.#produce(bytes);
      if (result !== null && !isFailure<ProduceSuccess>(result)) return result.baseOffset;
      this.#client.invalidateMetadata(expiringTopic);
      await this.#client.process.sleep(50);
    }
    return null;
  }

  async #produce(bytes: Uint8Array): Promise<ProduceSuccess | PartitionFailure | null> {
    const client = this.#client;
    if (client.locate(partition) === null) await client.refreshMetadata(expiringTopic);
    const location = client.locateMonotonic(partition);
    if (location === null) return null;
    const { topicId, leader, leaderEpoch } = location;
    const request = { caller: callerNamed("expiring producers"), acks: -1, timeoutMs: 300 };
    const result = await client.request(leader, "produce expiring", (broker) => {
      // The broker writes into the buffer, so each attempt needs a copy.
      const partitions = [{ topicId, partition: 0, leaderEpoch, batches: bytes.slice() }];
      return new Promise<ProduceSuccess | PartitionFailure>((resolve) => {
        void broker.api.produce(
          { acks: request.acks, partitions, onResult: (_, response) => resolve(response) },
          request,
        );
      });
    });
    return result.outcome === "responded" ? result.reply : null;
  }
}
