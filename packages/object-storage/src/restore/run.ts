// Every step can be repeated, so a restore resumes by running again
// (docs/design/backup.md#restore).

import { coordinatorPartitionOf, eachInParallel, type Offset, type TopicId } from "@sordini/base";
import {
  type RestoredRecords,
  restorePendingKey,
  restoreTimeKey,
  scheduledRecordsTopic,
} from "@sordini/model";
import { schemasTopic } from "@sordini/model/schemas";
import type { BackupPartition, BackupTopic } from "../format/backup.ts";
import { restoreAccess, restoreConfigs } from "./cluster-state.ts";
import { eachBySize } from "./concurrency.ts";
import { copyRecords } from "./copy-records.ts";
import { whilePinned } from "./pin.ts";
import { restoreJobs } from "./jobs.ts";
import type { PlannedTopic, RestorePlan } from "./plan.ts";
import { type ConfigEntry, hasCode, type RestorePorts, type SourcePorts } from "./ports.ts";
import { type CreatedTopic, restoreGroup, rewindSubscribers } from "./positions.ts";
import { Problems } from "./problems.ts";
import {
  describeLoss,
  type StoredBatch,
  type StoredPartition,
  storedPartitionsOf,
  withDownloadLimit,
} from "./read-partition.ts";
import { hasAppEntries, withNewTopicIds } from "./streams.ts";

export interface RestoreEvents {
  /** The bytes are estimated from the offsets. */
  readonly onProgress: (progress: { readonly bytes: number; readonly bytesTotal: number }) => void;
  readonly onNote: (text: string) => void;
}

/**
 * Restores as much of a plan as it can, and opens each topic as soon as it is complete. Afterwards
 * it rejects with the first error of the store or the target, or with a RestoreError if there are
 * gaps that the request has not accepted. `onNote` gets each of them.
 */
export function runRestore(
  ports: RestorePorts,
  plan: RestorePlan,
  events: RestoreEvents,
): Promise<void> {
  const restore = new Restore(ports, plan, events);
  return whilePinned(ports, { backup: plan.backup, onNote: events.onNote }, () => restore.run());
}

class Restore {
  readonly #ports: RestorePorts;
  readonly #source: SourcePorts;
  readonly #plan: RestorePlan;
  readonly #events: RestoreEvents;
  readonly #problems: Problems;
  /** Both maps use the topic ids of the backup. A topic is pending until it opens. */
  readonly #newIds = new Map<TopicId, TopicId>();
  readonly #pending = new Map<TopicId, CreatedTopic>();
  readonly #progress = { bytes: 0, bytesTotal: 0 };

  constructor(ports: RestorePorts, plan: RestorePlan, events: RestoreEvents) {
    this.#ports = ports;
    this.#source = withDownloadLimit(ports);
    this.#plan = plan;
    this.#events = events;
    this.#problems = new Problems(plan.acceptGaps, events.onNote);
  }

