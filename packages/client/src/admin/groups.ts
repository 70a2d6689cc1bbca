import { adminService } from "@sordini/rpc";
import { inChunks } from "../cluster/chunks.ts";
import { callCoordinator } from "../cluster/coordinators.ts";
import { callLeaders, type LeadersContext } from "../cluster/leader-calls.ts";
import { SordiniError } from "../errors.ts";
import { coordinatorCallMs, concurrentGroupsMax } from "../limits.ts";
import { checkArray, checkTypes, checkOptionNames, formatValue } from "../options.ts";
import type {
  GroupDescription,
  GroupFilter,
  GroupListing,
  GroupState,
  GroupType,
} from "../types/group-admin.ts";
import type { TopicPartition } from "../types/topic.ts";
import { internalPartitions } from "./internal-topics.ts";
import { settled, valuesOf } from "./items.ts";
import { sortPartitions } from "../cluster/topic-partitions.ts";

const offsetsTopic = "__consumer_offsets";
const groupTypes: readonly GroupType[] = ["classic", "consumer"];
const groupStates: readonly GroupState[] = [
  "Empty",
  "Stable",
  "PreparingRebalance",
  "CompletingRebalance",
  "Reconciling",
];

/**
 * Lists groups by querying the leader of each `__consumer_offsets` partition. Kafka's clients query
 * each broker instead, and so miss groups whose coordinator is changing.
 */
export async function listGroups(
  context: LeadersContext,
  filter: GroupFilter,
): Promise<GroupListing[]> {
  const isWanted = matcherOf(filter);
  const listed = await callLeaders(context, await internalPartitions(context, offsetsTopic), {
    send: async (address, routed) => {
      const request = { partitions: routed.map(({ query }) => query.partition) };
      const call = { method: adminService.listGroups, request, ms: coordinatorCallMs };
      const { partitions } = await context.brokers.callAtLeader(address, call);
      return partitions.map(({ errorCode, errorMessage, groups }) => {
        return { errorCode, errorMessage, groups, currentLeader: null };
      });
    },
    toResult: (_, { groups }) => groups.map((each) => toListing(each.groupId, each)),
    onError: (_, error) => {
      throw error;
    },
  });
  return listed
    .flat()
    .filter(isWanted)
    .sort((a, b) => (a.group < b.group ? -1 : 1));
}

function matcherOf(filter: GroupFilter) {
  checkOptionNames(filter, { subject: "a group filter", known: ["states", "types"] });
  const { states = [], types = [] } = filter;
  checkArray(states, "states");
  checkArray(types, "types");
  for (const state of states) checkTypes({ state }, { state: groupStates });
  for (const type of types) checkTypes({ type }, { type: groupTypes });
  return ({ state, type }: GroupListing): boolean =>
    (states.length === 0 || states.includes(state)) && (types.length === 0 || types.includes(type));
}

function toListing(
  group: string,
  { type, state, protocolType }: Readonly<Record<"type" | "state" | "protocolType", string>>,
): GroupListing {
  return {
    group,
    type: type as GroupType,
    state: state as GroupState,
    protocolType: protocolType || null,
  };
}

/** Describes one group. Rejects with GROUP_ID_NOT_FOUND if it does not exist. */
export async function describeGroup(
  context: LeadersContext,
  group: string,
): Promise<GroupDescription> {
  const response = await callCoordinator(context, adminService.describeGroup, { groupId: group });
  const members = response.members.map((member) => ({
    memberId: member.memberId,
    instanceId: member.instanceId || null,
    clientId: member.clientId,
    host: member.host,
    assignment: toAssignment(member.assignment),
    targetAssignment: toAssignment(member.targetAssignment),
  }));
  return { ...toListing(group, response), assignor: response.assignor || null, members };
}

function toAssignment(
  topics: readonly { readonly topic: string; readonly partitions: readonly number[] }[],
): TopicPartition[] {
  return sortPartitions(
    topics.flatMap(({ topic, partitions }) =>
      partitions.map((partition) => ({ topic, partition })),
    ),
  );
}

export async function deleteGroup(context: LeadersContext, groupId: string): Promise<void> {
  await callCoordinator(context, adminService.deleteGroup, { groupId });
}

/** Calls `send` for each group with bounded concurrency. Rejects as `valuesOf` does. */
export async function eachGroup<Value>(
  context: LeadersContext,
  groups: readonly string[],
  send: (context: LeadersContext, group: string) => Promise<Value>,
): Promise<Value[]> {
  checkArray(groups, "groups");
  for (const group of groups) checkGroup(group);
  const outcomes = await inChunks(groups, concurrentGroupsMax, (chunk) =>
    Promise.all(chunk.map((group) => settled(group, send(context, group)))),
  );
  return valuesOf(outcomes, (value) => value);
}

/** Accepts the empty group id, because old Kafka clients commit offsets under it. */
export function checkGroup(group: unknown): void {
  if (typeof group === "string") return;
  throw new SordiniError(
    "INVALID_GROUP_ID",
    `A group id must be a string, got ${formatValue(group)}`,
  );
}
