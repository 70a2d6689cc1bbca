// What brokers and clients share for listing and changing the single jobs of a queue.

import type { Millis, Offset } from "@sordini/base";

export const jobStates = ["ready", "active", "retrying", "scheduled", "dead"] as const;
export const jobActions = ["retry", "promote", "remove"] as const;

/** The limits of one page of jobs. Only its last job may take it beyond `bytes`. */
export const jobPageMax = { count: 1_000, bytes: 1024 * 1024 } as const;

/** A partition of a dead-letter topic. It has the topic's name, which survives a restore. */
export interface LetterLog {
  readonly topic: string;
  readonly partition: number;
}

export interface LetterPosition extends LetterLog {
  readonly offset: Offset;
}

/** Where a job is. `partition` is that of the queue's topic. */
export type JobLocation =
  | { readonly kind: "record"; readonly partition: number; readonly offset: Offset }
  | { readonly kind: "dead"; readonly partition: number; readonly letter: LetterPosition }
  | { readonly kind: "scheduled"; readonly id: string };

interface OfQueue {
  readonly groupId: string;
  readonly topic: string;
}

export interface JobQuery extends OfQueue {
  readonly state: (typeof jobStates)[number];
  readonly limit: number;
  readonly cursor: string | null;
  /** Lists only the job with this id. */
  readonly id: string | null;
}

/** A job in a list. The SDK's `ListedJob` describes the fields. JSON has `Bytes` in base64. */
export interface JobEntry<Bytes = Uint8Array> {
  readonly id: string;
  readonly topicId: string | null;
  /** An uncompressed batch whose one record has the job's key, value and headers. */
  readonly batch: Bytes;
  readonly sizeBytes: number;
  readonly isOmitted: boolean;
  readonly attempts: number;
  readonly offset: Offset | null;
  readonly timestampMs: Millis | null;
  readonly dueAtMs: Millis | null;
  readonly failedAtMs: Millis | null;
  readonly cron: string | null;
  readonly timeZone: string | null;
  readonly worker: string | null;
  readonly error: { name: string; message: string; stack: string | null } | null;
}

export interface JobEntries<Bytes = Uint8Array> {
  readonly jobs: readonly JobEntry<Bytes>[];
  readonly cursor: string | null;
}

/** Changes a job that is not scheduled. Scheduled jobs are changed by AlterSchedule. */
export interface JobChange extends OfQueue {
  readonly action: (typeof jobActions)[number];
  readonly id: string;
  /** The listed job's `topicId`. Without it, the id refers to the current topic of that name. */
  readonly topicId?: string | null | undefined;
}

/** Names a dead letter, and the partition that its headers name. */
export interface LetterQuery extends OfQueue {
  readonly partition: number;
  readonly letter: LetterPosition;
}

/** The SDK's `HandledJobs` describes the fields. */
export interface HandledOffsets {
  readonly letterOffsets: readonly Offset[];
}

/** The lasting effects of queues on one topic, which only its owner may set up. */
export interface TopicQueues {
  /** The groups whose unfinished jobs delay the topic's retention by up to `retentionDelayMs`. */
  readonly retainingGroups: readonly string[];
  readonly retentionDelayMs: Millis;
  /** The first `jobPageMax.count` repeating jobs by id, of `repeatingCount` in total. */
  readonly repeatingJobs: readonly { id: string; cron: string; timeZone: string }[];
  readonly repeatingCount: number;
}

const scheduledPrefix = "scheduled:";

/**
 * Returns the id by which brokers find a job, unlike the lasting one of `jobIdentityOf`: `0:17` for
 * a record, `dead:0:emails.dlq:0:3` for a dead job, and the id of a scheduled job as it is. If that
 * could be taken for another kind, `scheduled:` precedes it.
 */
export function formatJobId(job: JobLocation): string {
  if (job.kind === "record") return `${job.partition}:${job.offset}`;
  if (job.kind === "dead") {
    const { topic, partition, offset } = job.letter;
    return `dead:${job.partition}:${topic}:${partition}:${offset}`;
  }
  const parsed = parseJobId(job.id);
  return parsed.kind === "scheduled" && parsed.id === job.id ? job.id : scheduledPrefix + job.id;
}

/** The inverse of `formatJobId`. Any text that has no other form names a scheduled job. */
export function parseJobId(id: string): JobLocation {
  const record = /^(\d{1,9}):(\d{1,15})$/.exec(id);
  if (record) return { kind: "record", partition: Number(record[1]), offset: Number(record[2]) };
  const dead = /^dead:(\d{1,9}):([\w.-]{1,249}):(\d{1,9}):(\d{1,15})$/.exec(id);
  if (dead) {
    const letter = { topic: dead[2] ?? "", partition: Number(dead[3]), offset: Number(dead[4]) };
    return { kind: "dead", partition: Number(dead[1]), letter };
  }
  const start = id.startsWith(scheduledPrefix) ? scheduledPrefix.length : 0;
  return { kind: "scheduled", id: id.slice(start) };
}

/**
 * Returns the consumer group whose offsets say how far a dead-letter topic has been redriven. It
 * starts with the topic's name, so that the ACLs for a team's prefix cover it.
 */
export function redriveGroupOf(topic: string): string {
  return `${topic}.sordini-redrive`;
}