  async run(): Promise<void> {
    const { backup, hasConfigs, hasAccess, gaps } = this.#plan;
    if (hasConfigs) await restoreConfigs(this.#ports, this.#plan, this.#events.onNote);
    // All topics exist before any client can log in, so that no client creates an empty one.
    await this.#createTopics();
    // With `allow.everyone.if.no.acl.found`, anyone could read an open topic that lacks its ACLs.
    if (hasAccess) await restoreAccess(this.#ports, backup, this.#events.onNote);
    for (const { topics, problem } of gaps) this.#problems.addGap(topics, problem);
    // The members of a live group wait for their offsets, so these precede the slow copy.
    await this.#restoreGroups();
    await this.#restoreJobs();
    const topics = [...this.#pending.values()].sort((a, b) => sizeOf(a) - sizeOf(b));
    this.#progress.bytesTotal = topics.reduce((sum, topic) => sum + sizeOf(topic), 0);
    // Any record may need a schema.
    await this.#copyTopics(topics.filter(({ name }) => name === schemasTopic));
    await this.#copyTopics(topics.filter(({ name }) => name !== schemasTopic));
    this.#problems.throwIfAny(Array.from(this.#pending.values(), ({ name }) => name));
  }

  #createTopics(): Promise<void> {
    return eachInParallel(this.#plan.topics, async (topic) => {
      this.#ports.signal?.throwIfAborted();
      const { source, definition, existing } = topic;
      const isOpen = existing?.isPending === false;
      const topicId = isOpen ? existing.topicId : await create(this.#ports, topic);
      this.#newIds.set(source.topicId, topicId);
      if (!isOpen) this.#pending.set(source.topicId, { source, name: definition.name, topicId });
    });
  }

  async #restoreGroups(): Promise<void> {
    const { backup, replacesDeleted } = this.#plan;
    for (const topic of replacesDeleted ? this.#pending.values() : []) {
      await rewindSubscribers(this.#ports, backup, topic);
    }
    await eachInParallel(backup.groups, (group) => {
      const ids = new Set([...group.offsets, ...group.shares].map(({ topicId }) => topicId));
      const names = [...ids].flatMap((id) => this.#pending.get(id)?.name ?? []);
      return this.#problems.attempt(names, () => restoreGroup(this.#ports, group, this.#pending));
    });
  }

  async #restoreJobs(): Promise<void> {
    const { backup } = this.#plan;
    const problems = this.#problems;
    const scheduled = backup.topics.find(({ name }) => name === scheduledRecordsTopic);
    if (scheduled === undefined) return;
    const sources = storedPartitionsOf(this.#source, backup, scheduled);
    const partitionsOf = (topic: CreatedTopic) =>
      storedPartitionsOf(this.#source, backup, topic.source);
    const shards = Map.groupBy(this.#pending, ([id]) => coordinatorPartitionOf(id, sources.length));
    await eachInParallel(sources, (source) => {
      const topics = new Map(shards.get(source.partition));
      const names = Array.from(topics.values(), ({ name }) => name);
      const scope = { topics, problems, partitionsOf };
      return problems.attempt(names, () => restoreJobs(this.#ports, source, scope));
    });
  }

  /** Copies the topics in order, and opens each one after its last partition. */
  #copyTopics(topics: readonly CreatedTopic[]): Promise<void> {
    const partitions = topics.flatMap((topic) => {
      const sources = storedPartitionsOf(this.#source, this.#plan.backup, topic.source);
      const unfinished = new Set(sources);
      return sources.map((source) => ({ topic, source, unfinished }));
    });
    return eachBySize(
      partitions,
      ({ topic, source, unfinished }, isStopped) =>
        this.#problems.attempt([topic.name], async () => {
          await this.#copyPartition(topic, source, isStopped);
          unfinished.delete(source);
          if (unfinished.size === 0 && !isStopped()) await this.#openIfComplete(topic);
        }),
      ({ source }) => source.bytes,
    );
  }

  async #copyPartition(topic: CreatedTopic, source: StoredPartition, isStopped: () => boolean) {
    const { name, topicId } = topic;
    const { partition, logStart } = source;
    const ports = this.#ports;
    const isOfApp = partition === 0 && (await hasAppEntries(ports, source, name));
    let logEnd = 0;
    await copyRecords(source, {
      isStopped,
      rewrite: isOfApp ? (batch) => this.#rewriteEntries(name, batch) : undefined,
      onLost: (range) => this.#problems.addGap([name], describeLoss(`${name}-${partition}`, range)),
      append: async (batches) => {
        const before = bytesBelow(source, logEnd);
        logEnd = await this.#append(name, { topicId, partition, logStart, batches });
        this.#progress.bytes += bytesBelow(source, logEnd) - before;
        this.#events.onProgress({ ...this.#progress });
        return logEnd;
      },
    });
  }

  #rewriteEntries(topic: string, batch: StoredBatch): Uint8Array | null {
    const onUnparsed = (reason: string) =>
      this.#events.onNote(
        `The batch at offset ${batch.header.baseOffset} of ${topic} is copied unchanged. ` +
          `${reason} If it has topic ids, its Streams app needs a reset.`,
      );
    return withNewTopicIds(this.#ports, batch, { newIds: this.#newIds, onUnparsed });
  }

  /** Appends, and waits for as long as the leader has to make space by uploading. */
  async #append(topic: string, records: RestoredRecords): Promise<Offset> {
    for (;;) {
      this.#ports.signal?.throwIfAborted();
      try {
        return await this.#ports.target.append(topic, records);
      } catch (error) {
        if (!hasCode(error, "THROTTLING_QUOTA_EXCEEDED")) throw error;
        this.#events.onNote(error.message);
      }
    }
  }

  async #openIfComplete({ name, source }: CreatedTopic): Promise<void> {
    if (!this.#problems.mayOpen(name) || !this.#problems.mayOpen(schemasTopic)) return;
    const { clock, target } = this.#ports;
    const resource = { type: "topic", name } as const;
    // This machine's clock may be behind the cluster's.
    const nowMs = Math.max(Math.ceil(clock.wallMs()), this.#plan.backup.createdAtMs);
    await target.admin.alterConfigs([
      { resource, key: restoreTimeKey, value: String(nowMs) },
      { resource, key: restorePendingKey, value: null },
    ]);
    this.#pending.delete(source.topicId);
  }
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
    const value = valueToSet(source, entry);
    return value === undefined ? [] : [{ resource, key: entry.key, value }];
  });
  if (changes.length > 0) await admin.alterConfigs(changes);
  return created?.topicId as TopicId;
}

/** Returns the value for a setting that the source inherited, null to reset it, or undefined. */
function valueToSet(source: BackupTopic, entry: ConfigEntry): string | null | undefined {
  const value = source.inheritedConfigs[entry.key];
  const isChosen = source.chosenKeys?.includes(entry.key) === true;
  if (entry.source === "topic") {
    // A tiered topic is created with its inherited values, which must not become choices.
    const repeatsDefault = entry.value === value && entry.overriddenValue === value;
    return repeatsDefault && !isChosen ? null : undefined;
  }
  // A choice differs from a default of the same value: a default retention keeps records longer.
  if (isChosen) return value === entry.value && entry.source !== "default" ? undefined : value;
  // An unlimited default, which older releases had, must not take away the target's deadline.
  const isNoDeadline = entry.key === "max.compaction.lag.ms" && value === "9223372036854775807";
  return isNoDeadline || value === entry.value ? undefined : value;
}

function sizeOf({ source }: CreatedTopic): number {
  return source.partitions.reduce((sum, each) => sum + bytesBelow(each, each.end), 0);
}

function bytesBelow({ logStart, end, bytes }: BackupPartition, offset: Offset): number {
  return Math.round((bytes * Math.max(0, offset - logStart)) / Math.max(1, end - logStart));
}
