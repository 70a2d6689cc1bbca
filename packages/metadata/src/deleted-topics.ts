// A topic that is missing from the metadata may have been lost rather than deleted, for example in
// a quorum recovery. Its scheduled records, the progress of its share groups and its objects in the
// store are therefore removed only if the metadata lists its deletion.

import type { TopicId } from "@sordini/base";
import type { Image } from "./image.ts";
import { checkRecordLevel } from "./metadata-version.ts";
import { scheduledRecordsTopic } from "./topic-names.ts";

const deletedTopicsMax = 10_000;
const queueStateTopics = ["__consumer_offsets", scheduledRecordsTopic];

/** Adds a deletion to the image's list, if the cluster may have any such state. */
export function withDeletedTopic(image: Image, topicId: TopicId): readonly TopicId[] {
  const { deletedTopics, remote, topicIds } = image;
  const isNeeded = remote.storeId !== null || queueStateTopics.some((name) => topicIds.has(name));
  if (!isNeeded || checkRecordLevel("deletedTopicsSet", image) !== null) return deletedTopics;
  return [...deletedTopics.slice(1 - deletedTopicsMax), topicId];
}
