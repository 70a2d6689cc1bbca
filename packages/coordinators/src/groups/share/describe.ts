import type { Epoch, Failure, Offset } from "@sordini/base";
import {
  type Image as ClusterImage,
  compareText,
  partitionOf,
  type PartitionRef,
  partitionsOf,
} from "@sordini/metadata";
import type { ShareProgress } from "@sordini/model";
import type { TopicPartitions } from "../assignment.ts";
import { shareGroupOf } from "../image.ts";
import { type CoordinatorState, type GroupState, stateOf } from "../state.ts";
import {
  assignedTo,
  isAddedLater,
  progressAt,
  type ShareGroup,
  type ShareMember,
  shareStateOf,
} from "./group.ts";
import { notShareGroup } from "./write.ts";

export interface ShareGroupDescription {
  readonly state: GroupState;
  readonly epoch: number;
  /** The members, sorted by id. */
  readonly members: readonly (ShareMember & {
    readonly memberId: string;
    readonly assigned: readonly TopicPartitions[];
  })[];
}

export interface SharePartitionSummary extends PartitionRef {
  readonly topic: string;
  /** The leader epoch in which the progress was stored, or 0. */
  readonly leaderEpoch: Epoch;
  /** Null until the start is known. Records that a former leader had locked count as ready. */
  readonly progress: ShareProgress | null;
}

/** Describes a share group and its members, or returns GROUP_ID_NOT_FOUND. */
export function describeShareGroup(
  state: CoordinatorState,
  groupId: string,
): ShareGroupDescription | Failure {
  const group = shareGroupOf(state.image, groupId);
  if (group === undefined) return notShareGroup(state, groupId);
  const members = [...group.members]
    .sort(([a], [b]) => compareText(a, b))
    .map(([memberId, member]) => ({ ...member, memberId, assigned: assignedTo(member) }));
  return { state: stateOf(state, groupId), epoch: group.epoch, members };
}

/** Returns the group's progress in all partitions of the existing topics that it has used. */
export function sharePartitionsOf(
  group: ShareGroup,
  cluster: ClusterImage,
): readonly SharePartitionSummary[] {
  const topics = group.topics.keys().flatMap((topicId) => cluster.topics.get(topicId) ?? []);
  topics.sort((a, b) => compareText(a.name, b.name));
  return topics.flatMap((topic) =>
    partitionsOf(topic).map(({ partition }) => {
      const ref = { topicId: topic.topicId, partition };
      const leaderEpoch = shareStateOf(group, ref)?.leaderEpoch ?? 0;
      return { ...ref, topic: topic.name, leaderEpoch, progress: progressOf(group, ref, cluster) };
    }),
  );
}

function progressOf(
  group: ShareGroup,
  ref: PartitionRef,
  cluster: ClusterImage,
): ShareProgress | null {
  const stored = shareStateOf(group, ref);
  if (stored === null) return isAddedLater(group, ref) ? progressAt(0) : null;
  const { progress, leaderEpoch } = stored;
  if (leaderEpoch >= (partitionOf(cluster, ref)?.leaderEpoch ?? 0)) return progress;
  const { counts } = progress;
  return { ...progress, counts: { ...counts, ready: counts.ready + counts.active, active: 0 } };
}

/**
 * Applies the bounds of the log to stored progress: `ready` then includes the records that were
 * never delivered, and deleted records count as expired. If the log starts among the unfinished
 * records, their counts are upper bounds until the leader's next write.
 */
export function shareBacklogOf(
  progress: ShareProgress,
  { logStart, highWatermark }: { readonly logStart: Offset; readonly highWatermark: Offset },
): Pick<ShareProgress, "start" | "counts"> & { readonly lag: number } {
  const counts = { ...progress.counts };
  const next = Math.max(progress.next, logStart);
  let unfinished = 0;
  for (const state of ["active", "retrying", "deadLettering", "ready"] as const) {
    const retained = Math.min(counts[state], next - logStart - unfinished);
    counts.expired += counts[state] - retained;
    counts[state] = retained;
    unfinished += retained;
  }
  const undelivered = Math.max(0, highWatermark - next, -counts.ready);
  counts.ready += undelivered;
  counts.expired += next - progress.next;
  return { start: Math.max(progress.start, logStart), counts, lag: unfinished + undelivered };
}
