import type { Failure, Millis, Offset, Portion, TopicId } from "@sordini/base";
import type { Job } from "./image.ts";
import type { AppendIntent, JobContent, StoredJob } from "./records.ts";

export type ScheduleChange =
  | NewJob
  | { readonly kind: "cancel"; readonly id: string }
  | { readonly kind: "promote"; readonly id: string }
  | { readonly kind: "remember"; readonly id: string; readonly untilMs: Millis }
  /** A repeating job that is stored already, with the same content and expression. */
  | { readonly kind: "unchanged" }
  /** A change that has failed validation. A retry must not apply it either. */
  | { readonly kind: "invalid"; readonly reason: Failure };

export interface NewJob {
  /** "add" replaces no job. "import" is never a duplicate, and always keeps its due time. */
  readonly kind: "schedule" | "add" | "import";
  readonly id: string;
  readonly job: StoredJob;
}

/** Applies a client's changes in order, unless its sequence number has been seen. */
export interface AlterSchedule {
  readonly kind: "alter";
  readonly topicId: TopicId;
  readonly writerId: string;
  readonly sequence: number;
  readonly changes: readonly ScheduleChange[];
  /** If present, a change that would create or change a repeating job fails with this error. */
  readonly repeatDenial?: Failure | undefined;
  /** A time that has certainly been reached, as in the other commands. */
  readonly nowMs: Millis;
}

/** A due job that the broker has read, checked and assigned to a partition. */
export interface LoadedJob {
  readonly job: Job;
  readonly content: JobContent;
  /** The next tick of a repeating job, and otherwise -1. */
  readonly nextDueMs: Millis;
}

/** Stores an `AppendIntent` for the jobs that still wait, unless the partition has one. */
export interface StoreIntent {
  readonly kind: "intent";
  readonly topicId: TopicId;
  readonly batch: Omit<AppendIntent, "jobs">;
  readonly jobs: readonly LoadedJob[];
  readonly nowMs: Millis;
}

/** Removes a partition's `AppendIntent` after its batch has committed. */
export interface FinishIntent {
  readonly kind: "finish";
  readonly topicId: TopicId;
  readonly partition: number;
}

/** Forgets a bounded number of the remembered ids whose time has passed. */
export interface ExpireIds {
  readonly kind: "expireIds";
  readonly topicId: TopicId;
  readonly nowMs: Millis;
}

/** Forgets the writers whose latest request lies below an offset. */
export interface ExpireWriters {
  readonly kind: "expireWriters";
  readonly topicId: TopicId;
  readonly belowOffset: Offset;
}

/** Removes everything that belongs to a deleted topic. */
export interface DropTopic {
  readonly kind: "dropTopic";
  readonly topicId: TopicId;
}

export type SchedulerCommand =
  AlterSchedule | StoreIntent | FinishIntent | ExpireIds | ExpireWriters | DropTopic;

/** The schema of AlterSchedule in `wire` describes the fields. */
export type ChangeResult =
  | { readonly isRemoved: boolean; readonly isDuplicate: boolean; readonly isPromoted: boolean }
  | Failure;

export interface SchedulerReply {
  /** For `alter`, the result of each change. */
  readonly results?: readonly ChangeResult[];
  /** The jobs that have entered the order of delivery, and those that have then left it. */
  readonly added?: readonly Job[];
  readonly removed?: readonly Job[];
}

export interface SchedulerContext {
  /** The offset at which the plan's batch will start. */
  readonly nextOffset: Offset;
  /** The principal's portion of `sordini.scheduler.max.bytes` on this broker. */
  readonly portion: Portion;
}
