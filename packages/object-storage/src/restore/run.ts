// Every step can be repeated, so a restore resumes by running again (docs/adr/0112).

import type { Offset, TopicId } from "@sordini/base";
import { restorePendingKey } from "@sordini/model";
import { appsAmong } from "@sordini/model/internal-topics";
import type { Backup } from "../format/backup.ts";
import { restoreAccess, restoreConfigs } from "./cluster-state.ts";
import { copyRecords } from "./copy-records.ts";
import { type PlannedTopic, type RestorePlan, scheduledRecordsTopic } from "./plan.ts";
import { chunksOf, eachConcurrently, hasCode, type RestorePorts } from "./ports.ts";
import {
  type CreatedTopic,
  type PendingTopics,
  restoreGroup,
  restoreJobs,
  rewindSubscribers,
} from "./positions.ts";
import { type StoredBatch, type StoredPartition, storedPartitionsOf } from "./read-partition.ts";
import { withNewTopicIds } from "./streams.ts";

export interface RestoreEvents {
  /** The bytes are estimated from the offsets. */
  readonly onProgress: (progress: { readonly bytes: number; readonly bytesTotal: number }) => void;
  readonly onNote: (text: string) => void;
}

/** Carries out a plan. Rejects with an ObjectStoreError, or with an error of the target. */
export async function runRestore(
  ports: RestorePorts,
  plan: RestorePlan,
  events: RestoreEvents,
): Promise<void> {
  const { backup, hasConfigs, hasAccess } = plan;
  if (hasConfigs) await restoreConfigs(ports, plan, events.onNote);
  const newIds = new Map<TopicId, TopicId>();
  const pending = new Map<TopicId, CreatedTopic>();
  await eachConcurrently(plan.topics, async (topic) => {
    ports.signal?.throwIfAborted();
    const { source, definition, existing } = topic;
    const topicId = existing?.isPending === false ? existing.topicId : await create(ports, topic);
    newIds.set(source.topicId, topicId);
    if (existing?.isPending === false) return;
    pending.set(source.topicId, { source, name: definition.name, topicId });
  });
  for (const topic of pending.values()) {
    // Neither a whole restore nor a renamed copy replaces a topic that this cluster has served.
    const replacesDeleted = !hasConfigs && topic.name === topic.source.name;
    if (replacesDeleted) await rewindSubscribers(ports, backup, topic);
  }
  // The members of a live group wait for these offsets, so they precede the slow copy.
  await eachConcurrently(backup.groups, (group) => restoreGroup(ports, group, pending));
  await copyTopics(ports, { backup, pending, newIds }, events);
  const scheduled = backup.topics.find(({ name }) => name === scheduledRecordsTopic);
  if (scheduled !== undefined && pending.size > 0) {
    const sources = storedPartitionsOf(ports, backup, scheduled);
    await eachConcurrently(sources, (source) => restoreJobs(ports, source, pending));
  }
  ports.signal?.throwIfAborted();
  // With `allow.everyone.if.no.acl.found`, anyone could read an open topic that lacks its ACLs.
  if (hasAccess) await restoreAccess(ports, backup, events.onNote);
  const openings = Array.from(pending.values(), ({ name }) => {
    return { resource: { type: "topic", name }, key: restorePendingKey, value: null } as const;
  });
  for (const chunk of chunksOf(openings, 500)) await ports.target.admin.alterConfigs(chunk);
}

/** Creates the topic if necessary, and overrides the defaults that differ from the source's. */
async function create(
  { target: { admin } }: RestorePorts,
  { source, definition, existing }: PlannedTopic,
): Promise<TopicId> {
  const created = existing ?? (await admin.createTopics([definition]))[0];
  const resource = { type: "topic", name: definition.name } as const;
  const [described] = await admin.describeConfigs([resource]);
  const changes = (described?.entries ?? []).flatMap((entry) => {
    const value = source.inheritedConfigs[entry.key];
    const isKept = value === undefined || value === entry.value || entry.source === "topic";
    return isKept ? [] : [{ resource, key: entry.key, value }];
  });
  if (changes.length > 0) await admin.alterConfigs(changes);
  return created?.topicId as TopicId;
}

interface Copy {
  readonly backup: Backup;
  readonly pending: PendingTopics;
  readonly newIds: ReadonlyMap<TopicId, TopicId>;
}

async function copyTopics(
  ports: RestorePorts,
  { backup, pending, newIds }: Copy,
  { onProgress, onNote }: RestoreEvents,
): Promise<void> {
  const appMetadataTopics = new Set(appsAmong(backup.topics).map((app) => `${app}-metadata`));
  const replaceIds = (batch: StoredBatch) => withNewTopicIds(ports, batch, newIds);
  const partitions = [...pending.values()].flatMap((topic) =>
    storedPartitionsOf(ports, backup, topic.source).map((source) => ({ topic, source })),
  );
  const bytesTotal = partitions.reduce(
    (sum, { source }) => sum + bytesBelow(source, source.end),
    0,
  );
  let bytes = 0;
  await eachConcurrently(partitions, ({ topic: { name, topicId }, source }, isStopped) => {
    const { partition, logStart } = source;
    let logEnd = 0;
    const append = async (batches: Uint8Array): Promise<Offset> => {
      ports.signal?.throwIfAborted();
      const before = bytesBelow(source, logEnd);
      try {
        logEnd = await ports.target.append(name, { topicId, partition, logStart, batches });
      } catch (error) {
        if (!hasCode(error, "THROTTLING_QUOTA_EXCEEDED")) throw error;
        onNote(error.message);
      }
      bytes += bytesBelow(source, logEnd) - before;
      onProgress({ bytes, bytesTotal });
      return logEnd;
    };
    const rewrite = appMetadataTopics.has(name) ? replaceIds : undefined;
    return copyRecords(source, { append, rewrite, isStopped });
  });
}

function bytesBelow({ logStart, end, bytes }: StoredPartition, offset: Offset): number {
  return Math.round((bytes * Math.max(0, offset - logStart)) / Math.max(1, end - logStart));
}
