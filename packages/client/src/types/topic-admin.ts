import type { ReplicaAssignment } from "@sordini/model";
import type { SordiniError } from "../errors.ts";
import type { TopicDefinition, TopicPartition } from "./topic.ts";
import type { Isolation } from "./consumer.ts";

/**
 * A topic to create. You can spread a typed topic into it: `{ ...orders, partitions: 3 }`. Its
 * serdes are not sent to the cluster.
 */
export interface NewTopic extends TopicDefinition {
  /** The number of partitions. Default: the broker's `num.partitions`. */
  readonly partitions?: number;
  /** The number of replicas per partition. Default: the broker's `default.replication.factor`. */
  readonly replicationFactor?: number;
  /** An explicit replica placement, instead of `partitions` and `replicationFactor`. */
  readonly assignments?: readonly ReplicaAssignment[];
  /** Topic settings, such as `{ "min.insync.replicas": "2" }`. */
  readonly config?: Readonly<Record<string, string>>;
}

/** A result of `createTopics`. */
export interface CreatedTopic {
  readonly name: string;
  /** The topic's id, or null with `validateOnly`. */
  readonly topicId: string | null;
  readonly partitions: number;
  readonly replicationFactor: number;
}

/** A result of `listTopics`. */
export interface TopicListing {
  readonly name: string;
  readonly topicId: string;
  readonly partitions: number;
  readonly replicationFactor: number;
}

/** A result of `describeTopics`. */
export interface TopicDescription {
  readonly name: string;
  readonly topicId: string;
  readonly partitions: readonly PartitionDescription[];
}

/** The leader and replicas of a partition. */
export interface PartitionDescription {
  readonly partition: number;
  /** The leader's broker id, or null if the partition has no leader. */
  readonly leader: number | null;
  readonly leaderEpoch: number;
  /** The broker ids of all replicas, starting with the preferred leader. */
  readonly replicas: readonly number[];
  /** The broker ids of the in-sync replicas. */
  readonly isr: readonly number[];
  /** The eligible leader replicas: those outside `isr` with all committed records (KIP-966). */
  readonly elr: readonly number[];
  /** The replicas that were eligible until they may have lost unsynced or corrupt records. */
  readonly lastKnownElr: readonly number[];
  /** The `replicas` that a running move is adding. They are not expected to be in sync. */
  readonly adding: readonly number[];
  /** The `replicas` that a running move will remove. */
  readonly removing: readonly number[];
}

/** A result of `electLeaders`. */
export interface ElectionResult extends TopicPartition {
  /** The new leader's broker id, or null if `error` is set. */
  readonly leader: number | null;
  /** Why no leader was elected. `ELECTION_NOT_NEEDED` means that the right broker already leads. */
  readonly error: SordiniError | null;
}

/** Options for `listOffsets`. */
export interface ListOffsetsOptions {
  /**
   * With "read_uncommitted" (the default), a partition ends at its high watermark. With
   * "read_committed", it ends at its last stable offset, where its oldest open transaction begins.
   */
  readonly isolation?: Isolation | undefined;
}

/** A result of `listOffsets`. */
export interface ListedOffset extends TopicPartition {
  /** The offset, or null if no record is as recent as the requested time. */
  readonly offset: number | null;
  /** The timestamp of the record at `offset`. Null for "earliest" and "latest". */
  readonly timestampMs: number | null;
  readonly leaderEpoch: number;
}

/** A request to delete a partition's oldest records. */
export interface RecordDeletion extends TopicPartition {
  /** The first offset to keep. "latest" deletes all records committed before the call. */
  readonly beforeOffset: number | "latest";
  /**
   * The id that the topic must have. If it was deleted and created again, nothing is deleted, and
   * the error is `UNKNOWN_TOPIC_ID`. Default: the topic that has the name at the time of the call.
   * Kafka cannot check the id, so there the client checks it just before it sends the request.
   */
  readonly topicId?: string;
}

/** A result of `deleteRecords`. */
export interface DeletedRecords extends TopicPartition {
  /** The lowest log start offset among the in-sync replicas. */
  readonly lowWatermark: number;
}
