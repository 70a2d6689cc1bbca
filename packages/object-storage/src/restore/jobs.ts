// Restores scheduled jobs and remembered ids.

import { chunkBytesMax, type Offset, type TopicId } from "@sordini/base";
import {
  applyRecord,
  type AppendIntent,
  contentBytesOf,
  decodeRecord,
  emptySchedule,
  findJob,
  type Job,
  type Schedule,
  type StoredJob,
  withTick,
} from "@sordini/coordinators/scheduler";
import { type RestoredJob, scheduledRecordsTopic } from "@sordini/model";
import { iterateRecords, recordBytesOf } from "@sordini/records";
import type { RestorePorts } from "./ports.ts";
import type { CreatedTopic, PendingTopics } from "./positions.ts";
import type { Problems } from "./problems.ts";
import { describeLoss, isLost, readPartition, type StoredPartition } from "./read-partition.ts";

interface Scope {
  readonly topics: PendingTopics;
  readonly problems: Problems;
  readonly partitionsOf: (topic: CreatedTopic) => readonly StoredPartition[];
}

type Change = RestoredJob & { readonly topicId: TopicId };

const changesPerRequest = 1_000;
const noContent = { partition: -1, key: null, value: null, headers: [] };

/** Restores what one scheduler partition has. It reads twice, to keep no contents in memory. */
export async function restoreJobs(
  { target }: RestorePorts,
  source: StoredPartition,
  scope: Scope,
): Promise<void> {
  const { topics, problems } = scope;
  const waiting: Change[] = [];
  let waitingBytes = 0;
  const flush = async (): Promise<void> => {
    waitingBytes = 0;
    for (const [topicId, changes] of Map.groupBy(waiting.splice(0), (each) => each.topicId)) {
      const { name } = topics.get(topicId) as CreatedTopic;
      // A lost object may have cancelled or delivered these jobs, and may yet be repaired.
      if (!problems.mayOpen(name)) continue;
      await problems.attempt([name], () => target.schedule(name, changes));
    }
  };
  for await (const change of changesOf(source, scope)) {
    const bytes = contentBytesOf(change);
    if (waiting.length === changesPerRequest || waitingBytes + bytes > chunkBytesMax) await flush();
    waiting.push(change);
    waitingBytes += bytes;
  }
  await flush();
}

async function* changesOf(source: StoredPartition, scope: Scope): AsyncGenerator<Change> {
  const schedules = new Map<TopicId, Schedule>();
  const scheduleOf = (topicId: TopicId) => schedules.get(topicId) ?? emptySchedule;
  for await (const { record, offset } of recordsOf(source, scope)) {
    schedules.set(record.topicId, applyRecord(scheduleOf(record.topicId), record, offset));
  }
  const appended = new Set<Offset>();
  for (const [topicId, topic] of scope.topics) {
    const { intents, remembered } = scheduleOf(topicId);
    for (const intent of intents) {
      await scope.problems.attempt([topic.name], async () => {
        if (!(await isAppended(topic, intent, scope))) return;
        for (const { offset } of intent.jobs) appended.add(offset);
      });
    }
    for (const { id, untilMs } of remembered) {
      yield { ...noContent, topicId, id, action: "remember", atMs: untilMs };
    }
  }
  if ([...schedules.values()].every(({ byId }) => byId.size === 0)) return;
  for await (const { record } of recordsOf(source, scope)) {
    const { kind, topicId, value: stored } = record;
    const schedule = scheduleOf(topicId);
    const job = schedule.byId.get(record);
    if (kind !== "job" || stored === null || job === undefined) continue;
    const atMs = appended.has(job.offset) ? (job.nextDueMs ?? -1) : job.dueMs;
    if (atMs >= 0)
      yield { ...restoredOf(schedule, job, stored), topicId, action: "schedule", atMs };
  }
}

/**
 * A restored job replaces one with the same id, so that a second run adds nothing. A job that its
 * id no longer finds, such as one that was cancelled while its last tick was being appended,
 * therefore gets its own id.
 */
function restoredOf(schedule: Schedule, job: Job, stored: StoredJob) {
  if (findJob(schedule, job.id) === job) return { ...stored, id: job.id };
  const content = job.repeat === undefined ? stored : withTick(stored, job.dueMs);
  return {
    ...content,
    id: `sordini.restored.${job.dueMs}.${job.offset}`,
    cron: "",
    deduplicateMs: 0,
  };
}

/**
 * Returns whether the backup has the batch of jobs that the scheduler was appending at the cut.
 * This reads the backup, because the restored batches have lost their producer ids.
 */
async function isAppended(
  topic: CreatedTopic,
  intent: AppendIntent,
  { problems, partitionsOf }: Scope,
) {
  const { partition, producerId, producerEpoch, fromOffset } = intent;
  const source = partitionsOf(topic)[partition];
  for await (const block of source === undefined ? [] : readPartition(source, fromOffset)) {
    if (isLost(block)) {
      problems.addGap([topic.name], describeLoss(`${topic.source.name}-${partition}`, block));
      continue;
    }
    for (const { header } of block.batches) {
      if (header.producerId === producerId && header.producerEpoch === producerEpoch) return true;
    }
  }
  return false;
}

async function* recordsOf(source: StoredPartition, { topics, problems }: Scope) {
  for await (const block of readPartition(source, 0)) {
    if (isLost(block)) {
      const names = Array.from(topics.values(), ({ name }) => name);
      problems.addGap(names, describeLoss(`${scheduledRecordsTopic}-${source.partition}`, block));
      continue;
    }
    for (const { header, bytes } of block.batches) {
      const records = iterateRecords(recordBytesOf(bytes, { header, position: 0 }), header);
      for (const { key, value, offset } of records) {
        if (key === null) continue;
        // A view would keep its whole block in memory.
        const record = decodeRecord({ key, value: value && new Uint8Array(value) });
        if (topics.has(record.topicId)) yield { record, offset };
      }
    }
  }
}
