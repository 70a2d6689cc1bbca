import { type Failure, failure, quoted } from "@sordini/base";
import type { DeleteOffsets, DeleteOffsetsReply, ForgetTopic, Remaining } from "../commands.ts";
import { subscribedTopics } from "../consumer-protocol.ts";
import type { Draft } from "../draft.ts";
import { groupIdLengthPerPlanMax, offsetsPerPlanMax } from "../limits.ts";
import { noSuchGroup, notEmpty } from "../refusals.ts";
import { stateOf } from "../state.ts";
import {
  type KnownOffset,
  offsetsOf,
  offsetsPerRequestMax,
  type PartitionName,
} from "./offsets.ts";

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

/** Somebody wants the group to begin anew in some partitions. Not while it reads them. */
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
  const isSubscribed = subscribedIn(draft);
  const offsets = command.offsets.map(({ topic, partition }) => {
    if (isSubscribed(topic)) return { topic, partition, failure: isRead(groupId, topic) };
    // As it is by now: a partition that is named again gets no second tombstone.
    const committed = committedAt({ topic, partition });
    if (committed !== undefined) forget(draft, [{ topic, partition, committed }]);
    return { topic, partition, failure: null };
  });
  return { kind: "deleteOffsets", offsets };
}

/** A member whose subscription nobody can read may have subscribed to anything. */
function subscribedIn({ roster, consumerGroup }: Draft): (topic: string) => boolean {
  const topics = new Set(consumerGroup?.topics.keys());
  for (const { metadata } of roster.members.values().flatMap(({ protocols }) => protocols)) {
    const named = subscribedTopics(metadata);
    if (named === null) return () => true;
    for (const topic of named) topics.add(topic);
  }
  return (topic) => topics.has(topic);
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
  return { kind: "remaining", remaining: forget(draft, gone) };
}
