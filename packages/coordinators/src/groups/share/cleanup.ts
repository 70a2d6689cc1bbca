import type { Failure, TopicId } from "@sordini/base";
import { changesPerPlanMax, type Image as ClusterImage, isTopicDeleted } from "@sordini/metadata";
import { type Done, done, type Remaining } from "../commands.ts";
import type { Draft } from "../draft.ts";
import { notEmpty } from "../errors.ts";
import type { Image } from "../image.ts";
import { groupIdLengthPerPlanMax } from "../limits.ts";
import { emptyMembership, nextDeadline } from "../live-group.ts";
import type { CoordinatorRecord } from "../log/records.ts";
import { isValidPage, type ShareGroup } from "./group.ts";
import { removeMember, renewSession } from "./heartbeat.ts";
import { bumpEpoch } from "./write.ts";

/** Removes expired members, the state of deleted topics, and the pages from before a reset. */
export function planWakeShareGroup(draft: Draft, group: ShareGroup): Done {
  const { groupId, sessions, now, context } = draft;
  for (const memberId of group.members.keys()) {
    if (!sessions.deadlines.has(memberId)) renewSession(draft, memberId);
  }
  const expired = [...sessions.deadlines].filter(([, deadline]) => deadline <= now);
  for (const [memberId] of expired.slice(0, recordsMaxOf(draft))) removeMember(draft, memberId);
  if (expired.length > 0) bumpEpoch(draft);
  const isKept = (topicId: TopicId) => !isTopicDeleted(context.cluster, topicId);
  const isComplete = addSome(draft, tombstonesOf(groupId, group, isKept));
  draft.setLive({ ...draft.live, wakeAt: isComplete ? nextDeadline(draft.live) : now });
  return done;
}

/** Deletes a group that has no members, with all its progress. */
export function planDeleteShareGroup(draft: Draft, group: ShareGroup): Remaining | Failure {
  const { groupId } = draft;
  if (draft.hasMembers) return notEmpty(groupId);
  const tombstones = tombstonesOf(groupId, group, () => false);
  if (!addSome(draft, tombstones)) return { kind: "remaining", remaining: 1 };
  draft.add({ kind: "shareGroup", key: { groupId }, value: null });
  draft.setLive(emptyMembership);
  return { kind: "remaining", remaining: 0 };
}

/** Returns the share groups that must be woken because they have state for a deleted topic. */
export function shareGroupsOfDeletedTopics(image: Image, cluster: ClusterImage): readonly string[] {
  const hasDeletedTopic = ({ topics }: ShareGroup) =>
    topics.keys().some((topicId) => isTopicDeleted(cluster, topicId));
  return [...image.groups]
    .filter(([, group]) => group.type === "share" && hasDeletedTopic(group))
    .map(([groupId]) => groupId);
}

/**
 * Yields tombstones for the topics that are not kept, and for the pages from before a reset. A
 * partition's progress is deleted before its pages, because the records of a missing page would
 * count as finished.
 */
function* tombstonesOf(
  groupId: string,
  group: ShareGroup,
  isKept: (topicId: TopicId) => boolean,
): Generator<CoordinatorRecord> {
  for (const { topicId, partition, state, pages } of group.partitions.values()) {
    const key = { groupId, topicId, partition };
    const kept = isKept(topicId) ? state : null;
    if (kept !== state) yield { kind: "shareProgress", key, value: null };
    for (const [index, page] of pages) {
      if (!isValidPage([index, page], kept))
        yield { kind: "sharePage", key: { ...key, index }, value: null };
    }
  }
  for (const topicId of group.topics.keys()) {
    if (!isKept(topicId)) yield { kind: "shareTopic", key: { groupId, topicId }, value: null };
  }
}

/** Adds as many records as fit in one plan, and returns whether that was all of them. */
function addSome(draft: Draft, records: Iterable<CoordinatorRecord>): boolean {
  let capacity = recordsMaxOf(draft);
  for (const record of records) {
    if (capacity === 0) return false;
    capacity -= 1;
    draft.add(record);
  }
  return true;
}

function recordsMaxOf({ groupId }: Draft): number {
  return Math.min(changesPerPlanMax, Math.ceil(groupIdLengthPerPlanMax / groupId.length));
}
