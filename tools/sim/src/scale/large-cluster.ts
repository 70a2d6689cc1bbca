import { isFailure, type Millis, type NodeId } from "@sordini/base";
import type { Broker } from "@sordini/broker";
import { type AdminCommand, brokersOf, isLive, type NewTopic } from "@sordini/metadata";
import { Chance } from "@sordini/toolkit/chance";
import { drawShape } from "../cluster/draw-shape.ts";
import { withManyPartitions } from "../cluster/many-partitions.ts";
import type { Shape } from "../cluster/shape.ts";
import { SimCluster } from "../cluster/sim-cluster.ts";
import { ClusterClient, callerNamed } from "../workload/cluster-client.ts";
import { batchOf } from "../workload/load-batches.ts";
import { World } from "../world/world.ts";
import { SharedReplay } from "./shared-replay.ts";
import type { WorkMeter } from "./work-meter.ts";

export interface ClusterSize {
  readonly brokers: number;
  /** The number of partitions, each with three replicas. It is a multiple of `topicPartitions`. */
  readonly partitions: number;
}

/** The number of partitions in each topic. */
export const topicPartitions = 100;
const replicationFactor = 3;
/** The default of `log.retention.check.interval.ms`. */
const retentionCheckMs = 300_000;
const waitMsMax = 60_000;

/**
 * A simulated cluster with three dedicated controllers, the default timeouts and no faults. Every
 * node runs the production code, and every partition holds one record.
 */
export class LargeCluster {
  readonly cluster: SimCluster;
  readonly #client: ClusterClient;
  readonly #replay = new SharedReplay();

  private constructor({ brokers }: ClusterSize, meter: WorkMeter) {
    const runCheckers = () => this.cluster.afterEvent();
    const world = new World({ seed: 1, afterEvent: () => meter.endEvent(runCheckers) });
    this.cluster = new SimCluster({
      world,
      shape: shapeOf(brokers),
      checkers: () => [meter],
      trace: false,
      retentionCheckMs,
      applyEntries: (image, entries) => this.#replay.apply(image, entries),
    });
    this.#client = new ClusterClient(this.cluster);
  }

  /** Starts the nodes, creates the topics and writes the records. */
  static async start(size: ClusterSize, meter: WorkMeter): Promise<LargeCluster> {
    const large = new LargeCluster(size, meter);
    const { cluster } = large;
    cluster.startFirst();
    await large.#until(() => brokersOf(cluster.image).filter(isLive).length === size.brokers);
    for (let index = 0; index < size.partitions / topicPartitions; index++) {
      await large.createTopic(`topic-${index}`, topicPartitions);
    }
    await large.pass(1_000);
    let acknowledged = 0;
    for (const brokerId of cluster.brokerIds) large.#fill(brokerId, () => (acknowledged += 1));
    await large.#until(() => acknowledged === size.partitions);
    large.#replay.end();
    return large;
  }

  /** Advances virtual time. */
  async pass(forMs: Millis): Promise<void> {
    const { world } = this.cluster;
    await world.run(world.nowMs + forMs);
  }

  createTopic(name: string, partitions: number): Promise<void> {
    const topic: NewTopic = { name, partitions, replicationFactor, assignments: [], configs: [] };
    return this.submit({ kind: "createTopics", topics: [topic], validateOnly: false });
  }

  /** Sends a command through a broker, and runs until the response. Rejects if it fails. */
  async submit(command: AdminCommand): Promise<void> {
    let isDone = false;
    const response = this.#client.submit(command, waitMsMax).finally(() => (isDone = true));
    await this.#until(() => isDone);
    const result = await response;
    if (result.outcome === "responded" && !isFailure(result.reply)) return;
    throw new Error(`The command ${command.kind} failed: ${JSON.stringify(result)}`);
  }

  /** Writes one record to each partition that the broker leads. */
  #fill(brokerId: NodeId, onAcknowledged: () => void): void {
    const { world } = this.cluster;
    const broker = this.cluster.brokerAt(brokerId) as Broker;
    const led = [...broker.replicas].filter(({ replica }) => replica.role === "leader");
    const partitions = led.map(({ ref }) => ({ ...ref, leaderEpoch: -1, batches: batchOf([0]) }));
    const call = { caller: callerNamed(`writer ${brokerId}`), timeoutMs: waitMsMax };
    const onResult = (_: unknown, result: object): void => {
      if (isFailure(result)) world.fail(new Error(`A write failed: ${result.message}`));
      else onAcknowledged();
    };
    this.cluster.node(brokerId).process?.soon(() => {
      void broker.api.produce({ acks: -1, partitions, onResult }, call);
    });
  }

  async #until(condition: () => boolean): Promise<void> {
    const { world } = this.cluster;
    if (await world.run(world.nowMs + waitMsMax, condition)) return;
    throw new Error(`A condition did not hold within ${waitMsMax} ms: ${condition.toString()}`);
  }
}

function shapeOf(brokers: number): Shape {
  const typical = withManyPartitions(drawShape(new Chance(1)));
  return {
    ...typical,
    brokers,
    combined: false,
    partitions: 1,
    durability: "fsync",
    racks: 0,
    delayedCallFraction: 0,
    compression: "producer",
    timestampMsMax: { before: Number.MAX_SAFE_INTEGER, after: Number.MAX_SAFE_INTEGER },
    produceInFlightBytes: 64 << 20,
    // The simulated disks are in memory, so their preallocated files are small.
    storage: { journalFileBytes: 1 << 20, groupBytesMax: 256 << 10, reserveBytes: 4 << 10 },
    syncMs: { ...typical.syncMs, spikeProbability: 0 },
    network: { ...typical.network, spikeProbability: 0 },
  };
}
