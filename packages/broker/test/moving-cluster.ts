import { type Failure, isFailure, type NodeId } from "@sordini/base";
import type { ConfigResource, PartitionRef } from "@sordini/metadata";
import type { PartitionLog } from "@sordini/storage";
import type { ReplicaProgress } from "../src/index.ts";
import { callFrom } from "./client.ts";
import type { TestCluster } from "./cluster.ts";

export const kib = 1024;

/** Moves the partitions of a test cluster, and inspects the result. */
export class Mover {
  readonly #cluster: TestCluster;

  constructor(cluster: TestCluster) {
    this.#cluster = cluster;
  }

  /** Starts a move without advancing the time. Null cancels the running move. */
  start({ topicId, partition }: PartitionRef, replicas: readonly NodeId[] | null): void {
    const { controller } = this.#cluster;
    const topic = controller.image.topics.get(topicId)?.name ?? "";
    const reply = controller.run({
      kind: "alterReassignments",
      partitions: [{ topic, partition, replicas }],
      allowReplicationFactorChange: true,
      validateOnly: false,
    });
    const refusal = reply.results.find((each) => isFailure(each)) as Failure | undefined;
    if (refusal !== undefined) throw new Error(refusal.message);
  }

  /** Waits until the move has completed, and returns how many milliseconds that took. */
  async finish(ref: PartitionRef): Promise<number> {
    const { time } = this.#cluster;
    const startMs = time.monotonicMs();
    await time.until(() => this.#cluster.state(ref).reassignment === undefined, 60_000);
    const elapsedMs = time.monotonicMs() - startMs;
    await time.advance(50);
    return elapsedMs;
  }

  move(ref: PartitionRef, replicas: readonly NodeId[] | null): Promise<number> {
    this.start(ref, replicas);
    return this.finish(ref);
  }

  /** Writes this many KiB in batches of 32 KiB. */
  async fill(ref: PartitionRef, sizeKib: number): Promise<void> {
    const leader = this.#cluster.at(this.#cluster.state(ref).leader);
    for (let written = 0; written < sizeKib; written += 32) {
      const result = await leader.produce(ref, ["x".repeat(32 * kib)]);
      if (isFailure(result)) throw new Error(result.message);
    }
  }

  set(key: string, value: string | number, resource: ConfigResource = clusterDefaults): void {
    const changes = [{ resource, key, value: String(value) }];
    this.#cluster.controller.run({ kind: "alterConfigs", changes, validateOnly: false });
  }

  setRate(kibPerSecond: number): void {
    this.set("sordini.reassignment.throttled.rate", kibPerSecond * kib);
  }

  /** Returns what the leader reports about the first replica that the move adds. */
  async progressOf(ref: PartitionRef): Promise<ReplicaProgress | undefined> {
    const { api, metadata } = this.#cluster.broker(this.#cluster.state(ref).leader);
    const listing = await api.describeMoves({}, callFrom("test"));
    if (isFailure(listing)) throw new Error(listing.message);
    const name = metadata.topicName(ref.topicId);
    return listing.moves.find((move) => move.topic === name && move.partition === ref.partition)
      ?.replicas[0];
  }

  logOn(brokerId: NodeId, { topicId, partition }: PartitionRef): PartitionLog | undefined {
    const replicas = [...this.#cluster.broker(brokerId).replicas];
    const found = replicas.find(
      ({ ref }) => ref.topicId === topicId && ref.partition === partition,
    );
    return found?.log ?? undefined;
  }

  /** Returns the paths of the partition's files on a broker, including quarantined ones. */
  filesOn(brokerId: NodeId, { topicId, partition }: PartitionRef): string[] {
    const paths = this.#cluster.disks.get(brokerId)?.paths() ?? [];
    return paths.filter((path) => path.includes(`${topicId}-${partition}`));
  }
}

const clusterDefaults: ConfigResource = { type: "cluster", name: "" };
