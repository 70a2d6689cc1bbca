import { zeroUuid } from "@sordini/wire";

// The client tells topics apart by their ids (KIP-516). A cluster that has none gets substitutes.

const substitutePrefix = "name:";

/** Returns the id of a topic in a Metadata response, or a substitute that is made of its name. */
export function topicIdOf(topic: {
  readonly name: string | null;
  readonly topicId: string;
}): string {
  return topic.topicId === zeroUuid ? `${substitutePrefix}${topic.name}` : topic.topicId;
}

/** If this is false, a request must use a version that names the topic. */
export function isRealTopicId(topicId: string): boolean {
  return !topicId.startsWith(substitutePrefix);
}
