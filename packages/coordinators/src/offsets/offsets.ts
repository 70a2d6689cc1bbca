import type { TopicId } from "@sordini/base";
import { type Image as ClusterImage, compareText } from "@sordini/metadata";
import { zeroUuid } from "@sordini/wire/data";
import type { CommittedOffset, Image } from "../image.ts";
import { groupIdLengthPerRequestMax } from "../limits.ts";

export interface PartitionName {
  readonly topic: string;
  readonly partition: number;
}

export type KnownOffset = PartitionName & { readonly committed: CommittedOffset };

export interface FetchedOffset extends PartitionName {
  /** Of the topic that had the name when this was looked up; null: none had. */
  readonly topicId: TopicId | null;
  readonly committed: CommittedOffset | null;
}

/** What the coordinator's log says, and what there is in the cluster. */
export interface Images {
  readonly image: Image;
  readonly cluster: ClusterImage;
}

/**
 * How far a group has come in `partitions`; null: in all of which it has ever said so. An offset of
 * null is no error: the group has not said so, and need not even exist. The image is the committed
 * one: nobody may begin where an offset was never acknowledged (I41).
 */
export function fetchOffsets(
  { image, cluster }: Images,
  groupId: string,
  partitions: readonly PartitionName[] | null,
): readonly FetchedOffset[] {
  const ofGroup = image.offsets.get(groupId);
  return (partitions ?? offsetsOf(image, groupId)).map(({ topic, partition }) => {
    const committed = ofGroup?.get(topic)?.get(partition) ?? null;
    const topicId = cluster.topicIds.get(topic) ?? null;
    // Of an earlier topic of that name, whose offsets mean nothing in this one.
    const isOther = topicId !== null && (committed?.topicId ?? topicId) !== topicId;
    return { topic, topicId, partition, committed: isOther ? null : committed };
  });
}

/** How many offsets one request may commit or delete: each record repeats the group's id. */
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

/** A topic that a group has read, and that there is no more. */
export interface GoneTopic {
  readonly groupId: string;
  readonly topic: string;
  /** `zeroUuid` where the group did not know it. */
  readonly topicId: TopicId;
}

/** What groups have to forget (`ForgetTopic`), in order. Another topic may have the name by now. */
export function offsetsOfGoneTopics({ image, cluster }: Images): readonly GoneTopic[] {
  const isGone = (topic: string, topicId: TopicId) =>
    topicId === zeroUuid ? !cluster.topicIds.has(topic) : !cluster.topics.has(topicId);
  const gone = [...image.offsets].flatMap(([groupId, topics]) =>
    [...topics].flatMap(([topic, partitions]) => {
      const ids = new Set(partitions.values().map(({ topicId }) => topicId ?? zeroUuid));
      return [...ids]
        .filter((topicId) => isGone(topic, topicId))
        .sort(compareText)
        .map((topicId) => ({ groupId, topic, topicId }));
    }),
  );
  return gone.sort((a, b) => compareText(a.groupId, b.groupId) || compareText(a.topic, b.topic));
}
