import { PersistentMap } from "@sordini/metadata";
import { zeroUuid } from "@sordini/wire/data";
import { replayConsumerGroup } from "./consumer/replay.ts";
import { footprintOf } from "./footprint.ts";
import type { ClassicGroup, CommittedOffset, GroupOffsets, Image } from "./image.ts";
import type { CoordinatorRecord, RecordOf } from "./log/records.ts";

/** The image after `record`. It cannot refuse. */
export function replay(image: Image, record: CoordinatorRecord): Image {
  switch (record.kind) {
    case "offsetCommit":
      return replayOffsetCommit(image, record);
    case "groupMetadata":
      return replayGroupMetadata(image, record);
    default: {
      const { groupId } = record.key;
      const { consumerGroups } = image;
      const group = replayConsumerGroup(consumerGroups.get(groupId), record);
      if (group === undefined) return { ...image, consumerGroups: consumerGroups.delete(groupId) };
      return { ...image, consumerGroups: consumerGroups.set(groupId, group) };
    }
  }
}

/**
 * As `replay` of one after the other. Neighbours that commit offsets of one group in one topic,
 * which is most of a log, change the image once.
 */
export function replayAll(before: Image, records: Iterable<CoordinatorRecord>): Image {
  let image = before;
  let run: { readonly of: GroupTopic; readonly offsets: [number, CommittedOffset][] } | null = null;
  const endRun = (): void => {
    if (run === null) return;
    const { of, offsets } = run;
    image = changeOffsets(image, of, (ofTopic) => ofTopic.setAll(offsets));
    run = null;
  };
  for (const record of records) {
    if (record.kind !== "offsetCommit" || record.value === null) {
      endRun();
      image = replay(image, record);
      continue;
    }
    const { key, value } = record;
    if (run?.of.group !== key.group || run.of.topic !== key.topic) endRun();
    run ??= { of: key, offsets: [] };
    run.offsets.push([key.partition, committedOffsetOf(value)]);
  }
  endRun();
  return image;
}

type GroupTopic = Pick<RecordOf<"offsetCommit">["key"], "group" | "topic">;
type TopicOffsets = PersistentMap<number, CommittedOffset>;

function replayOffsetCommit(image: Image, { key, value }: RecordOf<"offsetCommit">): Image {
  const { partition } = key;
  return changeOffsets(image, key, (ofTopic) =>
    value === null ? ofTopic.delete(partition) : ofTopic.set(partition, committedOffsetOf(value)),
  );
}

function changeOffsets(
  image: Image,
  { group, topic }: GroupTopic,
  change: (ofTopic: TopicOffsets) => TopicOffsets,
): Image {
  const ofGroup: GroupOffsets = image.offsets.get(group) ?? PersistentMap.empty();
  const left = change(ofGroup.get(topic) ?? PersistentMap.empty());
  const offsets = left.size > 0 ? ofGroup.set(topic, left) : ofGroup.delete(topic);
  return {
    ...image,
    offsets: offsets.size > 0 ? image.offsets.set(group, offsets) : image.offsets.delete(group),
  };
}

function committedOffsetOf(value: NonNullable<RecordOf<"offsetCommit">["value"]>): CommittedOffset {
  const { offset, leaderEpoch, metadata, commitTimestamp, topicId } = value;
  const expireTimestamp = Math.max(value.expireTimestamp, value.taggedExpireTimestamp);
  return {
    offset,
    leaderEpoch,
    metadata,
    committedAt: commitTimestamp,
    expiresAt: expireTimestamp === -1 ? null : expireTimestamp,
    topicId: topicId === zeroUuid ? null : topicId,
  };
}

function replayGroupMetadata(image: Image, { key, value }: RecordOf<"groupMetadata">): Image {
  if (value === null) return { ...image, groups: image.groups.delete(key.group) };
  // The generation may go back: the group began anew, and compaction took the tombstone in between.
  return { ...image, groups: image.groups.set(key.group, classicGroupOf(value)) };
}

function classicGroupOf(value: NonNullable<RecordOf<"groupMetadata">["value"]>): ClassicGroup {
  const { protocolType, generation, protocol, leader, currentStateTimestamp } = value;
  const members = value.members.map((member) => ({
    memberId: member.memberId,
    instanceId: member.groupInstanceId,
    clientId: member.clientId,
    clientHost: member.clientHost,
    rebalanceTimeoutMs: member.rebalanceTimeout,
    sessionTimeoutMs: member.sessionTimeout,
    subscription: member.subscription,
    assignment: member.assignment,
  }));
  return {
    protocolType,
    generation,
    protocol,
    leader,
    settledAt: currentStateTimestamp,
    members: new Map(members.map((member) => [member.memberId, member])),
    memberBytes: members.reduce((sum, member) => sum + footprintOf(member), 0),
  };
}
