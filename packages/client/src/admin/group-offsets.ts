import { adminService, groupService } from "@sordini/rpc";
import { callCoordinator } from "../cluster/coordinators.ts";
import type { LeadersContext } from "../cluster/leader-calls.ts";
import { type FoundOffset, listOffsets, offsetKinds } from "../cluster/offsets.ts";
import { SordiniError } from "../errors.ts";
import { groupOffsetsPerRequestMax } from "../limits.ts";
import { checkArray } from "../options.ts";
import type { GroupOffset } from "../types/group-admin.ts";
import type { TopicPartition } from "../types/topic.ts";
import { checkGroup } from "./groups.ts";
import { type ItemResponse, sendInChunks, outcomeOf, valuesOf } from "./items.ts";
import { indexByPartition, partitionName, toTopicPartition } from "../cluster/topic-partitions.ts";

/** Returns all stored offsets, including the -2 and -1 that kafkajs commits for a reset. */
export async function storedOffsets(
  context: LeadersContext,
  groupId: string,
): Promise<GroupOffset[]> {
  checkGroup(groupId);
  const { offsets } = await callCoordinator(context, groupService.fetchOffsets, { groupId });
  return offsets.map(({ topic, partition, offset, metadata }) => {
    return { topic, partition, offset, metadata };
  });
}

export function isCommitted({ offset }: GroupOffset): boolean {
  return offset >= 0;
}

/** A partition's log start offset and high watermark. */
export interface Bounds {
  readonly start: number;
  readonly end: number;
}

export function clamped(offset: number, { start, end }: Bounds): number {
  return Math.min(Math.max(offset, start), end);
}

/** Returns the bounds of each partition, or its error, in the order of `topicPartitions`. */
export async function findBounds(
  context: LeadersContext,
  topicPartitions: readonly TopicPartition[],
): Promise<(Bounds | SordiniError)[]> {
  await context.metadata.include(topicPartitions);
  const at = (timestampMs: number) => {
    const queries = topicPartitions.map(({ topic, partition }) => ({
      topic,
      partition,
      timestampMs,
    }));
    return listOffsets(context, queries, (_, error) => error);
  };
  const [starts, ends] = await Promise.all([at(offsetKinds.earliest), at(offsetKinds.latest)]);
  return starts.map((start, index) => {
    const end = ends[index] as FoundOffset | SordiniError;
    if (start instanceof SordiniError) return start;
    return end instanceof SordiniError ? end : { start: start.offset, end: end.offset };
  });
}

/** See `Admin.deleteGroupOffsets`. */
export async function deleteGroupOffsets(
  context: LeadersContext,
  groupId: string,
  sources: readonly (string | TopicPartition)[],
): Promise<TopicPartition[]> {
  checkArray(sources, "topics and partitions");
  const topics = new Set(sources.filter((source) => typeof source === "string"));
  const topicPartitions = indexByPartition(
    sources.filter((source) => typeof source !== "string").map(toTopicPartition),
  );
  const stored = await storedOffsets(context, groupId);
  const named = stored.filter(
    (each) => topics.has(each.topic) || topicPartitions.has(partitionName(each)),
  );
  return changeOffsets(named.map(toTopicPartition), (partitions) =>
    callCoordinator(context, adminService.deleteGroupOffsets, { groupId, partitions }),
  );
}

/** Sends `changes` in chunks and resolves to them. Rejects as `valuesOf` does. */
export async function changeOffsets<Change extends TopicPartition>(
  changes: readonly Change[],
  send: (chunk: Change[]) => Promise<{ readonly results: readonly ItemResponse[] }>,
): Promise<Change[]> {
  const items = { countMax: groupOffsetsPerRequestMax, nameOf: partitionName };
  const outcomes = await sendInChunks(changes, items, async (chunk) => {
    const { results } = await send(chunk);
    return chunk.map((change, index) => {
      const { errorCode, errorMessage } = results[index] as ItemResponse;
      return outcomeOf(
        partitionName(change),
        { errorCode, errorMessage, change },
        toTopicPartition(change),
      );
    });
  });
  return valuesOf(outcomes, ({ change }) => change);
}
