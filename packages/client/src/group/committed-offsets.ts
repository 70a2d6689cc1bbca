import { errorName } from "@sordini/base";
import { apis } from "@sordini/wire";
import { inChunks } from "../cluster/chunks.ts";
import { sendWithOrigins, splitMetadata } from "../cluster/commit-metadata.ts";
import { type CoordinatorContext, throwIfError, withCoordinator } from "../cluster/coordinators.ts";
import { isRealTopicId, withoutRecreated } from "../cluster/topic-ids.ts";
import { indexByPartition, partitionName } from "../cluster/topic-partitions.ts";
import { errorOf } from "../errors.ts";
import { namesPerRequestMax } from "../limits.ts";
import type { ClientLogger } from "../types/diagnostics.ts";
import type { MemberIdentity } from "../types/group.ts";
import type { TopicPartition } from "../types/topic.ts";
import type { Commit } from "./commit-queue.ts";
import type { CoordinatorChannel } from "./coordinator-channel.ts";
import type { GroupSettings } from "./settings.ts";

type QueriedPartition = TopicPartition & { readonly topicId?: string };

export interface CommittedQuery {
  readonly groupId: string;
  /** With topic ids, the offsets of a recreated topic are not mistaken for those of the old one. */
  readonly partitions: readonly QueriedPartition[];
  /** If true, waits for open transactions that have offsets for these partitions (KIP-447). */
  readonly requireStable: boolean;
}

/**
 * Fetches the group's committed offsets in request order. A negative offset means none. The topic
 * id is empty if the coordinator does not know the topic.
 */
export async function fetchCommitted(context: CoordinatorContext, query: CommittedQuery) {
  const { partitions } = query;
  if (partitions.length === 0) return [];
  const unique = [...indexByPartition(partitions).values()];
  const found = indexByPartition(
    await inChunks(unique, namesPerRequestMax, (chunk) =>
      fetchChunk(context, { ...query, partitions: chunk }),
    ),
  );
  const none = { topicId: "", offset: -1, leaderEpoch: -1, metadata: "", origin: null };
  return partitions.map(
    ({ topic, partition }) =>
      found.get(partitionName({ topic, partition })) ?? { topic, partition, ...none },
  );
}

function fetchChunk(context: CoordinatorContext, query: CommittedQuery) {
  const { groupId, partitions, requireStable } = query;
  const topics = [...Map.groupBy(partitions, ({ topic }) => topic)].map(([name, ofTopic]) => ({
    name,
    topicId: ofTopic[0]?.topicId ?? "",
    partitionIndexes: ofTopic.map(({ partition }) => partition),
  }));
  // Since version 8, the request and the response have a list of groups.
  const body = { groupId, topics, groups: [{ groupId, topics }], requireStable };
  const request = { api: apis.offsetFetch, body, minVersion: 7, ...versionsFor(partitions) };
  return withCoordinator(context, { groupId }, async (address, timeoutMs) => {
    const response = await context.brokers.connections.request(address, { ...request, timeoutMs });
    const errorMessage = response.groups[0]?.errorMessage;
    return throwIfError(response.groups[0] ?? response).topics.flatMap((received) => {
      const { name: topic, topicId } = requestedTopic(topics, received);
      return received.partitions
        .filter((each) => checkPartition(topic, { ...each, errorMessage }))
        .map((each) => ({
          topic,
          topicId,
          partition: each.partitionIndex,
          offset: each.committedOffset,
          leaderEpoch: each.committedLeaderEpoch,
          ...splitMetadata(each.metadata),
        }));
    });
  });
}

export interface MemberCommit extends Pick<Commit, "offsets"> {
  readonly group: GroupSettings;
  readonly member: MemberIdentity;
  readonly clusterId: string;
  readonly log: ClientLogger | undefined;
}

/** Sends one commit, and throws its first error. The offsets of deleted topics are dropped. */
export async function sendCommit(channel: CoordinatorChannel, commit: MemberCommit): Promise<void> {
  const { clusterId, log } = commit;
  const versions = versionsFor(commit.offsets);
  const version = channel.connection.capabilities?.versionOf(apis.offsetCommit, versions) ?? 0;
  const namesTopics = version < topicIdsSince;
  const current = namesTopics
    ? await withoutRecreated(commit.offsets, (body) => channel.send(apis.metadata, body))
    : commit.offsets;
  await sendWithOrigins(current, { clusterId, namesTopics, log }, (offsets) =>
    sendOffsets(channel, { ...commit, offsets: [...offsets] }),
  );
}

async function sendOffsets(channel: CoordinatorChannel, commit: MemberCommit): Promise<void> {
  const { group, member, offsets } = commit;
  const topics = [...Map.groupBy(offsets, ({ topicId }) => topicId)].map(([topicId, ofTopic]) => ({
    name: ofTopic[0]?.topic ?? "",
    topicId,
    partitions: ofTopic.map((each) => ({
      partitionIndex: each.partition,
      committedOffset: each.offset,
      committedLeaderEpoch: each.leaderEpoch,
      committedMetadata: each.metadata,
    })),
  }));
  const body = {
    groupId: group.group,
    groupInstanceId: group.instanceId ?? null,
    memberId: member.id,
    generationIdOrMemberEpoch: member.epoch,
    topics,
  };
  const response = await channel.send(apis.offsetCommit, body, versionsFor(offsets));
  const { errorMessage } = response;
  for (const received of response.topics) {
    const { name } = requestedTopic(topics, received);
    for (const each of received.partitions) checkPartition(name, { ...each, errorMessage });
  }
}

/** Since this version, both APIs name topics by id. */
const topicIdsSince = 10;

function versionsFor(partitions: readonly QueriedPartition[]) {
  const hasIds = partitions.every(({ topicId }) => topicId !== undefined && isRealTopicId(topicId));
  return hasIds ? {} : { maxVersion: topicIdsSince - 1 };
}

function requestedTopic(
  requested: readonly { readonly name: string; readonly topicId: string }[],
  { name, topicId = "" }: { readonly name: string; readonly topicId?: string },
) {
  const found = requested.find((each) => (name ? each.name === name : each.topicId === topicId));
  return found ?? { name, topicId };
}

interface PartitionOutcome {
  readonly partitionIndex: number;
  readonly errorCode: number;
  readonly errorMessage?: string | null | undefined;
}

/** Returns false if the partition does not exist, and throws any other error. */
function checkPartition(topic: string, outcome: PartitionOutcome): boolean {
  const { partitionIndex: partition, errorCode, errorMessage } = outcome;
  if (errorCode === 0) return true;
  const code = errorName(errorCode);
  if (code === "UNKNOWN_TOPIC_ID" || code === "UNKNOWN_TOPIC_OR_PARTITION") return false;
  throw errorOf(errorCode, errorMessage, { topic, partition });
}
