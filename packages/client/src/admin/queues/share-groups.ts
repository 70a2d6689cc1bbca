import { errorName, quoted } from "@sordini/base";
import { apis } from "@sordini/wire";
import { throwIfError, withCoordinator } from "../../cluster/coordinators.ts";
import type { LeadersContext } from "../../cluster/leader-calls.ts";
import {
  expandPartitions,
  flattenTopics,
  groupByTopic,
  indexByPartition,
  partitionName,
} from "../../cluster/topic-partitions.ts";
import type { Response } from "../../connection/request.ts";
import { SordiniError } from "../../errors.ts";
import * as is from "../../options/option-schemas.ts";
import { checkArray, checkTypes } from "../../options/options.ts";
import type { Address } from "../../runtime/address.ts";
import type { QueueWorker } from "../../types/queue-admin.ts";
import type { TopicPartition } from "../../types/topic.ts";
import type { NewOffset } from "../group-offsets.ts";
import { checkGroup, errorOfGroup, identityOf, toAssignment } from "../groups.ts";
import { isTransient, matchOutcomes, partitionOutcomes, throwIfFailed } from "../items.ts";
import type { OffsetStore } from "../reset-offsets.ts";

// The requests to the coordinator of a share group (KIP-932).

type Offsets = Response<typeof apis.describeShareGroupOffsets>["groups"][number];
export type StoredPartition = Offsets["topics"][number]["partitions"][number] & TopicPartition;

/** What a coordinator knows about a share group. The lists are empty unless it `exists`. */
export interface ShareGroup {
  readonly group: string;
  readonly exists: boolean;
  readonly coordinator: Address;
  readonly workers: readonly QueueWorker[];
  readonly stored: readonly StoredPartition[];
}

/** Reads the members and the progress of a share group. */
export async function readShareGroup(context: LeadersContext, group: string): Promise<ShareGroup> {
  await checkRequest(context, group);
  const { connections } = context.brokers;
  return withCoordinator(context, { groupId: group }, async (coordinator, timeoutMs) => {
    const described = await connections.request(coordinator, {
      api: apis.shareGroupDescribe,
      body: { groupIds: [group], includeAuthorizedOperations: false },
      timeoutMs,
    });
    const [found] = described.groups;
    if (found === undefined || errorName(found.errorCode) === "GROUP_ID_NOT_FOUND") {
      return { group, exists: false, coordinator, workers: [], stored: [] };
    }
    if (found.errorCode !== 0) throw errorOfGroup(found.errorCode, group, found.errorMessage);
    const offsets = await connections.request(coordinator, {
      api: apis.describeShareGroupOffsets,
      body: { groups: [{ groupId: group, topics: null }] },
      timeoutMs,
    });
    const topics = offsets.groups.flatMap((each) => throwIfError(each).topics);
    const stored = flattenTopics(topics.map(withName));
    return { group, exists: true, coordinator, workers: found.members.map(toWorker), stored };
  });
}

type Member = Response<typeof apis.shareGroupDescribe>["groups"][number]["members"][number];

function toWorker(member: Member): QueueWorker {
  const { memberId, clientId, host } = identityOf(member, null);
  const topics = member.assignment.topicPartitions;
  const assignment = toAssignment(topics.map((each) => ({ ...each, topic: each.topicName })));
  return { memberId, clientId, host, epoch: member.memberEpoch, assignment };
}

/** The start offsets of share groups, for `resetOffsets`. */
export const startOffsetStore: OffsetStore = {
  async read(context, group) {
    const { stored } = await readShareGroup(context, group);
    // A purge must also cover the partitions from which no worker has fetched yet.
    await context.metadata.tryRefresh();
    const all = await expandPartitions(context, [...new Set(stored.map(({ topic }) => topic))]);
    const byName = indexByPartition(stored);
    return all.map((each) => {
      return { ...each, offset: byName.get(partitionName(each))?.startOffset ?? -1, metadata: "" };
    });
  },
  members: async (context, group) => (await readShareGroup(context, group)).workers,
  write: alterStartOffsets,
};

/** Sets the start offsets of a share group that has no members. */
export function alterStartOffsets<Change extends NewOffset>(
  context: LeadersContext,
  groupId: string,
  planned: Change[],
) {
  const topics = groupByTopic(planned, ({ offset }) => ({ startOffset: offset })).map(
    ({ name, partitions }) => ({ topicName: name, partitions }),
  );
  return withCoordinator(context, { groupId }, async (address, timeoutMs) => {
    const request = { api: apis.alterShareGroupOffsets, body: { groupId, topics }, timeoutMs };
    const response = await context.brokers.connections.request(address, request);
    if (response.errorCode) throw errorOfGroup(response.errorCode, groupId, response.errorMessage);
    throwIfFailed(partitionOutcomes(planned, response.responses.map(withName)));
    return planned;
  });
}

/** See `Admin.deleteQueueOffsets`. */
export async function deleteQueueOffsets(
  context: LeadersContext,
  groupId: string,
  topics: readonly string[],
): Promise<void> {
  checkTopicNames(topics);
  await checkRequest(context, groupId);
  const items = [...new Set(topics)].map((topic) => ({ name: topic, topic }));
  const body = { groupId, topics: items.map(({ name }) => ({ topicName: name })) };
  const deleted = await withCoordinator(context, { groupId }, async (address, timeoutMs) => {
    const request = { api: apis.deleteShareGroupOffsets, body, timeoutMs };
    const response = await context.brokers.connections.request(address, request);
    if (response.errorCode) throw errorOfGroup(response.errorCode, groupId, response.errorMessage);
    const outcomes = matchOutcomes(items, response.responses, ({ topicName }) => topicName);
    for (const { error } of outcomes) if (isTransient(error)) throw error;
    return outcomes;
  });
  throwIfFailed(deleted);
}

/** Throws unless the value is an array of strings. */
export function checkTopicNames(topics: readonly string[]): void {
  checkArray(topics, "topics");
  for (const topic of topics) checkTypes({ topic }, { topic: is.string });
}

async function checkRequest({ brokers, wait }: LeadersContext, group: string): Promise<void> {
  checkGroup(group);
  const capabilities = await brokers.capabilities(wait?.failed.bind(wait));
  if (capabilities.versionOf(apis.describeShareGroupOffsets) !== null) return;
  const message = `Queue ${quoted(group)} needs share groups. Use Sordini, or Kafka 4.2 or newer.`;
  throw new SordiniError("UNSUPPORTED_VERSION", message);
}

function withName<Topic extends { readonly topicName: string }>(topic: Topic) {
  return { ...topic, name: topic.topicName };
}
