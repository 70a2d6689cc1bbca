import type { NodeId, TopicId } from "@sordini/base";
import type { BrokerImage, PartitionRef } from "./image.ts";
import type { ConfigResource, PartitionState } from "./records.ts";

// A delta is the net change between two images, so it omits a topic that was created and deleted in
// between. Its lists are sorted by topic id, partition, broker id, resource and key.

export interface MetadataDelta {
  readonly topics: readonly TopicDelta[];
  readonly brokers: readonly BrokerDelta[];
  readonly configs: readonly ConfigDelta[];
  /**
   * The partitions whose remote pointers may have changed, if there are any. The list is unsorted,
   * and need not include deleted topics.
   */
  readonly pointers?: readonly PartitionRef[];
}

export interface TopicDelta {
  readonly change: "created" | "changed" | "deleted";
  readonly topicId: TopicId;
  readonly name: string;
  /** Only the partitions that changed; all of them when the topic was created or deleted. */
  readonly partitions: readonly PartitionDelta[];
}

/** `before` is null for a new partition, `after` for a deleted one. */
export interface PartitionDelta {
  readonly partition: number;
  readonly before: PartitionState | null;
  readonly after: PartitionState | null;
}

/** `before` is null for a new broker, `after` for an unregistered one. */
export interface BrokerDelta {
  readonly brokerId: NodeId;
  readonly before: BrokerImage | null;
  readonly after: BrokerImage | null;
}

/** Null means that the key is not set on the resource. Deleting a topic unsets all its keys. */
export interface ConfigDelta {
  readonly resource: ConfigResource;
  readonly key: string;
  readonly before: string | null;
  readonly after: string | null;
}
