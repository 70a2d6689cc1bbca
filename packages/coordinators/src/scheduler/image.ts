import type { Millis, Offset, TopicId } from "@sordini/base";
import { compareText, PersistentMap } from "@sordini/metadata";
import type { DuePosition, JobContent, LastRequest, SchedulerRecord } from "./records.ts";
import { SortedSet } from "./sorted-set.ts";

interface Identified {
  readonly id: string;
}

/** A scheduled record. Its content stays in the log, at `offset`. */
export interface Job extends Identified, DuePosition {
  /** The memory of the decoded content, which bounds how many jobs are read at a time. */
  readonly sizeBytes: number;
}

/** A client that has changed the schedule. Its latest request is kept to recognize retries. */
interface Writer extends Identified, LastRequest {
  readonly offset: Offset;
}

/** Jobs in the order of delivery. */
export type DueJobs = SortedSet<DuePosition, Job>;

/** The scheduled records of one topic. */
export interface Schedule {
  readonly byId: SortedSet<Identified, Job>;
  readonly byDue: DueJobs;
  /**
   * The position of the last job that a coordinator has claimed for delivery. The jobs up to it may
   * have been delivered, and so cannot be cancelled. The later ones certainly have not.
   */
  readonly claim: DuePosition | null;
  readonly writers: SortedSet<Identified, Writer>;
  /** An estimate of the memory that the jobs and the writers use. */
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

export const emptyImage: SchedulerImage = PersistentMap.empty();

export const emptySchedule: Schedule = {
  byId: SortedSet.empty(compareIds),
  byDue: SortedSet.empty(compareDue),
  claim: null,
  writers: SortedSet.empty(compareIds),
  memoryBytes: 0,
};

/** Orders jobs by their due times, and then in the order in which they were scheduled. */
export function compareDue(a: DuePosition, b: DuePosition): number {
  return a.dueMs - b.dueMs || a.offset - b.offset;
}

/** Returns whether some coordinator may have delivered the job. */
export function isClaimed({ claim }: Schedule, job: Job): boolean {
  return claim !== null && compareDue(job, claim) <= 0;
}

/** Returns false if the job has been cancelled, replaced or recorded as delivered. */
export function isScheduled({ byDue }: Schedule, job: Job): boolean {
  return byDue.get(job) !== undefined;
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
  const isEmpty = schedule.memoryBytes === 0 && schedule.claim === null;
  return isEmpty ? image.delete(topicId) : image.set(topicId, schedule);
}

/** Applies one record. The result depends only on the last record of each key. */
export function applyRecord(schedule: Schedule, record: SchedulerRecord, offset: Offset): Schedule {
  let { byId, byDue, claim, writers, memoryBytes } = schedule;
  const { kind, id, value } = record;
  if (kind === "claim") claim = value;
  else if (kind === "writer") {
    const writer = value && { id, sequence: value.sequence, outcomes: value.outcomes, offset };
    memoryBytes += writerBytesOf(writer) - writerBytesOf(writers.get(record) ?? null);
    writers = writer === null ? writers.without(record) : writers.with(writer);
  } else {
    const before = byId.get(record);
    if (before !== undefined) {
      byDue = byDue.without(before);
      memoryBytes -= entryBytesOf(id);
      if (value === null) byId = byId.without(before);
    }
    if (value !== null) {
      const sizeBytes = contentBytesOf(value) + value.headers.length * decodedHeaderBytes;
      const job = { id, dueMs: value.dueMs, offset, sizeBytes };
      byId = byId.with(job);
      byDue = byDue.with(job);
      memoryBytes += entryBytesOf(id);
    }
  }
  return { byId, byDue, claim, writers, memoryBytes };
}

/** Returns the memory of a job or a writer. A character can need two bytes. */
export function entryBytesOf(id: string): number {
  return 120 + 2 * id.length;
}

function writerBytesOf(writer: Writer | null): number {
  return writer === null ? 0 : entryBytesOf(writer.id) + writer.outcomes.length;
}
