import type { Failure, Millis, Offset, Share, TopicId } from "@sordini/base";
import type { Job } from "./image.ts";
import type { JobContent } from "./records.ts";

export type ScheduleChange =
  | {
      readonly kind: "schedule";
      readonly id: string;
      readonly dueMs: Millis;
      readonly content: JobContent;
    }
  | { readonly kind: "cancel"; readonly id: string }
  /** A change that has failed validation. A retry must not apply it either. */
  | { readonly kind: "invalid"; readonly reason: Failure };

/** Applies a client's changes in order, unless its sequence number has been seen. */
export interface AlterSchedule {
  readonly kind: "alter";
  readonly topicId: TopicId;
  readonly writerId: string;
  readonly sequence: number;
  readonly changes: readonly ScheduleChange[];
}

/** Removes the jobs that have been delivered, and claims the next ones that are due. */
export interface Advance {
  readonly kind: "advance";
  readonly topicId: TopicId;
  readonly delivered: readonly Job[];
  /** A time that has certainly been reached. */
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

export type SchedulerCommand = AlterSchedule | Advance | ExpireWriters | DropTopic;

/** `isRemoved` means that a job had this id, and will now certainly not be delivered. */
export type ChangeResult = { readonly isRemoved: boolean } | Failure;

export interface SchedulerReply {
  /** For `alter`, the result of each change. */
  readonly results?: readonly ChangeResult[];
  /** For `alter`, the claimed jobs that it has replaced. They need not be delivered any more. */
  readonly superseded?: readonly Job[];
  /** For `advance`, the jobs that it has claimed, in order. */
  readonly claimed?: readonly Job[];
}

export interface SchedulerContext {
  /** The offset at which the plan's batch will start. */
  readonly nextOffset: Offset;
  /** The principal's share of `sordini.scheduler.max.bytes` on this broker. */
  readonly share: Share;
}
