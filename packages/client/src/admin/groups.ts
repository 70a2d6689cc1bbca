import { adminService } from "@sordini/rpc";
import { inChunks } from "../cluster/chunks.ts";
import { callCoordinator, exchangeWithCoordinator } from "../cluster/coordinators.ts";
import type { LeadersContext } from "../cluster/leader-calls.ts";
import { SordiniError } from "../errors.ts";
import { coordinatorCallMs, concurrentGroupsMax, surveyCallMs } from "../limits.ts";
import { checkArray, checkTypes, checkOptionNames, formatValue } from "../options.ts";
import type {
  GroupDescription,
  GroupFilter,
  GroupListing,
  GroupState,
  GroupType,
} from "../types/group-admin.ts";
import type { TopicPartition } from "../types/topic.ts";
import { type CoordinatorLists, listFromCoordinators } from "./coordinator-lists.ts";
import { type Outcome, settled, valuesOf } from "./items.ts";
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

/** See `Admin.listGroups`. */
export async function listGroups(
  context: LeadersContext,
  filter: GroupFilter,
): Promise<GroupListing[]> {
  const { lists, error } = await listGroupsByCoordinator(context, filter);
  if (error !== null) throw error;
  return lists.flatMap(({ items }) => items).sort((a, b) => (a.group < b.group ? -1 : 1));
}

/** Lists the groups of each coordinator. The lists are incomplete if `error` is set. */
export function listGroupsByCoordinator(
  context: LeadersContext,
  filter: GroupFilter,
): Promise<CoordinatorLists<GroupListing>> {
  const isWanted = matcherOf(filter);
  // A caller that shortens the retries must not wait long for a single request either.
  const ms = context.retryMs === undefined ? coordinatorCallMs : surveyCallMs;
  return listFromCoordinators<GroupListing>(context, {
    topic: offsetsTopic,
    async send(broker, partitions) {
      const call = { method: adminService.listGroups, request: { partitions }, ms };
      const response = await context.brokers.callAtLeader(broker, call);
      return response.partitions.map(({ errorCode, errorMessage, groups }) => {
        const items = groups.map((each) => toListing(each.groupId, each)).filter(isWanted);
        return { errorCode, errorMessage, items };
      });
    },
    idOf: ({ group }) => group,
  });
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
  const request = { groupId: group };
  const { coordinator, response } = await exchangeWithCoordinator(
    context,
    adminService.describeGroup,
    request,
  );
  const listing = toListing(group, response);
  const members = response.members.map((member) => ({
    memberId: member.memberId,
    instanceId: member.instanceId || null,
    clientId: member.clientId,
    host: member.host,
    assignment: toAssignment(member.assignment),
    targetAssignment: toAssignment(member.targetAssignment),
    epoch: member.epoch ?? null,
    type: member.usesClassicProtocol ? "classic" : listing.type,
  }));
  return {
    ...listing,
    assignor: response.assignor || null,
    members,
    coordinator,
    epoch: response.epoch ?? null,
    assignmentEpoch: response.assignmentEpoch ?? null,
  };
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
  return valuesOf(await settleEachGroup(context, groups, send), (value) => value);
}

/** Like `eachGroup`, but resolves to the outcome of each group. */
export async function settleEachGroup<Value>(
  context: LeadersContext,
  groups: readonly string[],
  send: (context: LeadersContext, group: string) => Promise<Value>,
): Promise<Outcome<Value>[]> {
  checkArray(groups, "groups");
  for (const group of groups) checkGroup(group);
  return inChunks(groups, concurrentGroupsMax, (chunk) =>
    Promise.all(chunk.map((group) => settled(group, send(context, group)))),
  );
}

/** Accepts the empty group id, because old Kafka clients commit offsets under it. */
export function checkGroup(group: unknown): void {
  if (typeof group === "string") return;
  throw new SordiniError(
    "INVALID_GROUP_ID",
    `A group id must be a string, got ${formatValue(group)}`,
  );
}
