import type { FeatureFacts } from "./facts.ts";
import { type Finding, finding } from "./findings.ts";
import { listed } from "./wording.ts";

/** Finds the groups and the dead letters whose records the default retention deletes unread. */
export function checkReaders({ unread }: FeatureFacts): Finding[] {
  if (unread === undefined) return [];
  const { expiring, deleted } = unread;
  return [
    ...finding("unread-records-deleted", deleted, {
      message: `Records were deleted before they were read: ${listed(deleted)}`,
      advice:
        "Send these records again if they are needed. For a group, this finding ends when it " +
        "moves on, or when you reset or delete its offsets. For dead letters, it ends after " +
        "seven days, or when the leader changes.",
    }),
    ...finding("unread-records-expiring", expiring, {
      message: `Retention may soon delete records that have not been read: ${listed(expiring)}`,
      advice:
        "Start or repair the consumer, redrive the dead letters, or raise the topic's " +
        "`retention.ms`. The default retention keeps records for 37 days, but only for seven " +
        "once a disk is 70% full. If a group no longer reads the topic, delete it or its offsets.",
    }),
  ];
}
