import { type PartitionState, topicByName } from "@sordini/metadata";
import { longRetentionMs } from "../../checkers/replication/log-starts.ts";
import { anyTimestampConfigs, dropsTombstones, type Shape } from "../../cluster/shape.ts";
import type { SimCluster } from "../../cluster/sim-cluster.ts";
import type { ClusterClient, PartitionName } from "../cluster-client.ts";

/** This topic keeps all of its records. It is the input of the copiers. */
export const inputTopic = "txn-input";
/** The copiers write one record for each input record, to the partition with the same number. */
export const outputTopic = "txn-output";
export const compactedTopic = "txn-compacted";
/** Retention in this topic is so short that it passes open transactions. */
export const shortTopic = "txn-short";

/** The records of these topics are not part of the ordinary history. */
export const transactionTopics = [inputTopic, outputTopic, compactedTopic, shortTopic];

export const inputPartitions = [0, 1].map((partition) => ({ topic: inputTopic, partition }));

const submitMs = 2_000;

/** Returns the partitions that the transactional producers write to. */
export function writtenPartitions({ cleanerBackoffMs }: Shape): readonly PartitionName[] {
  const topic = cleanerBackoffMs > 0 ? compactedTopic : shortTopic;
  return [...inputPartitions, { topic, partition: 0 }];
}

export function nameOf({ topic, partition }: PartitionName): string {
  return `${topic}-${partition}`;
}

/** Returns the committed state of the partition, or undefined if it does not exist. */
export function stateOf({ image }: SimCluster, name: PartitionName): PartitionState | undefined {
  return topicByName(image, name.topic)?.partitions.get(name.partition);
}

/** Retries until the topics exist. */
export async function createTransactionTopics(client: ClusterClient): Promise<void> {
  const { cluster, process } = client;
  const missing = () =>
    topicsFor(cluster.shape).filter(({ name }) => !cluster.image.topicIds.has(name));
  while (missing().length > 0) {
    await client.submit({ kind: "createTopics", validateOnly: false, topics: missing() }, submitMs);
    await process.sleep(20);
  }
}

function topicsFor(shape: Shape) {
  const topic = (name: string, partitions: number, configs: Record<string, string>) => ({
    name,
    partitions,
    replicationFactor: shape.replicationFactor,
    assignments: [],
    configs: Object.entries({
      "retention.ms": `${longRetentionMs}`,
      "retention.bytes": "-1",
      "max.message.bytes": "10000",
      ...configs,
    }).map(([key, value]) => ({ key, value })),
  });
  const compacted = topic(compactedTopic, 1, {
    "cleanup.policy": "compact",
    "min.cleanable.dirty.ratio": "0.01",
    "delete.retention.ms": `${shape.tombstoneMs}`,
    // Short segments let a marker be cleaned and expire while a replica is away.
    "segment.ms": dropsTombstones(shape) ? "50" : "300",
  });
  const short = topic(shortTopic, 1, { "retention.bytes": "300", "segment.ms": "100" });
  // The SDK's copier stops if its output is refused, as it would be by a leader whose clock has
  // jumped.
  const outputConfigs = shape.copier === "sdk" ? anyTimestampConfigs : {};
  return [
    topic(inputTopic, inputPartitions.length, {}),
    shape.cleanerBackoffMs > 0 ? compacted : short,
    ...(shape.copier === "none" ? [] : [topic(outputTopic, inputPartitions.length, outputConfigs)]),
  ];
}
