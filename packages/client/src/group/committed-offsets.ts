import { apis } from "@sordini/wire";
import { inChunks } from "../cluster/chunks.ts";
import { sendWithOrigins } from "../cluster/commit-metadata.ts";
import { confirmDeleted, type DeletionContext } from "../cluster/deleted-topics.ts";
import type { LeadersContext } from "../cluster/leader-calls.ts";
import {
  checkPartition,
  commitOffsets,
  fetchOffsets,
  type QueriedPartition,
  topicIdsSince,
  versionsFor,
} from "../cluster/offset-requests.ts";
import { withoutRecreated } from "../cluster/topic-ids.ts";
import { flattenTopics, indexByPartition, partitionName } from "../cluster/topic-partitions.ts";
import { namesPerRequestMax } from "../limits.ts";
import type { ClientLogger } from "../types/diagnostics.ts";
import type { MemberIdentity } from "../types/group.ts";
import type { Commit } from "./commit-queue.ts";
import type { CoordinatorChannel } from "./coordinator-channel.ts";
import type { GroupSettings } from "./settings.ts";

export interface CommittedQuery {
  readonly groupId: string;
  /** With topic ids, the offsets of a recreated topic are not mistaken for those of the old one. */
  readonly partitions: readonly QueriedPartition[];
  /** If true, waits for open transactions that have offsets for these partitions (KIP-447). */
  readonly requireStable: boolean;
}

/**
 * Fetches the group's committed offsets in request order. A negative offset means none. The topic
 * id is empty if the topic does not exist.
 */
export async function fetchCommitted(context: LeadersContext, query: CommittedQuery) {
  const { partitions } = query;
  if (partitions.length === 0) return [];
  const unique = [...indexByPartition(partitions).values()];
  const onUnknown = (unknown: readonly QueriedPartition[]) => confirmDeleted(context, unknown);
  const found = indexByPartition(
    await inChunks(unique, namesPerRequestMax, (chunk) =>
      fetchOffsets(context, { ...query, partitions: chunk, onUnknown }),
    ),
  );
  const none = { topicId: "", offset: -1, leaderEpoch: -1, metadata: "", origin: null };
  return partitions.map(
    ({ topic, partition }) =>
      found.get(partitionName({ topic, partition })) ?? { topic, partition, ...none },
  );
}

export interface MemberCommit extends Pick<Commit, "offsets">, DeletionContext {
  readonly group: Pick<GroupSettings, "group" | "instanceId">;
  readonly member: MemberIdentity;
  readonly log: ClientLogger | undefined;
}

/** Without `connection`, `sendCommit` assumes an OffsetCommit version that has no topic ids. */
export type CommitChannel = Pick<CoordinatorChannel, "send"> &
  Partial<Pick<CoordinatorChannel, "connection">>;

/** Sends one commit, and throws its first error. The offsets of deleted topics are dropped. */
export async function sendCommit(channel: CommitChannel, commit: MemberCommit): Promise<void> {
  const { group, member, log } = commit;
  const { clusterId } = commit.metadata;
  const versions = versionsFor(commit.offsets);
  const version = channel.connection?.capabilities?.versionOf(apis.offsetCommit, versions) ?? 0;
  const namesTopics = version < topicIdsSince;
  const current = namesTopics
    ? await withoutRecreated(commit.offsets, (body) => channel.send(apis.metadata, body))
    : commit.offsets;
  if (current.length < commit.offsets.length) {
    // The coordinator may be the one that has the earlier topic of that name.
    const kept = new Set(current);
    const recreated = commit.offsets.filter((each) => !kept.has(each));
    await confirmDeleted(commit, recreated);
  }
  const committer = {
    groupId: group.group,
    groupInstanceId: group.instanceId ?? null,
    memberId: member.id,
    generationIdOrMemberEpoch: member.epoch,
  };
  await sendWithOrigins(current, { clusterId, namesTopics, log }, async (offsets) => {
    const topics = await commitOffsets(committer, offsets, ({ api, body, ...range }) =>
      channel.send(api, body, range),
    );
    await checkCommitted(commit, offsets, topics);
  });
}

/**
 * Throws the first error of a commit's response. Only a deleted topic may be unknown: for a new one
 * that the coordinator has not learned of yet, this throws a retriable error.
 */
export async function checkCommitted(
  context: DeletionContext,
  offsets: readonly QueriedPartition[],
  topics: Awaited<ReturnType<typeof commitOffsets>>,
): Promise<void> {
  const unknown = indexByPartition(flattenTopics(topics).filter((each) => !checkPartition(each)));
  const dropped = offsets.filter((each) => unknown.has(partitionName(each)));
  if (dropped.length > 0) await confirmDeleted(context, dropped);
}
