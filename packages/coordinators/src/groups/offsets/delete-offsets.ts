import type { TopicPartition } from "@sordini/metadata";
import { type Failure, failure, quoted } from "@sordini/base";
import { changesPerPlanMax } from "@sordini/metadata";
import type {
  DeleteOffsets,
  DeleteOffsetsReply,
  DeleteTopicOffsets,
  Remaining,
} from "../commands.ts";
import type { Draft } from "../draft.ts";
import { groupIdLengthPerPlanMax } from "../limits.ts";
import { noSuchGroup, notEmpty } from "../errors.ts";
import { hasOffsets } from "../image.ts";
import { stateOf } from "../state.ts";
import { scheduleExpiryCheck } from "../expiry-check.ts";
import {
  type KnownOffset,
  latestOffsetAt,
  latestOffsetsOf,
  offsetsPerRequestMax,
} from "./offsets.ts";
import { subscribedTopicsOf } from "./subscribed-topics.ts";

/**
 * Writes tombstones for as many offsets as fit in one plan, and returns how many are left. A
 * tombstone also deletes the pending offsets of its partition.
 */
export function deleteOffsets(draft: Draft, offsets: readonly KnownOffset[]): number {
  const fitting = Math.ceil(groupIdLengthPerPlanMax / draft.groupId.length);
  const countMax = Math.min(changesPerPlanMax, fitting);
  for (const { topic, partition } of offsets.slice(0, countMax)) {
    const key = { group: draft.groupId, topic, partition };
    draft.add({ kind: "offsetCommit", key, value: null });
  }
  return Math.max(0, offsets.length - countMax);
}

/** Deletes committed offsets, except those of topics that a member subscribes to (KIP-496). */
export function planDeleteOffsets(
  draft: Draft,
  command: DeleteOffsets,
): DeleteOffsetsReply | Failure {
  const { groupId, membership } = draft;
  if (stateOf(draft, groupId) === "Dead") return noSuchGroup(groupId);
  if (membership.members.size > 0 && membership.protocolType !== "consumer") {
    return notEmpty(groupId);
  }
  const countMax = offsetsPerRequestMax(groupId);
  const committedAt = ({ topic, partition }: TopicPartition) =>
    latestOffsetAt(draft.image, { group: groupId, topic, partition });
  const present = new Set(command.offsets.flatMap((each) => committedAt(each) ?? []));
  if (present.size > countMax) return tooMany(groupId, countMax);
  const subscribed = subscribedTopicsOf(draft);
  const isSubscribed = (topic: string) => subscribed === "unknown" || subscribed.has(topic);
  const offsets = command.offsets.map(({ topic, partition }) => {
    if (isSubscribed(topic)) return { topic, partition, failure: stillSubscribed(groupId, topic) };
    // This reads the draft's image, so a partition that is named twice gets only one tombstone.
    const committed = committedAt({ topic, partition });
    if (committed !== undefined) deleteOffsets(draft, [{ topic, partition, committed }]);
    return { topic, partition, failure: null };
  });
  if (present.size > 0) keepEmptyGroup(draft);
  return { kind: "deleteOffsets", offsets };
}

function tooMany(groupId: string, countMax: number): Failure {
  return failure(
    "INVALID_REQUEST",
    `Too many offsets to delete at once. With a group id of ${groupId.length} characters the ` +
      `limit is ${countMax}.`,
  );
}

function stillSubscribed(groupId: string, topic: string): Failure {
  return failure(
    "GROUP_SUBSCRIBED_TO_TOPIC",
    `Group ${quoted(groupId)} is subscribed to topic ${quoted(topic)}. Stop its members first.`,
  );
}

/** Deletes the offsets of a deleted topic, but not those of a newer topic with the same name. */
export function planDeleteTopicOffsets(
  draft: Draft,
  { topic, topicId }: DeleteTopicOffsets,
): Remaining {
  const stale = latestOffsetsOf(draft.image, draft.groupId).filter(
    ({ topic: name, committed }) => name === topic && (committed.topicId ?? topicId) === topicId,
  );
  const remaining = deleteOffsets(draft, stale);
  if (stale.length > 0) keepEmptyGroup(draft);
  return { kind: "remaining", remaining };
}

/** A group that has just lost its last offset exists until its next expiry check. */
function keepEmptyGroup(draft: Draft): void {
  if (!hasOffsets(draft.image, draft.groupId)) scheduleExpiryCheck(draft);
}
