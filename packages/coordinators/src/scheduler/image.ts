import type { Millis, Offset, TopicId } from "@sordini/base";
import { compareText, PersistentMap } from "@sordini/metadata";
import type {
  AppendIntent,
  DuePosition,
  JobContent,
  LastRequest,
  Repeat,
  SchedulerRecord,
  StoredJob,
} from "./records.ts";
import { rememberedBytesOf, RememberedIds } from "./remembered-ids.ts";
import { SortedSet } from "./sorted-set.ts";

interface Identified {
  readonly id: string;
}

/** A scheduled record. Its content stays in the log, at `offset`. */
export interface Job extends Identified, DuePosition {
  /** The memory of the decoded content, which bounds how many jobs are read at a time. */
  readonly sizeBytes: number;
  readonly deduplicateMs: Millis;
  readonly repeat?: Repeat;
  /** Present if the job has a `Timing`, which describes it. */
  readonly nextDueMs?: Millis;
}

type JobKey = Pick<Job, "id" | "offset">;

/** A client that has changed the schedule. Its latest request is kept to recognize retries. */
interface Writer extends Identified, LastRequest {
  readonly offset: Offset;
}

/** Jobs in the order of delivery. */
export type DueJobs = SortedSet<DuePosition, Job>;

/** The scheduled records of one topic. */
export interface Schedule {
  /** Jobs with the same id are ordered from the newest to the oldest. */
  readonly byId: SortedSet<JobKey, Job>;
  readonly byDue: DueJobs;
  /** The part of `byId` that repeats. */
  readonly repeating: SortedSet<JobKey, Job>;
  readonly intents: SortedSet<Pick<AppendIntent, "partition">, AppendIntent>;
  /** The jobs that an `AppendIntent` lists. Only these may be in the topic already. */
  readonly intendedJobs: SortedSet<DuePosition, DuePosition>;
  readonly remembered: RememberedIds;
  readonly writers: SortedSet<Identified, Writer>;
  /** An estimate of the memory that the jobs, the remembered ids and the writers use. */
  readonly memoryBytes: number;
}

/** The state that one partition of `__scheduled_records` describes. It has no empty schedules. */
export type SchedulerImage = PersistentMap<TopicId, Schedule>;

export interface ScheduleCounts {
  /** All records that have not been delivered yet, including the overdue ones. */
  readonly scheduled: number;
  readonly overdue: number;
  /** The earliest due time, which is in the past if a record is overdue. */
  readonly nextDueMs: Millis | null;
}

/** A header can take two bytes in a batch, but needs two objects once it is decoded. */
const decodedHeaderBytes = 150;

const compareIds = (a: Identified, b: Identified): number => compareText(a.id, b.id);
const compareKeys = (a: JobKey, b: JobKey): number => compareIds(a, b) || b.offset - a.offset;

export const emptyImage: SchedulerImage = PersistentMap.empty();

export const emptySchedule: Schedule = {
  byId: SortedSet.empty(compareKeys),
  repeating: SortedSet.empty(compareKeys),
  byDue: SortedSet.empty(compareDue),
  intents: SortedSet.empty((a, b) => a.partition - b.partition),
  intendedJobs: SortedSet.empty(compareDue),
  remembered: RememberedIds.empty,
  writers: SortedSet.empty(compareIds),
  memoryBytes: 0,
};

/** Orders jobs by their due times, and then in the order in which they were scheduled. */
export function compareDue(a: DuePosition, b: DuePosition): number {
  return a.dueMs - b.dueMs || a.offset - b.offset;
}

/** Returns whether some coordinator may have delivered the job. */
export function hasIntent({ intendedJobs }: Schedule, job: Job): boolean {
  return intendedJobs.get(job) !== undefined;
}

/** Returns false if the job has been cancelled, replaced or promoted, or is being appended. */
export function isWaiting(schedule: Schedule, job: Job): boolean {
  return schedule.byDue.get(job) !== undefined && !hasIntent(schedule, job);
}

/** Returns the due time of the job's first run that is not being appended yet, or -1. */
export function waitingDueMsOf(schedule: Schedule, job: Job): Millis {
  return hasIntent(schedule, job) ? (job.nextDueMs ?? -1) : job.dueMs;
}

/** Returns the newest job with this id that can still be cancelled. */
export function findJob(schedule: Schedule, id: string): Job | undefined {
  for (const job of schedule.byId.after({ id, offset: Infinity })) {
    if (job.id !== id) break;
    if (waitingDueMsOf(schedule, job) >= 0) return job;
  }
  return undefined;
}

