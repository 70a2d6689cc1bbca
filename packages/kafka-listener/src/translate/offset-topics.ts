import type { ListenerSupport } from "@sordini/broker";
import { zeroUuid } from "@sordini/wire";

/** The first version of OffsetCommit and OffsetFetch that names topics by id. */
export const topicIdsSince = 10;

/** A topic of an OffsetCommit or OffsetFetch request. Only one of the fields is set. */
export interface OffsetTopic {
  readonly name: string;
  readonly topicId: string;
}

/** Returns the name that the coordinator needs. An unknown id yields "", which no topic has. */
export function nameOf({ metadata }: ListenerSupport, { name, topicId }: OffsetTopic): string {
  return name === "" ? (metadata.topicName(topicId) ?? "") : name;
}

/** Groups the partitions of a response by topic, and keeps their order. */
export function byTopic<P extends Partial<OffsetTopic>>(partitions: readonly P[]) {
  // A request has either names or ids, so one of them identifies the topic.
  const topics = Map.groupBy(partitions, ({ name = "", topicId }) =>
    name === "" ? topicId : name,
  );
  return [...topics.values()].map((ofTopic) => {
    const { name = "", topicId = zeroUuid } = ofTopic[0] as P;
    return { name, topicId, partitions: ofTopic };
  });
}
