import { preferredPartitionsMax } from "@sordini/base";
import { type Image as ClusterImage, topicByName } from "@sordini/metadata";
import {
  type Assignment,
  assignmentOf,
  noPartitions,
  type TopicPartitions,
} from "../assignment.ts";
import type { PreferredPartitions } from "../commands.ts";
import type { Draft } from "../draft.ts";
import { footprintOfAssignment } from "../footprint.ts";
import { newMembersFractionMax } from "../limits.ts";

/**
 * Replaces the partitions that a member prefers, for the next target assignment. They are only a
 * hint, so they start no epoch, are not written to the log, and are dropped if memory is short.
 */
export function setPreference(
  draft: Draft,
  memberId: string,
  requested: readonly PreferredPartitions[],
): void {
  const { sessions, context } = draft;
  const before = sessions.preferences.get(memberId) ?? noPartitions;
  if (before.size === 0 && requested.length === 0) return;
  const preferred = existingPartitions(context.cluster, requested);
  const addedBytes = footprintOfAssignment(preferred) - footprintOfAssignment(before);
  const bytesMax = context.memberPortion.limit * newMembersFractionMax;
  const fits = addedBytes <= 0 || context.memberPortion.used + addedBytes <= bytesMax;
  if (!fits) return setPreference(draft, memberId, []);
  draft.setLive({
    ...sessions,
    preferences:
      preferred.size === 0
        ? sessions.preferences.delete(memberId)
        : sessions.preferences.set(memberId, preferred),
    preferenceBytes: sessions.preferenceBytes + addedBytes,
  });
}

/** Returns those of the first `preferredPartitionsMax` partitions that exist. */
function existingPartitions(
  cluster: ClusterImage,
  requested: readonly PreferredPartitions[],
): Assignment {
  const existing: TopicPartitions[] = [];
  let remaining = preferredPartitionsMax;
  for (const { topic: name, partitions } of requested.slice(0, preferredPartitionsMax)) {
    const numbers = partitions.slice(0, remaining);
    remaining -= numbers.length;
    const topic = topicByName(cluster, name);
    if (topic === undefined) continue;
    const exists = (partition: number) => partition >= 0 && partition < topic.partitions.size;
    existing.push({ topicId: topic.topicId, partitions: numbers.filter(exists) });
  }
  return assignmentOf(existing);
}