/** Returns the jobs of an intent, in the order of its batch. */
export function jobsOf({ byDue }: Schedule, intent: AppendIntent): Job[] {
  return intent.jobs.flatMap((position) => byDue.get(position) ?? []);
}

/** Counts the jobs in logarithmic time. */
export function countsOf({ byDue }: Schedule, nowMs: Millis): ScheduleCounts {
  const overdue = byDue.countThrough({ dueMs: nowMs, offset: -1 });
  return { scheduled: byDue.size, overdue, nextDueMs: byDue.first?.dueMs ?? null };
}

/** Returns the approximate size of a record in a batch. */
export function contentBytesOf({ key, value, headers }: JobContent): number {
  let size = 8 + (key?.length ?? 0) + (value?.length ?? 0);
  for (const header of headers) size += 2 + header.key.length + (header.value?.length ?? 0);
  return size;
}

/** Returns the image with one schedule replaced. */
export function withSchedule(image: SchedulerImage, topicId: TopicId, schedule: Schedule) {
  const isEmpty = schedule.memoryBytes === 0 && schedule.intents.size === 0;
  return isEmpty ? image.delete(topicId) : image.set(topicId, schedule);
}

/** Applies one record. The result depends only on the last record of each key. */
export function applyRecord(schedule: Schedule, record: SchedulerRecord, offset: Offset): Schedule {
  const { kind, id, value } = record;
  if (kind === "job") return withJob(schedule, record, value && toJob(record, value));
  if (kind === "timing") {
    // A timing is written after its job, and is removed only together with it.
    const job = schedule.byId.get(record);
    return job && value ? withJob(schedule, job, { ...job, ...value }) : schedule;
  }
  if (kind === "intent") return withIntent(schedule, Number(id), value);
  let { writers, remembered, memoryBytes } = schedule;
  if (kind === "writer") {
    const writer = value && { id, sequence: value.sequence, outcomes: value.outcomes, offset };
    memoryBytes += writerBytesOf(writer) - writerBytesOf(writers.get(record) ?? null);
    writers = writer === null ? writers.without(record) : writers.with(writer);
  } else {
    remembered = remembered.with(id, value && value.untilMs);
    memoryBytes += (remembered.size - schedule.remembered.size) * rememberedBytesOf(id);
  }
  return { ...schedule, writers, remembered, memoryBytes };
}

function toJob({ id, offset }: JobKey, stored: StoredJob): Job {
  const { dueMs, deduplicateMs, cron, timeZone, headers } = stored;
  const sizeBytes = contentBytesOf(stored) + headers.length * decodedHeaderBytes;
  // V8 holds the offset of a key as a float, which would cost each job another 16 bytes.
  // `Math.trunc` returns the same value as an integer, which fits into the job itself below 2^31.
  const job = { id, dueMs, offset: Math.trunc(offset), sizeBytes, deduplicateMs };
  return cron === "" ? job : { ...job, repeat: { cron, timeZone } };
}

function withJob(schedule: Schedule, key: JobKey, job: Job | null): Schedule {
  let { byId, byDue, repeating, memoryBytes } = schedule;
  const before = byId.get(key);
  if (before !== undefined) {
    byDue = byDue.without(before);
    memoryBytes -= jobBytesOf(before.id, before.repeat);
  }
  if (job !== null) {
    byDue = byDue.with(job);
    memoryBytes += jobBytesOf(job.id, job.repeat);
  }
  byId = job === null ? byId.without(key) : byId.with(job);
  if (job?.repeat) repeating = repeating.with(job);
  else if (before?.repeat) repeating = repeating.without(key);
  return { ...schedule, byId, byDue, repeating, memoryBytes };
}

function withIntent(schedule: Schedule, partition: number, intent: AppendIntent | null): Schedule {
  let { intents, intendedJobs } = schedule;
  for (const job of intents.get({ partition })?.jobs ?? [])
    intendedJobs = intendedJobs.without(job);
  for (const job of intent?.jobs ?? []) intendedJobs = intendedJobs.with(job);
  intents = intent === null ? intents.without({ partition }) : intents.with(intent);
  return { ...schedule, intents, intendedJobs };
}

/** Returns the memory of a job. It is more than its id will need once that is remembered. */
export function jobBytesOf(id: string, repeat: Repeat | undefined): number {
  return entryBytesOf(id) + (repeat?.cron ? entryBytesOf(repeat.cron + repeat.timeZone) : 0);
}

/** A character can need two bytes. */
function entryBytesOf(text: string): number {
  return 120 + 2 * text.length;
}

function writerBytesOf(writer: Writer | null): number {
  return writer === null ? 0 : entryBytesOf(writer.id) + writer.outcomes.length;
}
