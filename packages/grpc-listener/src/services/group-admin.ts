import { type Failure, isFailure } from "@sordini/base";
import type { BrokerApi, Call } from "@sordini/broker";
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
import type { adminService, Handlers, Origin } from "@sordini/rpc";
import { groupCallMs } from "../limits.ts";
import { outcome } from "../translate/results.ts";
import { callersBy } from "./callers.ts";
import { inTurns, invalidRequest, refuseTwice } from "./wide-answers.ts";

type GroupAdminHandlers = Pick<
  Handlers<typeof adminService>,
  "listGroups" | "describeGroup" | "deleteGroup" | "alterGroupOffsets" | "deleteGroupOffsets"
>;

/** The coordinator takes such a commit only while the group has no members (I40). */
const asNonMember = { memberId: "", instanceId: null, generation: -1, retentionMs: -1 };

/** The part of AdminService that a group's coordinator answers. */
export function groupAdminHandlers(broker: BrokerApi, listener: string): GroupAdminHandlers {
  const callerOf = callersBy(listener);
  const callOf = (origin: Origin): Call => ({ caller: callerOf(origin), timeoutMs: groupCallMs });
  return {
    listGroups: ({ partitions }, origin) => listGroups(broker, partitions, callOf(origin)),
    describeGroup: ({ groupId }, origin) => describeGroup(broker, groupId, callOf(origin)),
    deleteGroup: async ({ groupId }, origin) =>
      outcome(await broker.groups.submit({ kind: "deleteGroup", groupId }, callOf(origin)).reply),
    alterGroupOffsets: async ({ groupId, offsets: asked }, origin) => {
      const offsets = asked.map(({ topic, partition, offset }) => {
        if (!Number.isSafeInteger(offset) || offset < 0) {
          throw invalidRequest(`${offset} is no offset: give a whole number from 0 on`);
        }
        return { topic, partition, offset, leaderEpoch: -1, metadata: "" };
      });
      const command = { kind: "commitOffsets", groupId, offsets, ...asNonMember } as const;
      const reply = await broker.groups.submit(command, callOf(origin)).reply;
      const hasMembers = isFailure(reply) && reply.error === "UNKNOWN_MEMBER_ID";
      return toResults(hasMembers ? notEmpty(groupId) : reply);
    },
    deleteGroupOffsets: async ({ groupId, partitions: offsets }, origin) => {
      const command = { kind: "deleteOffsets", groupId, offsets } as const;
      return toResults(await broker.groups.submit(command, callOf(origin)).reply);
    },
  };
}

function toResults(reply: { readonly offsets: readonly OffsetResult[] } | Failure) {
  if (isFailure(reply)) return outcome(reply);
  return { results: reply.offsets.map(({ failure }) => outcome(failure ?? {})) };
}

async function listGroups({ groups, wide }: BrokerApi, asked: readonly number[], call: Call) {
  refuseTwice(asked.map((partition) => `partition ${partition}`));
  return inTurns({ wide, caller: call.caller.address, entries: asked.length }, async (pause) => {
    const partitions = [];
    for (const partition of asked) {
      const listed = await groups.list(call, [partition]);
      partitions.push(isFailure(listed) ? outcome(listed) : { groups: [...listed] });
      await pause();
    }
    return { partitions };
  });
}

/** One description for both protocols. Both are asked for at once: a group may change its type. */
async function describeGroup(broker: BrokerApi, groupId: string, call: Call) {
  const missing = noSuchGroup(groupId);
  const [[group = missing], [consumerGroup = missing]] = await Promise.all([
    broker.groups.describe([groupId], call),
    broker.groups.describeConsumerGroups([groupId], call),
  ]);
  if (isFailure<GroupDescription>(group)) return outcome(group);
  const { type, state, protocolType } = group;
  if (state === "Dead") return outcome(missing);
  if (type === "classic") return { type, state, protocolType, ...ofClassicGroup(group) };
  if (isFailure<ConsumerGroupDescription>(consumerGroup)) return outcome(consumerGroup);
  return { type, state, protocolType, ...ofConsumerGroup(consumerGroup, broker) };
}

function ofClassicGroup({ protocol, protocolType, members }: GroupDescription) {
  const described = members.map((member) => {
    const topics = protocolType === "consumer" ? readAssignment(member.assignment) : null;
    const assignment = (topics ?? []).map(({ topic, partitions }) => {
      return { topic, partitions: [...partitions] };
    });
    return { ...identityOf(member), assignment, targetAssignment: assignment };
  });
  return { assignor: protocol, members: described };
}

function ofConsumerGroup({ assignor, members }: ConsumerGroupDescription, { metadata }: BrokerApi) {
  const named = (topics: readonly TopicPartitions[]) =>
    topics.flatMap(({ topicId, partitions }) => {
      const topic = metadata.topicName(topicId); // none: it was just deleted
      return topic === undefined ? [] : [{ topic, partitions: [...partitions] }];
    });
  const described = members.map((member) => ({
    ...identityOf(member),
    assignment: named(member.assigned),
    targetAssignment: named(member.target),
  }));
  return { assignor, members: described };
}

function identityOf(member: Omit<MemberDescription, "subscription" | "assignment">) {
  const { memberId, instanceId, clientId, clientHost } = member;
  // Kafka's records hold an address as Java prints it: "/10.0.0.7".
  return { memberId, instanceId: instanceId ?? "", clientId, host: clientHost.replace(/^\//, "") };
}
