import type { TopicId } from "@sordini/base";
import { filtered } from "../assignment.ts";
import type { AssignorInput, AssignorMember, Targets } from "./assignor.ts";
import { uniform } from "./uniform.ts";

interface SharedPartition {
  readonly topicId: TopicId;
  readonly partition: number;
  /** The number of members that have the partition in addition to its first. */
  extraCount: number;
}

/**
 * The assignor of share groups (KIP-932). It spreads the partitions as `uniform` does. Each member
 * that is left without one then shares the partition that has the fewest members. For example, five
 * members on three partitions get one partition each, and the partitions get 2, 2 and 1 members.
 * The previous targets may overlap.
 */
export function simple({ members, topics }: AssignorInput): Targets {
  const targets = new Map(uniform({ members: withoutOverlaps(members), topics }));
  const extras = members.filter(({ memberId }) => targets.get(memberId)?.size === 0);
  if (extras.length === 0) return targets;
  const partitionsByTopic = new Map(
    [...topics].map(([topicId, { partitions: length }]) => [
      topicId,
      Array.from({ length }, (_, partition) => ({ topicId, partition, extraCount: 0 })),
    ]),
  );
  const choices = extras.map(({ memberId, target, topics: subscribed }) => {
    const candidates = [...subscribed].map((topicId) => partitionsByTopic.get(topicId) ?? []);
    const [previous] = [...target]
      .filter(([topicId]) => subscribed.has(topicId))
      .flatMap(([topicId, [first = -1]]) => partitionsByTopic.get(topicId)?.[first] ?? []);
    if (previous !== undefined) previous.extraCount += 1;
    return { memberId, candidates, previous };
  });
  // New members choose first, so that no other member moves to a partition that they can fill.
  choices.sort((a, b) => Number(a.previous !== undefined) - Number(b.previous !== undefined));
  for (const { memberId, candidates, previous } of choices) {
    if (previous !== undefined) previous.extraCount -= 1;
    const chosen = leastShared(candidates, previous);
    if (chosen === undefined) continue;
    chosen.extraCount += 1;
    targets.set(memberId, new Map([[chosen.topicId, [chosen.partition]]]));
  }
  return targets;
}

/** Leaves each partition in only one target: that of the member with the fewest partitions. */
function withoutOverlaps(members: readonly AssignorMember[]): AssignorMember[] {
  const taken = new Map<TopicId, Set<number>>();
  return members
    .map((member) => ({ member, size: [...member.target.values()].flat().length }))
    .sort((a, b) => a.size - b.size)
    .map(({ member }) => {
      const target = filtered(member.target, (topicId, partition) => {
        const ofTopic = taken.get(topicId) ?? new Set();
        if (!member.topics.has(topicId) || ofTopic.has(partition)) return false;
        taken.set(topicId, ofTopic.add(partition));
        return true;
      });
      return { ...member, target };
    });
}

/** Returns the partition with the fewest members. `preferred` wins a tie. */
function leastShared(
  topics: readonly (readonly SharedPartition[])[],
  preferred: SharedPartition | undefined,
): SharedPartition | undefined {
  let least = preferred;
  for (const partitions of topics) {
    for (const each of partitions) {
      if (least === undefined || each.extraCount < least.extraCount) least = each;
    }
  }
  return least;
}
