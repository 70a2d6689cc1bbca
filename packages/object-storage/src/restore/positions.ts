// Restores what refers to the records of a topic: offsets and queue progress.

import { eachInParallel, type Offset, type TopicId } from "@sordini/base";
import { type GroupBackup, type ShareBackup, portableMetadataOf } from "@sordini/model";
import type { Backup, BackupTopic } from "../format/backup.ts";
import { chunksOf, type RestorePorts } from "./ports.ts";

export interface CreatedTopic {
  readonly source: BackupTopic;
  readonly name: string;
  readonly topicId: TopicId;
}

/** The topics that are being restored, by their ids in the backup. */
export type PendingTopics = ReadonlyMap<TopicId, CreatedTopic>;

/** Even with the longest metadata or the fullest pages, this many fit into a request. */
const offsetsPerRequest = 50;
const pagesPerRequest = 10;

/** Stores a group's positions in the pending topics, capped at their restored ends. */
export async function restoreGroup(
  { target }: RestorePorts,
  group: GroupBackup,
  topics: PendingTopics,
): Promise<void> {
  const { groupId } = group;
  const moved = <T extends { topicId: TopicId; partition: number }>(items: readonly T[]) =>
    items.flatMap((each) => {
      const topic = topics.get(each.topicId);
      const end = topic?.source.partitions[each.partition]?.end;
      if (topic === undefined || end === undefined) return [];
      return [{ item: { ...each, topicId: topic.topicId }, end }];
    });
  const all = moved(group.offsets).map(({ item, end }) => {
    const metadata = portableMetadataOf(item.metadata, end);
    return { ...item, offset: Math.min(item.offset, end), metadata };
  });
  for (const offsets of chunksOf(all, offsetsPerRequest)) {
    await target.restoreGroup({ groupId, offsets, shares: [] });
  }
  for (const { item, end } of moved(group.shares)) {
    const share = item.progress.next <= end ? item : rewound(item, end);
    for (const pages of share.pages.length === 0 ? [[]] : chunksOf(share.pages, pagesPerRequest)) {
      await target.restoreGroup({ groupId, offsets: [], shares: [{ ...share, pages }] });
    }
  }
}

/**
 * Moves the running subscribers of a deleted topic to the start of each restored partition for
 * which the backup has no offset of theirs. They would otherwise keep their old positions, and skip
 * the new records below them. Call it before `restoreGroup`, which removes a group's members.
 */
export async function rewindSubscribers(
  { target }: RestorePorts,
  { groups }: Backup,
  { source, topicId }: CreatedTopic,
): Promise<void> {
  const savedOffsets = new Map(groups.map(({ groupId, offsets }) => [groupId, offsets]));
  const starts = source.partitions.map(({ logStart }, partition) => {
    return { topicId, partition, offset: logStart, metadata: "" };
  });
  const listed = await target.admin.listGroups();
  const running = listed.filter(({ type, state }) => type !== "share" && state !== "Empty");
  await eachInParallel(running, async ({ group: groupId }) => {
    const saved = savedOffsets.get(groupId)?.filter((each) => each.topicId === source.topicId);
    const savedPartitions = new Set(saved?.map(({ partition }) => partition));
    const offsets = starts.filter(({ partition }) => !savedPartitions.has(partition));
    await target.restoreGroup({ groupId, offsets, shares: [], onlyIfSubscribed: true });
  });
}

/**
 * Makes a queue deliver again from its start offset, capped at `end`. An incomplete backup lacks
 * records that the queue has seen, and new ones get their offsets.
 */
function rewound(share: ShareBackup, end: Offset): ShareBackup {
  const start = Math.min(share.progress.start, end);
  const counts = { ...share.progress.counts, ready: 0, active: 0, retrying: 0, deadLettering: 0 };
  return { ...share, progress: { start, next: start, counts }, pages: [] };
}
