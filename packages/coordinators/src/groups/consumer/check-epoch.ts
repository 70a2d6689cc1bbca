import { type Failure, failure, partitionKey, quoted } from "@sordini/base";
import type { CommitOffsets } from "../commands.ts";
import type { Draft } from "../draft.ts";
import { consumerGroupOf, type Image } from "../image.ts";
import { unknownMember } from "../errors.ts";
import type { ConsumerGroup } from "./group.ts";

export interface MemberWithEpoch {
  readonly memberId: string;
  /** The member epoch. */
  readonly generation: number;
}

/**
 * Validates an OffsetFetch from a member of a consumer group, which must use its current epoch.
 * Returns UNKNOWN_MEMBER_ID, STALE_MEMBER_EPOCH (ILLEGAL_GENERATION for a classic member) or null.
 */
export function checkOffsetFetch(
  image: Image,
  groupId: string,
  member: MemberWithEpoch,
): Failure | null {
  const group = consumerGroupOf(image, groupId);
  if (group === undefined) return null;
  const current = group.assignments.get(member.memberId);
  if (current === undefined) return unknownMember(groupId, member.memberId);
  return current.epoch === member.generation ? null : staleEpoch(group, groupId, member);
}

/**
 * Validates an OffsetCommit to a consumer group, as `checkOffsetFetch` does. An earlier epoch
 * is accepted if the member has owned every partition of the request since that epoch (KIP-1251):
 * no other member can have committed for them in between.
 */
export function checkConsumerCommit(draft: Draft, command: CommitOffsets): Failure | null {
  const { groupId, memberId, generation } = command;
  const group = draft.consumerGroup as ConsumerGroup;
  const current = group.assignments.get(memberId);
  if (current === undefined) return unknownMember(groupId, memberId);
  if (generation === current.epoch) return null;
  if (generation > current.epoch) return staleEpoch(group, groupId, command);
  const { topicIds, topics } = draft.context.cluster;
  const ownsAll = command.offsets.every(({ topic, partition }) => {
    const topicId = topicIds.get(topic) ?? "";
    // A partition that does not exist gets an error of its own, and nothing is written for it.
    if (topics.get(topicId)?.partitions.has(partition) !== true) return true;
    const assignmentEpoch = current.assignmentEpochs.get(partitionKey({ topicId, partition }));
    return assignmentEpoch !== undefined && assignmentEpoch <= generation;
  });
  return ownsAll ? null : staleEpoch(group, groupId, command);
}

function staleEpoch(group: ConsumerGroup, groupId: string, member: MemberWithEpoch): Failure {
  const { memberId, generation } = member;
  const isClassic = (group.members.get(memberId)?.classicMemberMetadata ?? null) !== null;
  const epoch = group.assignments.get(memberId)?.epoch;
  return failure(
    isClassic ? "ILLEGAL_GENERATION" : "STALE_MEMBER_EPOCH",
    `Member ${quoted(memberId)} of group ${quoted(groupId)} is in epoch ${epoch}, not ` +
      `${generation}. Retry after the next heartbeat.`,
  );
}
