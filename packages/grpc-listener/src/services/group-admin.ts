import { type Failure, isFailure } from "@sordini/base";
import { type BrokerApi, internalTimeoutMs, type RequestContext } from "@sordini/broker";
import {
  type ConsumerGroupDescription,
  type GroupDescription,
  type MemberDescription,
  noSuchGroup,
  notEmpty,
  type OffsetResult,
  readAssignment,
  type TopicPartitions,
} from "@sordini/coordinators";
import { groupResource } from "@sordini/metadata";
import type { adminService, Handlers, Origin } from "@sordini/rpc";
import { outcome } from "../translate/results.ts";
import { invalidRequest, orThrow, requireDistinct } from "../translate/refuse.ts";
import type { ContextOf } from "./request-context.ts";

type GroupAdminHandlers = Pick<
  Handlers<typeof adminService>,
  "listGroups" | "describeGroup" | "deleteGroup" | "alterGroupOffsets" | "deleteGroupOffsets"
>;

/** The identity of a non-member, which may commit only while the group has no members (I40). */
const asNonMember = { memberId: "", instanceId: null, generation: -1, retentionMs: -1 };

/** Implements the methods of AdminService that a group's coordinator serves. */
export function groupAdminHandlers(broker: BrokerApi, contextOf: ContextOf): GroupAdminHandlers {
  const groupContextOf = (origin: Origin) => contextOf(origin, internalTimeoutMs);
  return {
    listGroups: ({ partitions }, origin) => listGroups(broker, partitions, groupContextOf(origin)),
    describeGroup: ({ groupId }, origin) => describeGroup(broker, groupId, groupContextOf(origin)),
    deleteGroup: async ({ groupId }, origin) =>
      outcome(await broker.deleteGroup({ kind: "deleteGroup", groupId }, groupContextOf(origin))),
    alterGroupOffsets: async ({ groupId, offsets: requested }, origin) => {
      const offsets = requested.map(({ topic, partition, offset }) => {
        if (!Number.isSafeInteger(offset) || offset < 0) {
          const { caller } = groupContextOf(origin);
          orThrow(broker.checkPermission(caller, "read", groupResource(groupId)) ?? {});
          throw invalidRequest(`Invalid offset ${offset}: use an integer of 0 or more`);
        }
        return { topic, partition, offset, leaderEpoch: -1, metadata: "" };
      });
      const command = { kind: "commitOffsets", groupId, offsets, ...asNonMember } as const;
      const reply = await broker.commitOffsets(command, groupContextOf(origin));
      const hasMembers = isFailure(reply) && reply.error === "UNKNOWN_MEMBER_ID";
      return toResults(hasMembers ? notEmpty(groupId) : reply);
    },
    deleteGroupOffsets: async ({ groupId, partitions }, origin) => {
      const offsets = partitions.map(({ topic, partition }) => ({ topic, partition }));
      const command = { kind: "deleteOffsets", groupId, offsets } as const;
      return toResults(await broker.deleteOffsets(command, groupContextOf(origin)));
    },
  };
}

function toResults(reply: { readonly offsets: readonly OffsetResult[] } | Failure) {
  if (isFailure(reply)) return outcome(reply);
  return { results: reply.offsets.map(({ failure }) => outcome(failure ?? {})) };
}

async function listGroups(broker: BrokerApi, indexes: readonly number[], context: RequestContext) {
  requireDistinct(indexes.map((index) => `partition ${index}`));
  const lists =
    indexes.length === 0
      ? [await broker.listGroups(null, context)]
      : orThrow(await broker.listGroupsByPartition(indexes, context));
  return {
    partitions: lists.map((groups) =>
      isFailure(groups) ? outcome(groups) : { groups: [...groups] },
    ),
  };
}

/** Requests the descriptions of both protocols together, because a group may change its type. */
export async function describeGroup(broker: BrokerApi, groupId: string, context: RequestContext) {
  const missing = noSuchGroup(groupId);
  const [classic, consumer] = await Promise.all([
    broker.describeGroups([groupId], context),
    broker.describeConsumerGroups([groupId], context),
  ]);
  const [group = missing] = orThrow(classic);
  const [consumerGroup = missing] = orThrow(consumer);
  if (isFailure<GroupDescription>(group)) return outcome(group);
  const { type, state, protocolType } = group;
  if (state === "Dead") return outcome(missing);
  if (type === "classic") return { type, state, protocolType, ...classicGroupFields(group) };
  if (isFailure<ConsumerGroupDescription>(consumerGroup)) return outcome(consumerGroup);
  return { type, state, protocolType, ...consumerGroupFields(consumerGroup, broker) };
}

function classicGroupFields({ protocol, protocolType, members }: GroupDescription) {
  const described = members.map((member) => {
    const topics = protocolType === "consumer" ? readAssignment(member.assignment) : null;
    const assignment = (topics ?? []).map(({ topic, partitions }) => {
      return { topic, partitions: [...partitions] };
    });
    return { ...identityOf(member), assignment, targetAssignment: assignment };
  });
  return { assignor: protocol, members: described };
}

function consumerGroupFields(
  { assignor, epoch, assignmentEpoch, members }: ConsumerGroupDescription,
  { metadata }: BrokerApi,
) {
  const named = (topics: readonly TopicPartitions[]) =>
    topics.flatMap(({ topicId, partitions }) => {
      const topic = metadata.topicName(topicId); // A topic may have just been deleted.
      return topic === undefined ? [] : [{ topic, partitions: [...partitions] }];
    });
  const described = members.map((member) => ({
    ...identityOf(member),
    assignment: named(member.assigned),
    targetAssignment: named(member.target),
    epoch: member.memberEpoch,
    usesClassicProtocol: member.classicMemberMetadata !== null,
  }));
  return { assignor, epoch, assignmentEpoch, members: described };
}

function identityOf(member: Omit<MemberDescription, "subscription" | "assignment">) {
  const { memberId, instanceId, clientId, clientHost } = member;
  // Kafka's records hold an address as Java prints it: "/10.0.0.7".
  return { memberId, instanceId: instanceId ?? "", clientId, host: clientHost.replace(/^\//, "") };
}
