import type { Steps } from "@sordini/base";
import type { BrokerStatistics } from "@sordini/broker";
import { isUnderReplicated } from "@sordini/metadata";
import type { PartitionRow } from "./partition-lines.ts";
import { family, type Labels, labelsOf, type Lines, single } from "./text.ts";

/** The replicas of a broker, as one scrape has found them. */
export interface ReplicaRows {
  readonly logs: { labels: Labels<"topic" | "partition">; sizeBytes: number | null }[];
  readonly leaders: (PartitionRow & { readonly minIsr: number })[];
  readonly totals: {
    stalled: number;
    underReplicated: number;
    underMinIsr: number;
    moving: number;
  };
}

/** Visits each replica of this broker once, and collects what all of its metrics need. */
export function* replicaRowsOf(
  statistics: Pick<BrokerStatistics, "replicas" | "offsetsOf">,
): Steps<ReplicaRows> {
  const totals = { stalled: 0, underReplicated: 0, underMinIsr: 0, moving: 0 };
  const rows: ReplicaRows = { logs: [], leaders: [], totals };
  for (const replica of statistics.replicas()) {
    const { topicName: topic, state, sizeBytes, leaderMinIsr: minIsr } = replica;
    const labels = labelsOf({ topic, partition: state.partition });
    rows.logs.push({ labels, sizeBytes });
    if (replica.isStalled) totals.stalled += 1;
    if (minIsr !== null) {
      rows.leaders.push({ labels, state, minIsr, offsets: statistics.offsetsOf(state) });
      if (isUnderReplicated(state)) totals.underReplicated += 1;
      if (state.isr.length < minIsr) totals.underMinIsr += 1;
      if (state.reassignment !== undefined) totals.moving += 1;
    }
    yield;
  }
  return rows;
}

/** Writes the metrics of this broker's replicas. */
export function* replicaLines({ logs, leaders, totals }: ReplicaRows): Lines {
  const manager = "kafka_server_replicamanager";
  yield* single(`${manager}_partitioncount`, logs.length);
  yield* single(`${manager}_leadercount`, leaders.length);
  yield* single(`${manager}_underreplicatedpartitions`, totals.underReplicated);
  yield* single(`${manager}_underminisrpartitioncount`, totals.underMinIsr);
  yield* single(`${manager}_reassigningpartitions`, totals.moving);
  yield* single("sordini_broker_stalled_partitions", totals.stalled);
  const partition = "kafka_cluster_partition";
  yield* family(`${partition}_underminisr`, leaders, (row) => row.state.isr.length < row.minIsr);
  yield* family(`${partition}_atminisr`, leaders, (row) => row.state.isr.length === row.minIsr);
  yield* family(`${partition}_replicascount`, leaders, ({ state }) => state.replicas.length);
  yield* family("kafka_log_log_size", logs, ({ sizeBytes }) => sizeBytes);
}
