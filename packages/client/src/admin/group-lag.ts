import type { LeadersContext } from "../cluster/leader-calls.ts";
import {
  indexByPartition,
  partitionName,
  sortPartitions,
  toTopicPartition,
} from "../cluster/topic-partitions.ts";
import type { GroupDescription, GroupLag } from "../types/group-admin.ts";
import {
  type Examination,
  examineGroups,
  type GroupPosition,
  progressOf,
} from "./group-problems.ts";
import { describeGroup, settleEachGroup } from "./groups.ts";
import { valuesOf } from "./items.ts";
import { fetchGroupOffsets, keyProgressOf } from "./group-offsets.ts";

interface Progress {
  readonly description: GroupDescription;
  readonly positions: readonly (GroupPosition & {
    readonly leaderEpoch: number | null;
    readonly memberId: string | null;
  })[];
}

/**
 * See `Admin.describeGroupLag`. Committed offsets are read before end offsets, so that the lag is
 * never negative.
 */
export async function describeGroupLag(
  context: LeadersContext,
  groups: readonly string[],
): Promise<GroupLag[]> {
  const outcomes = await settleEachGroup(context, groups, readProgress);
  const read = outcomes.flatMap((each) => (each.error === null ? [each.value] : []));
  const examined = await examineGroups(
    context,
    read.map(({ description: { group }, positions }) => ({ group, positions })),
  );
  const examinations = new Map(read.map((progress, index) => [progress, examined[index]]));
  return valuesOf(outcomes, (progress) =>
    toGroupLag(progress, examinations.get(progress) as Examination),
  );
}

function toGroupLag({ description, positions }: Progress, examination: Examination): GroupLag {
  const partitions = positions.map((position) => {
    const { isAssigned: _, ...fields } = position;
    const { endOffset, lag, lagMs, hasNoRecords, error } = examination.backlogOf(position);
    // Without a commit, only the consumer knows where it has started.
    if (position.offset === null) {
      return { ...fields, endOffset, lag: null, lagMs: lag === 0 ? null : lagMs, error };
    }
    return { ...fields, endOffset, lag, lagMs, ...(hasNoRecords && { hasNoRecords }), error };
  });
  return { ...description, partitions, problems: examination.problems };
}

async function readProgress(context: LeadersContext, groupId: string): Promise<Progress> {
  const [description, offsets] = await Promise.all([
    describeGroup(context, groupId),
    fetchGroupOffsets(context, groupId),
  ]);
  const assigned = description.members.flatMap(({ memberId, assignment }) =>
    assignment.map((topicPartition) => ({ ...topicPartition, memberId })),
  );
  const owners = indexByPartition(assigned);
  const commits = indexByPartition(offsets.filter(({ offset }) => offset >= 0));
  const positions = sortPartitions([...assigned, ...offsets].map(toTopicPartition)).map((each) => {
    const commit = commits.get(partitionName(each));
    const memberId = owners.get(partitionName(each))?.memberId ?? null;
    return {
      ...each,
      ...progressOf(context, commit && { ...commit, keys: keyProgressOf(commit) }),
      leaderEpoch: commit === undefined || commit.leaderEpoch < 0 ? null : commit.leaderEpoch,
      memberId,
      isAssigned: memberId !== null,
    };
  });
  return { description, positions };
}
