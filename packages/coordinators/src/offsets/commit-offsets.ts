import { type Failure, failure, quoted } from "@sordini/base";
import { topicByName } from "@sordini/metadata";
import { checkGeneration, checkMember, renewSession } from "../classic/membership.ts";
import type { CommitOffsets, CommitOffsetsReply, NewOffset } from "../commands.ts";
import { checkConsumerCommit } from "../consumer/check-reader.ts";
import type { Draft } from "../draft.ts";
import { nameLengthMax } from "../limits.ts";
import { rebalancing } from "../refusals.ts";
import { offsetsPerRequestMax } from "./offsets.ts";

/**
 * Commits offsets. In a group with members only a current member may commit, so that a consumer
 * that has lost its partitions cannot move their new owner (I40, I41).
 */
export function planCommitOffsets(
  draft: Draft,
  command: CommitOffsets,
): CommitOffsetsReply | Failure {
  const refused =
    checkGroupId(command.groupId) ?? checkSize(command) ?? checkCommitter(draft, command);
  if (refused !== null) return refused;
  renewSession(draft, command.memberId);
  const offsets = command.offsets.map((offset) => {
    const { topic, partition } = offset;
    return { topic, partition, failure: commitOffset(draft, offset, command.retentionMs) };
  });
  const { offsetsRetentionMs, offsetsRetentionCheckIntervalMs } = draft.context.settings;
  const retentionMs = command.retentionMs < 0 ? offsetsRetentionMs : command.retentionMs;
  // Waking a group with members costs time for each of them, so it must not follow every commit.
  const delayMsMin = draft.hasMembers ? offsetsRetentionCheckIntervalMs : 0;
  const isWritten = offsets.some((each) => each.failure === null);
  if (isWritten) draft.wakeWithin(Math.max(retentionMs, delayMsMin));
  return { kind: "commitOffsets", offsets };
}

function checkGroupId(groupId: string): Failure | null {
  if (groupId.length <= nameLengthMax) return null;
  const message = `the group id is longer than ${nameLengthMax} characters`;
  return failure("INVALID_GROUP_ID", message);
}

/** Before its records are made: those of a request of some megabytes could take gigabytes. */
function checkSize({ groupId, offsets }: CommitOffsets): Failure | null {
  const countMax = offsetsPerRequestMax(groupId);
  if (offsets.length <= countMax) return null;
  return failure(
    "INVALID_COMMIT_OFFSET_SIZE",
    `a commit of ${offsets.length} offsets; with a group id of ${groupId.length} characters ` +
      `there may be ${countMax}`,
  );
}

function checkCommitter(draft: Draft, command: CommitOffsets): Failure | null {
  const { groupId, group, consumerGroup, roster } = draft;
  const { memberId, instanceId, generation } = command;
  if (generation < 0 && !draft.hasMembers) return null;
  if (consumerGroup !== undefined) return checkConsumerCommit(draft, command);
  if (group === undefined && !draft.hasMembers) {
    const message = `there is no group ${quoted(groupId)} of which to be a member`;
    return failure("GROUP_ID_NOT_FOUND", message);
  }
  if (generation < 0 && memberId === "" && instanceId === null) {
    return failure(
      "UNKNOWN_MEMBER_ID",
      `group ${quoted(groupId)} has members, and only they may say how far they have come: ` +
        "stop them first, or use another group.id",
    );
  }
  const refused = checkMember(draft, command) ?? checkGeneration(draft, generation);
  if (refused !== null) return refused;
  // Its part belongs to nobody until the leader has assigned.
  const isShared = roster.round?.kind === "join" || group?.settledAt !== -1;
  return isShared ? null : rebalancing(groupId);
}

/** As ListOffsets has it; -1 is the end. */
const earliest = -2;
/** A client may name any time. */
const neverMs = Number.MAX_SAFE_INTEGER;

function commitOffset(draft: Draft, offset: NewOffset, retentionMs: number): Failure | null {
  const { cluster, settings, wallMs } = draft.context;
  const { topic, partition } = offset;
  const known = topicByName(cluster, topic);
  if (offset.topicId !== undefined && offset.topicId !== known?.topicId) {
    return failure("UNKNOWN_TOPIC_ID", `there is no topic with id ${offset.topicId}`);
  }
  if (known?.partitions.has(partition) !== true) {
    const message = `there is no partition ${partition} of topic ${quoted(topic)}`;
    return failure("UNKNOWN_TOPIC_OR_PARTITION", message);
  }
  // Some clients write down the words for the end and the beginning, and resolve them later.
  if (offset.offset < earliest) {
    return failure("OFFSET_OUT_OF_RANGE", `${offset.offset} is no offset: they count from 0`);
  }
  const metadataLengthMax = Math.min(settings.offsetMetadataLengthMax, nameLengthMax);
  if (offset.metadata.length > metadataLengthMax) {
    return failure(
      "OFFSET_METADATA_TOO_LARGE",
      `${offset.metadata.length} characters of metadata, of which there may be ` +
        `${metadataLengthMax} (offset.metadata.max.bytes)`,
    );
  }
  const isOwnRetention = retentionMs >= 0;
  draft.add({
    kind: "offsetCommit",
    key: { group: draft.groupId, topic, partition },
    value: {
      offset: offset.offset,
      metadata: offset.metadata,
      commitTimestamp: wallMs,
      leaderEpoch: offset.leaderEpoch,
      expireTimestamp: -1,
      taggedExpireTimestamp: isOwnRetention ? Math.min(wallMs + retentionMs, neverMs) : -1,
      topicId: known.topicId,
    },
  });
  return null;
}
