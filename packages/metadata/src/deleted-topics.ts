// A topic that is missing from the metadata may have been lost rather than deleted, for example in
// a quorum recovery. Its committed offsets, queue progress, scheduled records and objects in the
// store are therefore removed only if the metadata lists its deletion.

import type { TopicId } from "@sordini/base";
import type { Image } from "./image.ts";

const deletedTopicsMax = 10_000;

/** Returns whether the topic is among the latest 10,000 that were deleted. */
export function isTopicDeleted({ topics, deletedTopics }: Image, topicId: TopicId): boolean {
  return !topics.has(topicId) && deletedTopics.lastIndexOf(topicId) >= 0;
}

/** Returns the image's list of deletions after one more. */
export function withDeletedTopic(image: Image, topicId: TopicId): readonly TopicId[] {
  return [...image.deletedTopics.slice(1 - deletedTopicsMax), topicId];
}
