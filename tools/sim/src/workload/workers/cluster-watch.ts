import type { Millis } from "@sordini/base";
import { coordinatorPartitionOf, offsetsTopic } from "@sordini/broker";
import { partitionsOf, type PartitionState, topicByName } from "@sordini/metadata";
import { jobPartitions, jobsTopic } from "../../checkers/share/history.ts";
import type { ClusterChange } from "../../checkers/workers/history.ts";
import type { SimCluster } from "../../cluster/sim-cluster.ts";
import { workerGroup } from "./worker-process.ts";

/** Returns the partitions of the queue, and that of its coordinator once it exists. */
export function queuePartitionsOf({ image }: SimCluster): (PartitionState & { topic: string })[] {
  return [jobsTopic, offsetsTopic].flatMap((topic) => {
    const found = topicByName(image, topic);
    const all = found === undefined ? [] : partitionsOf(found);
    return all
      .filter(
        ({ partition }) =>
          topic === jobsTopic || partition === coordinatorPartitionOf(workerGroup, all.length),
      )
      .map((state) => ({ ...state, topic }));
  });
}

/** Finds the times at which a partition of the queue may be slow to store a result. */
export class ClusterWatch {
  readonly #cluster: SimCluster;
  #before: readonly PartitionState[] = [];
  #polledMs: Millis = 0;

  constructor(cluster: SimCluster) {
    this.#cluster = cluster;
  }

  /** Returns the changes since the previous call. */
  poll(): ClusterChange[] {
    const states = queuePartitionsOf(this.#cluster);
    const interval = { fromMs: this.#polledMs, toMs: this.#cluster.nowMs };
    const changes = states.flatMap((state, index): ClusterChange[] => {
      const kind = this.#kindOf(this.#before[index] ?? state, state);
      if (kind === null) return [];
      if (state.topic === jobsTopic) return [{ ...interval, partition: state.partition, kind }];
      return jobPartitions.map((partition) => ({ ...interval, partition, kind: "other" }));
    });
    this.#before = states;
    this.#polledMs = interval.toMs;
    return changes;
  }

  #kindOf(before: PartitionState, state: PartitionState): ClusterChange["kind"] | null {
    const cluster = this.#cluster;
    if (before.leader < 0) return "other";
    if (before.leader !== state.leader) {
      const { isStopping, isRunning } = cluster.node(before.leader);
      if (isStopping) return "leader restart";
      if (!isRunning) return "leader crash";
      return state.replicas.includes(before.leader) ? "leader change" : "reassignment";
    }
    const isReplicaDown = state.isr.some((id) => cluster.brokerAt(id) === undefined);
    return isReplicaDown || before.leaderEpoch !== state.leaderEpoch ? "other" : null;
  }
}
