import { type Failure, failure, quoted } from "@sordini/base";
import type { DeleteOffsets, DeleteOffsetsReply, ForgetTopic, Remaining } from "../commands.ts";
import type { Draft } from "../draft.ts";
import { groupIdLengthPerPlanMax, offsetsPerPlanMax } from "../limits.ts";
import { noSuchGroup, notEmpty } from "../refusals.ts";
import { stateOf } from "../state.ts";
import { scheduleExpiryCheck } from "../expiry-check.ts";
import {
  type KnownOffset,
  offsetsOf,
  offsetsPerRequestMax,
  type PartitionName,
} from "./offsets.ts";
import { subscribedTopicsOf } from "./subscribed-topics.ts";

/** Takes back as many as one plan has room for, and says how many are left. */
export function forget(draft: Draft, offsets: readonly KnownOffset[]): number {
  const fitting = Math.ceil(groupIdLengthPerPlanMax / draft.groupId.length);
  const countMax = Math.min(offsetsPerPlanMax, fitting);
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
  const { groupId, roster } = draft;
  if (stateOf(draft, groupId) === "Dead") return noSuchGroup(groupId);
  if (roster.members.size > 0 && roster.protocolType !== "consumer") return notEmpty(groupId);
  const countMax = offsetsPerRequestMax(groupId);
  const committedAt = ({ topic, partition }: PartitionName) =>
    draft.image.offsets.get(groupId)?.get(topic)?.get(partition);
  const present = new Set(command.offsets.flatMap((each) => committedAt(each) ?? []));
  if (present.size > countMax) return tooMany(groupId, countMax);
  const subscribed = subscribedTopicsOf(draft);
  const isSubscribed = (topic: string) => subscribed === "unknown" || subscribed.has(topic);
  const offsets = command.offsets.map(({ topic, partition }) => {
    if (isSubscribed(topic)) return { topic, partition, failure: isRead(groupId, topic) };
    // As it is by now: a partition that is named again gets no second tombstone.
    const committed = committedAt({ topic, partition });
    if (committed !== undefined) forget(draft, [{ topic, partition, committed }]);
    return { topic, partition, failure: null };
  });
  if (present.size > 0) keepEmptyGroup(draft);
  return { kind: "deleteOffsets", offsets };
}

function tooMany(groupId: string, countMax: number): Failure {
  const limit = `with a group id of ${groupId.length} characters there may be ${countMax}`;
  return failure("INVALID_REQUEST", `too many offsets to delete at once; ${limit}`);
}

function isRead(groupId: string, topic: string): Failure {
  const message = `group ${quoted(groupId)} reads topic ${quoted(topic)}: stop its members first`;
  return failure("GROUP_SUBSCRIBED_TO_TOPIC", message);
}

/** A topic was deleted. One that was created under its name since keeps its offsets. */
export function planForgetTopic(draft: Draft, { topic, topicId }: ForgetTopic): Remaining {
  const gone = offsetsOf(draft.image, draft.groupId).filter(
    ({ topic: name, committed }) => name === topic && (committed.topicId ?? topicId) === topicId,
  );
  const remaining = forget(draft, gone);
  if (gone.length > 0) keepEmptyGroup(draft);
  return { kind: "remaining", remaining };
}

/** A group that has just lost its last offset exists until its next expiry check. */
function keepEmptyGroup(draft: Draft): void {
  if (!draft.image.offsets.has(draft.groupId)) scheduleExpiryCheck(draft);
}
