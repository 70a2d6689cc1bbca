import { apis, consumerAssignment } from "@sordini/wire";
import { errorCode, errorName, type ErrorName, MalformedError, quoted } from "@sordini/base";
import { groupStates, groupTypes } from "@sordini/model";
import { inChunks } from "../cluster/chunks.ts";
import { throwIfError, withCoordinator } from "../cluster/coordinators.ts";
import type { LeadersContext } from "../cluster/leader-calls.ts";
import { errorOf, SordiniError, unlessDenied } from "../errors.ts";
import { concurrentGroupsMax } from "../limits.ts";
import * as is from "../options/option-schemas.ts";
import { checkArray, checkOptionNames, checkTypes, formatValue } from "../options/options.ts";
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
import type { Address } from "../runtime/address.ts";

const offsetsTopic = "__consumer_offsets";

/** See `Admin.listGroups`. */
export async function listGroups(
  context: LeadersContext,
  filter: GroupFilter = {},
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
  // Brokers also list groups of other types, such as share groups.
  return listMatchingGroups(context, (each) => groupTypes.includes(each.type) && isWanted(each));
}

/** Like `listGroupsByCoordinator`, for groups of any type. */
export function listMatchingGroups(
  context: LeadersContext,
  isWanted: (listing: GroupListing) => boolean,
): Promise<CoordinatorLists<GroupListing>> {
  return listFromCoordinators<GroupListing>(context, {
    topic: offsetsTopic,
    async send(broker, partitions, timeoutMs) {
      const request = { api: apis.listGroups, body: { partitions }, timeoutMs, minVersion: 4 };
      const response = throwIfError(await context.brokers.connections.request(broker, request));
      return (response.partitions?.length ? response.partitions : [response]).map((list) => {
        // Kafka also lists the groups that are being deleted.
        const items = list.groups
          .filter(({ groupState }) => groupState !== "Dead")
          .map(toListing)
          .filter(isWanted);
        return { ...list, items };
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
  for (const state of states) checkTypes({ state }, { state: is.oneOf(groupStates) });
  for (const type of types) checkTypes({ type }, { type: is.oneOf(groupTypes) });
  return ({ state, type }: GroupListing): boolean =>
    (states.length === 0 || states.includes(state)) && (types.length === 0 || types.includes(type));
}

function toListing(
  group: Readonly<Record<"groupId" | "groupType" | "groupState" | "protocolType", string>>,
): GroupListing {
  return {
    group: group.groupId,
    type: (group.groupType.toLowerCase() || "classic") as GroupType,
    // Kafka has a state of its own for the time in which it computes the target assignment.
    state: (group.groupState === "Assigning" ? "Reconciling" : group.groupState) as GroupState,
    protocolType: group.protocolType || null,
  };
}

/** Describes one group. Rejects with GROUP_ID_NOT_FOUND if it does not exist. */
export function describeGroup(context: LeadersContext, groupId: string): Promise<GroupDescription> {
  return withCoordinator(context, { groupId }, async (coordinator, timeoutMs) => {
    // The third request finds a group that changed its type between the first two.
    for (const describe of [describeConsumerGroup, describeClassicGroup, describeConsumerGroup]) {
      const found = await describe(context, { groupId, coordinator, timeoutMs });
      if (found !== null) return found;
    }
    throw errorOfGroup(errorCode("GROUP_ID_NOT_FOUND"), groupId);
  });
}

interface GroupQuery {
  readonly groupId: string;
  readonly coordinator: Address;
  readonly timeoutMs: number;
}

/** The errors with which a coordinator says that it has no such group of the requested type. */
const absences = new Set(["GROUP_ID_NOT_FOUND", "UNSUPPORTED_VERSION", "INVALID_GROUP_ID"]);

async function describeConsumerGroup(
  { brokers }: LeadersContext,
  { groupId, coordinator, timeoutMs }: GroupQuery,
): Promise<GroupDescription | null> {
  const api = apis.consumerGroupDescribe;
  if ((await brokers.capabilities()).versionOf(api) === null) return null;
  const body = { groupIds: [groupId], includeAuthorizedOperations: false };
  const [group] = (await brokers.connections.request(coordinator, { api, body, timeoutMs })).groups;
  if (group === undefined || absences.has(errorName(group.errorCode))) return null;
  const { assignorName, members, groupEpoch: epoch, assignmentEpoch } = throwIfError(group);
  const flatten = ({ topicPartitions }: (typeof members)[number]["assignment"]) =>
    toAssignment(
      topicPartitions.map(({ topicName: topic, partitions }) => ({ topic, partitions })),
    );
  return {
    ...toListing({ ...group, groupType: "consumer", protocolType: "consumer" }),
    assignor: assignorName || null,
    members: members.map((member) => ({
      ...identityOf(member, member.instanceId),
      assignment: flatten(member.assignment),
      targetAssignment: flatten(member.targetAssignment),
      epoch: member.memberEpoch,
      type: member.memberType === 0 ? "classic" : "consumer",
    })),
    coordinator,
    epoch,
    assignmentEpoch,
  };
}

async function describeClassicGroup(
  { brokers }: LeadersContext,
  { groupId, coordinator, timeoutMs }: GroupQuery,
): Promise<GroupDescription | null> {
  const request = { api: apis.describeGroups, body: { groups: [groupId] }, timeoutMs };
  const [group] = (await brokers.connections.request(coordinator, request)).groups;
  if (group === undefined || absences.has(errorName(group.errorCode))) return null;
  if (throwIfError(group).groupState === "Dead") return null;
  return {
    ...toListing({ ...group, groupType: "classic" }),
    assignor: group.protocolData || null,
    members: group.members.map((member) => {
      const assignment =
        group.protocolType === "consumer" ? decodeAssignment(member.memberAssignment) : [];
      const identity = identityOf(member, member.groupInstanceId);
      return {
        ...identity,
        assignment,
        targetAssignment: assignment,
        epoch: null,
        type: "classic",
      };
    }),
    coordinator,
    epoch: null,
    assignmentEpoch: null,
  };
}

/** Returns the fields that identify a member of any type of group. */
export function identityOf(
  {
    memberId,
    clientId,
    clientHost,
  }: Readonly<Record<"memberId" | "clientId" | "clientHost", string>>,
  instanceId: string | null,
) {
  // Brokers report an address as Java prints it: "/10.0.0.7".
  return {
    memberId,
    instanceId: instanceId || null,
    clientId,
    host: clientHost.replace(/^\//, ""),
  };
}

/** The bytes are empty during a rebalance, and a member may use a format of its own. */
function decodeAssignment(bytes: Uint8Array): TopicPartition[] {
  try {
    return toAssignment(consumerAssignment.decode(bytes).assignedPartitions);
  } catch (error) {
    if (error instanceof MalformedError) return [];
    throw error;
  }
}

/** Explains the errors about a whole group for which a response may have no message. */
export function errorOfGroup(code: number, groupId: string, message?: string | null): SordiniError {
  const group = quoted(groupId);
  const messages: Partial<Record<ErrorName, string>> = {
    GROUP_ID_NOT_FOUND: `Group ${group} not found`,
    NON_EMPTY_GROUP: `Group ${group} has active members. Stop them first.`,
    GROUP_AUTHORIZATION_FAILED: `Not authorized to access group ${group}`,
  };
  return errorOf(code, message || messages[errorName(code)]);
}

/** Flattens and sorts the partitions of some topics. */
export function toAssignment(
  topics: readonly { readonly topic: string; readonly partitions: readonly number[] }[],
): TopicPartition[] {
  return sortPartitions(
    topics.flatMap(({ topic, partitions }) =>
      partitions.map((partition) => ({ topic, partition })),
    ),
  );
}

/**
 * Deletes a group. A coordinator that loses its leadership during the write responds with
 * COORDINATOR_NOT_AVAILABLE, but the next one may still commit that write and not find the group.
 * That counts as a success only for a group that existed before, or a wrong name would succeed too.
 */
export async function deleteGroup(context: LeadersContext, groupId: string): Promise<void> {
  const existed = (await unlessDenied(groupExists(context, groupId))) === true;
  let mayBeDeleted = false;
  await withCoordinator(context, { groupId }, async (address, timeoutMs) => {
    const request = { api: apis.deleteGroups, body: { groupsNames: [groupId] }, timeoutMs };
    const [result] = (await context.brokers.connections.request(address, request)).results;
    if (!result?.errorCode) return;
    const error = errorOfGroup(result.errorCode, groupId, result.errorMessage);
    if (existed && mayBeDeleted && error.code === "GROUP_ID_NOT_FOUND") return;
    mayBeDeleted ||= error.code === "COORDINATOR_NOT_AVAILABLE";
    throw error;
  });
}

/** Returns whether the coordinator has a consumer, classic or share group with this id. */
function groupExists(context: LeadersContext, groupId: string): Promise<boolean> {
  return withCoordinator(context, { groupId }, async (coordinator, timeoutMs) => {
    for (const describe of [describeConsumerGroup, describeClassicGroup, describeShareGroup]) {
      if ((await describe(context, { groupId, coordinator, timeoutMs })) !== null) return true;
    }
    return false;
  });
}

async function describeShareGroup(
  { brokers }: LeadersContext,
  { groupId, coordinator, timeoutMs }: GroupQuery,
): Promise<object | null> {
  const api = apis.shareGroupDescribe;
  if ((await brokers.capabilities()).versionOf(api) === null) return null;
  const body = { groupIds: [groupId], includeAuthorizedOperations: false };
  const [group] = (await brokers.connections.request(coordinator, { api, body, timeoutMs })).groups;
  if (group === undefined || absences.has(errorName(group.errorCode))) return null;
  return throwIfError(group);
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
