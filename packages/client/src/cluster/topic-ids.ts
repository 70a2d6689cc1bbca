import { type apis, zeroUuid } from "@sordini/wire";
import type { Body, Response } from "../connection/request.ts";
import { metadataRequest } from "./metadata-request.ts";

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

/**
 * Drops the offsets of topics that have been recreated. A commit that names its topics would apply
 * them to the new topics, whose first records the group would then skip. Cached metadata may be
 * seconds old, so `request` must go to the coordinator, just before the commit.
 */
export async function withoutRecreated<Offset extends { topic: string; topicId: string }>(
  offsets: readonly Offset[],
  request: (body: Body<typeof apis.metadata>) => Promise<Response<typeof apis.metadata>>,
): Promise<readonly Offset[]> {
  const names = new Set(
    offsets.flatMap(({ topic, topicId }) => (isRealTopicId(topicId) ? topic : [])),
  );
  if (names.size === 0) return offsets;
  const { topics } = await request(metadataRequest([...names]));
  const ids = new Map(topics.map(({ name, topicId }) => [name, topicId]));
  return offsets.filter(({ topic, topicId }) => {
    const currentId = ids.get(topic) ?? zeroUuid;
    return currentId === zeroUuid || currentId === topicId;
  });
}
