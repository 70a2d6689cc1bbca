import { type Failure, failure, partitionKey, quoted } from "@sordini/base";
import type { CommitOffsets } from "../commands.ts";
import type { Draft } from "../draft.ts";
import type { Image } from "../image.ts";
import { unknownMember } from "../refusals.ts";
import type { ConsumerGroup } from "./group.ts";

export interface Reader {
  readonly memberId: string;
  /** Its member epoch. */
  readonly generation: number;
}

/**
 * Validates an OffsetFetch of a consumer group's member, which must use its current epoch.
 * Returns UNKNOWN_MEMBER_ID, STALE_MEMBER_EPOCH (ILLEGAL_GENERATION for a classic member) or null.
 */
export function checkReader(
  { consumerGroups }: Image,
  groupId: string,
  reader: Reader,
): Failure | null {
  const group = consumerGroups.get(groupId);
  if (group === undefined) return null;
  const part = group.parts.get(reader.memberId);
  if (part === undefined) return unknownMember(groupId, reader.memberId);
  return part.epoch === reader.generation ? null : staleEpoch(group, groupId, reader);
}

/**
 * Validates an OffsetCommit to a consumer group, with the errors of `checkReader`. An earlier epoch
 * is accepted if the member has owned every partition of the request since that epoch (KIP-1251):
 * no other member can have committed for them in between.
 */
export function checkConsumerCommit(draft: Draft, command: CommitOffsets): Failure | null {
  const { groupId, memberId, generation } = command;
  const group = draft.consumerGroup as ConsumerGroup;
  const part = group.parts.get(memberId);
  if (part === undefined) return unknownMember(groupId, memberId);
  if (generation === part.epoch) return null;
  if (generation > part.epoch) return staleEpoch(group, groupId, command);
  const { topicIds, topics } = draft.context.cluster;
  const ownsAll = command.offsets.every(({ topic, partition }) => {
    const topicId = topicIds.get(topic) ?? "";
    // A partition that does not exist gets an error of its own, and nothing is written for it.
    if (topics.get(topicId)?.partitions.has(partition) !== true) return true;
    const assignmentEpoch = part.assignmentEpochs.get(partitionKey(topicId, partition));
    return assignmentEpoch !== undefined && assignmentEpoch <= generation;
  });
  return ownsAll ? null : staleEpoch(group, groupId, command);
}

function staleEpoch(group: ConsumerGroup, groupId: string, reader: Reader): Failure {
  const { memberId, generation } = reader;
  const isClassic = (group.members.get(memberId)?.classicMemberMetadata ?? null) !== null;
  const epoch = group.parts.get(memberId)?.epoch;
  return failure(
    isClassic ? "ILLEGAL_GENERATION" : "STALE_MEMBER_EPOCH",
    `member ${quoted(memberId)} of group ${quoted(groupId)} is in epoch ${epoch}, not in ` +
      `${generation}: retry after the next heartbeat`,
  );
}
