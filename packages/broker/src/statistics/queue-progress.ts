import type { Millis, Offset, TopicId } from "@sordini/base";
import {
  shareBacklogOf,
  type ShareGroup,
  sharePartitionsOf,
  shareStateOf,
} from "@sordini/coordinators";
import type { Image } from "@sordini/metadata";
import type { ShareCounts } from "@sordini/model";

type LogOffsets = Parameters<typeof shareBacklogOf>[1];

/** A share group, as its coordinator reports it for the metrics. */
export interface QueueProgress {
  readonly groupId: string;
  readonly memberCount: number;
  readonly topics: readonly QueueTopicProgress[];
}

export interface QueueTopicProgress {
  readonly topicId: TopicId;
  /** One entry for every partition of the topic. */
  readonly partitions: readonly QueuePartitionProgress[];
}

/** See `ShareProgress`. The offsets are -1 until a member has fetched from the partition. */
export interface QueuePartitionProgress extends ShareCounts {
  readonly start: Offset;
  readonly next: Offset;
  /** The Unix time at which `expired` last rose, if it has. */
  readonly expiredAtMs?: Millis;
}

/** The counts of an empty queue. */
export const noShareCounts: ShareCounts = {
  ready: 0,
  active: 0,
  retrying: 0,
  deadLettering: 0,
  dead: 0,
  expired: 0,
};

/** Returns the stored progress of a share group in each of its topics. */
export function queueTopicsOf(group: ShareGroup, cluster: Image): QueueTopicProgress[] {
  const byTopic = Map.groupBy(sharePartitionsOf(group, cluster), ({ topicId }) => topicId);
  return Array.from(byTopic, ([topicId, summaries]) => ({
    topicId,
    partitions: summaries.map((summary) => {
      const { start = -1, next = -1, counts = noShareCounts } = summary.progress ?? {};
      const expiredAtMs = shareStateOf(group, summary)?.expiredAtMs ?? 0;
      return { start, next, ...counts, ...(expiredAtMs > 0 && { expiredAtMs }) };
    }),
  }));
}

/** Applies the log's bounds to stored progress. Without progress, all records count as ready. */
export function currentShareCounts(progress: QueuePartitionProgress, log: LogOffsets): ShareCounts {
  // A decoded message inherits its zero fields, so a rest pattern would drop them.
  const { start, next, ready, active, retrying, deadLettering, dead, expired } = progress;
  if (next < 0) return { ...noShareCounts, ready: log.highWatermark - log.logStart };
  const counts = { ready, active, retrying, deadLettering, dead, expired };
  return shareBacklogOf({ start, next, lastEpoch: -1, counts }, log).counts;
}
