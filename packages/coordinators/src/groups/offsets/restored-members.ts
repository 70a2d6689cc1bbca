import { beginRebalance, completeIfAllJoined, removeMember } from "../classic/rebalance.ts";
import type { CommitOffsets, NewOffset } from "../commands.ts";
import { removeMembers } from "../consumer/leave.ts";
import type { Draft } from "../draft.ts";
import { subscribedTopicsOf } from "./subscribed-topics.ts";

/**
 * Removes the members of a group that subscribes to a topic whose offsets have been restored. A
 * client that knows topics only by name would keep its position in the deleted topic, and skip the
 * new records below it. After UNKNOWN_MEMBER_ID, it rejoins and fetches the restored offsets.
 */
export function removeSubscribers(draft: Draft, restoredTopics: readonly string[]): void {
  const subscribed = subscribedTopicsOf(draft);
  if (!restoredTopics.some((topic) => subscribed === "unknown" || subscribed.has(topic))) return;
  const consumerIds = draft.consumerGroup?.members.keys().toSorted() ?? [];
  removeMembers(draft, consumerIds, () => "topicRestored");
  const classicIds = draft.membership.members.keys().toSorted();
  if (classicIds.length === 0) return;
  for (const memberId of classicIds) removeMember(draft, memberId, "topicRestored");
  beginRebalance(draft);
  completeIfAllJoined(draft);
}

/** Returns the offsets of the topics to which the group is known to subscribe. */
export function subscribedOffsetsOf(draft: Draft, { offsets }: CommitOffsets): NewOffset[] {
  const subscribed = subscribedTopicsOf(draft);
  return subscribed === "unknown" ? [] : offsets.filter(({ topic }) => subscribed.has(topic));
}
