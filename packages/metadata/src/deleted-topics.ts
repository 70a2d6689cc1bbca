// A topic that is missing from the metadata may have been lost rather than deleted, for example in
// a quorum recovery. Its scheduled records and its objects in the store are therefore removed only
// if the metadata lists its deletion.

import type { TopicId } from "@sordini/base";
import type { Image } from "./image.ts";
import { checkRecordLevel } from "./metadata-version.ts";
import { scheduledRecordsTopic } from "./topic-names.ts";

const deletedTopicsMax = 10_000;

/** Adds a deletion to the image's list, if the cluster has an object store or scheduled records. */
export function withDeletedTopic(image: Image, topicId: TopicId): readonly TopicId[] {
  const { deletedTopics, remote, topicIds } = image;
  const isNeeded = remote.storeId !== null || topicIds.has(scheduledRecordsTopic);
  if (!isNeeded || checkRecordLevel("deletedTopicsSet", image) !== null) return deletedTopics;
  return [...deletedTopics.slice(1 - deletedTopicsMax), topicId];
}
