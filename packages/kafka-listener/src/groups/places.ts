import type { BrokerApi } from "@sordini/broker";
import { zeroUuid } from "@sordini/wire";

/** The version of OffsetCommit and OffsetFetch in which topics have ids instead of names. */
export const topicIdsSince = 10;

/** A topic as these have it. */
export interface AskedTopic {
  readonly name: string;
  readonly topicId: string;
}

type Metadata = Pick<BrokerApi, "metadata">;

/** The coordinator knows topics by name. "": nobody knows this id, and no topic has that name. */
export function nameOf({ metadata }: Metadata, { name, topicId }: AskedTopic): string {
  return name === "" ? (metadata.topicName(topicId) ?? "") : name;
}

/** What an answer says of partitions, topic by topic, in the order in which they come. */
export function byTopic<P extends Partial<AskedTopic>>(partitions: readonly P[]) {
  const topics = Map.groupBy(partitions, ({ name, topicId }) => `${name} ${topicId}`);
  return [...topics.values()].map((ofTopic) => {
    const { name = "", topicId = zeroUuid } = ofTopic[0] as P;
    return { name, topicId, partitions: ofTopic };
  });
}
