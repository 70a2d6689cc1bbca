import { isFailure, type TopicId } from "@sordini/base";
import type { ListenerSupport } from "@sordini/broker";
import type { TopicPartitions } from "@sordini/coordinators";
import { topicResource } from "@sordini/metadata";
import { zeroUuid } from "@sordini/wire";
import type { CallerContext } from "./denials.ts";

/** The fields of a consumer group or a share group that could not be described. */
export const emptyGroup = {
  groupState: "",
  groupEpoch: 0,
  assignmentEpoch: 0,
  assignorName: "",
  members: [],
};

/** Adds the topic names, and omits topics that were just deleted. */
export function withNames(topics: readonly TopicPartitions[], { metadata }: ListenerSupport) {
  return topics.flatMap(({ topicId, partitions }) => {
    const topicName = metadata.topicName(topicId);
    return topicName === undefined ? [] : [{ topicId, topicName, partitions }];
  });
}

/** Returns a topic's id, or the zero id if it does not exist or the caller may not describe it. */
export function visibleTopicId(name: string, { broker, caller }: CallerContext): TopicId {
  // Unlike `resolveTopic`, this check does not add a second denial to the audit log.
  if (!broker.isAllowed(caller, "describe", topicResource(name))) return zeroUuid;
  const topic = broker.resolveTopic(name, caller, "describe");
  return isFailure(topic) ? zeroUuid : topic.topicId;
}
