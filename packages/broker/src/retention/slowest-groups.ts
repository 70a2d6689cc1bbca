import type { Millis, Offset, Steps, TopicId } from "@sordini/base";
import {
  activityOf,
  type CoordinatorState,
  type Group,
  type Image,
  isAddedLater,
  shareStateOf,
} from "@sordini/coordinators";
import { examplesMax } from "@sordini/model/health";
import * as v from "valibot";
import { partitionFields, peerMethod, quantity } from "../ports/peer-calls.ts";
import { holdsUntil, isHolding, type Reader } from "./waiting-rules.ts";

/** The partitions of one topic that the caller leads. */
export interface LedTopic {
  readonly name: string;
  readonly topicId: TopicId;
  readonly partitions: readonly number[];
}

export interface SlowestGroupsRequest {
  /** The partitions of `__consumer_offsets` that the callee must lead. */
  readonly shards: readonly number[];
  readonly topics: readonly LedTopic[];
}

export interface SlowGroup {
  readonly groupId: string;
  readonly holdsUntilMs: Millis;
  readonly positions: readonly {
    readonly topicId: TopicId;
    readonly partition: number;
    readonly offset: Offset | null;
  }[];
}

/** See `slowestGroups`. It fails unless every shard has been read. */
export const readSlowestGroups = peerMethod<SlowestGroupsRequest, readonly SlowGroup[]>({
  name: "readSlowestGroups",
  route: "direct",
  request: v.object({
    shards: v.array(quantity),
    topics: v.array(
      v.object({ name: v.string(), topicId: v.string(), partitions: v.array(quantity) }),
    ),
  }),
  response: v.array(
    v.object({
      groupId: v.string(),
      holdsUntilMs: v.number(),
      // A consumer may commit any offset.
      positions: v.array(v.object({ ...partitionFields, offset: v.nullable(v.number()) })),
    }),
  ),
});

export interface SlowestGroupsContext {
  readonly topics: readonly LedTopic[];
  readonly wallMs: Millis;
  /** Whether the group is a queue on the topic. A queue has a hold of its own. */
  readonly isQueue: (groupId: string, topic: string) => boolean;
}

interface Candidate extends Reader {
  readonly groupId: string;
  readonly holdsUntilMs: Millis;
  readonly topicId: TopicId;
  readonly partition: number;
}

/**
 * Finds the established groups with the lowest offsets in each partition. Clients choose how many
 * groups there are, so it keeps only a few that hold records, and a few that no longer do.
 */
export function* slowestGroups(
  states: readonly CoordinatorState[],
  { topics, wallMs, isQueue }: SlowestGroupsContext,
): Steps<readonly SlowGroup[]> {
  const byName = new Map(topics.map((topic) => [topic.name, topic]));
  const byId = new Map(topics.map((topic) => [topic.topicId, topic]));
  const slowest = new Map<string, Candidate[]>();
  for (const { image } of states) {
    for (const [groupId, group] of image.groups) {
      yield;
      const holdsUntilMs = holdsUntil(activityOf(group, wallMs));
      if (holdsUntilMs === null) continue;
      const read =
        group.type === "share"
          ? [...group.topics.keys()].flatMap((topicId) => byId.get(topicId) ?? [])
          : [...(image.offsets.get(groupId)?.keys() ?? [])].flatMap(
              (name) => byName.get(name) ?? [],
            );
      for (const topic of read) {
        if (group.type === "share" && isQueue(groupId, topic.name)) continue;
        const { topicId } = topic;
        for (const [partition, offset] of positionsOf({ image, groupId, group }, topic)) {
          const candidate = { groupId, holdsUntilMs, topicId, partition, offset };
          const key = `${topicId}:${partition}:${isHolding(candidate, wallMs)}`;
          const kept = [...(slowest.get(key) ?? []), candidate];
          kept.sort((a, b) => (a.offset ?? 0) - (b.offset ?? 0));
          slowest.set(key, kept.slice(0, examplesMax));
          yield;
        }
      }
    }
  }
  const groups = new Map<string, SlowGroup & { positions: SlowGroup["positions"][number][] }>();
  for (const candidates of slowest.values()) {
    for (const { groupId, holdsUntilMs, ...position } of candidates) {
      const group = groups.get(groupId) ?? { groupId, holdsUntilMs, positions: [] };
      group.positions.push(position);
      groups.set(groupId, group);
    }
    yield;
  }
  return [...groups.values()];
}

/**
 * Returns the first unread offset of each partition. A consumer that fails on a partition's first
 * record may have committed nothing there, so such a partition yields null.
 */
function positionsOf(
  { image, groupId, group }: { image: Image; groupId: string; group: Group },
  { name, topicId, partitions }: LedTopic,
): (readonly [partition: number, offset: Offset | null])[] {
  if (group.type === "share") {
    return partitions.flatMap((partition) => {
      const ref = { topicId, partition };
      const start = shareStateOf(group, ref)?.progress.start;
      if (start !== undefined) return [[partition, start] as const];
      // Elsewhere a group without progress may start at the end.
      return isAddedLater(group, ref) ? [[partition, 0] as const] : [];
    });
  }
  const commits = image.offsets.get(groupId)?.get(name);
  // An offset with another topic id belongs to a deleted topic that had the same name.
  const isCurrent = (commit: { topicId: TopicId | null }) =>
    (commit.topicId ?? topicId) === topicId;
  if (commits?.values().some(isCurrent) !== true) return [];
  return partitions.map((partition) => {
    const commit = commits.get(partition);
    const isKnown = commit !== undefined && isCurrent(commit) && commit.offset >= 0;
    return [partition, isKnown ? commit.offset : null];
  });
}
