import type { Draft } from "../draft.ts";
import { topicEvent } from "../rebalance-events.ts";
import { beginEpoch, hasTopicChanges } from "./epoch.ts";
import { removeMembers } from "./leave.ts";
import { expiredMembers } from "./sessions.ts";

/**
 * Removes a consumer group's expired members, and starts a new epoch if its topics have changed.
 */
export function updateConsumerGroup(draft: Draft): void {
  removeMembers(draft, expiredMembers(draft), (memberId) => {
    const hasSession = (draft.sessions.deadlines.get(memberId) ?? 0) > draft.now;
    return hasSession ? "missedRevocation" : "sessionExpired";
  });
  const { consumerGroup: group } = draft;
  if (group === undefined || !hasTopicChanges(draft, group)) return;
  beginEpoch(draft);
  const { topics: after } = draft.consumerGroup ?? group;
  draft.report(topicEvent(draft.groupId, { before: group.topics, after }));
}
