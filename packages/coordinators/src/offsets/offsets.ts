import type { TopicId } from "@sordini/base";
import { compareText, type Image as ClusterImage, type TopicPartition } from "@sordini/metadata";
import { zeroUuid } from "@sordini/wire/data";
import type { CommittedOffset, Image } from "../image.ts";
import { groupIdLengthPerRequestMax } from "../limits.ts";

export type KnownOffset = TopicPartition & { readonly committed: CommittedOffset };

export interface FetchedOffset extends TopicPartition {
  /** The id of the topic that had this name at the time of the lookup, or null if none had. */
  readonly topicId: TopicId | null;
  readonly committed: CommittedOffset | null;
}

/** The coordinator's image together with the cluster metadata. */
export interface Images {
  readonly image: Image;
  readonly cluster: ClusterImage;
}

/**
 * Returns the group's committed offsets for `partitions`, or all of them if that is null. A missing
 * offset or group yields a null offset rather than an error. The image must be the committed one,
 * so that no consumer starts from an offset that was never acknowledged (I41).
 */
export function fetchOffsets(
  { image, cluster }: Images,
  groupId: string,
  partitions: readonly TopicPartition[] | null,
): readonly FetchedOffset[] {
  const ofGroup = image.offsets.get(groupId);
  return (partitions ?? offsetsOf(image, groupId)).map(({ topic, partition }) => {
    const committed = ofGroup?.get(topic)?.get(partition) ?? null;
    const topicId = cluster.topicIds.get(topic) ?? null;
    // An offset of an earlier topic with the same name is meaningless for the current topic.
    const isStale = topicId !== null && (committed?.topicId ?? topicId) !== topicId;
    return { topic, topicId, partition, committed: isStale ? null : committed };
  });
}

/** Returns how many offsets one request may commit or delete. Each record repeats the group id. */
export function offsetsPerRequestMax(groupId: string): number {
  return Math.floor(groupIdLengthPerRequestMax / groupId.length);
}

/** The group's committed offsets in the topics that `isWanted` accepts, by topic and partition. */
export function offsetsOf(
  { offsets }: Image,
  groupId: string,
  isWanted: (topic: string) => boolean = () => true,
): readonly KnownOffset[] {
  const topics = [...(offsets.get(groupId) ?? [])].filter(([topic]) => isWanted(topic));
  topics.sort(([a], [b]) => compareText(a, b));
  return topics.flatMap(([topic, partitions]) => {
    const inOrder = [...partitions].sort(([a], [b]) => a - b);
    return inOrder.map(([partition, committed]) => ({ topic, partition, committed }));
  });
}

/** A deleted topic for which a group still has offsets. */
export interface DeletedTopic {
  readonly groupId: string;
  readonly topic: string;
  /** The topic id, or `zeroUuid` if the offsets were stored without one. */
  readonly topicId: TopicId;
}

/**
 * Finds the offsets of deleted topics, even if the name has been reused, sorted by group and topic.
 */
export function offsetsOfDeletedTopics({ image, cluster }: Images): readonly DeletedTopic[] {
  const isDeleted = (topic: string, topicId: TopicId) =>
    topicId === zeroUuid ? !cluster.topicIds.has(topic) : !cluster.topics.has(topicId);
  const deleted = [...image.offsets].flatMap(([groupId, topics]) =>
    [...topics].flatMap(([topic, partitions]) => {
      const ids = new Set(partitions.values().map(({ topicId }) => topicId ?? zeroUuid));
      return [...ids]
        .filter((topicId) => isDeleted(topic, topicId))
        .sort(compareText)
        .map((topicId) => ({ groupId, topic, topicId }));
    }),
  );
  return deleted.sort((a, b) => compareText(a.groupId, b.groupId) || compareText(a.topic, b.topic));
}
