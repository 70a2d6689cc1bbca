import type { Draft } from "../draft.ts";
import { beginEpoch, hasTopicChanges } from "./epoch.ts";
import { removeMembers } from "./leave.ts";
import { expiredMembers } from "./sessions.ts";

/**
 * Removes a consumer group's expired members, and starts a new epoch if its topics have changed.
 */
export function updateConsumerGroup(draft: Draft): void {
  removeMembers(draft, expiredMembers(draft));
  const { consumerGroup: group } = draft;
  if (group !== undefined && hasTopicChanges(draft, group)) beginEpoch(draft);
}
