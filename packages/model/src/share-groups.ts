// The concepts of share groups (KIP-932) that partition leaders, coordinators and clients share.

import type { Epoch, Millis, Offset } from "@sordini/base";

/** The numbers of the acknowledgement types in Kafka's protocol. */
export const acknowledgeTypes = { gap: 0, accept: 1, release: 2, reject: 3, renew: 4 } as const;

/** The longest time that a released record may wait for its next delivery. */
export const retryDelayMsMax = 12 * 3_600_000;

/** The effective settings of one share group, as the leaders of its partitions apply them. */
export interface ShareGroupSettings {
  /** `share.record.lock.duration.ms`. */
  readonly lockDurationMs: Millis;
  /** `share.delivery.count.limit`. */
  readonly deliveryCountLimit: number;
  /** `share.partition.max.record.locks`. */
  readonly locksMax: number;
  /** `share.auto.offset.reset`. A number is the duration of `by_duration`, in milliseconds. */
  readonly offsetReset: "earliest" | "latest" | Millis;
  /** `share.isolation.level`. */
  readonly isolation: "readCommitted" | "readUncommitted";
  /** `share.renew.acknowledge.enable`. */
  readonly allowsRenewal: boolean;
  /** `sordini.share.retry.backoff.ms`: the first delay, which doubles with each failure. */
  readonly backoffMs: Millis;
  /** `sordini.share.retry.backoff.max.ms`. */
  readonly backoffMsMax: Millis;
  /** `errors.deadletterqueue.topic.name`, or null if failed records are archived. */
  readonly deadLetterTopic: string | null;
  /** `errors.deadletterqueue.copy.record.enable`. */
  readonly copiesDeadLetters: boolean;
  /** `sordini.share.paused.topics`. */
  readonly pausedTopics: ReadonlySet<string>;
}

/** The number of records in each state, for one group and partition. */
export interface ShareCounts {
  /** The records that a member could acquire now. */
  readonly ready: number;
  /** The records that members have acquired. */
  readonly active: number;
  /** The records that wait for the end of their backoff. */
  readonly retrying: number;
  /** The records that have failed for good, and are not in the dead-letter topic yet. */
  readonly deadLettering: number;
  /** The records that failed for good since the last reset, until a retry, removal or redrive. */
  readonly dead: number;
  /** The unfinished records that retention or DeleteRecords has removed since the last reset. */
  readonly expired: number;
}

/** A share group's progress in one partition, as its leader last stored it. */
export interface ShareProgress {
  /** The first unfinished offset, or `next` if there is none. */
  readonly start: Offset;
  /** The first offset that has never been delivered. */
  readonly next: Offset;
  /** The leader epoch of the record before `next`, or -1. It reveals a truncation. */
  readonly lastEpoch: Epoch;
  /**
   * Here, `ready` counts the records below `next`, less the jobs that were removed beyond it. It
   * can be negative until the records that were never delivered are added.
   */
  readonly counts: ShareCounts;
}

/** The topic in which the scheduler keeps records until they are due. */
export const scheduledRecordsTopic = "__scheduled_records";

/** The number of offsets whose unfinished records are stored together. */
export const offsetsPerSharePage = 1_024;

/** The pages from this index on survive a reset, because they describe a dead-letter topic. */
export const firstLastingSharePage = 2 ** 45;

/** The unfinished records from offset `index * offsetsPerSharePage`. Only leaders decode them. */
export interface SharePage {
  readonly index: number;
  /** Empty if the page has no unfinished records, which deletes it. */
  readonly content: Uint8Array;
}

/**
 * Returns the share group of a queue that names none. The suffix leaves the topic's name to a
 * consumer group, and keeps prefixed ACLs working.
 */
export function defaultQueueGroup(topic: string): string {
  return `${topic}.queue`;
}

/** The group config that lists the topics for which a share group is a job queue. */
export const queueTopicsKey = "sordini.share.queue.topics";

/** The group config that lists the topics whose queues are paused. */
export const pausedTopicsKey = "sordini.share.paused.topics";

const readerPrefix = "reader:";

/** An item of `queueTopicsKey`: `orders` delays any retention, `reader:orders` only the default. */
export interface QueueTopic {
  readonly topic: string;
  readonly delaysRetention: boolean;
}

/** Parses one item. It is never ambiguous, because a topic's name cannot contain a colon. */
export function parseQueueTopic(item: string): QueueTopic {
  const delaysRetention = !item.startsWith(readerPrefix);
  return { topic: delaysRetention ? item : item.slice(readerPrefix.length), delaysRetention };
}

/** Returns the item that `parseQueueTopic` reads. */
export function formatQueueTopic({ topic, delaysRetention }: QueueTopic): string {
  return delaysRetention ? topic : readerPrefix + topic;
}
