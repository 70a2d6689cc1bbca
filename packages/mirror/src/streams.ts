// A Streams app records the ids of its topics, so its copy needs those of the mirrors.

import type { FetchedBatch } from "@sordini/client/internal";
import { metadataTopicOf } from "@sordini/model";
import { isAppHeaderBatch, withNewTopicIds } from "@sordini/object-storage/restore";
import { MirrorError } from "./errors.ts";
import { codecs, readBatches } from "./read.ts";
import type { Clusters, Side } from "./side.ts";
import { describeTopics, partitionOf, type Topic } from "./survey.ts";

/** Returns a replacement with the same offsets, or null to keep the batch. */
export type Rewrite = (batch: FetchedBatch) => Uint8Array | null;

/** Returns whether a Streams app keeps its entries in the topic's first partition. */
export async function hasAppEntries(source: Side, topic: Topic): Promise<boolean> {
  if (!topic.name.endsWith(metadataTopicOf(""))) return false;
  const partition = partitionOf(topic, 0);
  const to = Math.min(1, await source.offset(partition, "stable"));
  const { value: first } = await readBatches(source, { ...partition, from: 0, to }).next();
  return first !== undefined && first.isVisible && isAppHeaderBatch(codecs, first, topic.name);
}

/** Returns the ids of all mirrored and promoted topics, by the ids of their originals. */
export async function findNewIds(target: Side): Promise<Map<string, string>> {
  const topics = [...(await describeTopics(target, () => true)).values()];
  return new Map(topics.flatMap(({ mark, topicId }) => (mark ? [[mark.topicId, topicId]] : [])));
}

/**
 * Prepares the rewriting of entries that have already been fetched. The result throws a MirrorError
 * for an entry that names a topic without a mirror, since a copied entry cannot be changed later.
 */
export async function prepareRewrite({ source, target, warn }: Clusters): Promise<Rewrite> {
  const newIds = await findNewIds(target);
  const listed = await source.call((calls) => calls.listTopics());
  const others = listed.filter(({ topicId }) => !newIds.has(topicId));
  const onUnparsed = (reason: string) =>
    warn(`An entry of a Streams app is copied unchanged, so the app may need a reset. ${reason}`);
  return (batch) => {
    const needed = new Set<string>();
    const onEntry = (text: string) => {
      for (const { name, topicId } of others) if (text.includes(topicId)) needed.add(name);
    };
    const rewritten = withNewTopicIds(codecs, batch, { newIds, onUnparsed, onEntry });
    if (needed.size === 0) return rewritten;
    const names = [...needed].join(", ");
    throw new MirrorError(`Its Streams app also needs ${names}. Add that to --topics.`);
  };
}
