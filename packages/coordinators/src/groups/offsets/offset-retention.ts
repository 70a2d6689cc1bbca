// How long offsets last while `offsets.retention.minutes` is not set
// (docs/design/consumer-groups.md#offset-expiry).

import type { Millis, Portion } from "@sordini/base";
import type { TopicConfig } from "@sordini/metadata";
import { classicGroupOf, consumerGroupOf, type Image } from "../image.ts";

/** The settings of a topic that decide how long its records can last. */
export type RecordRetention = Pick<
  TopicConfig,
  "cleanupPolicy" | "retentionMs" | "surplusMs" | "segmentMs"
>;

const dayMs = 86_400_000;
/** How much longer than its topic's records an offset lasts. */
const marginMs = 30 * dayMs;

/** Returns how long an idle group keeps its offsets in a topic, or Infinity. */
export function offsetRetentionMsOf(records: RecordRetention): Millis {
  const { cleanupPolicy, retentionMs, surplusMs, segmentMs } = records;
  if (cleanupPolicy !== "delete" || retentionMs < 0) return Number.POSITIVE_INFINITY;
  // A segment is deleted as a whole, so its first record lasts up to `segment.ms` longer.
  return retentionMs + surplusMs + segmentMs + marginMs;
}

/** Returns whether idle groups must be evicted, so that no new offset has to be refused. */
export function needsEviction({ used, limit }: Portion): boolean {
  return used > limit * 0.9;
}

/** Returns whether an eviction may stop. It frees more than it must, so that it runs rarely. */
export function hasEvictedEnough({ used, limit }: Portion): boolean {
  return used <= limit * 0.75;
}

/**
 * Returns the wall-clock time at which a group last had a member or committed an offset. It is
 * Infinity for a group that is in use, or that has no offsets.
 */
export function idleSinceOf(image: Image, groupId: string): Millis {
  const offsets = image.offsets.get(groupId);
  const hasMembers = (image.groups.get(groupId)?.members.size ?? 0) > 0;
  if (offsets === undefined || hasMembers || image.pending.byGroup.has(groupId)) {
    return Number.POSITIVE_INFINITY;
  }
  let since =
    consumerGroupOf(image, groupId)?.assignedAt ?? classicGroupOf(image, groupId)?.settledAt ?? -1;
  for (const partitions of offsets.values()) {
    for (const { committedAt } of partitions.values()) since = Math.max(since, committedAt);
  }
  return since;
}
